#pragma once

#include "entry_points/cluster_reader.hpp"

#include <patroni/history.hpp>
#include <patroni/member.hpp>
#include <patroni/runtime.hpp>
#include <patroni/store.hpp>

#include <optional>
#include <string>

namespace patroni {

/// Returns the REST API of a member that can read the DCS. Any other member would block a thread
/// for `GET /history` and `GET /config`.
Result<Origin> member_with_dcs(const ClusterStatus& cluster);

/// Reads the history and the dynamic configuration of clusters, from any source. A DCS gets one
/// read. Other sources get a status, and then one request to one member.
///
/// Only one read may be pending. Its callback is dropped if this object is destroyed first.
class RecordReader {
public:
    struct Name {
        std::string scope;         ///< Empty: the only cluster.
        std::optional<int> group;  ///< Of a Citus cluster. The default is the coordinator's.
    };

    RecordReader(Runtime& runtime, const Seeds& seeds, const ClientOptions& options);

    void history(const Name& name, Callback<void(Result<History>)> done);
    /// The Error is `not_found` if the cluster has no valid configuration.
    void config(const Name& name, Callback<void(Result<Value>)> done);

private:
    void read_store(const Name& name, Callback<void(Result<Cluster>)> done);
    template <class Request>
    void ask_member(const Name& name, Callback<void(Result<typename Request::Data>)> done);

    Runtime& runtime_;
    MemberOptions member_options_;
    ClusterReader reader_;
    std::string scope_;  ///< Of the last status.
    std::optional<Store> store_;
    std::optional<Member> member_;
};

}  // namespace patroni
