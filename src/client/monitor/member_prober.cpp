#include "monitor/member_prober.hpp"

#include "base/clock.hpp"
#include "base/earlier.hpp"
#include "base/proxy.hpp"
#include "base/random_engine.hpp"

#include <algorithm>
#include <random>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using topology::ProbeReason;

/// Interval after new evidence, which makes earlier responses worthless.
constexpr milliseconds k_min_interval{100};
constexpr milliseconds k_reconnect_interval{3000};
/// A response usually takes a millisecond or two. A later one would not help to decide.
constexpr milliseconds k_response_timeout{1000};
/// After a failover many programs connect at the same time, but Patroni's REST API accepts a queue
/// of five. TCP retries a dropped SYN after a second, so the first probes reconnect sooner.
/// A TLS handshake gets the whole time, because a busy Patroni would have to begin it again.
constexpr milliseconds k_early_connect_timeout{250};
constexpr int k_early_probes = 8;
/// A slow member is probed less often: at most every four response times, but not so rarely that
/// clients would notice.
constexpr int k_response_times = 4;
constexpr milliseconds k_max_slowdown{250};
/// After so many probes without a primary, the polls of all members get the whole budget.
constexpr int k_probes_beside_polls = 3;
/// The first routine probe comes after about a second instead of five.
constexpr int k_first_probe_speedup = 5;
constexpr milliseconds k_min_measure_interval{2000};

double random_part() {
    return std::uniform_real_distribution<double>(0, 1)(random_engine());
}

/// True if the member is writable, and is only probed because nothing else would report its end.
bool is_routine(ProbeReason reason) {
    return reason == ProbeReason::store_lost || reason == ProbeReason::members_only ||
           reason == ProbeReason::without_lock;
}

bool is_unsent_timeout(const Error& error) {
    return error.kind == ErrorKind::timeout && error.delivery == Delivery::not_sent;
}

}  // namespace

MemberProber::MemberProber(transport::HttpClient& http, std::shared_ptr<const TlsSettings> tls,
                           topology::LiveCluster& cluster, RequestBudget& budget,
                           std::function<void()> on_result)
    : http_(http),
      tls_(std::move(tls)),
      cluster_(cluster),
      budget_(budget),
      on_result_(std::move(on_result)),
      timer_(http.context()) {}

MemberProber::~MemberProber() = default;

void MemberProber::update(Pace pace) {
    const TopologyMember* holder = cluster_.topology()->lock_holder();
    if (const std::string name = holder != nullptr ? holder->name : "";
        std::exchange(lock_holder_, name) != name) {
        budget_.refill();
    }
    const auto now = steady_now();
    const auto due = cluster_.due();
    const auto next_probe = update_probe(pace, now);
    const auto next_connection = retry_connections(pace.min_interval, now);
    const auto next = earlier(due, earlier(next_probe, next_connection));
    if (!next) {
        return timer_.stop();
    }
    timer_.start(*next, [this] {
        cluster_.on_timer(steady_now());
        on_result_();
    });
}

/// Returns when the next probe is due, unless one was started.
std::optional<MemberProber::Time> MemberProber::update_probe(Pace pace, Time now) {
    const auto next = cluster_.probe();
    if (!next || !pace.is_polled) {
        spent_.reset();
    } else if (!spent_ || !probe_ || next->member != probe_->member) {
        spent_ = std::make_shared<transport::SpentConnection>();
    }
    if (!next || !probe_ || next->member != probe_->member || next->reason != probe_->reason) {
        attempts_ = 0;
        probed_at_ = now;
        jitter_ = random_part();
        failure_.reset();
    }
    probe_ = next;
    const auto* member = next ? cluster_.topology()->find(next->member) : nullptr;
    if (member == nullptr || probed_member_ == member->name) {
        return std::nullopt;
    }
    if (pace.is_polled && !is_routine(next->reason) && attempts_ >= k_probes_beside_polls &&
        probed_at_ >= next->since) {
        return std::nullopt;
    }
    if (const Time due = next_probe_at(*next, pace); due > now) {
        return due;
    }
    probe(*member, next->reason);
    return std::nullopt;
}

MemberProber::Time MemberProber::next_probe_at(const topology::Probe& probe, Pace pace) const {
    auto delay = probe_delay(probe.reason, attempts_, jitter_);
    if (attempts_ > 0) {
        delay = std::max(delay, std::min(k_response_times * response_time_, k_max_slowdown));
    }
    if (attempts_ > 0 || probe.reason == ProbeReason::store_lost) {
        delay = std::max(delay, pace.min_interval);
    }
    if (probed_at_ < probe.since) {
        delay = std::min(delay, k_min_interval);
    }
    const Time usual = std::max(probed_at_ + delay, budget_.ready_at());
    if (!probe.due || !is_routine(probe.reason)) {
        return usual;
    }
    // Without a spent connection, a hung Patroni can look like a firewall.
    if (attempts_ == 0 && spent_ && spent_->is_empty()) {
        return probed_at_ + delay / k_first_probe_speedup;
    }
    return probed_at_ < *probe.due ? std::min(usual, *probe.due) : usual;
}

/// A member that accepted no connection usually accepts one again soon. Returns when the next
/// connection is due.
std::optional<MemberProber::Time> MemberProber::retry_connections(milliseconds min_interval,
                                                                  Time now) {
    std::optional<Time> next;
    for (const TopologyMember& member : cluster_.topology()->members) {
        if (!member.unreachable || connections_.contains(member.name)) {
            continue;
        }
        const Time due = connected_at_[member.name] + std::max(k_reconnect_interval, min_interval);
        if (due <= now) {
            connect(member);
        } else {
            next = earlier(next, std::optional(due));
        }
    }
    return next;
}

