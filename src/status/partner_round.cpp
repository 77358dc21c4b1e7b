#include "status/partner_round.hpp"

#include "base/operation_of.hpp"
#include "codec/partnerships.hpp"
#include "codec/source_name.hpp"
#include "topology/analysis/partner_problems.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using topology::SeenCluster;

SeenCluster seen(const ClusterStatus& cluster, const std::string& source) {
    return {&cluster, codec::site_of(cluster, source)};
}

/// Without the group of Citus.
std::string plain_scope(const std::string& scope) {
    return scope.substr(0, scope.find('/'));
}

bool is_standby(const ClusterStatus& cluster) {
    return cluster.standby_leader || !cluster.upstream.empty();
}

}  // namespace

Seeds seeds_of_members(const Partnership::Site& site) {
    Seeds seeds;
    seeds.kind = Seeds::Kind::members;
    seeds.endpoints = site.apis;
    return seeds;
}

PartnerRound::PartnerRound(transport::HttpClient& http, discovery::Request request,
                           std::shared_ptr<PartnerMemory> memory, StatusReport report,
                           Callback<void(Result<StatusReport>)> done)
    : http_(http),
      request_(std::move(request)),
      source_(codec::source_of_site(request_.seeds)),
      memory_(std::move(memory)),
      report_(std::move(report)),
      done_(std::move(done)) {}

void PartnerRound::start() {
    pending_ = 1;
    if (memory_->options.named) {
        read_named(*memory_->options.named);
    } else if (memory_->options.are_read) {
        read_known_partners();
    }
    end_step();
}

void PartnerRound::cancel() {
    is_cancelled_ = true;
    for (Operation& operation : std::exchange(operations_, {})) {
        operation.cancel();
    }
}

/// The cluster that the caller means; nullptr if there are several.
const ClusterStatus* PartnerRound::only_cluster() const {
    if (report_.clusters.size() == 1) {
        return &report_.clusters.front();
    }
    const auto found =
        std::ranges::find(report_.clusters, request_.seeds.scope, &ClusterStatus::scope);
    return found != report_.clusters.end() ? &*found : nullptr;
}

/// The same DCS needs no second login.
discovery::Request PartnerRound::request_for(Seeds seeds) const {
    dcs::Backend* store = codec::source_of_site(seeds) == source_ ? request_.store : nullptr;
    return {std::move(seeds), request_.member_tls, request_.deadline, store};
}

void PartnerRound::read_known_partners() {
    const bool lacks_other_scopes =
        is_store(request_.seeds.kind) && !request_.seeds.scope.empty() && !report_.is_remembered;
    bool has_partner = false;
    for (const ClusterStatus& cluster : report_.clusters) {
        for (const auto& site :
             topology::known_partners(seen(cluster, source_), memory_->options.known)) {
            has_partner = true;
            const auto is_partner = [&](const ClusterStatus& other) {
                return codec::is_same_site(site, codec::site_of(other, source_));
            };
            if (std::ranges::any_of(report_.clusters, is_partner)) {
                continue;
            }
            if (lacks_other_scopes && site.source == source_) {
                Seeds seeds = request_.seeds;
                seeds.scope = plain_scope(site.scope);
                read(seeds);
            } else if (!site.apis.empty()) {
                read(seeds_of_members(site));
            }
        }
    }
    const ClusterStatus* own = only_cluster();
    if (own != nullptr && is_standby(*own) && !has_partner && lacks_other_scopes &&
        !std::exchange(memory_->has_searched, true)) {
        search(request_.seeds);
    }
}

void PartnerRound::read_named(const Seeds& seeds) {
    if (only_cluster() == nullptr) {
        read_error_ = "name the cluster whose partner this is";
    } else if (is_store(seeds.kind) && seeds.scope.empty()) {
        search(seeds);
    } else {
        read(seeds);
    }
}

