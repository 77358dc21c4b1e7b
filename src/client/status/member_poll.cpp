#include "status/member_poll.hpp"

#include "base/clock.hpp"
#include "base/redirect.hpp"
#include "base/wall_now.hpp"
#include "codec/gone_members.hpp"
#include "codec/member_decoder.hpp"
#include "dcs/find_endpoints.hpp"
#include "listing/findings.hpp"
#include "listing/seed_responses.hpp"
#include "listing/source_failure.hpp"
#include "requests/port_probe.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"
#include "status/progress_check.hpp"
#include "status/seed_members.hpp"
#include "transport/connect_limit.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni {
namespace {

using std::chrono::steady_clock;

/// Parts of the time that is left. `GET /cluster` follows after the members.
constexpr int k_source_percent = 60;
constexpr int k_members_percent = 80;
constexpr int k_spare_seeds_percent = 50;
/// A member of an excerpt that needs longer may be hung, and must not take the time of the listing.
constexpr int k_excerpt_percent = 10;
/// A slow DCS gets this part, and leaves at least this time for the members that are new.
constexpr int k_slow_source_percent = 80;
constexpr std::chrono::milliseconds k_time_after_slow_source{500};
/// For the responses of all members: 60,000 with 2 kB each.
constexpr std::size_t k_budget_bytes = std::size_t{128} * 1024 * 1024;
constexpr std::size_t k_min_batch = 8;
/// Within this part of the time, a batch waits until connections are free for it.
constexpr int k_pacing_percent = 25;
/// After a longer time, a cluster may have had a leader without a promotion.
constexpr std::chrono::minutes k_max_leaderless_gap{10};

/// True if the member may still report its own state: for `GET /cluster` Patroni needs the DCS, and
/// a proxy turns a timeout into a status.
bool may_report_itself(const Seeds& seeds, const Error& error) {
    return seeds.kind == Seeds::Kind::api &&
           (error.kind == ErrorKind::http_status ||
            (error.delivery != Delivery::not_sent &&
             (error.kind == ErrorKind::timeout || error.kind == ErrorKind::reset)));
}

/// Returns the members without a member key that a primary still lists as synchronous standbys, and
/// whose port was not checked. The pointers are into `discovery`.
std::vector<GoneMember*> awaited_gone_members(
    Census& discovery, const std::vector<observe::Observation>& observations) {
    std::vector<GoneMember*> awaited;
    const auto add_from = [&](std::vector<GoneMember>& all, std::string_view scope) {
        for (GoneMember& gone : all) {
            const auto waits_for_it = [&](const observe::Observation& seen) {
                return seen.answer && waits_for(*seen.answer, gone.name) &&
                       codec::identity_mismatch(*seen.answer, scope, "", "").empty();
            };
            if (gone.postgres && !gone.may_have_led &&
                std::ranges::any_of(observations, waits_for_it)) {
                awaited.push_back(&gone);
            }
        }
    };
    for (auto& [scope, cluster] : discovery.clusters) {
        add_from(cluster.gone, scope);
    }
    if (discovery.seed_overview) {
        add_from(discovery.seed_overview->gone, "");
    }
    return awaited;
}

}  // namespace

transport::SteadyTime part_of(transport::SteadyTime deadline, int percent) {
    const auto now = steady_now();
    return now + (deadline - now) * percent / 100;
}

MemberPoll::MemberPoll(requests::Dispatcher& dispatcher, discovery::Request request,
                       PollMemory& memory)
    : dispatcher_(dispatcher),
      request_(std::move(request)),
      memory_(memory),
      budget_(std::make_shared<transport::Budget>(
          request_.deadline, transport::Budget::Limits{.bytes = k_budget_bytes})) {}

void MemberPoll::start(std::weak_ptr<void> owner, Callback<void(std::optional<Error>)> done) {
    owner_ = std::move(owner);
    done_ = std::move(done);
    started_at_ = steady_now();
    if (request_.listed) {
        operations_.push_back(dispatcher_.http().wait(
            std::chrono::milliseconds(0),
            [this, owner = owner_.lock()] { on_discovery(*request_.listed); }));
        return;
    }
    const bool may_skip_listing =
        !memory_.only_scope.empty() && memory_.skips_other_clusters && !memory_.needs_listing;
    if (auto excerpt = may_skip_listing ? roster().recently_listed(memory_.only_scope, wall_now())
                                        : std::nullopt) {
        return poll_excerpt(*std::move(excerpt));
    }
    read_source();
}

