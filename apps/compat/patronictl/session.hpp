#pragma once

#include "base/cluster_name.hpp"
#include "client_config/settings.hpp"
#include "patronictl/click.hpp"
#include "patronictl/dcs_view.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/streams.hpp"

#include <patroni/seeds.hpp>
#include <patroni/store.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace patronictl {

/// True for the names of Python's logging levels, such as "WARNING".
bool is_log_level(std::string_view name);

/// Shared state of one run: configuration, DCS, streams and the time limit. Each part is opened at
/// its first use, so commands without a DCS need none. Not thread-safe.
class Session {
public:
    /// Reads the cluster at a path, with the arguments of `view_of`. Replaces the DCS for members
    /// as the source, and in tests. Throws patroni::Failure.
    using ClusterReader = std::function<DcsCluster(const std::string& path,
                                                   std::optional<int> group, bool all_groups)>;

    /// Errors in `settings` are reported when a command needs that part. `log_level` must pass
    /// `is_log_level`. `limit` replaces PATRONICTL_TIMEOUT.
    Session(const Streams& streams, patroni::client_config::Settings settings,
            std::string_view log_level, ClusterReader clusters = {},
            std::optional<std::chrono::milliseconds> limit = std::nullopt);
    ~Session();

    const Streams& streams() const noexcept { return streams_; }
    /// Options override the environment, which overrides the files.
    const patroni::client_config::Configuration& config() const noexcept {
        return settings_.configuration;
    }
    /// Also prints the warnings of these settings. Throws Fail if they are invalid.
    const patroni::client_config::MemberSettings& members() const;

    /// True if the program runs as patctl, which deviates from patronictl where patronictl is
    /// unsafe.
    bool is_patctl() const noexcept {
        return config().dialect() == patroni::client_config::Dialect::patctl;
    }

    /// The argument, else `scope` of the configuration. Throws Fail without both.
    std::string scope(const Parsed& parsed) const;
    /// The Citus group given as `--group`.
    static std::optional<int> group(const Parsed& parsed);
    /// `--group`, else `citus.group` of the configuration. Used by commands about the
    /// configuration, such as `pause`, `edit-config` and `history`. For other commands the default
    /// is all groups.
    std::optional<int> group_or_configured(const Parsed& parsed) const;
    /// True if the configuration has a `citus` section, or a cluster was read with a group.
    bool is_citus() const noexcept { return citus_; }

    /// As patctl, the name can have the group, which takes precedence: "demo/1".
    patroni::ClusterName resolve(std::string_view name, std::optional<int> group) const;

    /// Reads one cluster from the DCS. Missing keys give an empty cluster. If the DCS does not
    /// respond to the first read, retries every 5 s while there is `time_left`, and logs each
    /// retry. Throws Fail.
    DcsCluster read_cluster(std::string_view scope, std::optional<int> group);
    /// Returns the rest of the time limit for all server requests together, never zero. The limit
    /// is PATRONICTL_TIMEOUT, else 600 s, or 5 s for patctl. It restarts after each user input and
    /// each pause between rounds. Throws Fail if PATRONICTL_TIMEOUT is invalid.
    std::chrono::milliseconds time_left() const;
    /// `time_left` for one read or write of the DCS, which has its own limit.
    std::chrono::milliseconds store_timeout() const;
    /// Restarts the time limit. Called after user input, such as an edited text.
    void begin_limit();
    /// Connects at the first use. Throws Fail.
    patroni::Store& store();
    /// False if clusters are read from the REST API, as with Raft.
    bool has_store() const;
    /// Throws Fail if this part of the configuration is invalid.
    const patroni::Seeds& seeds() const { return needed(settings_.store).seeds; }
    /// The path of a cluster in the DCS, with its last slash: "/service/batman/", or
    /// "/service/batman/1/" for a Citus group. In Citus mode the default group is `citus.group`.
    std::string path(std::string_view scope, std::optional<int> group) const;

    /// Prints a line on standard output and flushes it, so that it keeps its order among errors.
    void echo(std::string_view line) const;
    /// Prints "YYYY-MM-DD HH:MM:SS,mmm - LEVEL - message" on standard error, as Python's logging
    /// does. Messages below the log level are dropped.
    void log(std::string_view level, std::string_view message) const;
    void warn(std::string_view message) const { log("WARNING", message); }

    /// Local time in patronictl's format: "2026-07-24 15:03:35.80812" with 5 digits, "2026-07-24
    /// 15:03:35" with 0.
    std::string timestamp(int digits = 5) const;

private:
    template <class Part>
    static const Part& needed(const patroni::Result<Part>& part) {
        if (!part) {
            throw Fail(to_line(part.error()));
        }
        return *part;
    }
    std::optional<int> configured_group() const;
    DcsCluster read_keys(std::string_view scope, std::optional<int> group);
    bool may_retry_read() const;
    DcsCluster read_members(const std::string& path) const;
    /// Wraps a function that waits for the user or pauses, so that the time limit restarts after
    /// it.
    template <class Answer, class... Arguments>
    std::function<Answer(Arguments...)> outside_limit(std::function<Answer(Arguments...)> wait);

    Streams streams_;
    std::chrono::system_clock::time_point limit_begins_;
    std::optional<std::chrono::milliseconds> limit_;
    patroni::client_config::Settings settings_;
    int log_level_;
    bool citus_ = false;
    bool read_once_ = false;
    ClusterReader clusters_;
    std::unique_ptr<patroni::Store> store_;
};

}  // namespace patronictl
