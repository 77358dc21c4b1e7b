#include "dcs/write_judge.hpp"

#include <algorithm>

namespace patroni::dcs {
namespace {

const Entry* find_key(const Snapshot& snapshot, const std::string& key) {
    const auto found = std::ranges::find(snapshot.entries, key, &Entry::key);
    return found == snapshot.entries.end() ? nullptr : &*found;
}

/// Pods keep what their members have published, so in Kubernetes only the objects count.
bool is_removed(const std::string& prefix, const Snapshot& now) {
    if (now.objects.empty()) {
        return std::ranges::none_of(
            now.entries, [&](const Entry& entry) { return entry.key.starts_with(prefix); });
    }
    return std::ranges::all_of(now.objects, [](const auto& item) { return item.second.empty(); });
}

}  // namespace

Trace find_trace(const StoreWrite& write, const Snapshot& now) {
    // Running members write their keys again, so existing keys do not prove that the removal
    // failed.
    if (write.kind == StoreWrite::Kind::remove_prefix) {
        return is_removed(write.key, now) ? Trace::carried_out : Trace::changed;
    }
    const Entry* entry = find_key(now, write.key);
    const bool is_as_written = write.kind == StoreWrite::Kind::put
                                   ? entry != nullptr && entry->value == write.value
                                   : entry == nullptr;
    if (is_as_written) {
        return Trace::carried_out;
    }
    // A missing key proves nothing: Patroni removes some keys, such as "failover", after it has
    // read them.
    const bool is_untouched = entry != nullptr && write.expected == entry->revision;
    return is_untouched ? Trace::untouched : Trace::changed;
}

void WriteJudge::on_lost(Error error) {
    is_lost_again_ = lost_.has_value();
    lost_ = std::move(error);
    current_.reset();
    current_known_ = false;
}

std::optional<StoreOutcome> WriteJudge::judge(const Snapshot& now) {
    const Entry* entry = find_key(now, write_.key);
    if (entry != nullptr) {
        current_ = StoredKey{entry->value, entry->revision};
    }
    current_known_ = write_.kind != StoreWrite::Kind::remove_prefix;
    switch (find_trace(write_, now)) {
        case Trace::carried_out: {
            StoreOutcome outcome;
            outcome.kind = OutcomeKind::done;
            outcome.revision = entry != nullptr ? entry->revision : 0;
            outcome.message = "the response was lost, but the DCS has the change";
            return outcome;
        }
        case Trace::untouched:
            if (is_lost_again_ || is_cancelled()) {
                return unknown(
                    "the response was lost twice, and the DCS does not have the change yet");
            }
            return std::nullopt;
        case Trace::changed:
            break;
    }
    if (write_.kind == StoreWrite::Kind::remove_prefix) {
        return unknown("the response was lost, and " + std::to_string(now.entries.size()) +
                       " keys still exist or exist again. Check the cluster, then remove it again");
    }
    return unknown("the response was lost, and " + write_.key +
                   " has another value: it was changed since, or not written");
}

Reason WriteJudge::reason_of_loss() const {
    const std::uint64_t revision = current_ ? current_->revision : 0;
    if (current_known_ && write_.expected && revision != *write_.expected) {
        return Reason::conflict;
    }
    if (is_cancelled()) {
        return Reason::cancelled;
    }
    if (lost_->kind == ErrorKind::timeout) {
        return Reason::no_answer;
    }
    return lost_->delivery == Delivery::answered ? Reason::status_unknown : Reason::connection_lost;
}

StoreOutcome WriteJudge::unknown(std::string message) const {
    StoreOutcome outcome;
    outcome.kind = OutcomeKind::unknown;
    outcome.reason = reason_of_loss();
    outcome.http_status = lost_->http_status;
    outcome.message = std::move(message);
    outcome.server_text = lost_->server_text;
    outcome.current = current_;
    outcome.current_known = current_known_;
    outcome.error = lost_;
    return outcome;
}

StoreOutcome WriteJudge::settle(StoreOutcome outcome) const {
    if (!lost_ || outcome.kind != OutcomeKind::rejected || !outcome.conflict()) {
        return outcome;
    }
    Snapshot now;
    if (outcome.current) {
        now.entries.push_back({write_.key, outcome.current->value, outcome.current->revision});
    }
    if (outcome.current_known && find_trace(write_, now) == Trace::carried_out) {
        StoreOutcome first;
        first.kind = OutcomeKind::done;
        first.revision = outcome.current ? outcome.current->revision : 0;
        first.message = "the response was lost, but the write was carried out";
        return first;
    }
    outcome.kind = OutcomeKind::unknown;
    outcome.message = "the response was lost, and " + write_.key +
                      " was also changed by another client, before or after this write";
    outcome.error = lost_;
    return outcome;
}

}  // namespace patroni::dcs