void MemberPoll::poll_excerpt(RosterState excerpt) {
    note_silent_members(excerpt);
    discovery_ = roster::census_of_excerpt(std::move(excerpt), wall_now());
    rest::map_addresses(request_.seeds, discovery_);
    source_ = Source::skipped;
    const auto patience = part_of(request_.deadline, k_excerpt_percent) - steady_now();
    source_timer_ =
        dispatcher_.http().wait(std::chrono::ceil<std::chrono::milliseconds>(patience),
                                [this, owner = owner_.lock()] { read_source_beside_excerpt(); });
    query_members();
}

void MemberPoll::read_source_beside_excerpt() {
    if (source_ == Source::skipped && !is_cancelled_) {
        source_ = Source::late;
        source_timer_.cancel();
        read_source();
    }
}

bool MemberPoll::has_only_expected_responses() const {
    for (std::size_t index = 0; index < observations_.size(); ++index) {
        const RosterEntry& member = discovery_.members[index];
        const auto api = published_api(member.api);
        if (api && !roster::is_expected_response(member, were_silent_.contains(*api),
                                                 observations_[index].answer)) {
            return false;
        }
    }
    return true;
}

void MemberPoll::read_source() {
    auto source = request_;
    source.deadline = part_of(request_.deadline, k_source_percent);
    source.member_budget = budget_;
    // A slow seed is a member, so its later requests would need as long as the first one.
    if (request_.seeds.kind != Seeds::Kind::api) {
        const auto late_after =
            std::chrono::floor<std::chrono::milliseconds>(source.deadline - started_at_);
        const auto latest = std::min(part_of(request_.deadline, k_slow_source_percent),
                                     request_.deadline - k_time_after_slow_source);
        source.deadline = std::max(source.deadline, latest);
        source_timer_ = dispatcher_.http().wait(
            late_after, [this, owner = owner_.lock()] { on_source_late(); });
    }
    operations_.push_back(status::find_members(
        dispatcher_, source, [this, owner = owner_.lock()](Result<Discovery> result) {
            on_discovery(std::move(result));
        }));
}

void MemberPoll::start(std::weak_ptr<void> owner, Census members,
                       Callback<void(std::optional<Error>)> done) {
    owner_ = std::move(owner);
    done_ = std::move(done);
    discovery_ = std::move(members);
    rest::map_addresses(request_.seeds, discovery_.members);
    operations_.push_back(dispatcher_.http().wait(
        std::chrono::milliseconds(0), [this, owner = owner_.lock()] { query_members(); }));
}

void MemberPoll::restart(Result<Discovery> listed, Callback<void(std::optional<Error>)> done) {
    done_ = std::move(done);
    for (std::size_t index = 0; index < observations_.size(); ++index) {
        if (const auto& api = discovery_.members[index].api) {
            earlier_.emplace(*api, std::move(observations_[index]));
        }
    }
    earlier_.merge(before_merge_);
    may_check_replicas_ = earlier_.empty() || discovery_.is_excerpt;
    source_error_ = seed_error_ = std::nullopt;
    poll(std::move(listed));
}

void MemberPoll::cancel() {
    is_cancelled_ = true;
    source_timer_.cancel();
    next_batch_.cancel();
    for (auto& operation : operations_) {
        operation.cancel();
    }
}

std::vector<std::string> MemberPoll::waiting_for() const {
    if (has_ended_.empty()) {
        return {dcs::first_endpoint(request_.seeds)};
    }
    std::vector<std::string> names;
    for (std::size_t index = 0; index < has_ended_.size(); ++index) {
        if (!has_ended_[index]) {
            names.push_back(discovery_.members[index].display_name());
        }
    }
    return names;
}

/// The known members are queried in the meantime. So a dead source does not take their time, and
/// a slow one is not taken for dead.
void MemberPoll::on_source_late() {
    if (source_ != Source::awaited || is_cancelled_ || !known_members().expects_members()) {
        return;
    }
    source_ = Source::late;
    poll(Error{.kind = ErrorKind::timeout, .message = "no response yet"});
}

void MemberPoll::on_discovery(Result<Discovery> result) {
    source_timer_.cancel();
    if (source_ == Source::late) {
        late_listing_ = std::move(result);
        return;
    }
    if (std::exchange(source_, Source::read) == Source::awaited_after_members) {
        return restart(std::move(result), std::move(done_));
    }
    // Reading a long response can use up the time. Then all members would look unreachable.
    const auto now = steady_now();
    if (request_.deadline - now < (request_.deadline - started_at_) / 20) {
        return end(result ? source_too_slow(now - started_at_) : std::move(result).error());
    }
    poll(std::move(result));
}

