#include "console/watch/quorum_watch.hpp"

#include "base/start_task.hpp"
#include "base/text.hpp"
#include "console/text/kinds.hpp"
#include "dcs_checks/quorum_forecast.hpp"

namespace console {
namespace {

using std::chrono::seconds;
using std::chrono::steady_clock;

constexpr seconds k_interval{30};
constexpr seconds k_problem_interval{10};
constexpr seconds k_check_timeout{3};
/// Most hosts reboot within this time.
constexpr seconds k_alert_delay{120};

}  // namespace

std::string quorum_warning(const std::string& store, const std::vector<patroni::EtcdNode>& nodes) {
    std::vector<std::string> down;
    for (const patroni::EtcdNode& node : nodes) {
        if (node.is_healthy == false) {
            down.push_back(patroni::shown_word(node.name));
        }
    }
    if (down.empty() || nodes.size() - down.size() != nodes.size() / 2 + 1) {
        return "";
    }
    return "The DCS " + store + " will lose its quorum with the next node, because " +
           patroni::joined(down) + (down.size() == 1 ? " is" : " are") +
           " unhealthy or unreachable from this host. Start or replace " +
           (down.size() == 1 ? "it" : "them");
}

void QuorumWatch::update(const std::string& store, const patroni::Seeds& seeds,
                         patroni::WallTime now) {
    using Kind = patroni::Seeds::Kind;
    if (nodes_.valid() && nodes_.wait_for(seconds(0)) == std::future_status::ready) {
        const auto nodes = nodes_.get();
        const std::string text = quorum_warning(store, nodes);
        if (!text.empty()) {
            warning_ = {.what = {.kind = std::string(k_store_fragile),
                                 .member = {},
                                 .message = text,
                                 .hold = k_alert_delay},
                        .since = warning_ ? warning_->since : now,
                        .seen = now};
        } else if (!nodes.empty()) {
            warning_.reset();
        }
        has_checked_ = true;
        next_check_ = steady_clock::now() + (warning_ ? k_problem_interval : k_interval);
    }
    if ((seeds.kind == Kind::etcd2 || seeds.kind == Kind::etcd3) && !nodes_.valid() &&
        steady_clock::now() >= next_check_) {
        nodes_ = patroni::start_task(
            [seeds] { return patroni::read_etcd_nodes(seeds, {.timeout = k_check_timeout}); });
    }
}

}  // namespace console
