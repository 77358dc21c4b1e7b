#pragma once

#include "entry_points/roster_reads.hpp"

#include <patroni/runtime.hpp>

#include <functional>
#include <memory>
#include <thread>

namespace follow {

/// Runs RosterReads on a loop of their own, for callers on another one.
class ReadThread {
public:
    using Done = std::function<void(patroni::RosterReads::Answer)>;

    /// `callers` must outlive this object.
    ReadThread(patroni::Runtime& callers, patroni::Seeds source,
               std::shared_ptr<const patroni::roster::Roster> roster,
               patroni::MemberOptions options);
    ~ReadThread();
    ReadThread(const ReadThread&) = delete;
    ReadThread& operator=(const ReadThread&) = delete;

    /// `done` is called on the loop of the callers, but not after the destructor. Throws Failure
    /// (limit).
    void start(patroni::RosterReads::Read read, Done done);

private:
    patroni::Runtime& callers_;
    patroni::Runtime own_;
    patroni::RosterReads reads_;
    std::shared_ptr<void> alive_ = std::make_shared<char>();
    std::thread thread_;  ///< The first read starts it.
};

}  // namespace follow
