#include "monitor/known_members_writer.hpp"

#include "base/clock.hpp"
#include "client_config/known_members.hpp"
#include "entry_points/runtime_impl.hpp"
#include "monitor/monitor_impl.hpp"
#include "monitor/until_stopped.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

namespace patroni {
namespace {

/// The file has all clusters of the source, and thousands of them change all the time.
constexpr std::chrono::seconds k_write_interval{2};
/// A reader ignores most missing members that were last seen a day ago.
constexpr std::chrono::hours k_refresh_interval{1};

bool has_same_members(const Topology& left, const Topology& right) {
    const auto stored = [](const TopologyMember& member) {
        return std::tie(member.name, member.api, member.postgres, member.holds_lock);
    };
    return std::ranges::equal(left.members, right.members, {}, stored, stored);
}

class KnownMembersWriter {
public:
    KnownMembersWriter(Runtime& runtime, const Monitor& monitor, Seeds source,
                       client_config::Environment environment)
        : monitor_(monitor),
          source_(std::move(source)),
          environment_(std::move(environment)),
          timer_(impl_of(runtime).context) {}

    void on_event(const std::shared_ptr<const Topology>& now) {
        if (now->members.empty()) {
            clusters_.erase({now->scope, now->group});
        }
        if (now->store_lost || now->members.empty()) {
            return;
        }
        auto& before = clusters_[{now->scope, now->group}];
        if (before && has_same_members(*before, *now)) {
            return;
        }
        before = now;
        if (!std::exchange(is_due_, true)) {
            timer_.start(written_at_ + k_write_interval, [this] { write(); });
        }
    }

private:
    void write() {
        is_due_ = false;
        written_at_ = steady_now();
        client_config::save_known_members(source_, monitor_.known(), environment_);
        timer_.start(written_at_ + k_refresh_interval, [this] { write(); });
    }

    const Monitor& monitor_;
    Seeds source_;
    client_config::Environment environment_;
    std::map<std::pair<std::string, std::optional<int>>, std::shared_ptr<const Topology>> clusters_;
    transport::LoopTimer timer_;
    std::chrono::steady_clock::time_point written_at_{};
    bool is_due_ = false;
};

}  // namespace

Operation keep_known_members(Runtime& runtime, Monitor& monitor, Seeds source,
                             client_config::Environment environment) {
    ClusterWatcher::Listener listener = [writer = std::make_shared<KnownMembersWriter>(
                                             runtime, monitor, std::move(source),
                                             std::move(environment))](const TopologyEvent& event) {
        writer->on_event(event.now);
    };
    return impl_of(monitor)->start_events(
        until_stopped(impl_of(monitor)->user_detached(), std::move(listener)));
}

}  // namespace patroni