void MemberPoll::poll(Result<Discovery> listed) {
    RosterState known = known_members();
    if (listed) {
        if (on_listed_) {
            std::exchange(on_listed_, nullptr)();
        }
        if (request_.store != nullptr) {
            request_.store->find_nodes();
        }
        discovery_ = roster::make_census(*std::move(listed), std::move(known), request_.seeds.kind,
                                         wall_now());
    } else {
        source_error_ = listed.error();
        auto recalled = fall_back_to(known, std::move(listed).error());
        if (!recalled) {
            return end(std::move(recalled).error());
        }
        discovery_ = *std::move(recalled);
    }
    rest::map_addresses(request_.seeds, discovery_);
    if (request_.seeds.kind == Seeds::Kind::registrator && !memory_.only_scope.empty() &&
        std::exchange(memory_.skips_other_clusters, true)) {
        skipped_ = extract_other_containers(discovery_, wanted_clusters());
    }
    if (discovery_.seed) {
        // The seed that responded is in the list, whatever its address there is.
        add_unlisted_seeds({*discovery_.seed});
    }
    query_members();
}

RosterState MemberPoll::known_members() {
    RosterState known = request_.roster->known();
    if (request_.store != nullptr && codec::is_other_store(known.store, request_.store->known())) {
        return {};
    }
    if (wall_now() - known.found_at > k_max_leaderless_gap) {
        known.promotions_due.clear();
    }
    roster::unpack_wanted(known, memory_.skips_other_clusters ? memory_.only_scope : "");
    note_silent_members(known);
    return known;
}

void MemberPoll::note_silent_members(const RosterState& known) {
    for (const RosterEntry& member : known.members) {
        if (member.memory.silent_since && member.api) {
            were_silent_.insert(*member.api);
        }
    }
}

Error MemberPoll::source_too_slow(steady_clock::duration elapsed) const {
    const auto time = std::chrono::duration_cast<std::chrono::milliseconds>(elapsed);
    return Error{.kind = ErrorKind::timeout,
                 .message = "no time was left to query the members: reading the source took " +
                            std::to_string(time.count()) + " ms. Increase the timeout",
                 .endpoint = dcs::all_endpoints(request_.seeds),
                 .delivery = Delivery::answered};
}

/// Returns the members that the source listed last. If none are known, the seeds themselves are
/// queried; otherwise returns `error`.
Result<Census> MemberPoll::fall_back_to(const RosterState& known, Error error) {
    auto members = members_after_failure(request_.seeds, error, known, false);
    const bool is_known = members.has_value();
    if (is_known && !members->is_remembered) {
        return *std::move(members);
    }
    if (!is_known && !may_report_itself(request_.seeds, error)) {
        return error;
    }
    Census discovery = is_known ? *std::move(members) : roster::recall({});
    discovery.source = to_string(request_.seeds.kind);
    const auto age =
        std::chrono::duration_cast<std::chrono::seconds>(wall_now() - discovery.found_at);
    discovery.problems = {{std::string(to_string(error.kind)), error.endpoint.raw(),
                           error.message + (discovery.found_at == WallTime()
                                                ? "; only the known members are queried"
                                                : "; these are the members that it listed " +
                                                      std::to_string(age.count()) + " s ago")}};
    if (!is_known) {
        for (const Origin& seed : request_.seeds.endpoints) {
            discovery.members.emplace_back().api = seed;
        }
        discovery.problems.push_back(
            {"seed_failed", error.endpoint.raw(), "the other members are unknown"});
        seed_error_ = std::move(error);
    }
    return discovery;
}

/// Adds each `--api` address that no member publishes: it can be a primary whose Patroni has
/// failed. Its row replaces the problem of the source.
void MemberPoll::add_unlisted_seeds(std::set<Origin> known) {
    for (const auto& member : discovery_.members) {
        if (member.api) {
            known.insert(*member.api);
        }
    }
    for (const Origin& seed : request_.seeds.endpoints) {
        if (!memory_.seeds.is_alias(seed, known) && known.insert(seed).second) {
            discovery_.members.emplace_back().api = seed;
            std::erase_if(discovery_.problems, [&](const Problem& problem) {
                return problem.kind == "seed_failed" && problem.where == seed.text();
            });
        }
    }
}

