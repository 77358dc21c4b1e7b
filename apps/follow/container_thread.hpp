#pragma once

#include "entry_points/container_reads.hpp"

#include <patroni/runtime.hpp>

#include <functional>
#include <memory>
#include <thread>

namespace follow {

/// Runs ContainerReads on a loop of their own, for callers on another one.
class ContainerThread {
public:
    using Done = std::function<void(patroni::ContainerReads::Answer)>;

    /// `callers` must outlive this object.
    ContainerThread(patroni::Runtime& callers, patroni::Seeds source,
                    std::shared_ptr<const patroni::roster::Roster> roster,
                    patroni::MemberOptions options);
    ~ContainerThread();
    ContainerThread(const ContainerThread&) = delete;
    ContainerThread& operator=(const ContainerThread&) = delete;

    /// `done` is called on the loop of the callers, but not after the destructor. Throws Failure
    /// (limit).
    void start(patroni::ContainerReads::Read read, Done done);

private:
    patroni::Runtime& callers_;
    patroni::Runtime own_;
    patroni::ContainerReads reads_;
    std::shared_ptr<void> alive_ = std::make_shared<char>();
    std::thread thread_;  ///< The first read starts it.
};

}  // namespace follow
