// The options after the authentication method in a line of pg_hba.conf.
#pragma once

#include "setting_checks/hba_fields.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::setting_checks {

struct HbaMethod {
    std::string_view connection_type;
    std::string_view name;
    std::vector<HbaToken> options;
};

/// Why PostgreSQL refuses these options; empty: no fault is certain. The result has no value of an
/// option, because that can be secret.
std::string hba_option_fault(const HbaMethod& method, std::int64_t version);

}  // namespace patroni::setting_checks