void MemberPoll::query_members() {
    const auto count = discovery_.members.size();
    observations_.assign(count, {});
    has_ended_.assign(count, false);
    pending_ = count;
    paces_until_ = part_of(request_.deadline, k_pacing_percent);
    query_batch(0, part_of(request_.deadline, k_members_percent));
}

/// The event loop runs between two batches, so the first members already respond while the others
/// are being connected. Batches grow, so that a busy loop needs few turns for thousands of members.
void MemberPoll::query_batch(std::size_t first, transport::SteadyTime deadline) {
    const std::size_t count = discovery_.members.size();
    if (count == 0 || is_cancelled_) {
        return end(std::nullopt);
    }
    const std::size_t next = std::min(count, first + std::max(k_min_batch, first / 8));
    for (std::size_t index = first; index < next; ++index) {
        const RosterEntry& member = discovery_.members[index];
        if (const auto seen = member.api ? earlier_.find(*member.api) : earlier_.end();
            seen != earlier_.end()) {
            operations_.push_back(dispatcher_.http().wait(
                std::chrono::milliseconds(0), [this, owner = owner_.lock(), index, seen] {
                    on_observation(index, observe::Observation(seen->second));
                }));
            continue;
        }
        operations_.push_back(dispatcher_.observe(
            member.api, postgres_of(member), access(index, deadline_for(member, deadline)),
            {.for_hang = needs_hang_check(member),
             .after_failure = member.postgres.has_value(),
             .depth = port_depth_for(member),
             .of_primary = memory_.checks_health},
            [this, owner = owner_.lock(), index](observe::Observation&& seen) {
                on_observation(index, std::move(seen));
            }));
    }
    unqueried_ = count - next;
    if (unqueried_ > 0) {
        const auto pause =
            has_free_connections()
                ? std::chrono::milliseconds(0)
                : std::chrono::ceil<std::chrono::milliseconds>(paces_until_ - steady_now());
        next_batch_ = dispatcher_.http().wait(
            pause, [this, owner = owner_.lock(), next, deadline] { query_batch(next, deadline); });
    }
}

/// Thousands of waiting requests would only take memory, and push the others out of the caches.
bool MemberPoll::has_free_connections() const {
    return pending_ - unqueried_ <= dispatcher_.http().max_connections();
}

rest::MemberAccess MemberPoll::access(std::size_t index, transport::SteadyTime deadline) const {
    transport::Deadlines deadlines{.total = deadline};
    transport::extend_connect_limit(deadlines);
    return {.origin = discovery_.members[index].api.value_or(Origin()),
            .tls = request_.member_tls,
            .deadlines = deadlines,
            .budget = budget_,
            .is_polling = true};
}

transport::SteadyTime MemberPoll::deadline_for(const RosterEntry& member,
                                               transport::SteadyTime of_all) const {
    if (!memory_.response_timeout) {
        return of_all;
    }
    return std::min(of_all, steady_now() + memory_.response_timeout(member));
}

std::optional<HostPort> MemberPoll::postgres_of(const RosterEntry& member) const {
    if (member.postgres || !member.api) {
        return member.postgres;
    }
    return memory_.seeds.postgres(*member.api);
}

/// A single request to a member without a known problem needs no check. A program that is run again
/// and again then blocks one thread at most, because `known` has the members that did not respond.
bool MemberPoll::needs_hang_check(const RosterEntry& member) const {
    const bool may_be_hung = (member.api && were_silent_.contains(*published_api(member.api))) ||
                             member.seen_at || discovery_.is_remembered;
    return request_.is_repeated || may_be_hung;
}

void MemberPoll::on_observation(std::size_t index, observe::Observation&& seen) {
    auto& silent_since = discovery_.members[index].memory.silent_since;
    silent_since = seen.answer ? std::nullopt : std::optional(silent_since.value_or(seen.at));
    observations_[index] = std::move(seen);
    has_ended_[index] = true;
    if (--pending_ == 0) {
        on_all_observed();
    } else if (unqueried_ > 0 && has_free_connections()) {
        std::exchange(next_batch_, {}).cancel();  // That ends its wait.
    }
}

