#include "entry_points/partner_check.hpp"

#include "base/cluster_name.hpp"
#include "base/operation_of.hpp"
#include "codec/partnerships.hpp"
#include "codec/source_name.hpp"
#include "report/analysis/partner_problems.hpp"

#include <algorithm>
#include <map>

namespace patroni {
namespace {

using report::SeenCluster;

SeenCluster seen_in(const std::string& source, const ClusterStatus& cluster) {
    return {&cluster, codec::site_of(cluster, source)};
}

/// The cluster that the caller means; nullptr if there are several.
const ClusterStatus* meant_cluster(const Seeds& seeds, const StatusReport& report) {
    if (report.clusters.size() == 1) {
        return &report.clusters.front();
    }
    const auto found = std::ranges::find(report.clusters, seeds.scope, &ClusterStatus::scope);
    return found != report.clusters.end() ? &*found : nullptr;
}

bool has_leader_at(const Partnership::Site& site, const StatusReport& report,
                   const std::string& source) {
    return std::ranges::any_of(report.clusters, [&](const ClusterStatus& cluster) {
        return cluster.scope == site.scope && cluster.leader() != nullptr &&
               codec::is_same_site(site, codec::site_of(cluster, source));
    });
}

}  // namespace

Operation PartnerCheck::start(requests::Dispatcher& dispatcher, discovery::Request request,
                              StatusReport report, Callback<void(Result<StatusReport>)> done) {
    if (options_.known.empty() && !options_.named &&
        std::ranges::none_of(report.clusters, report::is_standby_cluster)) {
        done(std::move(report));
        return {};
    }
    PartnerQuery query = query_for(request.seeds, report);
    auto on_found = [this, seeds = request.seeds, searches = query.searches_own_source,
                     report = std::move(report),
                     done = std::move(done)](Result<FoundClusters> found) mutable {
        if (!found) {
            return done(std::move(found).error());
        }
        if (searches && !(found->error && discovery::is_temporary(found->error->kind))) {
            has_searched_ = true;
        }
        has_partner_without_dcs_ = found->has_primary_without_dcs;
        if (options_.named) {
            add_named_partner(seeds, *found, report);
        }
        compare(seeds, *found, report);
        done(std::move(report));
    };
    const auto search = std::make_shared<PartnerSearch>(
        dispatcher, std::move(request), std::move(query), connections_, std::move(on_found));
    search->start();
    return operation_of(search);
}

PartnerQuery PartnerCheck::query_for(const Seeds& seeds, const StatusReport& report) const {
    PartnerQuery query;
    if (!options_.are_read && !options_.named) {
        return query;
    }
    const std::string source = codec::source_of_site(seeds);
    for (const ClusterStatus& cluster : report.clusters) {
        for (auto& site : report::known_partners(seen_in(source, cluster), options_.known)) {
            if (report.is_remembered) {
                site.source.clear();  // This DCS does not respond.
            }
            if (!has_leader_at(site, report, source)) {
                query.known.push_back(std::move(site));
            }
        }
    }
    if (const ClusterStatus* own = meant_cluster(seeds, report)) {
        const bool lacks_other_scopes =
            is_store(seeds.kind) && !seeds.scope.empty() && !report.is_remembered;
        query.named = options_.named;
        query.searches_own_source = lacks_other_scopes && report::is_standby_cluster(*own) &&
                                    query.known.empty() && !query.named && !has_searched_;
        query.own = *own;
        query.upstream = own->upstream;
    }
    return query;
}

void PartnerCheck::add_named_partner(const Seeds& seeds, const FoundClusters& found,
                                     StatusReport& report) {
    const auto add_problem = [&](std::string message) {
        report.problems.push_back({"partner_unread", "the named partner", std::move(message)});
    };
    const ClusterStatus* cluster = meant_cluster(seeds, report);
    if (cluster == nullptr) {
        return add_problem("name the cluster whose partner this is");
    }
    const SeenCluster own = seen_in(codec::source_of_site(seeds), *cluster);
    auto named = found.seen();
    std::erase_if(named, [](const SeenCluster& one) { return !one.is_named; });
    for (const auto& partner :
         report::find_partners(own, cluster->upstream, named, options_.known)) {
        const auto partnership = report::partnership_of(own, partner);
        if (!partnership && partner.link != report::Partner::Link::former) {
            continue;
        }
        // A known partnership keeps its direction.
        const auto is_same = [&](const auto& one) {
            return codec::has_same_sites(one, *partnership);
        };
        if (partnership && std::ranges::none_of(options_.known, is_same)) {
            codec::add_partnership(options_.known, *partnership);
        }
        if (is_store(options_.named->kind)) {  // The next report needs no search.
            options_.named->scope = ClusterName::parse(partner.status.scope).scope;
        }
        return;
    }
    add_problem(found.error ? to_line(*found.error)
                            : "no single other cluster there reports this system identifier. "
                              "Check its scope or URL");
}

void PartnerCheck::compare(const Seeds& seeds, const FoundClusters& found, StatusReport& report) {
    const std::string source = codec::source_of_site(seeds);
    std::map<std::optional<std::string>, std::vector<SeenCluster>> copies;
    for (const ClusterStatus& cluster : report.clusters) {
        copies[cluster.system_identifier].push_back(seen_in(source, cluster));
    }
    for (SeenCluster& other : found.seen()) {
        copies[other.status->system_identifier].push_back(std::move(other));
    }
    for (ClusterStatus& cluster : report.clusters) {
        const auto site = codec::site_of(cluster, source);
        report::compare_with_partners(cluster, site, copies[cluster.system_identifier],
                                      options_.known);
        for (const Partnership& one : options_.known) {
            if (codec::partner_in(one, cluster.system_identifier.value_or(""), site) != nullptr) {
                codec::add_partnership(report.partnerships, one);
            }
        }
    }
}

}  // namespace patroni
