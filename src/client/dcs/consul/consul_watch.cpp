#include "dcs/consul/consul_dialogues.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::consul {
namespace {

using std::chrono::milliseconds;

/// The average interval between queries if a prefix changes all the time.
constexpr milliseconds k_turn{20};
/// After early responses without a change.
constexpr milliseconds k_max_delay{250};
/// The maximum load on an agent, since each response contains all keys.
constexpr std::size_t k_bytes_per_ms = 8 * 1024;
/// For a plain read, and in addition to the wait of a query.
constexpr milliseconds k_answer_time{3000};
constexpr milliseconds k_max_query_time{60000};

bool same(const Entry& a, const Entry& b) {
    return a.key == b.key && a.revision == b.revision && a.value == b.value;
}

}  // namespace

WatchPrefix::WatchPrefix(std::string prefix, Access access, milliseconds silence,
                         std::function<Time()> clock)
    : prefix_(std::move(prefix)),
      access_(std::move(access)),
      silence_(std::clamp(silence, milliseconds(100), k_max_query_time)),
      clock_(std::move(clock)) {}

/// Indexes of another agent are not comparable.
WatchStep WatchPrefix::start(const std::string&) {
    is_checking_rights_ = false;
    idle_answers_ = 0;
    read_again();
    return {.next = next()};
}

milliseconds WatchPrefix::query_time() const {
    // A response without changes has all keys too, so large ones are made rarer.
    return std::min(silence_ + 8 * milliseconds(answer_bytes_ / k_bytes_per_ms), k_max_query_time);
}

// Large responses count as several turns. After early responses without a change the delay grows,
// so that a faulty server is not queried continuously.
milliseconds WatchPrefix::delay_of_next(Time now) {
    const milliseconds turn = std::max(k_turn, milliseconds(answer_bytes_ / k_bytes_per_ms));
    auto delay = std::max(next_turn_ - turn - now, Time::duration(0));
    if (idle_answers_ > 1) {
        delay = std::max<Time::duration>(
            delay, std::min(k_turn * (1U << std::min(idle_answers_, 8U)), k_max_delay));
    }
    next_turn_ = std::max(next_turn_, now + delay) + turn;
    return std::chrono::ceil<milliseconds>(delay);
}

Ask WatchPrefix::next() {
    Ask query{.limit = k_answer_time};
    if (is_checking_rights_) {
        query.request = kv_request("GET", prefix_, "consistent=1", access_);
        return query;
    }
    const Time now = clock_();
    query.delay = delay_of_next(now);
    sent_ = now + query.delay;
    if (index_ == 0) {
        query.request = kv_request("GET", prefix_, "recurse=1&consistent=1", access_);
        return query;
    }
    query_time_ = query_time();
    // Consul adds up to a sixteenth of the wait, at random.
    query.limit += query_time_ + query_time_ / 16;
    query.request = kv_request("GET", prefix_,
                               "recurse=1&index=" + std::to_string(index_) +
                                   "&wait=" + std::to_string(query_time_.count()) + "ms",
                               access_);
    return query;
}

WatchStep WatchPrefix::on_response(const http_protocol::Response& response) {
    const bool missing = response.status == 404 && index_of(response);
    // See ReadPrefix::resume().
    if (std::exchange(is_checking_rights_, false)) {
        if (missing || response.status == 200 || response.status == 400) {
            return on_state({}, missing_at_, missing_time_);
        }
    } else if (response.status == 200) {
        return on_entries(response);
    } else if (missing) {
        return on_missing(response);
    }
    return {.next = explain(response, "read " + prefix_)};
}

WatchStep WatchPrefix::on_entries(const http_protocol::Response& response) {
    auto entries = parse_entries(response.body);
    if (!entries) {
        return {.next = Refusal{answered_error(entries.error().kind, response,
                                               entries.error().message, response.body),
                                true}};
    }
    std::erase_if(*entries, [this](const Entry& read) { return !read.key.starts_with(prefix_); });
    answer_bytes_ = response.body.size();
    hidden_ = hidden_keys(response, access_);
    return on_state(std::move(*entries), index_of(response).value_or(0), clock_());
}

WatchStep WatchPrefix::on_missing(const http_protocol::Response& response) {
    answer_bytes_ = 0;
    if (may_hide_keys(response)) {
        // A token without rights must not look like a cluster without keys.
        is_checking_rights_ = true;
        missing_at_ = index_of(response).value_or(0);
        missing_time_ = clock_();
        return {.next = next()};
    }
    return on_state({}, index_of(response).value_or(0), clock_());
}

WatchStep WatchPrefix::on_state(Entries entries, std::uint64_t index, Time now) {
    // With the index 0, Consul responds immediately.
    index = std::max<std::uint64_t>(index, 1);
    const bool blocked = index_ != 0;
    const bool early = blocked && now - sent_ < query_time_;
    if (blocked && (index < index_ || (index == index_ && early))) {
        read_again();
        idle_answers_ += early ? 1 : 0;
        return {.next = next()};
    }
    if (blocked && index == index_) {
        idle_answers_ = 0;
        return serve({});
    }
    index_ = index;
    auto events = changed_state(std::move(entries));
    if (blocked) {
        idle_answers_ = !events.empty() || !early ? 0 : idle_answers_ + 1;
    }
    return serve(std::move(events));
}

WatchStep WatchPrefix::serve(std::vector<WatchEvent> events) {
    return {.events = std::move(events), .served = true, .next = next()};
}

std::vector<WatchEvent> WatchPrefix::changed_state(Entries entries) {
    const bool first = !state_;
    const bool has_other_view = std::exchange(reported_hidden_, hidden_) != hidden_;
    const bool gap = (std::exchange(has_gap_, false) || has_other_view) && !first;
    // Consul can respond without a change, and after a lost connection everything is read again.
    if (!first && !has_other_view &&
        std::equal(state_->begin(), state_->end(), entries.begin(), entries.end(), same)) {
        return {};
    }
    state_ = std::move(entries);
    std::vector<WatchEvent> events;
    events.push_back(
        WatchSnapshot{{.entries = *state_, .revision = index_, .hidden = hidden_}, gap});
    return events;
}

void WatchPrefix::read_again() {
    index_ = 0;
    has_gap_ = true;
}

}  // namespace patroni::dcs::consul