void MemberPoll::on_all_observed() {
    if (source_ == Source::skipped && has_only_expected_responses()) {
        source_ = Source::read;
        source_timer_.cancel();
    } else if (discovery_.is_excerpt) {
        read_source_beside_excerpt();
        return end(std::nullopt);
    }
    if (request_.seeds.kind == Seeds::Kind::api) {
        memory_.seeds.note(request_.seeds.endpoints, discovery_.members, observations_);
        if (query_spare_seeds()) {
            return;
        }
        merge_seeds();
    }
    if (roster::lists_addresses(request_.seeds.kind)) {
        place_listed_addresses(request_.seeds, discovery_.members, observations_);
    }
    const bool is_silent =
        std::ranges::none_of(observations_, [](const auto& one) { return one.answer.has_value(); });
    if (is_silent) {
        return end(seed_error_);
    }
    check_gone_standbys();
}

/// A seed that was not queried may be the only way to a member. Returns false if none is needed.
bool MemberPoll::query_spare_seeds() {
    const bool have_seeds_failed = source_error_ && source_error_->delivery == Delivery::not_sent;
    if (is_cancelled_ || spare_seeds_ > 0 || have_seeds_failed ||
        !needs_seed_responses(discovery_, observations_)) {
        return false;
    }
    const std::size_t first = discovery_.members.size();
    add_unlisted_seeds({});
    pending_ = spare_seeds_ = discovery_.members.size() - first;
    if (spare_seeds_ == 0) {
        return false;
    }
    observations_.resize(discovery_.members.size());
    has_ended_.resize(discovery_.members.size());
    query_batch(first, part_of(request_.deadline, k_spare_seeds_percent));
    return true;
}

void MemberPoll::merge_seeds() {
    for (std::size_t index = 0; index < observations_.size(); ++index) {
        if (const auto& api = discovery_.members[index].api) {
            before_merge_.emplace(*api, observations_[index]);
        }
    }
    merge_seed_responses(discovery_, observations_, std::exchange(spare_seeds_, 0));
    has_ended_.resize(observations_.size());
}

/// Only its port shows whether a standby without Patroni can still confirm commits.
void MemberPoll::check_gone_standbys() {
    const auto standbys = is_cancelled_ ? std::vector<GoneMember*>()
                                        : awaited_gone_members(discovery_, observations_);
    if (standbys.empty()) {
        return check_replicas();
    }
    pending_ = standbys.size();
    for (GoneMember* standby : standbys) {
        operations_.push_back(dispatcher_.check_port(
            *standby->postgres, PortDepth::listener, port_timeout_until(request_.deadline),
            [this, owner = owner_.lock(), standby](const PostgresPort& port) {
                standby->postgres_listens = port.listens;
                if (--pending_ == 0) {
                    check_replicas();
                }
            }));
    }
}

void MemberPoll::check_replicas() {
    if (!memory_.checks_health || is_cancelled_ || !may_check_replicas_) {
        return end(std::nullopt);
    }
    auto questions = sample_replicas(discovery_, observations_, memory_.replicas, steady_now());
    const IsWantedCluster is_wanted = wanted_clusters();
    std::erase_if(questions, [&](const ProgressQuestion& question) {
        return is_in_other_cluster(discovery_.members[question.replica], is_wanted);
    });
    ask(std::move(questions), [this, owner = owner_.lock()] { end(std::nullopt); });
}

void MemberPoll::check_lag_limit(const Value& config, const std::vector<std::size_t>& cluster,
                                 Callback<void()> done) {
    ask(apply_lag_limit(config, cluster, discovery_.members, observations_, memory_.replicas),
        std::move(done));
}

void MemberPoll::ask(std::vector<ProgressQuestion> questions, Callback<void()> done) {
    if (questions.empty() || is_cancelled_) {
        return done();
    }
    auto shared = access(questions.front().asked, part_of(request_.deadline, k_members_percent));
    operations_.push_back(check_progress(dispatcher_, std::move(shared), discovery_.members,
                                         observations_, memory_.replicas, std::move(questions),
                                         std::move(done)));
}

void MemberPoll::end(std::optional<Error> error) {
    if (source_ == Source::late) {
        source_ = Source::awaited_after_members;
        if (late_listing_) {
            on_discovery(*std::exchange(late_listing_, std::nullopt));
        }
        return;
    }
    if (auto done = std::exchange(done_, nullptr)) {
        if (request_.store != nullptr) {
            discovery_.store = request_.store->known();
        }
        if (!is_cancelled_) {
            operations_.clear();  // Each handle keeps the memory of its finished request.
        }
        done(std::move(error));
    }
}

}  // namespace patroni
