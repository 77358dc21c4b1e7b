#include <patroni/types/pool_driver.hpp>

#include <fnmatch.h>

namespace patroni {
namespace {

struct PoolerLogin {
    const char* sqlstate;
    const char* pattern;
};

constexpr PoolerLogin k_pooler_logins[] = {
#include "pool/pooler_logins.inc"
};

}  // namespace

std::optional<std::string> detail::sqlstate_of_pooler_login(std::string_view message) {
    const std::string text(message);
    for (const auto& [sqlstate, pattern] : k_pooler_logins) {
        if (::fnmatch(pattern, text.c_str(), 0) == 0) {
            return sqlstate;
        }
    }
    return std::nullopt;
}

}  // namespace patroni
