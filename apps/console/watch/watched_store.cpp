#include "console/watch/watched_store.hpp"

#include "base/logging.hpp"
#include "base/wall_now.hpp"
#include "console/watch/dcs_feed.hpp"
#include "console/watch/member_feed.hpp"
#include "entry_points/runtime_impl.hpp"

namespace console {
namespace {

constexpr std::chrono::milliseconds k_poll_tick{100};
/// A user who opens a page gets data that is hardly older.
constexpr std::chrono::seconds k_min_poll_age{2};

}  // namespace

WatchedStore::WatchedStore(patroni::Runtime& runtime, std::string name, patroni::Seeds seeds,
                           patroni::ClientOptions client_options, Changed changed, Restore restore,
                           Compare compare)
    : name_(std::move(name)),
      seeds_(std::move(seeds)),
      restore_(std::move(restore)),
      member_tls_(
          std::make_shared<const patroni::TlsSettings>(std::move(client_options.member_tls))),
      loop_(&runtime, {.log = client_options.log}),
      sql_(loop_, std::move(client_options.sql), std::bind_front(&WatchedStore::on_evidence, this)),
      clusters_(schedule_, std::bind_front(&WatchedStore::make_cluster, this),
                std::bind_front(std::move(changed), std::cref(*this))),
      outage_(runtime, name_, seeds_, clusters_, schedule_),
      polls_(parts(), std::bind_front(std::move(compare), std::ref(*this))),
      feed_(make_feed(runtime)),
      poll_timer_(impl_of(runtime).context) {}

StoreParts WatchedStore::parts() {
    return {name_, seeds_, member_tls_, loop_, schedule_, clusters_, outage_, counts_};
}

std::unique_ptr<KeyFeed> WatchedStore::make_feed(patroni::Runtime& runtime) {
    if (seeds_.kind == patroni::Seeds::Kind::api) {
        return std::make_unique<MemberFeed>(runtime, parts(), polls_);
    }
    return std::make_unique<DcsFeed>(runtime, parts(), polls_);
}

std::unique_ptr<WatchedCluster> WatchedStore::make_cluster(const Name& name) const {
    auto cluster = std::make_unique<WatchedCluster>(name.first, name.second, feed_->roster());
    cluster->leadership().set_sees_requests(seeds_.kind != patroni::Seeds::Kind::api);
    if (sql_.is_enabled()) {
        cluster->expect_evidence();
    }
    restore_(*this, *cluster);
    return cluster;
}

void WatchedStore::start() {
    feed_->start();
    poll_due_clusters();
}

void WatchedStore::stop() {
    feed_->stop();
    outage_.stop();
    poll_timer_.stop();
}

void WatchedStore::poll_soon(const WatchedCluster& cluster) {
    const auto checked_at = cluster.checked_at();
    if (checked_at && patroni::wall_now() - *checked_at > k_min_poll_age) {
        schedule_.advance({cluster.scope(), cluster.group()});
    }
}

void WatchedStore::forget(const WatchedCluster& cluster, const std::string& member) {
    const Name name{cluster.scope(), cluster.group()};
    clusters().at(name)->forget(member, patroni::wall_now());
    schedule_.set_now(name);
    clusters_.report_change(&cluster);
}

bool WatchedStore::is_complete() const {
    return clusters_.is_current() && clusters_.are_all_polled();
}

bool WatchedStore::is_checked() const {
    return (clusters_.is_current() || outage_.has_error()) && !quorum_.is_starting() &&
           clusters_.are_all_polled();
}

std::vector<TimedProblem> WatchedStore::warnings() const {
    std::vector<TimedProblem> all;
    for (patroni::ClusterProblem& problem : feed_->warnings()) {
        all.push_back({std::move(problem)});
    }
    if (const auto& warning = quorum_.warning()) {
        all.push_back(*warning);
    }
    return all;
}

void WatchedStore::poll_due_clusters() {
    polls_.check_for_absence();
    for (const Name& name : schedule_.due()) {
        if (polls_.is_full() || !feed_->can_poll()) {
            break;
        }
        schedule_.remove(name);
        if (const WatchedCluster* cluster = clusters_.find(name)) {
            feed_->poll(*cluster);
        }
    }
    sql_.update(clusters());
    poll_timer_.start(k_poll_tick, [this] { poll_due_clusters(); });
}

void WatchedStore::on_evidence(const Name& name, const patroni::sql_check::Evidence& evidence) {
    WatchedCluster* cluster = clusters_.find(name);
    if (cluster != nullptr && cluster->on_evidence(evidence)) {
        schedule_.set_now(name);
    }
}

}  // namespace console
