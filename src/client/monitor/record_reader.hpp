#pragma once

#include <patroni/monitor.hpp>
#include <patroni/store.hpp>
#include <patroni/types/history.hpp>

#include <optional>
#include <stop_token>
#include <string>

namespace patroni {

struct RecordName {
    std::string scope;         ///< Empty: the only cluster.
    std::optional<int> group;  ///< Of a Citus cluster. The default is the coordinator's.
};

/// Gets the history of a cluster. With a DCS, it is in the keys that the Monitor has last received.
/// Other sources get a status of the Monitor, and then one request to one member.
///
/// `done` is called on the loop, unless the Monitor ends. Thread-safe.
void start_history(const Monitor::Impl& monitor, RecordName name,
                   Callback<void(Result<History>)> done);

/// Reads the history and the dynamic configuration of clusters. Each result is newer than its
/// call, so a DCS gets one read. Other sources are read as in `start_history`.
///
/// Use it on the Monitor's loop. A callback is dropped if this object is destroyed first.
class RecordReader {
public:
    /// `monitor` must outlive this object.
    RecordReader(const Monitor::Impl& monitor, StoreOptions options);
    ~RecordReader() { destroyed_.request_stop(); }
    RecordReader(const RecordReader&) = delete;
    RecordReader& operator=(const RecordReader&) = delete;

    void history(const RecordName& name, Callback<void(Result<History>)> done);
    /// The Error is `not_found` if the cluster has no valid configuration.
    void config(const RecordName& name, Callback<void(Result<Value>)> done);

private:
    void read_store(const RecordName& name, Callback<void(Result<Cluster>)> done);

    const Monitor::Impl& monitor_;
    std::optional<Store> store_;
    std::stop_source destroyed_;
};

}  // namespace patroni
