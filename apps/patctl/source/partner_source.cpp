#include "patctl/source/partner_source.hpp"

#include "client_config/kubernetes_login.hpp"
#include "codec/seeds_url.hpp"
#include "patctl/reporter.hpp"
#include "rest/address_map.hpp"

#include <utility>

namespace patctl {

using patroni::Result;
using patroni::Seeds;

Result<std::optional<Seeds>> partner_source(const Options& options, const ResolvedSource& own,
                                            Terminal& terminal) {
    if (!options.partner) {
        return std::optional<Seeds>();
    }
    if (!patroni::looks_like_source(*options.partner)) {
        Seeds same = own.seeds;
        same.scope = *options.partner;
        patroni::rest::drop_addresses_without_scope(same);
        return std::optional(std::move(same));
    }
    auto other = patroni::client_config::seeds_from_url(*options.partner, terminal.environment);
    if (!other) {
        return std::move(other).error();
    }
    if (other->kind != Seeds::Kind::kubernetes && !other->password.empty()) {
        print_warning(terminal,
                      "a password in an argument can be read by every user of this host; give "
                      "--partner the URL of a member instead");
    }
    other->addresses = own.seeds.addresses;
    patroni::rest::drop_addresses_without_scope(*other);
    return std::optional(*std::move(other));
}

}  // namespace patctl
