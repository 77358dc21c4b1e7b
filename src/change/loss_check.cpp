#include "change/loss_check.hpp"

#include "base/operation_of.hpp"
#include "change/member_polls.hpp"
#include "codec/member_decoder.hpp"
#include "settings/dynamic_config.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// The new leader writes the history in its first HA loop as a primary.
constexpr milliseconds k_history_delay{5000};
constexpr milliseconds k_max_history_wait{30'000};
constexpr milliseconds k_watch_interval{50};
constexpr int k_max_history_reads = 3;

}  // namespace

LossCheck::LossCheck(const ClusterIo& io, OperationPlan plan,
                     const std::optional<WalPosition>& reported)
    : io_(io),
      plan_(std::move(plan)),
      old_primary_(reported ? replaced_primary(plan_.seen) : nullptr),
      evidence_(plan_, reported) {}

void LossCheck::start() {
    is_polling_ = old_primary_ != nullptr;
    poll_later();
}

void LossCheck::cancel() {
    cancelled_ = true;
    is_polling_ = false;
    poll_.cancel();
    step_.cancel();
}

void LossCheck::poll_later() {
    if (is_polling_) {
        poll_ = io_.wait(poll_interval(1), [self = shared_from_this()] { self->poll(); });
    }
}

void LossCheck::poll() {
    if (!is_polling_) {
        return;
    }
    poll_ = io_.get_status(*old_primary_->api, k_probe_timeout,
                           [self = shared_from_this()](const Result<MemberStatus>& status) {
                               if (status && status->role == Role::primary) {
                                   self->evidence_.on_old_primary(*status);
                                   self->poll_later();
                               }
                           });
}

Operation LossCheck::finish(std::string new_leader, milliseconds timeout,
                            Callback<void(Result<DataLoss>)> done) {
    is_polling_ = false;
    poll_.cancel();
    new_leader_ = std::move(new_leader);
    // A member responds with the history that it read at the start of its last HA loop.
    const milliseconds ha_loop =
        io_.watch ? milliseconds(0) : settings::loop_wait(plan_.seen.config);
    deadline_ =
        steady_clock::now() + std::min({timeout, k_history_delay + ha_loop, k_max_history_wait});
    done_ = std::move(done);
    find_switch_point_later(milliseconds(0));
    return operation_of(shared_from_this());
}

void LossCheck::find_switch_point_later(milliseconds delay) {
    step_ = io_.wait(cancelled_ ? milliseconds(0) : delay,
                     [self = shared_from_this()] { self->find_switch_point(); });
}

/// `GET /history` blocks a thread of a member that has lost its DCS. So it is sent only without a
/// watch, and again only after the new leader has had a new contact with the DCS.
void LossCheck::find_switch_point() {
    if (!evidence_.awaits_switch_point() || cancelled_ || steady_clock::now() >= deadline_) {
        return read_last_position();
    }
    if (io_.watch) {
        return find_switch_point_later(k_watch_interval);
    }
    const PublishedMember* leader = plan_.seen.find(new_leader_);
    if (leader == nullptr || !leader->api || history_reads_ == k_max_history_reads) {
        return read_last_position();
    }
    step_ = io_.get_status(
        *leader->api, k_probe_timeout,
        [self = shared_from_this(), leader](const Result<MemberStatus>& status) {
            if (!status || status->cluster_unlocked || status->failsafe_mode_is_active ||
                self->cancelled_) {
                return self->read_last_position();
            }
            if (status->dcs_last_seen && status->dcs_last_seen == self->dcs_last_seen_) {
                return self->find_switch_point_later(poll_interval(1));
            }
            self->dcs_last_seen_ = status->dcs_last_seen;
            self->read_history(*leader->api);
        });
}

void LossCheck::read_history(const Origin& leader) {
    ++history_reads_;
    step_ = io_.get_history(leader, [self = shared_from_this()](const Result<History>& history) {
        if (history) {
            self->evidence_.on_history(*history);
        }
        if (!history || !self->evidence_.awaits_switch_point()) {
            return self->read_last_position();
        }
        self->find_switch_point_later(poll_interval(2));
    });
}

void LossCheck::read_last_position() {
    if (old_primary_ == nullptr || evidence_.has_final_position() || cancelled_) {
        return done_(evidence_.result(new_leader_));
    }
    step_ = io_.get_status(*old_primary_->api, k_probe_timeout,
                           [self = shared_from_this()](const Result<MemberStatus>& status) {
                               if (status && codec::identity_mismatch(*status, self->plan_.scope,
                                                                      self->old_primary_->name, "")
                                                 .empty()) {
                                   self->evidence_.on_old_primary(*status);
                               }
                               self->done_(self->evidence_.result(self->new_leader_));
                           });
}

}  // namespace patroni::change
