#include "change_steps/loss_check.hpp"

#include "cluster_settings/dynamic_config.hpp"
#include "codec/member_decoder.hpp"
#include "entry_points/runtime_impl.hpp"
#include "observe/dcs_contact.hpp"
#include "requests/request_budget.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace patroni::change_steps {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// The new leader writes the history in its first HA loop as a primary.
constexpr milliseconds k_history_delay{5000};
constexpr milliseconds k_max_history_wait{30'000};
constexpr int k_max_history_reads = 4;

}  // namespace

LossCheck::LossCheck(Requests& requests, const OperationPlan& plan,
                     const std::optional<change_rules::WalPosition>& reported)
    : requests_(requests),
      plan_(plan),
      old_primary_(reported ? change_rules::replaced_primary(plan.seen) : nullptr),
      evidence_(plan, reported),
      timer_(impl_of(requests.loop().runtime()).context) {
    if (old_primary_ != nullptr) {
        poll_later();
    }
}

void LossCheck::poll_later() {
    timer_.start(poll_interval(1), [this] { poll(); });
}

void LossCheck::poll() {
    poll_ = requests_.start_get_status(
        *old_primary_->api, k_probe_timeout,
        [this, is_polling = std::weak_ptr(is_polling_)](const Result<MemberStatus>& status) {
            if (!is_polling.expired() && status && status->role == Role::primary) {
                evidence_.on_old_primary(*status);
                poll_later();
            }
        });
}

void LossCheck::stop_polls() {
    is_polling_.reset();
    timer_.stop();
    poll_.cancel();
}

change_rules::DataLoss LossCheck::finish(const std::string& new_leader, milliseconds timeout) {
    stop_polls();
    if (requests_.has_dcs()) {
        requests_.loop().sleep_until([this] { return !evidence_.awaits_switch_point(); },
                                     std::min(timeout, k_history_delay));
    } else {
        // A member responds with the history that it read at the start of its last HA loop.
        const milliseconds delay = k_history_delay + cluster_settings::loop_wait(plan_.seen.config);
        read_switch_point(new_leader, std::min({timeout, delay, k_max_history_wait}));
    }
    read_last_position();
    return evidence_.result(new_leader);
}

/// `GET /history` is sent again only after the new leader has had a new contact with the DCS. The
/// first time, `GET /cluster` causes that contact, which saves the wait for its next HA loop.
void LossCheck::read_switch_point(const std::string& new_leader, milliseconds timeout) {
    const PublishedMember* leader = plan_.seen.find(new_leader);
    if (leader == nullptr || !leader->api) {
        return;
    }
    const auto deadline = steady_clock::now() + timeout;
    std::optional<std::int64_t> contact_at_last_read;
    int reads = 0;
    bool is_refreshed = false;
    while (evidence_.awaits_switch_point() && reads < k_max_history_reads &&
           steady_clock::now() < deadline) {
        const auto status = requests_.get_status(*leader->api);
        if (!status || observe::sees_no_lock(*status)) {
            return;
        }
        if (!observe::has_new_dcs_contact(*status, contact_at_last_read)) {
            if (!std::exchange(is_refreshed, true) && !requests_.refresh_view(*leader->api)) {
                return;
            }
            requests_.loop().sleep(poll_interval(1));
            continue;
        }
        contact_at_last_read = status->dcs_last_seen;
        ++reads;
        const auto history = requests_.get_history(*leader->api);
        if (!history) {
            return;
        }
        evidence_.on_history(*history);
        if (evidence_.awaits_switch_point()) {
            requests_.loop().sleep(poll_interval(2));
        }
    }
}

void LossCheck::read_last_position() {
    if (old_primary_ == nullptr || evidence_.has_final_position()) {
        return;
    }
    const auto status = requests_.loop().run_despite_stop<MemberStatus>([this](auto done) {
        return requests_.start_get_status(*old_primary_->api, k_probe_timeout, std::move(done));
    });
    if (status && codec::identity_mismatch(*status, plan_.scope, old_primary_->name, "").empty()) {
        evidence_.on_old_primary(*status);
    }
}

}  // namespace patroni::change_steps
