#pragma once

#include "dcs/backend.hpp"
#include "report/partners.hpp"
#include "requests/dispatcher.hpp"
#include "status/status_round.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni {

/// Where the partners of a cluster can be.
struct PartnerQuery {
    std::vector<Partnership::Site> known = {};
    std::optional<Seeds> named = {};
    bool searches_own_source = false;
    /// A DCS without a scope is searched for clusters that are related to this one.
    ClusterStatus own = {};
    std::string upstream = {};  ///< That of `own`, now or after a change.
};

struct FoundClusters {
    struct Found {
        ClusterStatus status;
        std::string source;  ///< See `Partnership::Site`.
        bool is_named = false;
    };

    std::vector<Found> clusters;
    std::optional<Error> error;  ///< Of one of the reads, so clusters can be missing.
    bool has_primary_without_dcs = false;

    std::vector<report::SeenCluster> seen() const;
};

/// What repeated searches share. It must not outlive their HttpClient.
struct PartnerConnections {
    std::map<std::string, std::shared_ptr<dcs::Backend>> stores;  ///< By `Site::source`.
    std::map<std::string, std::shared_ptr<RoundMemory>> rounds;   ///< By the name of the source.
};

/// Reads the status of the clusters that can be partners, in two steps:
/// 1. All sources are read at the same time.
/// 2. A known site without a leader is queried at its stored addresses. Its primary can run without
///    its DCS.
///
/// The object keeps itself alive until `done` was called.
class PartnerSearch : public std::enable_shared_from_this<PartnerSearch> {
public:
    /// `own` has the source of the cluster itself, and the deadline.
    PartnerSearch(requests::Dispatcher& dispatcher, discovery::Request own, PartnerQuery query,
                  PartnerConnections& connections, Callback<void(Result<FoundClusters>)> done);

    /// Calls `done` before it returns if there is nothing to read. The only Error is `cancelled`.
    void start();
    void cancel();

private:
    enum class Reason { named, related };

    std::optional<discovery::Request> request_for(const Seeds& seeds);
    void search(const Seeds& seeds, Reason reason);
    void read(const Seeds& seeds, Reason reason);
    void add(FoundClusters::Found found);
    void read_stored_addresses();
    void end_step();

    requests::Dispatcher& dispatcher_;
    discovery::Request own_;
    std::string own_source_;
    PartnerQuery query_;
    PartnerConnections& connections_;
    Callback<void(Result<FoundClusters>)> done_;
    FoundClusters found_;
    std::set<std::string> started_;  ///< The groups of a Citus cluster have one source.
    std::size_t pending_ = 0;
    bool has_read_addresses_ = false;
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
};

}  // namespace patroni
