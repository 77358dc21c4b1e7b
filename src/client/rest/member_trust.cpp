#include "rest/member_trust.hpp"

#include <algorithm>

namespace patroni::rest {

Result<void> check_trust(const Seeds& seeds, const std::string& user, const Origin& api) {
    if (user.empty() || api.tls || seeds.kind != Seeds::Kind::api ||
        std::ranges::none_of(seeds.endpoints, &Origin::tls)) {
        return {};
    }
    return Error{.kind = ErrorKind::config,
                 .message = api.text() +
                            " uses http, but was listed by a host with https, so the password is "
                            "not sent there. To send it, name that address as the source"};
}

}  // namespace patroni::rest
