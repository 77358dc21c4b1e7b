#include "pool/pool_reads.hpp"

#include "codec/member_names.hpp"
#include "monitor/monitor_impl.hpp"
#include "observe/member_kind.hpp"
#include "pool/pool_position.hpp"
#include "pool/pool_use.hpp"
#include "routing/member_address.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <vector>

namespace patroni {
namespace {

/// For the first response of a replica. After that, the primary is the faster choice.
constexpr std::chrono::milliseconds k_replica_wait{250};

std::string write_text(const CommitPosition& position) {
    const std::optional<Lsn> lsn = position.upper ? position.upper : position.lower;
    return "the write" + (lsn ? " at " + lsn->text() : "") + " on timeline " +
           std::to_string(position.timeline);
}

Error not_replayed(const PoolCall& call, const std::string& remedy) {
    return {.kind = ErrorKind::timeout,
            .message = "no selected replica has replayed " + write_text(call.options().after) +
                       ". " + remedy};
}

}  // namespace

PoolReads::PoolReads(Monitor::Impl& monitor, const Selector& selector, PoolSupply& supply,
                     PoolHistory& history)
    : monitor_(monitor),
      selector_(selector),
      supply_(supply),
      history_(history),
      primary_selector_(primary_of_cluster(selector)) {}

PoolEntry* PoolReads::find(PoolCall& call, PoolQueue::Turn& turn) {
    if (!supply_.sessions().can_query()) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "PoolCallOptions::after needs a driver with `state` and "
                                       "`query_value`. Use one of patroni/drivers"});
    }
    if (cluster()->kind == Topology::Kind::unknown) {
        turn.reset();
        supply_.wait_for_member(call, selector_);
    }
    const bool has_only_standbys =
        cluster()->standby_cluster && selector_.target != Selector::Target::primary;
    if (!has_only_standbys && !current_term()) {
        turn.reset();
        supply_.wait_for_member(call, primary_selector_);
    }
    regain(call, turn);
    PoolEntry* entry = nullptr;
    if (identify_cluster(call, turn)) {
        entry =
            has_only_standbys ? find_in_standby_cluster(call, turn) : find_with_turn(call, turn);
    }
    if (entry == nullptr) {
        turn.reset();
    } else {
        require_same_cluster(call, *entry);  // The cluster may have been created again.
    }
    return entry;
}

/// The timelines of another cluster mean nothing here, so this comes first. Returns false if a
/// later try may succeed.
bool PoolReads::identify_cluster(PoolCall& call, PoolQueue::Turn& turn) {
    const std::uint64_t wanted = call.options().after.system_identifier;
    if (wanted == 0 || wanted == system_identifier_) {
        return true;
    }
    PoolEntry* entry = supply_.find(call, turn, selector_);
    if (entry == nullptr) {
        return false;
    }
    require_same_cluster(call, *entry);
    supply_.connections().release(*entry);
    return true;
}

/// Releases the connection if it throws.
void PoolReads::require_same_cluster(const PoolCall& call, PoolEntry& entry) {
    const std::uint64_t wanted = call.options().after.system_identifier;
    const std::uint64_t found = entry.system_identifier;
    system_identifier_ = found;
    if (wanted == 0 || found == 0 || wanted == found) {
        return;
    }
    supply_.connections().release(entry);
    throw Failure(Error{.kind = ErrorKind::conflict,
                        .message = write_text(call.options().after) +
                                   " belongs to another cluster: its system identifier is " +
                                   std::to_string(wanted) + ", not " + std::to_string(found) +
                                   ". Read it with a pool for that cluster"});
}

void PoolReads::regain(PoolCall& call, PoolQueue::Turn& turn) {
    if (!turn) {
        turn = supply_.wait_for_turn(call);
    }
}

