#include "change_steps/member_reader.hpp"

#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "change_rules/member_view.hpp"
#include "change_rules/plan.hpp"
#include "codec/json.hpp"
#include "codec/roster_types.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/make_member_access.hpp"
#include "listing/other_clusters.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/cluster_request.hpp"
#include "roster/listing.hpp"
#include "status/status_round.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace patroni {
namespace {

constexpr std::chrono::milliseconds k_config_timeout{1000};

class MemberReader : public std::enable_shared_from_this<MemberReader> {
public:
    MemberReader(requests::Dispatcher& dispatcher, const Seeds& seeds, MemberReads& reads,
                 rest::MemberAccess access, std::string scope,
                 Callback<void(Result<std::vector<Cluster>>)> done)
        : dispatcher_(dispatcher),
          request_{seeds, access.tls, access.deadlines.total},
          round_time_(access.deadlines.total - steady_now()),
          reads_(reads),
          access_(std::move(access)),
          scope_(std::move(scope)),
          done_(std::move(done)) {
        request_.uses_member_names = true;
        if (has_containers()) {
            request_.roster = std::make_shared<roster::Roster>(
                roster::adopt(reads_.containers->known, seeds.kind), scope_);
            memory_->poll.only_scope = scope_;
            memory_->poll.needs_listing = reads_.needs_listing;
        }
    }

    void start() {
        const auto round = std::make_shared<StatusRound>(
            dispatcher_, request_, memory_,
            [self = shared_from_this()](const Result<StatusReport>& report) {
                self->on_round(report);
            });
        step_ = operation_of(round);
        round->start();
    }

    void cancel() { step_.cancel(); }

private:
    bool has_containers() const { return request_.seeds.kind == Seeds::Kind::registrator; }

    /// What is known about the skipped containers can be out of date, but only at the start.
    void on_round(const Result<StatusReport>& report) {
        reads_.overview_senders.clear();
        for (const auto& [key, schedule] : memory_->schedules) {
            if (const auto& read = schedule.last()) {
                reads_.overview_senders.insert(read->member);
            }
        }
        if (!report || !has_containers()) {
            return on_report(report);
        }
        reads_.needs_listing = memory_->poll.needs_listing;
        if (memory_->was_outdated()) {
            return repeat();
        }
        TaskContainers& containers = *reads_.containers;
        containers.known = to_known(request_.roster->known());
        if (containers.save && memory_->has_read_source) {
            std::exchange(containers.save, nullptr)(containers.known);
        }
        reads_.has_queried_all_containers |= !memory_->has_skipped_containers;
        if (reads_.has_queried_all_containers || !may_have_skipped_member(*report, scope_)) {
            return on_report(report);
        }
        memory_->poll.skips_other_clusters = false;
        repeat();
    }

    void repeat() {
        request_.deadline = steady_now() + round_time_;
        start();
    }

    void on_report(const Result<StatusReport>& report) {
        if (!report) {
            return done_(report.error());
        }
        if (report->is_remembered) {  // The list may be incomplete.
            return done_(Error{
                .kind = ErrorKind::timeout,
                .message = "the list of members could not be read" +
                           (report->problems.empty() ? std::string()
                                                     : ": " + report->problems.front().message)});
        }
        auto status = reads_.is_for_change ? observe::select_cluster_to_change(*report, scope_)
                                           : observe::select_cluster(report->clusters, scope_);
        if (!status && status.error().kind == ErrorKind::timeout) {
            status.error().kind = ErrorKind::config;  // The caller can read again with a scope.
        }
        auto clusters = change_rules::clusters_of_members(*report, status);
        if (!clusters || clusters->empty()) {
            return done_(std::move(clusters));
        }
        clusters_ = *std::move(clusters);
        if (const Value* config = config_of_round()) {
            change_rules::add_config(clusters_.front(), codec::to_json(*config));
            return done_(std::move(clusters_));
        }
        read_config(*status);
    }

    /// nullptr if the round has not read it, for example from Patroni before 1.6.1.
    const Value* config_of_round() const {
        const auto& members = clusters_.front().members;
        for (const auto& [key, schedule] : memory_->schedules) {
            const auto& read = schedule.last();
            if (read && !read->config_error &&
                std::ranges::count(members, read->member, &PublishedMember::api) > 0) {
                return &read->overview.config;
            }
        }
        return nullptr;
    }

    void end_without_config() {
        const auto& members = clusters_.front().members;
        const auto old = std::ranges::find_if(members, [](const PublishedMember& member) {
            const auto version = Version::parse(member.patroni_version);
            return version && *version < Version{1, 0, 0};
        });
        clusters_.front().problems.push_back(
            {"config_unread", "",
             old != members.end()
                 ? "Patroni " + shown_word(old->patroni_version) +
                       " has no dynamic configuration, which needs version 1.0. Change the file of "
                       "each member"
                 : "no member returned the dynamic configuration. Their DCS may be down"});
        done_(std::move(clusters_));
    }

    void read_config(const ClusterStatus& status) {
        const Result<Origin> recipient = observe::choose_recipient(status);
        if (!recipient) {
            return end_without_config();
        }
        step_ = dispatcher_.get_config(access_.to(*recipient, deadline_after(k_config_timeout)),
                                       [self = shared_from_this()](Result<Value> config) {
                                           self->on_config(std::move(config));
                                       });
    }

    void on_config(Result<Value> config) {
        if (config) {
            change_rules::add_config(clusters_.front(), codec::to_json(*config));
            return done_(std::move(clusters_));
        }
        if (config.error().kind == ErrorKind::not_found) {  // The cluster has none.
            return done_(std::move(clusters_));
        }
        if (config.error().kind == ErrorKind::cancelled) {
            return done_(std::move(config).error());
        }
        end_without_config();
    }

    requests::Dispatcher& dispatcher_;
    discovery::Request request_;
    std::chrono::steady_clock::duration round_time_;
    MemberReads& reads_;
    rest::MemberAccess access_;
    std::string scope_;
    Callback<void(Result<std::vector<Cluster>>)> done_;
    std::shared_ptr<RoundMemory> memory_ = std::make_shared<RoundMemory>();
    Operation step_;
    std::vector<Cluster> clusters_;
};

}  // namespace

Operation read_from_members(requests::Dispatcher& dispatcher, const Seeds& seeds,
                            MemberReads& reads, rest::MemberAccess access, std::string scope,
                            Callback<void(Result<std::vector<Cluster>>)> done) {
    const auto reader = std::make_shared<MemberReader>(dispatcher, seeds, reads, std::move(access),
                                                       std::move(scope), std::move(done));
    reader->start();
    return operation_of(reader);
}

Cluster read_from_members(const Seeds& seeds, std::shared_ptr<TaskContainers> containers,
                          const MemberOptions& options, const std::string& scope,
                          std::chrono::milliseconds timeout) {
    using Clusters = std::vector<Cluster>;
    const auto access = make_member_access({}, options).to({}, deadline_after(timeout));
    MemberReads reads{.containers = std::move(containers)};
    CallLoop loop(nullptr, {.log = options.log});
    auto clusters = loop.block<Clusters>(
        timeout, [&](std::chrono::milliseconds, Callback<void(Result<Clusters>)> done) {
            loop.begin<Clusters>(std::move(done), [&](Callback<void(Result<Clusters>)> next) {
                return read_from_members(loop.dispatcher(), seeds, reads, access, scope,
                                         std::move(next));
            });
        });
    return observe::pick_cluster(std::move(clusters), scope, std::nullopt);
}

}  // namespace patroni
