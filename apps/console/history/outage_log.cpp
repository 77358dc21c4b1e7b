#include "console/history/outage_log.hpp"

#include <algorithm>
#include <functional>

namespace console {
namespace {

using patroni::WallTime;

constexpr std::size_t k_max_per_cluster = 10'000;
constexpr std::size_t k_max_unexplained = 1000;
/// Causes of older outages are not searched again after a restart.
constexpr std::chrono::minutes k_recent{10};

WallTime first_of_month(WallTime time, std::chrono::months back = std::chrono::months(0)) {
    const std::chrono::year_month_day day(std::chrono::floor<std::chrono::days>(time));
    return std::chrono::sys_days((day.year() / day.month() - back) / 1);
}

void add_to(MonthTotal& total, const Outage& outage) {
    const auto length = outage.length.value_or(std::chrono::milliseconds(0));
    ++total.count;
    total.unmeasured += outage.length ? 0 : 1;
    total.length += length;
    total.is_estimate = total.is_estimate || outage.is_estimate;
    total.planned_length += outage.is_planned == true ? length : std::chrono::milliseconds(0);
    total.unconfirmed_length += outage.is_unconfirmed ? length : std::chrono::milliseconds(0);
}

}  // namespace

std::vector<MonthTotal> month_totals(std::span<const Event> outages, WallTime since) {
    const WallTime first = first_of_month(since);
    std::map<WallTime, MonthTotal, std::greater<>> months;
    for (const Event& event : outages) {
        const Outage& outage = *event.facts.outage;
        if (outage.began < first) {
            continue;
        }
        add_to(months[first_of_month(outage.began)], outage);
    }
    std::vector<MonthTotal> totals;
    for (auto& [begin, total] : months) {
        total.month = patroni::to_iso(begin).substr(0, std::string_view("2030-01").size());
        totals.push_back(std::move(total));
    }
    return totals;
}

MonthTotal month_total(std::span<const Event> outages, WallTime now, std::chrono::months back) {
    const WallTime month = first_of_month(now, back);
    MonthTotal total;
    for (const Event& event : outages) {
        if (first_of_month(event.facts.outage->began) == month) {
            add_to(total, *event.facts.outage);
        }
    }
    return total;
}

WallTime OutageLog::kept_since(WallTime now) {
    return first_of_month(now, std::chrono::months(12));
}

void OutageLog::add(Event event, WallTime now) {
    if (event.facts.cause.empty() && now - event.at < k_recent &&
        unexplained_.size() < k_max_unexplained) {
        unexplained_.push_back(event);
    }
    std::vector<Event>& outages = outages_[{event.store, event.cluster}];
    while (!outages.empty() &&
           (outages.size() >= k_max_per_cluster || outages.front().at < kept_since(now))) {
        outages.erase(outages.begin());
    }
    outages.push_back(std::move(event));
}

std::span<const Event> OutageLog::of(const std::string& store, const std::string& cluster) const {
    const auto found = outages_.find({store, cluster});
    return found != outages_.end() ? std::span(found->second) : std::span<const Event>();
}

std::optional<Event> OutageLog::pop_unexplained(WallTime before) {
    if (unexplained_.empty() || unexplained_.front().at > before) {
        return std::nullopt;
    }
    Event event = std::move(unexplained_.front());
    unexplained_.pop_front();
    return event;
}

void OutageLog::update(const Event& event) {
    std::ranges::replace_if(
        outages_[{event.store, event.cluster}],
        [&](const Event& one) { return one.id == event.id; }, event);
}

}  // namespace console
