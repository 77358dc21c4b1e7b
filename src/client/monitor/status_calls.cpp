#include "monitor/status_calls.hpp"

#include "base/clock.hpp"
#include "base/deadline_after.hpp"

#include <algorithm>
#include <utility>

namespace patroni::monitor {
namespace {

/// A caller waits for a running report for at most this part of its time.
constexpr int k_gathering_share = 5;
/// Limits the memory if callers keep naming new scopes.
constexpr std::size_t k_max_readers = 10'000;

}  // namespace

StatusCalls::SharedStatus::SharedStatus(std::string of_scope, requests::Duration with_timeout,
                                        boost::asio::io_context& context)
    : scope(std::move(of_scope)),
      timeout(with_timeout),
      deadline(deadline_after(timeout)),
      start(context) {}

StatusCalls::StatusCalls(CallLoop& loop, requests::Dispatcher& dispatcher, dcs::Backend* store,
                         Seeds seeds, const TlsSettings& member_tls,
                         std::shared_ptr<roster::Roster> roster)
    : loop_(loop),
      dispatcher_(dispatcher),
      store_(store),
      options_{.member_tls = member_tls},
      roster_(std::move(roster)),
      discoverer_(loop, std::move(seeds), options_, roster_) {}

Operation StatusCalls::discover(requests::Duration timeout,
                                Callback<void(Result<Discovery>)> done) {
    return discoverer_.discover({dispatcher_, store_, deadline_after(timeout)}, std::move(done));
}

Operation StatusCalls::status(std::string scope, requests::Duration timeout,
                              Callback<void(Result<StatusReport>)> done) {
    if (scope.empty()) {
        scope = discoverer_.seeds().scope;
    }
    auto shared = find(scope, timeout, SharedStatus::State::gathering);
    if (shared == statuses_.end()) {
        const bool follows_another =
            find(scope, timeout, SharedStatus::State::running) != statuses_.end();
        shared =
            statuses_.emplace(statuses_.end(), std::move(scope), timeout, loop_.http().context());
        shared->start.start(follows_another ? timeout / k_gathering_share : requests::Duration(0),
                            [this, shared] { run(shared); });
    }
    const Caller& caller =
        shared->callers.emplace_back(std::make_shared<Caller::element_type>(std::move(done)));
    return Operation([weak = std::weak_ptr(caller)] {
        if (const Caller waiting = weak.lock(); waiting && *waiting) {
            std::exchange(*waiting, nullptr)(
                Error{.kind = ErrorKind::cancelled, .message = "status was cancelled"});
        }
    });
}

StatusCalls::Entry StatusCalls::find(const std::string& scope, requests::Duration timeout,
                                     SharedStatus::State state) {
    return std::ranges::find_if(statuses_, [&](const SharedStatus& shared) {
        return shared.state == state && shared.timeout == timeout && shared.scope == scope;
    });
}

std::shared_ptr<StatusReader> StatusCalls::reader_of(const std::string& scope) {
    if (readers_.size() >= k_max_readers) {
        readers_.clear();
    }
    std::shared_ptr<StatusReader>& reader = readers_[scope];
    if (!reader) {
        Seeds seeds = discoverer_.seeds();
        if (std::exchange(seeds.scope, scope) != scope && !discoverer_.seeds().scope.empty()) {
            seeds.registrator_options.system_identifier
                .clear();  // It belongs to the scope of the seeds.
        }
        reader = std::make_shared<StatusReader>(loop_, std::move(seeds), options_, roster_);
    }
    return reader;
}

void StatusCalls::run(Entry shared) {
    shared->state = SharedStatus::State::running;
    shared->reader = reader_of(shared->scope);
    shared->operation = shared->reader->status(
        {dispatcher_, store_, shared->deadline}, nullptr,
        [this, shared](Result<StatusReport> report) {
            // A reader must not end within its own steps, and a caller may destroy the Monitor.
            shared->start.start(requests::Duration(0), [this, shared, report = std::move(report)] {
                on_report(shared, report);
            });
        });
}

void StatusCalls::on_report(Entry shared, const Result<StatusReport>& report) {
    if (shared->state == SharedStatus::State::outdated) {
        return run_again(shared);
    }
    answer(shared, report);
}

/// With little time, members would look unreachable.
void StatusCalls::run_again(Entry shared) {
    if (shared->deadline - steady_now() >= shared->timeout / 2) {
        return run(shared);
    }
    if (!std::exchange(shared->is_extended, true)) {
        shared->deadline = deadline_after(shared->timeout);
        return run(shared);
    }
    answer(
        shared,
        Error{
            .kind = ErrorKind::timeout,
            .message =
                "the status was not completed, because clusters were being forgotten. Try again"});
}

void StatusCalls::answer(Entry shared, const Result<StatusReport>& report) {
    if (const auto next = find(shared->scope, shared->timeout, SharedStatus::State::gathering);
        next != statuses_.end()) {
        next->start.ring_early();
    }
    const std::vector<Caller> callers = std::move(shared->callers);
    statuses_.erase(shared);
    const std::weak_ptr<StatusCalls> alive = weak_from_this();
    for (const Caller& caller : callers) {
        if (*caller && !alive.expired()) {
            std::exchange(*caller, nullptr)(report);
        }
    }
}

void StatusCalls::on_cluster_forgotten(const std::string& scope) {
    readers_.erase(scope);
    readers_.erase("");
    for (SharedStatus& shared : statuses_) {
        // Without a DCS, a report for one scope also writes the other containers to the roster.
        const bool is_affected = store_ == nullptr || shared.scope.empty() || shared.scope == scope;
        if (shared.state == SharedStatus::State::running && is_affected) {
            shared.state = SharedStatus::State::outdated;
            shared.operation.cancel();
        }
    }
}

}  // namespace patroni::monitor
