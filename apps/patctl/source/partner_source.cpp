#include "patctl/source/partner_source.hpp"

#include "base/text.hpp"
#include "client_config/kubernetes_login.hpp"
#include "patctl/reporter.hpp"

#include <utility>

namespace patctl {

using patroni::Result;
using patroni::Seeds;

Result<std::optional<Seeds>> partner_source(const Options& options, const ResolvedSource& own,
                                            Terminal& terminal) {
    if (!options.partner) {
        return std::optional<Seeds>();
    }
    if (!patroni::contains(*options.partner, "://")) {
        Seeds same = own.seeds;
        same.scope = *options.partner;
        return std::optional(std::move(same));
    }
    auto other = patroni::config::seeds_from_url(*options.partner, terminal.environment);
    if (!other) {
        return std::move(other).error();
    }
    if (other->kind != Seeds::Kind::kubernetes && !other->password.empty()) {
        print_warning(terminal,
                      "a password in an argument can be read by every user of this host; give "
                      "--partner the URL of a member instead");
    }
    return std::optional(*std::move(other));
}

}  // namespace patctl
