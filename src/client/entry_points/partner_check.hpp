#pragma once

#include "status/partner_search.hpp"

#include <patroni/client.hpp>

#include <utility>

namespace patroni {

/// Completes the reports of one Client: reads the partners that a report lacks, and compares each
/// cluster with its partners. A partner that cannot be read is unknown, and no error.
class PartnerCheck {
public:
    explicit PartnerCheck(PartnerOptions options) : options_(std::move(options)) {}

    /// `request` is that of the report, and its deadline applies. `done` is called before this
    /// function returns if there is nothing to read.
    Operation start(requests::Dispatcher& dispatcher, discovery::Request request,
                    StatusReport report, Callback<void(Result<StatusReport>)> done);
    /// Drops the pending reads.
    void disconnect() { connections_.stores.clear(); }
    /// In the last report; see `works_without_dcs`.
    bool has_partner_without_dcs() const { return has_partner_without_dcs_; }

private:
    PartnerQuery query_for(const Seeds& seeds, const StatusReport& report) const;
    void add_named_partner(const Seeds& seeds, const FoundClusters& found, StatusReport& report);
    void compare(const Seeds& seeds, const FoundClusters& found, StatusReport& report);

    PartnerOptions options_;  ///< `known` grows, and `named` gets its scope.
    PartnerConnections connections_;
    bool has_searched_ = false;
    bool has_partner_without_dcs_ = false;
};

}  // namespace patroni