void PartnerRound::search(Seeds seeds) {
    seeds.scope.clear();
    ++pending_;
    operations_.push_back(discovery::discover(
        http_, request_for(seeds),
        [self = shared_from_this(), seeds](const Result<Discovery>& found) mutable {
            if (!found) {
                self->read_error_ = to_line(found.error());
                return self->end_step();
            }
            const ClusterStatus& own = *self->only_cluster();
            const bool is_own_source = codec::source_of_site(seeds) == self->source_;
            for (std::string& scope : topology::related_scopes(*found, own, own.upstream)) {
                if (!is_own_source || scope != plain_scope(own.scope)) {
                    seeds.scope = std::move(scope);
                    self->read(seeds);
                }
            }
            self->end_step();
        }));
}

void PartnerRound::read(const Seeds& seeds) {
    if (is_cancelled_ || std::chrono::steady_clock::now() >= request_.deadline) {
        read_error_ = "the timeout has left no time to read it";
        return;
    }
    auto& memory = memory_->rounds[codec::source_name(seeds)];
    if (!memory) {
        // An earlier run may have blocked a thread of a member, and has stored nothing about it.
        memory = std::make_shared<RoundMemory>(RoundMemory{.is_repeated = true});
    }
    ++pending_;
    const auto round = std::make_shared<StatusRound>(
        http_, request_for(seeds), memory,
        [self = shared_from_this(), seeds](Result<StatusReport> report) {
            if (!report) {
                self->read_error_ = to_line(report.error());
                return self->end_step();
            }
            for (ClusterStatus& cluster : report->clusters) {
                if (seeds.scope.empty() || plain_scope(cluster.scope) == seeds.scope) {
                    self->others_.push_back({std::move(cluster), codec::source_of_site(seeds)});
                }
            }
            self->end_step();
        });
    operations_.push_back(operation_of(round));
    round->start();
}

void PartnerRound::end_step() {
    if (--pending_ > 0) {
        return;
    }
    auto done = std::exchange(done_, nullptr);
    if (is_cancelled_) {
        return done(Error{.kind = ErrorKind::cancelled, .message = "status was cancelled"});
    }
    if (memory_->options.named) {
        add_named_partner();
    }
    compare();
    done(std::move(report_));
}

void PartnerRound::add_named_partner() {
    std::vector<Partnership> candidates;
    const ClusterStatus* own = only_cluster();
    for (const OtherCluster& other : others_) {
        Partnership named{own->system_identifier.value_or(""), codec::site_of(*own, source_),
                          codec::site_of(other.status, other.source)};
        if (other.status.system_identifier == named.system_identifier &&
            !codec::is_same_site(named.upstream, named.follower)) {
            candidates.push_back(std::move(named));
        }
    }
    if (candidates.size() != 1) {
        report_.problems.push_back({"partner_unread", "the named partner",
                                    read_error_.empty()
                                        ? "no single other cluster there reports this system "
                                          "identifier. Check its scope or URL"
                                        : read_error_});
        return;
    }
    Partnership& named = candidates.front();
    auto& known = memory_->options.known;
    if (std::ranges::any_of(known,
                            [&](const auto& one) { return codec::has_same_sites(one, named); })) {
        return;
    }
    if (is_standby(*own)) {
        std::swap(named.upstream, named.follower);
    }
    codec::add_partnership(known, std::move(named));
}

void PartnerRound::compare() {
    auto& known = memory_->options.known;
    if (known.empty() && others_.empty() && std::ranges::none_of(report_.clusters, is_standby)) {
        return;
    }
    std::map<std::optional<std::string>, std::vector<SeenCluster>> copies;
    for (const ClusterStatus& cluster : report_.clusters) {
        copies[cluster.system_identifier].push_back(seen(cluster, source_));
    }
    for (const OtherCluster& other : others_) {
        copies[other.status.system_identifier].push_back(seen(other.status, other.source));
    }
    for (ClusterStatus& cluster : report_.clusters) {
        const auto site = codec::site_of(cluster, source_);
        topology::compare_with_partners(cluster, site, copies[cluster.system_identifier], known);
        for (const Partnership& one : known) {
            if (codec::partner_in(one, cluster.system_identifier.value_or(""), site) != nullptr) {
                codec::add_partnership(report_.partnerships, one);
            }
        }
    }
}

}  // namespace patroni
