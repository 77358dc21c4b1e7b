#include "status/status_round.hpp"

#include "base/clock.hpp"
#include "base/wall_now.hpp"
#include "codec/gone_members.hpp"
#include "codec/member_decoder.hpp"
#include "dcs/alarm_deadline.hpp"
#include "listing/other_members.hpp"
#include "observe/cluster_request.hpp"
#include "observe/dcs_contact.hpp"
#include "report/last_leader.hpp"
#include "report/published_status.hpp"
#include "requests/port_probe.hpp"
#include "rest/address_map.hpp"
#include "rest/member_api.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <span>
#include <utility>

namespace patroni {
namespace {

using std::chrono::duration_cast;
using std::chrono::microseconds;
using std::chrono::milliseconds;

/// Members can share an address.
std::size_t requests_to(std::span<const ClusterStatus> clusters,
                        const transport::RequestCounts& requests) {
    std::set<const HostPort*> counted;
    std::size_t sum = 0;
    for (const ClusterStatus& cluster : clusters) {
        for (const MemberHealth& member : cluster.members) {
            const auto& api = member.discovered.api;
            const auto sent = api ? requests.find(api->address) : requests.end();
            if (sent != requests.end() && counted.insert(&sent->first).second) {
                sum += sent->second;
            }
        }
    }
    return sum;
}

/// Only for a timeout. A proxy or a missing permission would cause this note in every status.
Problem unread_alarms(const Error& timeout) {
    return {"alarms_unread", timeout.endpoint.raw(),
            "etcd did not report its alarms in time, so it is unknown whether it accepts writes. "
            "If this recurs, run patctl doctor"};
}

}  // namespace

bool works_without_dcs(const StatusReport& report, const ClusterStatus& cluster) {
    return cluster.primary && (report.is_remembered || cluster.failsafe == true ||
                               cluster.has_problem(problem_kind::cluster_unread));
}

std::size_t RoundMemory::all_requests() const {
    std::size_t sum = 0;
    for (const auto& [address, count] : requests) {
        sum += count;
    }
    return sum;
}

std::size_t RoundMemory::requests_for(const ClusterStatus& cluster) const {
    return std::max<std::size_t>(requests_to({&cluster, 1}, requests) + other_requests, 1);
}

StatusRound::StatusRound(requests::Dispatcher& dispatcher, discovery::Request request,
                         std::shared_ptr<RoundMemory> memory,
                         Callback<void(Result<StatusReport>)> done)
    : dispatcher_(dispatcher),
      deadline_(request.deadline),
      seeds_(request.seeds),
      store_(request.store),
      uses_member_names_(request.uses_member_names),
      accepts_published_(request.accepts_published),
      memory_(memory ? std::move(memory) : std::make_shared<RoundMemory>()),
      is_repeated_(std::exchange(memory_->is_repeated, true)),
      skips_seeds_(memory_->listed.has_value()),
      done_(std::move(done)),
      started_at_(steady_now()),
      members_(dispatcher, with_memory(std::move(request)), memory_->poll) {}

discovery::Request StatusRound::with_memory(discovery::Request request) const {
    request.is_repeated = is_repeated_;
    if (skips_seeds_) {
        request.listed = memory_->listed;
    }
    return request;
}

void StatusRound::start() {
    pending_ = 1;
    if (memory_->reads_alarm && store_ != nullptr && store_->has_alarms()) {
        members_.on_listed([this] { read_alarm(); });
    }
    members_.start(weak_from_this(), [this](std::optional<Error> error) {
        if (error) {
            memory_->listed.reset();
            return finish(*std::move(error));
        }
        read_clusters();
        end_step();
    });
}

void StatusRound::cancel() {
    is_cancelled_ = true;
    members_.cancel();
    for (const auto& query : queries_) {
        if (const auto running = query.lock()) {
            running->cancel();
        }
    }
    for (auto& operation : operations_) {
        operation.cancel();
    }
}

OverviewSchedule& StatusRound::schedule(const std::string& key) {
    return memory_->schedules[key];
}

/// A member of another cluster may respond at an address.
OverviewSchedule::Responses StatusRound::responses_of(const Indices& members) const {
    OverviewSchedule::Responses responses;
    responses.reserve(members.size());
    for (const std::size_t index : members) {
        const RosterEntry& member = members_.discovery().members[index];
        const auto& answer = members_.observations()[index].answer;
        const bool is_usable =
            answer && codec::identity_mismatch(*answer, member.scope.value_or(""), "", "").empty();
        if (member.api) {
            responses.push_back(
                {index, *member.api, is_usable ? &*answer : nullptr, slowness_of(index)});
        }
    }
    return responses;
}

/// A hung PostgreSQL explains a missing response without an outage of the DCS.
std::optional<observe::Slowness> StatusRound::slowness_of(std::size_t member) const {
    const observe::Observation& seen = members_.observations()[member];
    if (seen.answer || seen.notes.is_postgres_hung) {
        return std::nullopt;
    }
    const WallTime start = wall_now() - duration_cast<microseconds>(steady_now() - started_at_);
    const auto& silent_since = members_.discovery().members[member].memory.silent_since;
    return observe::status_result(seen.answer.error(), start, silent_since).slowness;
}

StatusRound::Indices StatusRound::all_members() const {
    Indices all(members_.discovery().members.size());
    std::iota(all.begin(), all.end(), 0);
    return all;
}

/// The address of a seed can be written in another way. Any member of the cluster will do then.
std::size_t StatusRound::index_of(const std::string& api, const Indices& members) const {
    const auto found = std::ranges::find_if(members, [&](std::size_t index) {
        const auto& own = members_.discovery().members[index].api;
        return own && own->text() == api;
    });
    return found != members.end() ? *found : members.front();
}

/// It follows the read of the keys, so that it needs no connection and no login of its own.
void StatusRound::read_alarm() {
    if (is_cancelled_) {
        return;
    }
    ++pending_;
    operations_.push_back(
        store_->start_read_alarm(dcs::alarm_deadline(started_at_, deadline_),
                                 [self = shared_from_this()](const Result<StoreAlarm>& alarm) {
                                     if (alarm) {
                                         self->memory_->alarm = *alarm;
                                     } else if (alarm.error().kind == ErrorKind::timeout) {
                                         self->unread_alarms_ = unread_alarms(alarm.error());
                                     }
                                     self->end_step();
                                 }));
}

void StatusRound::read_clusters() {
    const Census& discovery = members_.discovery();
    // Patroni has probably lost its DCS too if this client has.
    const bool has_lost_dcs = discovery.is_remembered && seeds_.kind != Seeds::Kind::api;
    if (!is_cancelled_ && is_store(seeds_.kind) && has_lost_dcs) {
        return list_other_members();
    }
    if (is_cancelled_ || is_store(seeds_.kind) || has_lost_dcs || discovery.members.empty()) {
        return;
    }
    if (seeds_.kind != Seeds::Kind::api) {
        return read_groups();
    }
    if (discovery.seed_overview && !skips_seeds_) {
        return read_seed_details();
    }
    const auto& error = members_.source_error();
    if (error && !skips_seeds_ && error->delivery == Delivery::may_have_been_sent) {
        schedule("").on_failure(*error, steady_now());
    }
    read_cluster("", all_members());
}

void StatusRound::list_other_members() {
    const auto index = member_to_list_others(members_.discovery(), members_.observations());
    if (!index || steady_now() < memory_->lists_others_at) {
        return;
    }
    memory_->lists_others_at = steady_now() + k_other_members_interval;
    const rest::MemberAccess access = members_.access(*index, part_of(deadline_, 50));
    ++pending_;
    operations_.push_back(dispatcher_.get_cluster(
        access, [this, self = shared_from_this(),
                 sender = access.origin](const Result<rest::ClusterResponse>& response) {
            if (is_cancelled_ || !response || !response->overview) {
                return end_step();
            }
            remember_other_members(sender, *response->overview, members_.roster());
            members_.restart(*members_.source_error(), [this](std::optional<Error> error) {
                error_ = std::move(error);
                end_step();
            });
        }));
}

void StatusRound::read_groups() {
    std::set<std::string> keys;
    const auto wanted = findings().wanted_clusters(members_.wanted_clusters());
    for (const observe::Group& group : wanted) {
        const std::string key = group.scope + "/" + group.system_identifier.value_or("");
        keys.insert(key);
        read_cluster(key, group.members);
    }
    std::erase_if(memory_->schedules, [&](const auto& one) { return !keys.contains(one.first); });
    if (seeds_.kind == Seeds::Kind::registrator) {
        read_keys_of_patroni(wanted);
    }
}

void StatusRound::read_keys_of_patroni(const std::vector<observe::Group>& clusters) {
    for (Seeds& source : memory_->keys.sources(
             seeds_, members_.discovery(), members_.observations(), clusters, uses_member_names_)) {
        ++pending_;
        operations_.push_back(discovery::discover(
            dispatcher_.http(), {std::move(source), nullptr, part_of(deadline_, 90)},
            [self = shared_from_this()](Result<Discovery> stored) {
                self->memory_->keys.on_read(stored);
                if (stored) {
                    self->stored_.push_back(*std::move(stored));
                }
                self->end_step();
            }));
    }
}

Findings StatusRound::findings() {
    return {seeds_,  members_.discovery(), members_.observations(), overviews_,
            stored_, memory_->keys,        members_.skipped()};
}

/// What the roster has about the cluster of these members.
roster::Members StatusRound::known_siblings(const Indices& members) const {
    if (seeds_.kind == Seeds::Kind::api) {
        return members_.roster().known().members;
    }
    const auto placed = std::ranges::find_if(members, [this](std::size_t index) {
        return members_.observations()[index].answer.has_value();
    });
    if (placed == members.end()) {
        return {};
    }
    const RosterEntry& member = members_.discovery().members[*placed];
    roster::Members known = members_.roster().members_of(member.scope.value_or(""));
    std::erase_if(known, [&](const RosterEntry& other) {
        return roster::differ(other.memory.system_identifier, member.memory.system_identifier);
    });
    return known;
}

void StatusRound::read_seed_details() {
    const Census& discovery = members_.discovery();
    ClusterOverview overview = *discovery.seed_overview;
    overview.gone.clear();  // Each round finds them again.
    const Indices seed{index_of(discovery.seed->text(), all_members())};
    make_query("", seed, all_members())->start_details(std::move(overview));
}

void StatusRound::read_cluster(const std::string& key, const Indices& members) {
    OverviewSchedule& reads = schedule(key);
    auto decision = reads.decide(responses_of(members), steady_now(), wall_now(), is_repeated_);
    if (!decision.candidates.empty()) {
        return make_query(key, decision.candidates, members)->start();
    }
    if (reads.last()) {
        return add_overview(*reads.last(), members);
    }
    if (skips_seeds_) {
        return list_again(decision.error.value_or(no_member_responds()));
    }
    if (decision.error) {
        overviews_.push_back({index_of(decision.error->endpoint.raw(), members), *decision.error});
    }
}

Error StatusRound::no_member_responds() const {
    const std::size_t seed = index_of(seeds_.endpoints.front().text(), all_members());
    const auto& answer = members_.observations()[seed].answer;
    return answer ? Error{.kind = ErrorKind::unreachable,
                          .message = "no member of the cluster responds",
                          .endpoint = seeds_.endpoints.front().text()}
                  : answer.error();
}

std::shared_ptr<OverviewQuery> StatusRound::make_query(const std::string& key,
                                                       const Indices& candidates,
                                                       const Indices& members) {
    std::vector<OverviewQuery::Candidate> chosen;
    chosen.reserve(candidates.size());
    for (const std::size_t index : candidates) {
        chosen.push_back(
            {members_.access(index, deadline_), members_.observations()[index].round_trip});
    }
    ++pending_;
    auto query = std::make_shared<OverviewQuery>(
        dispatcher_, std::move(chosen),
        [self = shared_from_this(), key, members](Result<OverviewRead> read) {
            if (!self->is_cancelled_) {
                self->on_read(key, members, std::move(read));
            }
            self->end_step();
        });
    queries_.push_back(query);
    return query;
}

void StatusRound::on_read(const std::string& key, const Indices& members,
                          Result<OverviewRead> read) {
    if (read && read->overview.members.empty() && seeds_.kind == Seeds::Kind::api) {
        read = discovery::no_member_listed(read->member);
    }
    if (!read) {
        schedule(key).on_failure(read.error(), steady_now());
    }
    if (skips_seeds_) {
        return list_again(std::move(read));
    }
    if (!read) {
        overviews_.push_back({index_of(read.error().endpoint.raw(), members), read.error()});
        return;
    }
    add_overview(*read, members);
    schedule(key).on_read(*std::move(read), responses_of(members), steady_now());
}

/// The list of an earlier round is out of date. Only new members are queried.
void StatusRound::list_again(Result<OverviewRead> read) {
    const auto& seed = members_.discovery().seed;
    Result<Discovery> listed =
        read ? discovery::members_of_overview(seed.value_or(read->member), read->overview)
             : Result<Discovery>(read.error());
    ++pending_;
    members_.restart(std::move(listed), [this, read](std::optional<Error> error) {
        error_ = std::move(error);
        if (read && !error_ && !is_cancelled_) {
            add_overview(*read, all_members());
            schedule("").on_read(*read, responses_of(all_members()), steady_now());
        } else if (!read && !error_ && read.error().delivery != Delivery::not_sent) {
            overviews_.push_back(
                {index_of(read.error().endpoint.raw(), all_members()), read.error()});
        }
        end_step();
    });
}

/// The seeds are asked again if no member responds: only a tunnel to a seed may be open. That
/// request has no check for a hang, so it is not made while a member's PostgreSQL is hung.
void StatusRound::remember_list() {
    memory_->listed.reset();
    const Census& discovery = members_.discovery();
    auto responses = responses_of(all_members());
    std::erase_if(responses, [](const auto& one) { return one.status == nullptr; });
    const auto& read = schedule("").last();
    const bool has_hung_member = std::ranges::any_of(
        members_.observations(),
        [](const observe::Observation& seen) { return seen.notes.is_postgres_hung; });
    const bool has_seed_responded = std::ranges::any_of(responses, [&](const auto& one) {
        return std::ranges::count(seeds_.endpoints, one.api) > 0;
    });
    if (discovery.seed_overview && read && (!responses.empty() || has_hung_member)) {
        memory_->listed = discovery::members_of_overview(*discovery.seed, read->overview);
    } else if (members_.source_error() && (has_seed_responded || has_hung_member)) {
        memory_->listed = *members_.source_error();
    }
}

void StatusRound::add_overview(const OverviewRead& read, const Indices& members) {
    ClusterOverview overview = read.overview;
    if (const auto& listed = members_.discovery().seed_overview) {
        overview.gone = listed->gone;
    }
    if (!read.history.empty()) {
        codec::add_former_leaders(overview, read.history, wall_now(), known_siblings(members));
        rest::map_addresses(seeds_, overview.scope.value_or(""), overview.gone);
    }
    const PublishedMember* leader = overview.leader();
    const bool has_unknown_leader =
        leader != nullptr &&
        codec::has_unknown_recent_leader(read.history, leader->name, wall_now());
    overviews_.push_back({index_of(read.member.text(), members), std::move(overview),
                          read.config_error, has_unknown_leader,
                          codec::names_previous_leader(read.history), read.history});
    if (!read.history.empty()) {
        check_former_leaders(overviews_.size() - 1);
    }
    ++pending_;
    members_.check_lag_limit(read.overview.config, members,
                             [self = shared_from_this()] { self->end_step(); });
}

void StatusRound::check_former_leaders(std::size_t overview) {
    auto& gone = overviews_[overview].overview->gone;
    for (std::size_t index = 0; index < gone.size(); ++index) {
        if (!gone[index].may_have_led || !gone[index].postgres) {
            continue;
        }
        ++pending_;
        operations_.push_back(dispatcher_.check_port(
            *gone[index].postgres, PortDepth::login, port_timeout_until(deadline_),
            [self = shared_from_this(), overview, index](PostgresPort port) {
                GoneMember& member = self->overviews_[overview].overview->gone[index];
                member.postgres_listens = port.listens;
                member.postgres_refuses_logins = port.refuses_logins;
                member.postgres_addresses = std::move(port.addresses);
                self->end_step();
            }));
    }
}

void StatusRound::end_step() {
    if (--pending_ == 0) {
        finish(make_report());
    }
}

void StatusRound::finish(Result<StatusReport> report) {
    memory_->requests = members_.requests();
    memory_->has_skipped_containers = members_.has_skipped_containers();
    memory_->has_read_source = !members_.discovery().is_excerpt;
    memory_->poll.needs_listing =
        report && may_have_skipped_member(*report, memory_->poll.only_scope);
    // No cluster pays for the containers that are not placed.
    if (seeds_.kind != Seeds::Kind::registrator) {
        memory_->other_requests = memory_->all_requests() -
                                  (report ? requests_to(report->clusters, memory_->requests) : 0);
    }
    std::exchange(done_, nullptr)(std::move(report));
}

/// Call it before the roster gets this round, which changes the times of its sightings.
void StatusRound::mark_last_leaders() {
    Census& polled = members_.discovery();
    for (auto& [name, cluster] : polled.clusters) {
        if (cluster.leader) {
            continue;
        }
        if (const auto last =
                report::remembered_leader(cluster, members_.roster().members_of(name))) {
            report::mark_last_leader(cluster, *last, polled, members_.observations());
        }
    }
}

/// A cancelled round has no report: members without a response would look unreachable.
Result<StatusReport> StatusRound::make_report() {
    if (is_cancelled_) {
        return Error{.kind = ErrorKind::cancelled, .message = "status was cancelled"};
    }
    if (error_) {
        memory_->listed.reset();
        return *error_;
    }
    if (seeds_.kind == Seeds::Kind::api) {
        remember_list();
    }
    queries_.clear();  // Each handle keeps the memory of its finished query.
    mark_last_leaders();
    const Findings found = findings();
    roster::ContainerNames names;
    update_roster(found, names, members_.roster());
    if (uses_member_names_ && seeds_.kind == Seeds::Kind::registrator) {
        roster::use_patroni_names(found.discovery.members, found.clusters());
    }
    members_.discovery().alarm = memory_->alarm;
    StatusReport report = report::assemble_report(
        members_.discovery(), members_.observations(), overviews_,
        {.has_other_clusters = found.has_other_clusters(),
         .system_identifier = seeds_.registrator_options.system_identifier});
    if (report.clusters.empty() && !seeds_.registrator_options.system_identifier.empty()) {
        report.problems.push_back(
            {std::string(to_string(ErrorKind::not_found)), seeds_.registrator_options.directory,
             "no cluster there is known to have the system identifier " +
                 seeds_.registrator_options.system_identifier + ". To see all clusters, omit it"});
    }
    if (unread_alarms_ && memory_->alarm == StoreAlarm::none && !report.is_remembered) {
        report.problems.push_back(*unread_alarms_);
    }
    if (accepts_published_) {
        report::set_verdicts_from_pods(members_.discovery(), wall_now(), report);
    }
    members_.roster().on_report(report, memory_->poll.only_scope);
    report.observed_at = wall_now();
    report.elapsed = duration_cast<microseconds>(steady_now() - started_at_);
    return report;
}

}  // namespace patroni
