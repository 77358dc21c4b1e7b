#pragma once

#include "codec/known_store.hpp"
#include "dcs/watch_event.hpp"
#include "transport/http_client.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/store_write.hpp>

#include <cstdint>
#include <memory>
#include <string>

namespace patroni::dcs {

/// A DCS of any kind. It keeps its session and what it knows about the servers, so reuse it.
///
/// Callbacks run on the loop, never within the call that starts an operation, and once; only that
/// of a watch is called for each event. When the backend or its HttpClient is destroyed, pending
/// callbacks are dropped. It belongs to one thread.
class Backend {
public:
    virtual ~Backend() = default;

    /// Reads all keys below a prefix (with a trailing slash) in one consistent state, which
    /// includes every write that was acknowledged before. Without keys, the Snapshot is empty.
    virtual Operation start_read(std::string prefix, transport::SteadyTime deadline,
                                 Callback<void(Result<Snapshot>)> done) = 0;

    /// Passes the keys on in pages, then calls `done` with their common revision. Without support
    /// for pages there is only one.
    virtual Operation start_read_pages(std::string prefix, transport::SteadyTime deadline,
                                       Callback<void(Page)> page,
                                       Callback<void(Result<std::uint64_t>)> done);

    /// An Error means that nothing was written; everything else is a StoreOutcome. If the response
    /// is lost, the DCS is read before the write is repeated.
    virtual Operation start_write(StoreWrite write, transport::SteadyTime deadline,
                                  Callback<void(Result<StoreOutcome>)> done) = 0;

    /// Watches a prefix until the operation is cancelled. The events are WatchConnected, then a
    /// WatchSnapshot, then changes.
    virtual Operation start_watch(WatchRequest request, Callback<void(WatchEvent)> on_event) = 0;

    /// True if this DCS can reject all writes while it serves reads, and reports that.
    virtual bool has_alarms() const { return false; }
    /// Needs `has_alarms`. Sends one request, to the endpoint that has served the last read. An
    /// Error means that the alarm is unknown.
    virtual Operation start_read_alarm(transport::SteadyTime, Callback<void(Result<StoreAlarm>)>) {
        return {};
    }

    /// Blocks while a user logs in, so that this time does not count towards the limit of a call.
    /// Otherwise each call waits for the login, without blocking. Error `config`: it has failed.
    virtual Result<void> await_login() { return {}; }

    /// Asks the DCS for the addresses of its servers, unless that was done recently. They are used
    /// when the configured endpoints fail. A watch does this on its own.
    virtual void find_nodes() {}
    /// Later connections begin at a random endpoint instead of the first one. For clients that stay
    /// connected, so that the servers share their load, and a restart of one affects few of them.
    virtual void choose_random_endpoint() {}
    /// What a later backend can start with.
    virtual KnownStore known() const { return {}; }
    virtual void set_known(const KnownStore&) {}

    /// `discovery::ClusterMirror` delays removals by this; the backend reports them immediately.
    virtual RemovalHold removal_hold() const { return {}; }
};

/// `http` must outlive the backend. Nothing is sent before its first use. Errors: `config`,
/// `unsupported`.
Result<std::shared_ptr<Backend>> make_backend(transport::HttpClient& http, const Seeds& seeds);

}  // namespace patroni::dcs
