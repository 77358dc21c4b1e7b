#pragma once

#include <patroni/types/lsn.hpp>
#include <patroni/types/timestamp.hpp>
#include <patroni/types/version.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// One line of `GET /metrics`: `patroni_primary{scope="batman",name="pg1"} 1`.
struct MetricSample {
    using Label = std::pair<std::string, std::string>;  ///< A name and its value.

    std::string name;
    std::vector<Label> labels;  ///< In the original order, unescaped.
    double value = 0;           ///< NaN if the text is not a number. Patroni can write "None".
    std::string text;           ///< As written, so 64-bit integers keep all digits.
    std::optional<std::int64_t> timestamp_ms;  ///< Patroni sets none.

    /// nullopt if there is no such label.
    std::optional<std::string_view> label(std::string_view key) const&;

    /// @cond
    void label(std::string_view) const&& = delete;
    /// @endcond
};

/// The `# HELP` and `# TYPE` lines of one metric.
struct MetricFamily {
    std::string name;
    std::string type;  ///< "gauge", "counter", ...; may be empty.
    std::string help;  ///< The text of the `# HELP` line.
};

/// The metrics of a member as typed fields. Created by `Metrics::member`.
///
/// A field is nullopt if the metric is missing or unknown. Patroni writes "None" for unknown
/// values, and 0 for times, positions, timelines and versions. Fields without a version exist since
/// Patroni 2.1.0.
struct MemberMetrics {
    std::string scope;
    std::optional<std::string> name;  ///< Patroni >= 3.2.0.
    std::optional<Version> version;   ///< The version of Patroni.
    std::optional<bool> postgres_running;
    std::optional<WallTime> postmaster_start_time;
    std::optional<bool> primary;  ///< `patroni_primary` (>= 3.0.0) or `patroni_master`.
    std::optional<bool> standby_leader;
    std::optional<bool> replica;
    std::optional<bool> sync_standby;      ///< Patroni >= 3.0.2.
    std::optional<bool> quorum_standby;    ///< Patroni >= 4.0.0.
    std::optional<Lsn> location;           ///< The WAL position of a primary.
    std::optional<Lsn> received_location;  ///< The received WAL position of a standby.
    std::optional<Lsn> replayed_location;  ///< The replayed WAL position of a standby.
    /// The commit time of the last replayed transaction.
    std::optional<WallTime> replayed_timestamp;
    std::optional<bool> replay_paused;
    /// A running standby receives its WAL from another member. Patroni >= 3.0.4 and PostgreSQL >=
    /// 9.6.
    std::optional<bool> streaming;
    /// It reads its WAL from the archive. Same versions.
    std::optional<bool> in_archive_recovery;
    std::optional<std::int64_t> server_version;  ///< The version of PostgreSQL, as 90624 or 160004.
    std::optional<bool> cluster_unlocked;        ///< No member holds the leader lock.
    std::optional<bool> failsafe_mode_is_active;  ///< Patroni >= 3.0.0.
    std::optional<std::int64_t> timeline;
    std::optional<WallTime> dcs_last_seen;  ///< Patroni >= 2.1.2.
    std::optional<bool> pending_restart;    ///< Patroni >= 2.1.3.
    std::optional<bool> paused;             ///< Patroni >= 2.1.3.
    /// Patroni >= 4.1.0: the number of the state, or -1 for a state that Patroni does not know.
    std::optional<std::int64_t> postgres_state;
};

/// The name of a `MemberMetrics::postgres_state`: "running", "initdb_failed"; empty if unknown.
std::string_view postgres_state_name(std::int64_t state) noexcept;

/// The response to `GetMetrics`: `GET /metrics` of one member (Patroni >= 2.1.0). `samples` has all
/// metrics, `member()` those that this library knows.
struct Metrics {
    std::vector<MetricSample> samples;   ///< In the original order.
    std::vector<MetricFamily> families;  ///< In the original order.

    /// The first sample with this name and all of these labels; nullptr if there is none.
    const MetricSample* find(std::string_view name,
                             const std::vector<MetricSample::Label>& labels = {}) const&;
    /// Returns nullptr if the metric has no `# HELP` or `# TYPE` line.
    const MetricFamily* family(std::string_view name) const&;

    /// Returns the known metrics as typed fields.
    MemberMetrics member() const;

    /// @cond
    void find(std::string_view, const std::vector<MetricSample::Label>& = {}) const&& = delete;
    void family(std::string_view) const&& = delete;
    /// @endcond
};

}  // namespace patroni
