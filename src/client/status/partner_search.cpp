#include "status/partner_search.hpp"

#include "base/clock.hpp"
#include "base/cluster_name.hpp"
#include "base/operation_of.hpp"
#include "codec/partnerships.hpp"
#include "codec/source_name.hpp"
#include "rest/address_map.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

/// Without the group of Citus.
std::string plain_scope(const std::string& scope) {
    return ClusterName::parse(scope).scope;
}

bool is_at_site(const FoundClusters::Found& found, const Partnership::Site& site) {
    return codec::is_same_site(codec::site_of(found.status, found.source), site);
}

}  // namespace

std::vector<report::SeenCluster> FoundClusters::seen() const {
    std::vector<report::SeenCluster> all;
    all.reserve(clusters.size());
    for (const Found& found : clusters) {
        all.push_back({&found.status, codec::site_of(found.status, found.source), found.is_named});
    }
    return all;
}

PartnerSearch::PartnerSearch(requests::Dispatcher& dispatcher, discovery::Request own,
                             PartnerQuery query, PartnerConnections& connections,
                             Callback<void(Result<FoundClusters>)> done)
    : dispatcher_(dispatcher),
      own_(std::move(own)),
      own_source_(codec::source_of_site(own_.seeds)),
      query_(std::move(query)),
      connections_(connections),
      done_(std::move(done)) {}

void PartnerSearch::start() {
    pending_ = 1;
    Seeds seeds = own_.seeds;
    rest::drop_addresses_without_scope(seeds);
    if (query_.named) {
        search(*query_.named, Reason::named);
    }
    for (const Partnership::Site& site : query_.known) {
        if (is_store(seeds.kind) && site.source == own_source_) {
            seeds.scope = plain_scope(site.scope);
            read(seeds, Reason::related);
        }
    }
    if (query_.searches_own_source) {
        seeds.scope.clear();
        search(seeds, Reason::related);
    }
    end_step();
}

void PartnerSearch::cancel() {
    is_cancelled_ = true;
    for (Operation& operation : std::exchange(operations_, {})) {
        operation.cancel();
    }
}

/// Each DCS gets one login. nullopt if the source is not to be read.
std::optional<discovery::Request> PartnerSearch::request_for(const Seeds& seeds) {
    if (is_cancelled_ || !started_.insert(codec::source_name(seeds)).second) {
        return std::nullopt;
    }
    if (steady_now() >= own_.deadline) {
        found_.error = Error{.kind = ErrorKind::timeout, .message = "no time was left to read it"};
        return std::nullopt;
    }
    discovery::Request request{seeds, own_.member_tls, own_.deadline};
    const std::string source = codec::source_of_site(seeds);
    if (source == own_source_ && own_.store != nullptr) {
        request.store = own_.store;
    } else if (is_store(seeds.kind)) {
        std::shared_ptr<dcs::Backend>& store = connections_.stores[source];
        if (!store) {
            auto made = dcs::make_backend(dispatcher_.http(), seeds);
            if (!made) {
                found_.error = std::move(made).error();
                return std::nullopt;
            }
            store = *std::move(made);
        }
        request.store = store.get();
    }
    return request;
}

/// In a DCS, only the members of related clusters are queried.
void PartnerSearch::search(const Seeds& seeds, Reason reason) {
    if (!is_store(seeds.kind) || !seeds.scope.empty()) {
        return read(seeds, reason);
    }
    const auto request = request_for(seeds);
    if (!request) {
        return;
    }
    const auto read_related = [self = shared_from_this(), reason](Seeds of, const Discovery& all) {
        const PartnerQuery& query = self->query_;
        const bool is_own_source = codec::source_of_site(of) == self->own_source_;
        for (std::string& scope : report::related_scopes(all, query.own, query.upstream)) {
            if (!is_own_source || scope != plain_scope(query.own.scope)) {
                of.scope = std::move(scope);
                self->read(of, reason);
            }
        }
    };
    ++pending_;
    operations_.push_back(discovery::discover(
        dispatcher_.http(), *request,
        [self = shared_from_this(), seeds, read_related](Result<Discovery> all) {
            if (all) {
                read_related(seeds, *all);
            } else {
                self->found_.error = std::move(all).error();
            }
            self->end_step();
        }));
}

void PartnerSearch::read(const Seeds& seeds, Reason reason) {
    auto request = request_for(seeds);
    if (!request) {
        return;
    }
    auto& memory = connections_.rounds[codec::source_name(seeds)];
    if (!memory) {
        // An earlier run may have blocked a thread of a member, and has stored nothing about it.
        memory = std::make_shared<RoundMemory>(RoundMemory{.is_repeated = true});
    }
    ++pending_;
    const auto round = std::make_shared<StatusRound>(
        dispatcher_, *std::move(request), memory,
        [self = shared_from_this(), seeds, reason](Result<StatusReport> report) {
            if (!report) {
                self->found_.error = std::move(report).error();
                return self->end_step();
            }
            for (ClusterStatus& cluster : report->clusters) {
                self->found_.has_primary_without_dcs |= works_without_dcs(*report, cluster);
                if (seeds.scope.empty() || plain_scope(cluster.scope) == seeds.scope) {
                    self->add({std::move(cluster), codec::source_of_site(seeds),
                               reason == Reason::named});
                }
            }
            self->end_step();
        });
    operations_.push_back(operation_of(round));
    round->start();
}

/// Of two reads of one cluster, the one with a leader counts.
void PartnerSearch::add(FoundClusters::Found found) {
    const auto site = codec::site_of(found.status, found.source);
    const auto earlier = std::ranges::find_if(
        found_.clusters, [&](const FoundClusters::Found& one) { return is_at_site(one, site); });
    if (earlier == found_.clusters.end()) {
        found_.clusters.push_back(std::move(found));
        return;
    }
    earlier->is_named = earlier->is_named || found.is_named;
    if (earlier->status.leader() == nullptr && found.status.leader() != nullptr) {
        earlier->status = std::move(found.status);
    }
}

void PartnerSearch::read_stored_addresses() {
    for (const Partnership::Site& site : query_.known) {
        const bool has_leader = std::ranges::any_of(found_.clusters, [&](const auto& found) {
            return is_at_site(found, site) && found.status.leader() != nullptr;
        });
        if (!has_leader && !site.apis.empty()) {
            Seeds seeds;
            seeds.kind = Seeds::Kind::members;
            seeds.endpoints = site.apis;
            read(seeds, Reason::related);
        }
    }
}

void PartnerSearch::end_step() {
    if (pending_ == 1 && !std::exchange(has_read_addresses_, true)) {
        read_stored_addresses();
    }
    if (--pending_ > 0) {
        return;
    }
    auto done = std::exchange(done_, nullptr);
    if (is_cancelled_) {
        return done(Error{.kind = ErrorKind::cancelled, .message = "status was cancelled"});
    }
    done(std::move(found_));
}

}  // namespace patroni
