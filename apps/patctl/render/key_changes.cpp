#include "patctl/render/key_changes.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <array>
#include <vector>

namespace patctl::render {
namespace {

using patroni::KeyChange;
using patroni::StoreEvent;
using patroni::Value;

/// `dcs dump` shows the summary value.
constexpr std::size_t k_max_value = 60;

std::string brief(std::string_view text) {
    const std::string shown = safe(text.substr(0, k_max_value));
    return text.size() > k_max_value ? shown + "..." : shown;
}

std::string word(const Value* value) {
    return value == nullptr || value->is_null() ? "none" : patroni::codec::plain_text(*value);
}

/// Returns "old -> new". Long values are cut where they begin to differ.
std::string difference(std::string_view before, std::string_view now) {
    constexpr std::size_t k_context = 20;
    const auto parting = static_cast<std::size_t>(
        std::mismatch(before.begin(), before.end(), now.begin(), now.end()).first - before.begin());
    std::size_t skipped = 0;
    if (std::max(before.size(), now.size()) > k_max_value && parting > k_context) {
        skipped = parting - k_context;
    }
    const std::string dots = skipped > 0 ? "..." : "";
    return dots + brief(before.substr(skipped)) + " -> " + dots + brief(now.substr(skipped));
}

/// Members publish a new WAL position in every HA loop.
bool is_position(const std::string& field) {
    constexpr std::array<std::string_view, 3> k_fields = {"xlog_location", "receive_lsn",
                                                          "replay_lsn"};
    return std::find(k_fields.begin(), k_fields.end(), field) != k_fields.end();
}

/// "role replica -> primary, timeline 3 -> 4".
std::string field_changes(const Value& before, const Value& now) {
    std::vector<std::string> fields;
    for (const Value* side : {&now, &before}) {
        for (const auto& [field, value] : *side->if_object()) {
            if (std::find(fields.begin(), fields.end(), field) == fields.end()) {
                fields.push_back(field);
            }
        }
    }
    std::string text;
    for (const std::string& field : fields) {
        const Value* old = before.find(field);
        const Value* fresh = now.find(field);
        const bool same = old != nullptr && fresh != nullptr && *old == *fresh;
        if (!same && !is_position(field)) {
            text +=
                (text.empty() ? "" : ", ") + safe(field) + " " + difference(word(old), word(fresh));
        }
    }
    return text;
}

/// True for the key that has only the leader's WAL position.
bool is_progress(std::string_view name) {
    return name == "status" || name == "optime/leader";
}

/// Returns an empty text if only WAL positions have changed. JSON objects are compared by field,
/// because members rewrite all fields.
std::string change_of(const std::string& name, const KeyChange& change) {
    if (!change.now) {
        return name + " removed";
    }
    const auto now = patroni::codec::parse_json(change.now->value);
    const bool is_object = now && now->if_object() != nullptr;
    if (!change.before) {
        return name + " set to " + brief(change.now->value);
    }
    if (change.before->value == change.now->value) {
        return {};
    }
    const auto before = patroni::codec::parse_json(change.before->value);
    if (is_object && before && before->if_object() != nullptr) {
        const std::string fields = field_changes(*before, *now);
        return fields.empty() ? std::string() : name + ": " + fields;
    }
    return name + " " + difference(change.before->value, change.now->value);
}

/// The key is also written when the same member acquires the lock again.
std::string leader_change(const KeyChange& change) {
    const std::string before = change.before ? brief(change.before->value) : "none";
    const std::string now = change.now ? brief(change.now->value) : "none";
    return before == now ? "leader " + now + " holds the lock again"
                         : "leader " + before + " -> " + now;
}

std::string summary(const patroni::Cluster& cluster) {
    return "leader " + (cluster.leader ? safe(*cluster.leader) : std::string("none")) + ", " +
           std::to_string(cluster.members.size()) +
           (cluster.members.size() == 1 ? " member" : " members") +
           (cluster.paused.value_or(false) ? ", paused" : "");
}

}  // namespace

std::string key_changes(const StoreEvent& event, bool all) {
    if (event.kind == StoreEvent::Kind::cluster && event.cluster == nullptr) {
        return "the cluster is gone";
    }
    const bool all_new =
        std::all_of(event.changes.begin(), event.changes.end(),
                    [](const KeyChange& change) { return !change.before && change.now; });
    // These are the existing keys of the cluster, not new ones.
    if (event.cluster && all_new && event.changes.size() == event.cluster->keys.size()) {
        return summary(*event.cluster);
    }
    std::vector<std::string> words;
    for (const KeyChange& change : event.changes) {
        std::string_view name = change.key;
        if (event.cluster && name.starts_with(event.cluster->path)) {
            name.remove_prefix(event.cluster->path.size());
        }
        std::string told;
        if (event.cluster && name == "leader") {
            told = leader_change(change);
        } else if (event.cluster && name.starts_with("members/")) {
            told = change_of("member " + safe(name.substr(8)), change);
        } else if (all || !event.cluster || !is_progress(name)) {
            told = change_of(safe(name), change);
        }
        if (told.empty() && all) {
            const bool is_same =
                change.before && change.now && change.before->value == change.now->value;
            told = safe(name) + (is_same ? " written again" : ": position");
        }
        if (!told.empty()) {
            words.push_back(std::move(told));
        }
    }
    return patroni::joined(words, "; ");
}

}  // namespace patctl::render
