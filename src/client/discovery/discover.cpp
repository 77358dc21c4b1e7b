#include "discovery/discover.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/redirect.hpp"
#include "base/sort_by.hpp"
#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "dcs/backend.hpp"
#include "discovery/dcs_members.hpp"
#include "discovery/missing_cluster.hpp"
#include "discovery/registrator.hpp"

#include <algorithm>
#include <chrono>
#include <functional>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

namespace patroni::discovery {
namespace {

Discovery listed_members(const Seeds& seeds) {
    Discovery discovery;
    for (const auto& origin : seeds.endpoints) {
        DiscoveredMember member;
        member.api = origin;
        discovery.members.push_back(std::move(member));
    }
    return discovery;
}

/// For listing a large namespace.
constexpr std::chrono::milliseconds k_list_timeout{500};

std::string existing_clusters_text(Seeds seeds, dcs::Snapshot all) {
    const std::string wanted = std::exchange(seeds.scope, "");
    const auto others = members_of_snapshot(seeds, std::move(all));
    return missing_cluster_hint(wanted, others ? *others : Discovery());
}

Operation read_dcs(transport::HttpClient& http, const Request& request,
                   Callback<void(Result<Discovery>)> done) {
    const auto& seeds = request.seeds;
    std::shared_ptr<dcs::Backend> own;
    if (request.store == nullptr) {
        auto made = dcs::make_backend(http, seeds);
        if (!made) {
            done(std::move(made).error());
            return Operation();
        }
        own = *std::move(made);
    }
    dcs::Backend* backend = own ? own.get() : request.store;
    const auto steps = std::make_shared<Operation>();
    // `own` keeps the backend alive during the call.
    *steps = backend->start_read(
        dcs_prefix(seeds.name_space, seeds.scope), request.deadline,
        [seeds, steps, backend, own, deadline = request.deadline,
         done = std::move(done)](Result<dcs::Snapshot> snapshot) mutable {
            if (!snapshot) {
                return done(std::move(snapshot).error());
            }
            auto found = members_of_snapshot(seeds, *std::move(snapshot));
            if (found || seeds.scope.empty()) {
                return done(std::move(found));
            }
            // The name is probably misspelled.
            *steps = backend->start_read(
                dcs_prefix(seeds.name_space, ""), std::min(deadline, steady_now() + k_list_timeout),
                [seeds, steps, own, error = std::move(found).error(),
                 done = std::move(done)](Result<dcs::Snapshot> all) mutable {
                    if (all) {
                        error.message += existing_clusters_text(seeds, *std::move(all));
                    }
                    done(std::move(error));
                });
        });
    return operation_of(steps);
}

}  // namespace

bool is_temporary(ErrorKind kind) {
    return kind == ErrorKind::resolve || kind == ErrorKind::connect_refused ||
           kind == ErrorKind::unreachable || kind == ErrorKind::timeout ||
           kind == ErrorKind::reset || kind == ErrorKind::http_status;
}

void sort_members(Discovery& discovery) {
    sort_by(discovery.members, [](const DiscoveredMember& member) {
        return std::make_tuple(member.scope.value_or(""), member.display_name(),
                               std::cref(member.api));
    });
}

Error no_member_listed(const Origin& seed) {
    return {.kind = ErrorKind::http_status,
            .message = "GET /cluster lists no member, not even the one that responds",
            .endpoint = seed.text(),
            .delivery = Delivery::answered};
}

Discovery members_of_overview(const Origin& seed, ClusterOverview overview) {
    Discovery discovery;
    for (const auto& published : overview.members) {
        DiscoveredMember member;
        if (!published.api || published.name != published.api->address.text()) {
            member.name = published.name;
        }
        member.scope = overview.scope;
        member.api = published.api;
        member.postgres = published.postgres;
        discovery.members.push_back(std::move(member));
    }
    sort_members(discovery);
    discovery.source = to_string(Seeds::Kind::api);
    discovery.seed = seed;
    discovery.seed_overview = std::move(overview);
    return discovery;
}

Result<Discovery> finish_discovery(Result<Discovery> found, Seeds::Kind source) {
    if (found && found->members.size() > codec::k_max_members) {
        return codec::too_many_members(found->members.size());
    }
    if (found) {
        found->source = to_string(source);
        sort_members(*found);
    }
    return found;
}

Operation discover(transport::HttpClient& http, const Request& request,
                   Callback<void(Result<Discovery>)> done) {
    auto finish = [source = request.seeds.kind,
                   done = std::move(done)](Result<Discovery> found) mutable {
        done(finish_discovery(std::move(found), source));
    };
    if (request.published) {
        Discovery discovery;
        Cluster cluster = *request.published;
        restore_published_addresses(cluster.members);  // A plan has the mapped ones.
        restore_published_addresses(cluster.gone);
        add_cluster(discovery, std::move(cluster));
        finish(std::move(discovery));
        return Operation();
    }
    if (is_store(request.seeds.kind)) {
        return read_dcs(http, request, std::move(finish));
    }
    if (request.seeds.kind == Seeds::Kind::registrator) {
        return read_registrator(http, request, std::move(finish));
    }
    finish(listed_members(request.seeds));
    return Operation();
}

}  // namespace patroni::discovery
