#include "maintenance/read_partners.hpp"

#include "codec/partnerships.hpp"
#include "codec/source_name.hpp"
#include "status/partner_round.hpp"

#include <algorithm>
#include <deque>
#include <utility>

namespace patroni::maintenance {
namespace {

using topology::Partner;
using topology::SeenCluster;

/// Collects the clusters that can be partners. Its functions throw Failure.
class Candidates {
public:
    explicit Candidates(Session& session)
        : session_(session),
          options_(session.client_options()),
          timeout_(std::min(session.request_timeout(), k_status_timeout)) {
        options_.known = {};  // They are those of the cluster that is changed.
    }

    const std::vector<SeenCluster>& all() const { return seen_; }

    bool has(const Partnership::Site& site) const {
        return std::ranges::any_of(
            seen_, [&](const SeenCluster& one) { return codec::is_same_site(one.site, site); });
    }

    void read(const Seeds& seeds) {
        if (session_.loop().is_cancelled()) {
            throw Failure(session_.loop().interruption());
        }
        for (ClusterStatus& cluster : Client(seeds, options_).status(timeout_).clusters) {
            if (is_store(seeds.kind) || seeds.scope.empty() || cluster.scope == seeds.scope) {
                const ClusterStatus& kept = clusters_.emplace_back(std::move(cluster));
                seen_.push_back({&kept, codec::site_of(kept, codec::source_of_site(seeds))});
            }
        }
    }

    /// In a DCS, only the members of related clusters are queried.
    void search(Seeds seeds, const ClusterStatus& own, const std::string& upstream) {
        if (!is_store(seeds.kind) || !seeds.scope.empty()) {
            return read(seeds);
        }
        const Discovery found = Client(seeds, options_).discover(timeout_);
        for (std::string& scope : topology::related_scopes(found, own, upstream)) {
            seeds.scope = std::move(scope);
            read(seeds);
        }
    }

private:
    Session& session_;
    ClientOptions options_;
    std::chrono::milliseconds timeout_;
    std::deque<ClusterStatus> clusters_;
    std::vector<SeenCluster> seen_;
};

/// A primary cluster is still the upstream before its demotion.
void report_partnership(const MaintenanceOptions& options, const SeenCluster& own,
                        const Partner& partner) {
    const bool is_linked =
        partner.link == Partner::Link::upstream || partner.link == Partner::Link::downstream;
    const auto& identifier = own.status->system_identifier;
    if (!options.on_partner || !is_linked || !identifier ||
        partner.status.system_identifier != identifier) {
        return;
    }
    Partnership partnership{*identifier, own.site, partner.site};
    if (own.status->standby_leader && partner.link == Partner::Link::upstream) {
        std::swap(partnership.upstream, partnership.follower);
    }
    options.on_partner(partnership);
}

}  // namespace

PartnerRead read_partners(Session& session, const ClusterStatus& own, const std::string& upstream,
                          const std::optional<Seeds>& named) {
    const SeenCluster seen{&own, codec::site_of(own, codec::source_of_site(session.seeds()))};
    const auto& known = session.options().known_partners;
    Candidates candidates(session);
    PartnerRead result;
    // The evidence of the other reads counts even after a failure.
    const auto attempt = [&](const auto& read) {
        try {
            read();
        } catch (const Failure& failure) {
            result.error = failure.error();
        }
    };
    if (named) {
        attempt([&] { candidates.search(*named, own, upstream); });
    } else {
        Seeds all = session.seeds();
        all.scope.clear();
        // Any other source has one cluster.
        if (session.has_dcs() || all.kind == Seeds::Kind::registrator) {
            attempt([&] { candidates.search(all, own, upstream); });
        }
        for (const Partnership::Site& site : topology::known_partners(seen, known)) {
            if (!candidates.has(site) && !site.apis.empty()) {
                attempt([&] { candidates.read(seeds_of_members(site)); });
            }
        }
    }
    result.partners =
        topology::find_partners(seen, upstream, candidates.all(), named.has_value(), known);
    for (const Partner& partner : result.partners) {
        report_partnership(session.options(), seen, partner);
    }
    return result;
}

}  // namespace patroni::maintenance