void MemberProber::probe(const TopologyMember& member, ProbeReason reason) {
    ++attempts_;
    probed_at_ = steady_now();
    probed_member_ = member.name;
    jitter_ = random_part();
    // The polls need the budget to find the successor of a member that does not respond.
    if (!failure_ || !is_routine(reason)) {
        budget_.spend(1, probed_at_);
    }
    const bool is_early = (reason == ProbeReason::promotion || reason == ProbeReason::lock_lost) &&
                          attempts_ <= k_early_probes;
    const auto round_trip =
        std::chrono::ceil<milliseconds>(member.round_trip.value_or(std::chrono::microseconds(0)));
    const auto connect_timeout =
        is_early ? std::max(k_early_connect_timeout, 3 * round_trip) : k_response_timeout;
    get_status(member, connect_timeout, [this, member, reason](const topology::Observation& seen) {
        note_result(seen.answer);
        response_time_ = std::chrono::duration_cast<milliseconds>(steady_now() - probed_at_);
        if (probed_member_ == member.name) {
            probed_member_.clear();
        }
        if (seen.answer || seen.notes.is_postgres_hung) {
            return;
        }
        // Without the leader lock, an open port does not prove that the member is writable.
        if (reason != ProbeReason::lock_lost) {
            connect(member);
        }
        if (is_unsent_timeout(seen.answer.error())) {
            check_for_full_queue(member.name);
        }
    });
}

/// A hung Patroni accepts six connections. Other clients may have taken all of them.
void MemberProber::check_for_full_queue(const std::string& member) {
    if (!spent_ || spent_->is_empty() || probe_->member != member) {
        return;
    }
    spent_->check_port(http_, [this, alive = std::weak_ptr(alive_), member](bool is_reached) {
        if (is_reached && !alive.expired()) {
            cluster_.on_patroni_hung(member, steady_now());
            on_result_();
        }
    });
}

void MemberProber::note_result(const Result<MemberStatus>& response) {
    if (!response) {
        failure_ = topology::stop_sign(response.error());
        return;
    }
    failure_.reset();
    const auto before =
        std::exchange(reported_, std::pair(response->cluster_unlocked, response->timeline));
    has_news_ = has_news_ || (before && before != reported_);
}

bool MemberProber::needs_poll(Overload overload) const noexcept {
    if (overload != Overload::none && failure_ == topology::StopSign::no_response) {
        return has_news_;
    }
    return failure_.has_value() || has_news_;
}

void MemberProber::measure(const TopologyMember& member) {
    // Its REST API may respond although its PostgreSQL is unreachable.
    if (member.unreachable) {
        return connect(member);
    }
    const auto now = steady_now();
    const auto [last, is_first] = measured_at_.try_emplace(member.name, now);
    if (connections_.contains(member.name) ||
        (!is_first && now - last->second < k_min_measure_interval)) {
        return;
    }
    last->second = now;
    budget_.spend(1, now);
    get_status(member, k_response_timeout, [this, member](const topology::Observation& seen) {
        if (!seen.answer && !seen.notes.is_postgres_hung) {
            connect(member);
        }
    });
}

void MemberProber::get_status(const TopologyMember& member, milliseconds connect_timeout,
                              std::function<void(const topology::Observation&)> done) {
    const auto started_at = steady_now();
    const bool is_probed = probe_ && probe_->member == member.name;
    observe_member(http_, member.api, member.postgres,
                   {.tls = tls_,
                    .deadlines = {.total = started_at + k_response_timeout, .tcp = connect_timeout},
                    .spent = is_probed ? spent_ : nullptr},
                   {.for_hang = !unchecked_.contains(member.api), .after_failure = false},
                   [this, alive = std::weak_ptr(alive_), name = member.name, api = member.api,
                    done = std::move(done)](topology::Observation seen) {
                       if (alive.expired()) {
                           return;
                       }
                       unchecked_.note(api, seen.answer);
                       cluster_.reject_other_member(name, seen.answer);
                       const auto now = steady_now();
                       cluster_.on_probe(name, seen.answer, now - seen.round_trip, now);
                       if (seen.notes.is_postgres_hung) {
                           cluster_.on_patroni_hung(name, now);
                       }
                       done(seen);
                       on_result_();
                   });
}

void MemberProber::set_hung(const HostPort& postgres, bool is_hung) {
    if (is_hung) {
        hung_.insert(postgres);
    } else {
        hung_.erase(postgres);
    }
}

void MemberProber::connect(const TopologyMember& member) {
    if (!member.postgres || is_behind_proxy(member.api) || connections_.contains(member.name) ||
        hung_.contains(*member.postgres)) {
        return;
    }
    const auto started_at = steady_now();
    connected_at_[member.name] = started_at;
    const auto end = [this, name = member.name, started_at](std::optional<ErrorKind> failure) {
        const auto ended = connections_.extract(name);  // The channel must outlive this call.
        const auto now = steady_now();
        if (failure && probe_ && probe_->member == name) {
            probed_at_ = now;  // Part of the same probe, so the next one need not hurry.
        }
        cluster_.on_connect(name, failure, started_at, now);
        on_result_();
    };
    connections_[member.name] = std::make_unique<transport::RawConnection>(
        http_, Origin{false, *member.postgres}, nullptr, k_response_timeout,
        started_at + k_response_timeout,
        transport::RawConnection::Handlers{
            .opened = [end] { end(std::nullopt); },
            .received = [](std::string_view) {},
            .ended = [end](const Error& error) { end(error.kind); }});
}

}  // namespace patroni
