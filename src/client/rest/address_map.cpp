#include "rest/address_map.hpp"

#include "base/cluster_name.hpp"
#include "base/operation_of.hpp"
#include "base/redirect.hpp"
#include "base/text.hpp"
#include "codec/member_names.hpp"
#include "transport/http_client.hpp"

#include <memory>
#include <utility>

namespace patroni::rest {
namespace {

using OnResponse = Callback<void(Result<http_protocol::Response>)>;

/// A certificate usually has the name that the other members use. One for the address of the call
/// is valid too.
Operation start_with_either_name(transport::HttpClient& http, transport::Call call,
                                 const std::string& published_host, OnResponse done) {
    TlsSettings tls = call.tls ? *call.tls : TlsSettings();
    if (!tls.server_name.empty()) {
        return http.start(std::move(call), std::move(done));
    }
    tls.server_name = published_host;
    transport::Call first = call;
    first.tls = std::make_shared<const TlsSettings>(std::move(tls));
    const auto step = std::make_shared<Operation>();
    *step =
        http.start(std::move(first), [&http, step, call = std::move(call), done = std::move(done)](
                                         Result<http_protocol::Response> response) mutable {
            if (response || response.error().tls_cause != TlsCause::other_name) {
                return done(std::move(response));
            }
            // The callback keeps `step` alive, through which the call is cancelled.
            *step = http.start(
                std::move(call),
                [step, done = std::move(done)](Result<http_protocol::Response> second) mutable {
                    done(std::move(second));
                });
        });
    return operation_of(step);
}

class MemberRedirect final : public Redirect {
public:
    MemberRedirect(Facts facts, std::shared_ptr<const Proxy> next)
        : Redirect(std::move(facts)), next_(std::move(next)) {}

    Operation start(transport::HttpClient& http, transport::Call call,
                    OnResponse done) const override {
        call.origin.proxy = next_;
        const std::string& published_host = facts().published_api.address.host;
        if (!call.origin.tls || facts().is_through_seed ||
            call.origin.address.host == published_host) {
            return http.start(std::move(call), std::move(done));
        }
        return start_with_either_name(http, std::move(call), published_host, std::move(done));
    }

    bool is_in_use() const override { return next_ && next_->is_in_use(); }

    /// The user has chosen a mapped address for this host. It is no evidence about other members.
    bool is_network_unconfirmed() const override {
        return next_ && !facts().replaces_postgres && next_->is_network_unconfirmed();
    }

    void on_postgres_reached() const override {
        if (next_ && !facts().replaces_postgres) {
            next_->on_postgres_reached();
        }
    }

private:
    std::shared_ptr<const Proxy> next_;  ///< The way to a pod whose REST API is not mapped.
};

Origin redirected(Origin api, Redirect::Facts facts) {
    api.proxy = std::make_shared<MemberRedirect>(std::move(facts), api.proxy);
    return api;
}

std::vector<std::string> names_of(const RosterEntry& member) {
    std::vector<std::string> names;
    if (member.registrator) {
        names.push_back(member.alias + codec::k_host_mark + member.registrator->host);
    }
    names.insert(names.end(), {member.name.value_or(""), member.memory.patroni_name, member.alias});
    return names;
}

template <class Member>
void set_address(Member& member, const MemberAddress& address) {
    if (address == MemberAddress() || !member.api || redirect_of(member.api) != nullptr) {
        return;
    }
    Redirect::Facts facts{.published_api = *member.api,
                          .published_postgres = member.postgres,
                          .replaces_postgres = address.postgres.has_value()};
    if (address.postgres) {
        member.postgres = address.postgres;
    }
    if (address.api) {
        member.api = Origin{member.api->tls, *address.api};
    }
    member.api = redirected(*member.api, std::move(facts));
}

template <class Members>
void map_by_name(const Seeds& seeds, const std::string& scope, Members& members) {
    if (seeds.addresses.empty()) {
        return;
    }
    for (auto& member : members) {
        set_address(member, find_address(seeds, scope, {member.name}));
    }
}

}  // namespace

MemberAddress find_address(const Seeds& seeds, const std::string& scope,
                           const std::vector<std::string>& names) {
    const std::string& cluster = scope.empty() ? seeds.scope : scope;
    const std::string all_groups = ClusterName::parse(cluster).scope;
    for (const std::string& prefix : {cluster + "/", all_groups + "/", std::string()}) {
        for (const std::string& name : names) {
            const auto found = seeds.addresses.find(prefix + name);
            if (!name.empty() && found != seeds.addresses.end()) {
                return found->second;
            }
        }
    }
    return {};
}

void map_addresses(const Seeds& seeds, std::vector<RosterEntry>& members) {
    if (seeds.addresses.empty()) {
        return;
    }
    for (RosterEntry& member : members) {
        MemberAddress address = find_address(seeds, member.scope.value_or(""), names_of(member));
        if (seeds.kind == Seeds::Kind::members) {
            address.api.reset();  // The user has listed it.
        }
        set_address(member, address);
    }
}

void map_addresses(const Seeds& seeds, const std::string& scope, std::vector<GoneMember>& members) {
    map_by_name(seeds, scope, members);
}

void map_addresses(const Seeds& seeds, Cluster& cluster) {
    map_by_name(seeds, cluster.scope, cluster.members);
    map_by_name(seeds, cluster.scope, cluster.gone);
}

void map_addresses(const Seeds& seeds, Census& census) {
    map_addresses(seeds, census.members);
    for (auto& [scope, cluster] : census.clusters) {
        map_by_name(seeds, scope, cluster.gone);
    }
    if (auto& overview = census.seed_overview) {
        map_by_name(seeds, overview->scope.value_or(""), overview->gone);
    }
}

std::shared_ptr<const Cluster> with_mapped_addresses(const Seeds& seeds,
                                                     std::shared_ptr<const Cluster> cluster) {
    if (!cluster || seeds.addresses.empty()) {
        return cluster;
    }
    auto mapped = std::make_shared<Cluster>(*cluster);
    map_addresses(seeds, *mapped);
    return mapped;
}

void map_postgres(const Seeds& seeds, const std::string& scope, const std::string& name,
                  RosterEntry& seed) {
    set_address(seed, {.postgres = find_address(seeds, scope, {name}).postgres});
}

void redirect_to_seed(RosterEntry& member, Origin seed) {
    member.api = redirected(std::move(seed),
                            {.published_api = *published_api(member.api),
                             .published_postgres = published_postgres(member.api, member.postgres),
                             .replaces_postgres = has_mapped_postgres(member.api),
                             .is_through_seed = true});
}

void drop_addresses_without_scope(Seeds& seeds) {
    std::erase_if(seeds.addresses, [](const auto& entry) { return !contains(entry.first, "/"); });
}

}  // namespace patroni::rest
