#include "entry_points/status_reader.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "codec/roster_types.hpp"
#include "rest/address_map.hpp"
#include "status/seed_members.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

namespace patroni {

/// A wait for one cluster must not poll all the others while its leader is missing.
constexpr std::chrono::minutes k_all_containers_interval{1};

/// One call of `status`. The callback of its running step keeps it alive.
struct StatusReader::Status {
    requests::Dispatcher& dispatcher;
    discovery::Request request;
    Callback<void(Result<StatusReport>)> done;
    transport::SteadyTime started_at = steady_now();
    std::optional<transport::LoopTimer> waiting = std::nullopt;  ///< For `on_waiting`.
    // A step can end, and start the next one, before its own Operation is stored.
    Operation round = {};
    Operation partners = {};
    Operation logins = {};
    Operation diagnosis = {};

    void cancel() {
        round.cancel();
        partners.cancel();
        logins.cancel();
        diagnosis.cancel();
    }
};

StatusReader::StatusReader(CallLoop& loop, Seeds seeds, ClientOptions options,
                           std::shared_ptr<roster::Roster> roster)
    : loop_(loop),
      seeds_(std::move(seeds)),
      member_tls_(std::make_shared<TlsSettings>(std::move(options.member_tls))),
      on_waiting_(std::move(options.on_waiting)),
      waiting_after_(options.waiting_after),
      uses_member_names_(options.uses_member_names),
      accepts_published_(options.accepts_published),
      roster_(std::move(roster)),
      partners_(std::move(options.partners)),
      sql_(loop, std::move(options.sql), is_store(seeds_.kind) ? "" : seeds_.scope) {
    memory_->reads_alarm = true;
    memory_->poll.only_scope = seeds_.scope;
}

discovery::Request StatusReader::request_for(const Access& access) const {
    return {seeds_, member_tls_, access.deadline, access.store, roster_};
}

Operation StatusReader::discover(const Access& access, Callback<void(Result<Discovery>)> done) {
    const discovery::Request request = request_for(access);
    const auto diagnosis = std::make_shared<Operation>();
    auto on_found = [this, &dispatcher = access.dispatcher, request, diagnosis,
                     done = std::move(done)](Result<Discovery> found) mutable {
        if (found && !seeds_.addresses.empty()) {
            auto members = to_entries(std::move(found->members));
            rest::map_addresses(seeds_, members);
            found->members =
                members | std::views::transform(to_discovered) | std::ranges::to<std::vector>();
        }
        // NOLINTNEXTLINE(performance-unnecessary-copy-initialization)
        const auto kept = diagnosis;  // `done` may destroy the Client, and so this callback.
        *kept = adviser_.complete(dispatcher, request, std::move(found), std::move(done));
    };
    Operation read = status::find_members(access.dispatcher, request, std::move(on_found));
    return Operation([read, diagnosis]() mutable {
        read.cancel();
        diagnosis->cancel();
    });
}

Operation StatusReader::status(const Access& access, std::shared_ptr<const Cluster> published,
                               Callback<void(Result<StatusReport>)> done) {
    discovery::Request request = request_for(access);
    request.published = std::move(published);
    request.uses_member_names = uses_member_names_;
    request.accepts_published = accepts_published_;
    if (reads_one_cluster_of_dcs()) {
        request.roster = std::make_shared<roster::Roster>(roster_->known_cluster(seeds_.scope));
    }
    const std::shared_ptr<Status> status(
        new Status{access.dispatcher, std::move(request), std::move(done)});
    start_round(status);
    return operation_of(status);
}

/// The roster can have other clusters then, and a round would take their members for missing.
bool StatusReader::reads_one_cluster_of_dcs() const {
    return is_store(seeds_.kind) && !memory_->poll.only_scope.empty();
}

/// What is known about the skipped containers can be out of date.
bool StatusReader::must_query_all_containers(const StatusReport& report) {
    const auto now = steady_now();
    if (!memory_->has_skipped_containers) {
        queries_all_containers_from_ = now + k_all_containers_interval;
        return false;
    }
    return now >= queries_all_containers_from_ && may_have_skipped_member(report, seeds_.scope);
}

void StatusReader::start_round(const std::shared_ptr<Status>& status) {
    const auto round = std::make_shared<StatusRound>(
        status->dispatcher, status->request, memory_,
        [this, status](Result<StatusReport> report) { on_round(status, std::move(report)); });
    status->round = operation_of(round);
    if (on_waiting_) {
        status->waiting.emplace(loop_.http().context());
        status->waiting->start(waiting_after_, [this, weak = std::weak_ptr(round)] {
            const auto running = weak.lock();
            if (!running) {
                return;
            }
            if (const auto names = running->waiting_for(); !names.empty()) {
                on_waiting_(names);
            }
        });
    }
    round->start();
}

// NOLINTBEGIN(performance-unnecessary-value-param)
void StatusReader::on_round(std::shared_ptr<Status> status, Result<StatusReport> report) {
    status->waiting.reset();
    if (!report) {
        return finish(status, std::move(report));
    }
    if (reads_one_cluster_of_dcs()) {
        roster_->remember_cluster(seeds_.scope, status->request.roster->known());
        roster_->on_report(*report, seeds_.scope);
    }
    const auto now = steady_now();
    // Without the time for another round, the next status does what this one needs.
    const bool can_repeat = status->request.deadline - now > now - status->started_at;
    if (memory_->was_outdated()) {
        if (can_repeat) {
            return start_round(status);
        }
    } else if (must_query_all_containers(*report)) {
        memory_->poll.skips_other_clusters = false;
        if (can_repeat) {
            queries_all_containers_from_ = now + k_all_containers_interval;
            return start_round(status);
        }
    }
    status->partners = partners_.start(
        status->dispatcher, status->request, *std::move(report),
        [this, status](Result<StatusReport> compared) { log_in(status, std::move(compared)); });
}

void StatusReader::log_in(std::shared_ptr<Status> status, Result<StatusReport> report) {
    if (report && !memory_->poll.only_scope.empty() && !is_store(seeds_.kind)) {
        report = report_of_scope(*std::move(report), seeds_.scope);
    }
    if (!report) {
        return finish(status, std::move(report));
    }
    status->logins = sql_.start(*std::move(report), [this, status](Result<StatusReport> complete) {
        finish(status, std::move(complete));
    });
}

void StatusReader::finish(std::shared_ptr<Status> status, Result<StatusReport> report) {
    if (report) {
        ages_.update(*report);
        count_requests(*report);
    }
    status->diagnosis = adviser_.complete<StatusReport>(
        status->dispatcher, status->request, std::move(report),
        [status](Result<StatusReport> advised) { status->done(std::move(advised)); });
}
// NOLINTEND(performance-unnecessary-value-param)

/// A caller that repeats `status` is waiting for something. It gets the lower rate only while
/// a primary works without the DCS.
void StatusReader::count_requests(const StatusReport& report) {
    std::size_t requests = 0;
    std::size_t members = 0;
    bool is_urgent = !partners_.has_partner_without_dcs();
    for (const ClusterStatus& cluster : report.clusters) {
        requests = std::max(requests, memory_->requests_for(cluster));
        members = std::max(members, cluster.members.size());
        is_urgent = is_urgent && !works_without_dcs(report, cluster);
    }
    const auto now = steady_now();
    budget_.set(is_urgent, members, now);
    budget_.spend(requests, now);
    next_status_at_ = budget_.ready_at();
}

std::chrono::milliseconds StatusReader::status_delay() const {
    const auto now = steady_now();
    return std::chrono::ceil<std::chrono::milliseconds>(std::max(next_status_at_.load(), now) -
                                                        now);
}

void StatusReader::disconnect() {
    partners_.disconnect();
    sql_.disconnect();
}

}  // namespace patroni
