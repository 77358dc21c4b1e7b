#pragma once

#include "console/watch/watched_cluster.hpp"
#include "entry_points/sql_check.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace console {

/// Keeps a connection to the primary of each cluster of a DCS, if the options ask for it. Its
/// checks are independent of the polls, so they send no request to Patroni.
class SqlWatch {
public:
    using Name = ClusterId;
    using Found = std::function<void(const Name&, const patroni::sql_check::Evidence&)>;

    /// `loop` must outlive this object, and must not run after it.
    SqlWatch(patroni::CallLoop& loop, patroni::SqlOptions options, Found found)
        : loop_(loop), options_(std::move(options)), found_(std::move(found)) {}

    bool is_enabled() const noexcept { return options_.is_enabled(); }
    /// Starts the checks that are due. Call it several times a second.
    void update(const std::map<Name, std::unique_ptr<WatchedCluster>>& clusters);

private:
    struct Watch {
        std::shared_ptr<patroni::SqlWorker> worker;
        std::chrono::steady_clock::time_point due{};
    };

    void check(const Name& name, const patroni::ClusterStatus& status);

    patroni::CallLoop& loop_;
    patroni::SqlOptions options_;
    Found found_;
    std::map<Name, Watch> watches_;
};

}  // namespace console
