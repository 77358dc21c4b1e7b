#include "listing/overview_schedule.hpp"

#include "base/random_engine.hpp"
#include "observe/dcs_contact.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;
using Response = OverviewSchedule::Response;

/// After a change, keys can still expire or appear without a sign in `GET /patroni`. So the
/// interval starts with this and doubles.
constexpr seconds k_min_overview_interval{15};
constexpr milliseconds k_max_overview_interval{30'000};
/// A read that can wait needs a member that has reached the DCS this recently. Otherwise the reads
/// of many clients could fall into the first HA loop of an outage.
constexpr seconds k_recent_dcs_contact{3};
constexpr seconds k_max_overview_retry{64};

void append_words(std::string& text, std::initializer_list<std::string_view> words) {
    for (const std::string_view word : words) {
        text.append(word).append(" ");
    }
}

std::string state_of(const Response& response) {
    constexpr std::size_t k_usual_size = 128;
    std::string text;
    text.reserve(k_usual_size);
    const Origin& api = response.api;
    append_words(text,
                 {api.tls ? "https" : "http", api.address.host, std::to_string(api.address.port)});
    const MemberStatus* status = response.status;
    if (status == nullptr) {
        return text;
    }
    append_words(
        text, {status->role_reported, status->state, std::to_string(status->timeline.value_or(0))});
    if (status->system_identifier) {
        append_words(text, {*status->system_identifier});
    }
    for (const bool flag : {status->cluster_unlocked, status->paused, status->sync_standby,
                            status->quorum_standby, status->pending_restart}) {
        text += flag ? '1' : '0';
    }
    std::set<std::pair<std::string_view, std::string_view>> standbys;  // A new member shows here.
    for (const ReplicationConnection& standby : status->replication) {
        standbys.emplace(standby.application_name, standby.sync_state);
    }
    for (const auto& [name, sync_state] : standbys) {
        append_words(text, {name, sync_state});
    }
    return text;
}

std::set<std::string> state_of(const OverviewSchedule::Responses& responses) {
    std::set<std::string> states;
    for (const Response& response : responses) {
        states.insert(state_of(response));
    }
    return states;
}

bool has_overview(const Response& response) {
    return response.status != nullptr && observe::has_cluster_route(*response.status);
}

observe::StatusResult result_of(const Response& response, WallTime clock) {
    if (has_overview(response)) {
        return observe::status_result(*response.status, clock);
    }
    return {.slowness = response.slowness};
}

/// Only a member without its DCS or a slow one keeps the request from all others.
Error overview_not_requested(const OverviewSchedule::Responses& responses,
                             const observe::Recipients& recipients, WallTime clock) {
    if (recipients.without_dcs) {
        const Response& lost = responses[*recipients.without_dcs];
        return observe::cluster_not_requested(lost.api,
                                              observe::dcs_contact_of(*lost.status, clock));
    }
    const auto slow = std::ranges::find_if(
        responses, [](const Response& response) { return response.slowness.has_value(); });
    return {.kind = ErrorKind::timeout,
            .message =
                "GET /cluster was not sent, because this member does not respond, and the "
                "others may have lost the DCS. Try again after two HA loops",
            .endpoint = slow->api.text(),
            .delivery = Delivery::answered};
}

}  // namespace

OverviewSchedule::Decision OverviewSchedule::decide(const Responses& responses, Time now,
                                                    WallTime clock, bool is_repeated) {
    const bool is_any_able = std::ranges::any_of(responses, has_overview);
    if (last_ && (!is_any_able || now > due_at_ + interval_ || has_changed(responses))) {
        interval_ = milliseconds(0);
    }
    const bool is_current = last_ && interval_.count() > 0;
    std::vector<observe::StatusResult> results;
    results.reserve(responses.size());
    for (const Response& response : responses) {
        results.push_back(result_of(response, clock));
    }
    const auto recipients = observe::choose_recipients(results, config_, is_repeated);
    Responses usable;
    usable.reserve(recipients.members.size());
    for (const std::size_t index : recipients.members) {
        usable.push_back(responses[index]);
    }
    if (is_current) {
        const bool is_overdue = now >= due_at_ + interval_ / 2;
        std::erase_if(usable, [&](const Response& one) {
            const auto silence = observe::dcs_silence(*one.status, clock);
            return now < due_at_ || (!is_overdue && silence > k_recent_dcs_contact);
        });
        return {.candidates = choose_candidates(std::move(usable))};
    }
    if (!usable.empty() && now >= retry_at_) {
        return {.candidates = choose_candidates(std::move(usable))};
    }
    last_.reset();
    if (!is_any_able) {
        return {};
    }
    if (!usable.empty()) {
        return {.error = error_};
    }
    if (recipients.slow && !is_repeated && !error_) {
        return {.candidates = {responses[*recipients.slow].member}};
    }
    return {.error = overview_not_requested(responses, recipients, clock)};
}

void OverviewSchedule::on_read(OverviewRead read, const Responses& responses, Time now) {
    const bool is_complete = !read.config_error || read.config_error->kind == ErrorKind::not_found;
    interval_ = state_.empty() && is_complete
                    ? k_max_overview_interval
                    : std::clamp<milliseconds>(2 * interval_, k_min_overview_interval,
                                               k_max_overview_interval);
    due_at_ = now + with_jitter(interval_);
    state_ = state_of(responses);
    if (!read.config_error) {
        config_ = read.overview.config;
    }
    last_ = std::move(read);
    error_.reset();
    failures_ = 0;
    retry_at_ = {};
}

/// The first failure has no delay, because the caller's time limit may just have been short.
void OverviewSchedule::on_failure(Error error, Time now) {
    last_.reset();
    error_ = std::move(error);
    if (failures_++ > 0) {
        const seconds delay(1 << std::min(failures_ - 1, 10));
        retry_at_ = now + with_jitter(std::min(delay, k_max_overview_retry));
    }
}

bool OverviewSchedule::has_changed(const Responses& responses) const {
    // The lock can be free for a moment that no member reports.
    const bool has_new_leader =
        last_->overview.leader() == nullptr && std::ranges::all_of(responses, [](const auto& one) {
            return one.status == nullptr || !one.status->cluster_unlocked;
        });
    return has_new_leader || state_of(responses) != state_;
}

std::vector<std::size_t> OverviewSchedule::choose_candidates(Responses responses) const {
    // A request that has timed out is still awaited, so its member needs no second thread.
    if (error_ && error_->kind == ErrorKind::timeout) {
        std::ranges::stable_partition(responses, [&](const Response& response) {
            return error_->endpoint.raw() == response.api.text();
        });
        responses.resize(std::min<std::size_t>(responses.size(), 1));  // It may end at any moment.
    }
    constexpr std::size_t k_max_candidates = 3;
    responses.resize(std::min(responses.size(), k_max_candidates));
    std::vector<std::size_t> candidates;
    candidates.reserve(responses.size());
    std::ranges::transform(responses, std::back_inserter(candidates), &Response::member);
    return candidates;
}

}  // namespace patroni
