#pragma once

#include "console/watch/poll_pace.hpp"
#include "entry_points/source_adviser.hpp"
#include "status/status_round.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// Repeats the status of one cluster whose DCS only the members can read, such as Patroni's Raft.
/// Create it with `std::make_shared`.
class StatusSource : public std::enable_shared_from_this<StatusSource> {
public:
    struct Reading {
        patroni::ClusterStatus status;
        /// The part of `status` that a DCS would have.
        std::shared_ptr<const patroni::Cluster> published;
        /// Set if no member has read the DCS. `published` then has only the known members.
        std::optional<patroni::Error> dcs_error = {};
        /// See `patroni::works_without_dcs`.
        bool works_without_dcs = false;
        patroni::Census targets;
        std::vector<patroni::observe::Observation> responses;  ///< One for each target.
    };
    using Done = patroni::Callback<void(patroni::Result<Reading>)>;

    StatusSource(patroni::Seeds seeds, std::shared_ptr<const patroni::TlsSettings> member_tls);

    /// One call at a time.
    void read(patroni::requests::Dispatcher& dispatcher, patroni::ResponseTimeout timeout,
              Done done);
    bool is_reading() const noexcept { return round_ != nullptr; }
    /// Each status updates it.
    const std::shared_ptr<patroni::roster::Roster>& roster() const { return request_.roster; }

private:
    void finish(patroni::Result<patroni::StatusReport> report);
    patroni::Result<Reading> reading_of(const patroni::StatusReport& report,
                                        const patroni::StatusRound& round);

    patroni::discovery::Request request_;
    std::string scope_;  ///< Once it is known, another cluster at the same URL is an error.
    std::shared_ptr<patroni::RoundMemory> memory_;
    patroni::SourceAdviser adviser_;
    std::shared_ptr<patroni::StatusRound> round_;
    Done done_;
};

}  // namespace console
