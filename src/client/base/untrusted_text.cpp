#include "base/text.hpp"

#include <patroni/types/untrusted_text.hpp>

#include <ostream>

namespace patroni {

std::string UntrustedText::escaped(std::size_t max_bytes) const {
    return escape_untrusted(text_, max_bytes);
}

// A friend declaration does not give it the visibility of its namespace.
[[gnu::visibility("default")]] std::ostream& operator<<(std::ostream& out,
                                                        const UntrustedText& text) {
    return out << text.escaped();
}

}  // namespace patroni
