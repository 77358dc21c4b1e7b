#include "client/status_round.hpp"

#include "base/wall_now.hpp"
#include "client/postgres_port.hpp"
#include "codec/gone_members.hpp"

#include <algorithm>

namespace patroni {
namespace {

using std::chrono::duration_cast;
using std::chrono::microseconds;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

}  // namespace

StatusRound::StatusRound(transport::HttpClient& http, discovery::Request request,
                         Callback<void(Result<StatusReport>)> done)
    : http_(http),
      deadline_(request.deadline),
      done_(std::move(done)),
      started_at_(steady_clock::now()),
      wants_config_(request.wants_config),
      members_(std::make_shared<MemberPoll>(http, std::move(request))),
      requests_(http, *members_, deadline_, wants_config_) {}

void StatusRound::start() {
    requests_.set_owner(weak_from_this());
    members_->start(
        weak_from_this(), [this](std::size_t member) { requests_.on_observation(member); },
        [this](std::optional<Error> error) {
            if (error) {
                return done_(std::move(*error));
            }
            query_clusters();
        });
}

void StatusRound::cancel() {
    is_cancelled_ = true;
    members_->cancel();
    requests_.cancel();
    for (auto& operation : operations_) {
        operation.cancel();
    }
}

void StatusRound::query_clusters() {
    if (is_cancelled_) {
        return finish();
    }
    if (auto overview = topology::seed_overview(members_->discovery())) {
        overviews_.push_back(std::move(*overview));
        pending_ = 1;
        return query_details(0);
    }
    const auto queries = make_cluster_queries();
    pending_ = queries.size();
    if (queries.empty()) {
        return finish();
    }
    for (const auto& query : queries) {
        query_cluster(query);
    }
}

std::vector<std::shared_ptr<StatusRound::ClusterQuery>> StatusRound::make_cluster_queries() const {
    std::vector<std::shared_ptr<ClusterQuery>> queries;
    const auto& discovery = members_->discovery();
    for (const auto& group : topology::group_members(discovery, members_->observations())) {
        if (discovery.clusters.contains(group.scope)) {
            continue;
        }
        auto query = std::make_shared<ClusterQuery>();
        for (const std::size_t index : group.members) {
            if (requests_.has_overview(index)) {
                query->candidates.push_back(index);
            }
        }
        if (!query->candidates.empty()) {
            queries.push_back(std::move(query));
        }
    }
    return queries;
}

void StatusRound::query_cluster(const std::shared_ptr<ClusterQuery>& query) {
    const auto candidates_left = query->candidates.size() - query->next;
    const std::size_t index = query->candidates[query->next++];
    requests_.get_overview(
        index, candidates_left, [this, query, index](Result<ClusterOverview> overview) {
            const bool retries =
                !overview && !is_cancelled_ && query->next < query->candidates.size();
            overviews_.push_back({index, std::move(overview)});
            if (retries) {
                return query_cluster(query);
            }
            query_details(overviews_.size() - 1);
        });
}

void StatusRound::query_details(std::size_t overview) {
    if (!is_cancelled_ && overviews_[overview].overview) {
        if (wants_config_) {
            query_config(overview);
        }
        query_history(overview);
    }
    end_query();
}

void StatusRound::query_config(std::size_t overview) {
    ++pending_;
    requests_.get_config(overviews_[overview].member, [this, overview](Result<Value> config) {
        if (config) {
            overviews_[overview].overview->config = *std::move(config);
        } else {
            overviews_[overview].config_error = std::move(config).error();
        }
        end_query();
    });
}

/// If only the Patroni of a primary fails, `GET /cluster` no longer lists the member after its key
/// has expired, but its PostgreSQL still runs beside the new primary. The history names it.
void StatusRound::query_history(std::size_t overview) {
    const auto* leader = overviews_[overview].overview->leader();
    if (leader == nullptr || leader->timeline.value_or(1) <= 1) {
        return;
    }
    ++pending_;
    requests_.get_history(overviews_[overview].member, [this, overview](Result<History> history) {
        if (history) {
            codec::add_former_leaders(*overviews_[overview].overview, history->entries, wall_now(),
                                      members_->known());
            check_former_leaders(overview);
        }
        end_query();
    });
}

void StatusRound::check_former_leaders(std::size_t overview) {
    auto& gone = overviews_[overview].overview->gone;
    for (std::size_t index = 0; index < gone.size(); ++index) {
        if (!gone[index].may_have_led || !gone[index].postgres) {
            continue;
        }
        ++pending_;
        const auto left = std::chrono::ceil<milliseconds>(deadline_ - steady_clock::now()) / 2;
        operations_.push_back(check_postgres_port(
            http_, *gone[index].postgres, std::clamp(left, milliseconds(1), k_port_timeout),
            [self = shared_from_this(), overview, index](PostgresPort port) {
                GoneMember& member = self->overviews_[overview].overview->gone[index];
                member.postgres_listens = port.listens;
                member.postgres_addresses = std::move(port.addresses);
                self->end_query();
            }));
    }
}

void StatusRound::end_query() {
    if (--pending_ == 0) {
        finish();
    }
}

/// A cancelled round has no report: members without a response would look unreachable.
void StatusRound::finish() {
    requests_.cancel();  // Early requests that were not needed.
    if (is_cancelled_) {
        return done_(Error{.kind = ErrorKind::cancelled, .message = "status was cancelled"});
    }
    StatusReport report =
        topology::assemble_report(members_->discovery(), members_->observations(), overviews_);
    report.store = members_->discovery().store;
    report.observed_at = wall_now();
    report.elapsed = duration_cast<microseconds>(steady_clock::now() - started_at_);
    done_(std::move(report));
}

}  // namespace patroni
