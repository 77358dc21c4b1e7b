#include "console/watch/status_source.hpp"

#include "advice/reported_cluster.hpp"
#include "base/clock.hpp"
#include "base/redirect.hpp"
#include "observe/cluster_choice.hpp"

#include <utility>

namespace console {
namespace {

using patroni::Cluster;
using patroni::ClusterStatus;
using patroni::Result;
using patroni::StatusReport;

Cluster published_part(const ClusterStatus& status, const patroni::StatusRound& round) {
    Cluster cluster = patroni::advice::cluster_of(status);
    cluster.leader = status.lock_holder;  // A primary can have lost its lock.
    std::erase_if(cluster.members,
                  [](const auto& member) { return member.role == patroni::Role::gone; });
    patroni::restore_published_addresses(cluster.members);
    for (const patroni::observe::OverviewAnswer& answer : round.overviews()) {
        if (answer.overview) {
            cluster.config = answer.overview->config;
        }
    }
    return cluster;
}

}  // namespace

StatusSource::StatusSource(patroni::Seeds seeds,
                           std::shared_ptr<const patroni::TlsSettings> member_tls)
    : request_{.seeds = std::move(seeds), .member_tls = std::move(member_tls), .deadline = {}},
      scope_(request_.seeds.scope),
      memory_(std::make_shared<patroni::RoundMemory>()) {
    memory_->poll.checks_health = true;
}

void StatusSource::read(patroni::requests::Dispatcher& dispatcher, patroni::ResponseTimeout timeout,
                        Done done) {
    done_ = std::move(done);
    memory_->poll.response_timeout = std::move(timeout);
    request_.deadline = patroni::steady_now() + k_poll_timeout;
    round_ = std::make_shared<patroni::StatusRound>(
        dispatcher, request_, memory_,
        [weak = weak_from_this(), &dispatcher](Result<StatusReport> report) {
            if (const auto self = weak.lock()) {
                self->adviser_.complete<StatusReport>(
                    dispatcher, self->request_, std::move(report),
                    [self](Result<StatusReport> advised) { self->finish(std::move(advised)); });
            }
        });
    const auto round = round_;  // A failure can end it immediately.
    round->start();
}

void StatusSource::finish(Result<StatusReport> report) {
    const auto round = std::exchange(round_, nullptr);
    std::exchange(done_, nullptr)(report ? reading_of(*report, *round) : report.error());
}

Result<StatusSource::Reading> StatusSource::reading_of(const StatusReport& report,
                                                       const patroni::StatusRound& round) {
    const auto status = patroni::observe::select_cluster(report.clusters, scope_);
    if (!status) {
        return status.error();
    }
    Reading reading{.status = *status,
                    .published = std::make_shared<const Cluster>(published_part(*status, round)),
                    .works_without_dcs = patroni::works_without_dcs(report, *status),
                    .targets = round.members().discovery(),
                    .responses = round.members().observations()};
    if (status->lock_source == patroni::FactSource::none) {
        reading.dcs_error =
            patroni::Error{.kind = patroni::ErrorKind::unreachable,
                           .message = "no member has returned GET /cluster. Run patctl status"};
    } else {
        scope_ = status->scope;
    }
    return reading;
}

}  // namespace console
