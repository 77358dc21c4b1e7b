#pragma once

#include <patroni/client.hpp>

#include <functional>

namespace patroni {

/// The operations that the search needs.
struct PrimarySearchSteps {
    std::function<Operation(std::chrono::milliseconds timeout,
                            Callback<void(Result<StatusReport>)>)>
        get_status;
    std::function<Operation(std::chrono::milliseconds delay, Callback<void()>)> wait;
    /// See `Client::status_delay`; optional.
    std::function<std::chrono::milliseconds()> status_delay = nullptr;
};

/// Repeats `get_status` until there is a writable primary. After `timeout` the error (`not_found`
/// or `conflict`) describes each member.
Operation find_writable_primary(PrimarySearchSteps steps, std::string scope,
                                std::chrono::milliseconds timeout,
                                Callback<void(Result<WritablePrimary>)> done);

}  // namespace patroni
