// Python's format of floating-point numbers. Another one would show differences in configurations
// that Patroni has rewritten.
#pragma once

#include <string>

namespace patroni {

/// As Python's `repr`: "1.5", "3.0", "1e+20", "inf", "nan".
std::string float_text(double number);

/// As PyYAML: "1.0e+20", ".inf", ".nan".
std::string yaml_float_text(double number);

}  // namespace patroni
