#pragma once

#include "change/cluster_io.hpp"

#include <patroni/operation_plan.hpp>

#include <chrono>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace patroni::change {

/// The responses to `GET /patroni`, by member name.
using Statuses = std::map<std::string, MemberStatus>;

/// The delay between two polls of so many members: at most two requests a second.
std::chrono::milliseconds poll_interval(std::size_t members);

/// Sends `GET /patroni` to members of a plan's cluster, in rounds.
///
/// With a hung PostgreSQL, each request occupies one of Patroni's five threads, even after the
/// client has left. So a slow request stays open beyond its round, and its member gets no other
/// one. A late response is part of the next round.
class MemberPolls : public std::enable_shared_from_this<MemberPolls> {
public:
    /// `io` must outlive the requests.
    MemberPolls(const ClusterIo& io, const OperationPlan& plan);

    /// Calls `done` when all new requests have ended, after `timeout`, or when the Operation is
    /// cancelled. A response of another member at the same address is ignored.
    Operation poll(const std::vector<const PublishedMember*>& members,
                   std::chrono::milliseconds timeout, Callback<void(Statuses)> done);
    /// Cancels the open requests.
    void stop();

private:
    struct Request {
        std::optional<Operation> open;
        std::chrono::milliseconds timeout = std::chrono::seconds(30);  ///< Doubles when it passes.
    };

    void on_status(const std::string& member, std::size_t round, Result<MemberStatus> status);

    const ClusterIo& io_;
    std::string scope_;
    std::string system_identifier_;
    std::map<std::string, Request> requests_;
    Statuses arrived_;
    std::size_t round_ = 0;
    std::size_t awaited_ = 0;  ///< Open requests of this round.
    Operation timer_;
};

}  // namespace patroni::change