PoolEntry* PoolReads::find_with_turn(PoolCall& call, PoolQueue::Turn& turn) {
    const std::optional<Primary> primary = identify_primary(call, turn);
    if (!primary) {
        return nullptr;
    }
    if (call.options().after.timeline != primary->timeline && !history_.known(primary->timeline)) {
        turn.reset();
    }
    if (!is_kept(call, primary->timeline)) {
        return nullptr;
    }
    regain(call, turn);
    PoolEntry* entry = find_standby(call, turn, selector_, primary->timeline);
    if (entry == nullptr && !may_read_from(*primary)) {
        call.last_error = not_replayed(call, "Check their lag, or allow the primary");
        return nullptr;
    }
    bool has_other_timeline = false;
    if (entry == nullptr) {
        entry = find_primary(call, turn);
        has_other_timeline = entry != nullptr && entry->timeline != primary->timeline;
    }
    if (entry != nullptr && (has_other_timeline || current_term() != primary->term)) {
        supply_.connections().release(*entry);
        const std::lock_guard lock(mutex_);
        primary_.reset();
        return nullptr;
    }
    return entry;
}

/// No primary reports the timeline here, so that of the standby leader takes its place.
PoolEntry* PoolReads::find_in_standby_cluster(PoolCall& call, PoolQueue::Turn& turn) {
    const auto now = cluster();
    const TopologyMember* leader = now->lock_holder();
    std::int64_t timeline = call.options().after.timeline;
    if (leader != nullptr && leader->timeline > timeline) {
        timeline = *leader->timeline;
        turn.reset();
        if (!is_kept(call, timeline)) {
            return nullptr;
        }
        regain(call, turn);
    }
    PoolEntry* entry = find_standby(call, turn, selector_, timeline);
    if (entry == nullptr && routing::has_fallback(selector_)) {
        entry = find_standby(call, turn, routing::fallback_of(selector_, *now), timeline);
    }
    if (entry == nullptr) {
        call.last_error = not_replayed(
            call,
            "Check the lag of this standby cluster, and that its members report this timeline");
    }
    return entry;
}

std::shared_ptr<const Topology> PoolReads::cluster() const {
    auto now = monitor_.topology(selector_.scope, selector_.group);
    return now ? now : std::make_shared<const Topology>();
}

std::optional<PoolReads::Term> PoolReads::current_term() const {
    const auto now = cluster();
    const TopologyMember* member = now->writable ? now->find(*now->writable) : nullptr;
    if (member == nullptr) {
        return std::nullopt;
    }
    return Term{member->name, member->postgres, member->generation, member->timeline};
}

/// Queries the primary once for each term.
std::optional<PoolReads::Primary> PoolReads::identify_primary(PoolCall& call,
                                                              PoolQueue::Turn& turn) {
    if (const std::optional<Term> term = current_term()) {
        const std::lock_guard lock(mutex_);
        if (primary_ && primary_->term == *term &&
            primary_->timeline >= call.options().after.timeline) {
            return primary_;
        }
    }
    PoolEntry* entry = find_primary(call, turn);
    if (entry == nullptr) {
        return std::nullopt;
    }
    const std::int64_t timeline = *entry->timeline;
    const HostPort endpoint = entry->endpoint;
    supply_.connections().release(*entry);

    const std::optional<Term> term = current_term();
    if (!term || !routing::is_same_server(term->postgres, endpoint)) {
        return std::nullopt;
    }
    const std::lock_guard lock(mutex_);
    primary_ = {*term, timeline};
    return primary_;
}

/// Returns false if a later try may know more.
bool PoolReads::is_kept(PoolCall& call, std::int64_t timeline) {
    const CommitPosition& position = call.options().after;
    if (position.timeline == timeline) {
        return true;
    }
    if (position.timeline > timeline) {  // Another Monitor may have seen a promotion first.
        call.last_error = Error{
            .kind = ErrorKind::timeout,
            .message = "the primary is on timeline " + std::to_string(timeline) + ", so it lacks " +
                       write_text(position) + ". Check that the position belongs to this cluster"};
        return false;
    }
    const auto history = history_.find(call, *cluster(), timeline);
    if (!history) {
        return false;
    }
    switch (fate_of_commit(position, *history)) {
        case CommitFate::kept:
            return true;
        case CommitFate::discarded:
            throw DiscardedWrite(Error{.kind = ErrorKind::conflict,
                                       .message = "a failover has discarded " +
                                                  write_text(position) + ". Write it again"});
        case CommitFate::uncertain:
            break;
    }
    throw Failure(Error{.kind = ErrorKind::conflict,
                        .message = "a failover may have discarded " + write_text(position) +
                                   ". Look for its changes on the primary"});
}

