#pragma once

#include "requests/dispatcher.hpp"

#include <patroni/client.hpp>
#include <patroni/status.hpp>
#include <patroni/types/history.hpp>

#include <chrono>

namespace patroni {

// Single reads that follow a status or a selection.

/// Sends `GET /history` to the member of `cluster` that `observe::choose_recipient` returns. That
/// replaces the origin of `access`. If there is none, `done` is called immediately.
void request_history(requests::Dispatcher& dispatcher, const ClusterStatus& cluster,
                     rest::MemberAccess access, Callback<void(Result<History>)> done);
/// The same for `GET /config`.
void request_config(requests::Dispatcher& dispatcher, const ClusterStatus& cluster,
                    rest::MemberAccess access, Callback<void(Result<Value>)> done);

// These block, and throw Failure.

History read_member_history(const ClusterStatus& cluster, const ClientOptions& options,
                            std::chrono::milliseconds timeout);
MemberStatus read_member_status(const Origin& api, const ClientOptions& options,
                                std::chrono::milliseconds timeout);

}  // namespace patroni
