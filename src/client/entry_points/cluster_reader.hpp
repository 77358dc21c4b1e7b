#pragma once

#include <patroni/client.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace patroni {

/// The usual limit for one status.
constexpr std::chrono::milliseconds k_status_timeout{2500};
/// How long replicas may take to stream from a new leader.
constexpr std::chrono::milliseconds k_reconnect_time{15'000};

/// Reads the status of single clusters by name: "demo", or "demo/0" for a group of Citus.
class ClusterReader {
public:
    struct Options {
        ClientOptions client = {};
        /// Returns the members that an earlier run has found with these seeds.
        std::function<Known(const Seeds&)> load_known = {};
        std::function<void(const Seeds&, const StatusReport&)> on_report = {};
        std::function<void(const Seeds&, const Known&)> save_known = {};
    };

    ClusterReader(Runtime& runtime, Seeds seeds, Options options)
        : runtime_(runtime), seeds_(std::move(seeds)), options_(std::move(options)) {}

    /// See `select_cluster`.
    /// `published` is the cluster if it was just read from the source, which saves a read of a DCS.
    Operation status(const std::string& cluster, std::chrono::milliseconds limit,
                     const Cluster* published, Callback<void(Result<ClusterStatus>)> done);
    /// The time until the next status of a caller that is waiting for something.
    std::chrono::milliseconds delay(const std::string& cluster);
    /// Without a DCS, `status` reuses an earlier `GET /cluster`. No status may be pending.
    void forget_overview();
    /// Adds what `load_known` returns by now, such as a member that the user has forgotten.
    void reload_known(const std::string& cluster);
    /// The whole report behind the last status, with the problems of the source.
    const StatusReport& last_report() const noexcept { return last_report_; }

private:
    Seeds seeds_of(const std::string& cluster) const;
    Client& client_of(const std::string& cluster);

    Runtime& runtime_;
    Seeds seeds_;
    Options options_;
    std::map<std::string, Client> clients_;  ///< By scope.
    StatusReport last_report_;
};

}  // namespace patroni
