#pragma once

#include "status/status_round.hpp"
#include "topology/partners.hpp"

#include <patroni/client.hpp>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni {

/// What the partner rounds of one client share.
struct PartnerMemory {
    PartnerOptions options;  ///< `known` grows.
    bool has_searched = false;
    std::map<std::string, std::shared_ptr<RoundMemory>> rounds =
        {};  ///< By the name of the source.
};

/// The seeds for the members of a site. They need no login.
Seeds seeds_of_members(const Partnership::Site& site);

/// Completes the report of a StatusRound: reads the partners that it lacks, and compares each
/// cluster with its partners. A partner that cannot be read is unknown, and no error.
///
/// The object keeps itself alive until `done` was called.
class PartnerRound : public std::enable_shared_from_this<PartnerRound> {
public:
    /// `request` is that of the report. Its deadline applies.
    PartnerRound(transport::HttpClient& http, discovery::Request request,
                 std::shared_ptr<PartnerMemory> memory, StatusReport report,
                 Callback<void(Result<StatusReport>)> done);

    /// Calls `done` before it returns if there is nothing to read.
    void start();
    void cancel();

private:
    struct OtherCluster {
        ClusterStatus status;
        std::string source;
    };

    const ClusterStatus* only_cluster() const;
    discovery::Request request_for(Seeds seeds) const;
    void read_known_partners();
    void read_named(const Seeds& seeds);
    void search(Seeds seeds);
    void read(const Seeds& seeds);
    void end_step();
    void add_named_partner();
    void compare();

    transport::HttpClient& http_;
    discovery::Request request_;
    std::string source_;
    std::shared_ptr<PartnerMemory> memory_;
    StatusReport report_;
    Callback<void(Result<StatusReport>)> done_;
    std::vector<OtherCluster> others_;
    std::string read_error_;
    std::size_t pending_ = 0;
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
};

}  // namespace patroni