PoolEntry* PoolReads::find_standby(PoolCall& call, PoolQueue::Turn& turn, const Selector& selector,
                                   std::int64_t timeline) {
    const std::optional<Lsn> needed = call.options().after.upper;
    if (!needed) {
        return nullptr;
    }
    const auto now = cluster();
    Selector untried = selector;
    untried.or_primary = false;
    untried.names.clear();
    for (const TopologyMember* member : routing::matching_members(*now, selector)) {
        const bool is_fallback =
            routing::has_fallback(selector) && observe::is_leader(member->role);
        if (observe::is_standby(member->role) && !is_fallback && member->timeline == timeline) {
            const bool needs_address =
                member->api && !codec::check_unambiguous(now->members, member->name);
            untried.names.push_back(needs_address ? member->api->address.text() : member->name);
        }
    }
    for (std::size_t tries = untried.names.size(); tries > 0 && !untried.names.empty(); --tries) {
        PoolEntry* entry = supply_.find_within(call, turn, untried, k_replica_wait);
        if (entry == nullptr) {
            return nullptr;
        }
        std::erase_if(untried.names, [&](const std::string& name) {
            return routing::is_same_server(now->find(name)->postgres, entry->endpoint);
        });
        if (entry->replayed < *needed) {
            const auto replayed = query(call, *entry, k_query_replayed);
            if (!replayed) {
                continue;
            }
            entry->replayed = Lsn::parse(*replayed).value_or(Lsn());
        }
        if (entry->replayed >= *needed) {
            return entry;
        }
        supply_.connections().release(*entry);
    }
    return nullptr;
}

/// The result has its `timeline`.
PoolEntry* PoolReads::find_primary(PoolCall& call, PoolQueue::Turn& turn) {
    PoolEntry* entry = supply_.find(call, turn, primary_selector_);
    if (entry == nullptr) {
        return nullptr;
    }
    entry->is_primary_for_reads = true;
    if (!entry->timeline) {
        const auto wal_file = query(call, *entry, k_query_primary_timeline);
        if (!wal_file) {
            return nullptr;
        }
        entry->timeline = timeline_of_wal_file(*wal_file);
    }
    if (!entry->timeline) {  // It is in recovery.
        supply_.connections().release(*entry);
        return nullptr;
    }
    return entry;
}

bool PoolReads::may_read_from(const Primary& primary) const {
    using Target = Selector::Target;
    const bool is_named = routing::is_requested(*cluster(), primary.term.member, selector_.names);
    return is_named && (selector_.or_primary || selector_.target == Target::primary ||
                        selector_.target == Target::any);
}

/// Releases the connection if it throws, or if it returns nullopt because the connection was lost.
std::optional<std::string> PoolReads::query(PoolCall& call, PoolEntry& entry,
                                            const char* statement) {
    const PoolSessions& sessions = supply_.sessions();
    PoolUse use(supply_.connections(), entry, call, call.cancellation());
    try {
        std::string value = sessions.query_value(entry, statement);
        use.detach();
        return value;
    } catch (const std::exception& exception) {
        const auto sqlstate = sessions.sqlstate(exception);
        if (!sqlstate || sessions.judge(entry, *sqlstate) != PoolSessions::Verdict::lost) {
            throw;
        }
        call.last_error = pool_driver_error(ErrorKind::timeout,
                                            "the position of this server was not read in time",
                                            entry.endpoint, exception);
        use.release(&PoolStatistics::Closed::broken);
        return std::nullopt;
    }
}

}  // namespace patroni
