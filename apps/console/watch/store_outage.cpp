#include "console/watch/store_outage.hpp"

#include "base/wall_now.hpp"
#include "console/watch/poll_pace.hpp"

#include <algorithm>
#include <utility>

namespace console {
namespace {

/// Shorter outages of a DCS are not reported.
constexpr std::chrono::seconds k_outage_delay{10};
/// So many clusters do not fail together while their keys are renewed.
constexpr std::size_t k_min_unresponsive = 10;

}  // namespace

StoreOutage::State StoreOutage::state() const noexcept {
    if (error_) {
        return reason_ ? State::unreadable : State::failing;
    }
    return reason_ ? State::isolated : State::none;
}

void StoreOutage::on_read() {
    error_.reset();
    timer_.stop();
    publish();
}

void StoreOutage::on_error(patroni::Error error) {
    if (std::exchange(error_, std::move(error))) {
        return;
    }
    const auto previous = std::exchange(since_, patroni::wall_now());
    timer_.start(k_outage_delay, [this] { publish(); });
    // The DCS may have failed together with the hosts of primaries.
    if (since_ - previous >= k_problem_poll_interval) {
        schedule_.advance_all();
    }
}

bool StoreOutage::on_poll(const WatchedCluster& cluster,
                          const std::vector<patroni::observe::Observation>& responses) {
    // Members without keys are down, not unreachable.
    const bool is_unresponsive =
        !responses.empty() && !cluster.has_lost_keys() && !cluster.published().members.empty() &&
        std::ranges::none_of(responses, [](const auto& one) {
            return one.answer || one.answer.error().kind == patroni::ErrorKind::tls;
        });
    if (is_unresponsive) {
        unresponsive_.insert({cluster.scope(), cluster.group()});
    } else {
        unresponsive_.erase({cluster.scope(), cluster.group()});
    }
    const bool was_isolated = is_isolated_;
    is_isolated_ = (unresponsive_.size() >= k_min_unresponsive &&
                    unresponsive_.size() * 5 >= clusters_.all().size()) ||
                   are_pods_unreachable();
    if (is_isolated_ != was_isolated && !error_) {
        since_ = patroni::wall_now();
        publish();
    }
    return is_unresponsive && is_isolated_;
}

/// True if no cluster responds, but one has a leader: outside of Kubernetes, pod addresses are
/// usually unreachable.
bool StoreOutage::are_pods_unreachable() const {
    return seeds_.kind == patroni::Seeds::Kind::kubernetes &&
           !seeds_.kubernetes.through_api_server &&
           unresponsive_.size() == clusters_.all().size() &&
           std::ranges::any_of(clusters_.all(), [](const auto& cluster) {
               return cluster.second->published().leader.has_value();
           });
}

void StoreOutage::publish() {
    reason_.reset();
    if (error_) {
        reason_ = "The DCS " + store_ + " cannot be read: " + to_line(*error_);
        schedule_
            .advance_all();  // Primaries may demote themselves now, which only the members report.
    } else if (is_isolated_) {
        reason_ = "The members of many clusters of " + store_ +
                  " do not respond to this host, but still have their member keys: " +
                  (seeds_.kind == patroni::Seeds::Kind::kubernetes
                       ? "run patctl serve inside Kubernetes, or allow it to get pods/proxy"
                       : "check the network of this host");
    }
    clusters_.report_change(nullptr);
}

}  // namespace console
