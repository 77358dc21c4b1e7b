#pragma once

#include "base/proxy.hpp"

#include <patroni/types/url.hpp>

#include <optional>
#include <utility>

namespace patroni {

/// Marks the REST API of a member that this host reaches at other addresses than it has published.
/// It keeps the published ones: the servers use them among themselves, and only they are stored.
class Redirect : public Proxy {
public:
    struct Facts {
        Origin published_api;
        std::optional<HostPort> published_postgres;
        bool replaces_postgres = false;
        /// The REST API is a member URL of the source, at which the member has just responded. A
        /// load balancer can send the next request to another member.
        bool is_through_seed = false;
    };

    explicit Redirect(Facts facts) : facts_(std::move(facts)) {}
    const Facts& facts() const noexcept { return facts_; }

private:
    Facts facts_;
};

/// nullptr if the member with this REST API has its published addresses.
const Redirect::Facts* redirect_of(const std::optional<Origin>& api);
bool has_mapped_postgres(const std::optional<Origin>& api);
bool is_through_seed(const std::optional<Origin>& api);

std::optional<Origin> published_api(const std::optional<Origin>& api);
std::optional<HostPort> published_postgres(const std::optional<Origin>& api,
                                           const std::optional<HostPort>& postgres);

/// For a range of any type with the fields `api` and `postgres`.
template <class Members>
void restore_published_addresses(Members& members) {
    for (auto& member : members) {
        if (redirect_of(member.api) != nullptr) {
            member.postgres = published_postgres(member.api, member.postgres);
            member.api = published_api(member.api);
        }
    }
}

}  // namespace patroni
