#include "patctl/render/store_event.hpp"

#include "base/text.hpp"
#include "codec/documents.hpp"
#include "codec/json.hpp"
#include "entry_points/stored_passwords.hpp"
#include "patctl/render/key_changes.hpp"
#include "patctl/render/words.hpp"

#include <string_view>
#include <vector>

namespace patctl::render {
namespace {

using patroni::StoreEvent;

std::string scope_text(const StoreEvent& event) {
    return event.group ? event.scope + "/" + std::to_string(*event.group) : event.scope;
}

/// Events such as a lost connection have no revision.
std::string revision_text(const StoreEvent& event) {
    return event.revision == 0 ? std::string() : std::to_string(event.revision);
}

std::string dump_pretty(const std::map<std::string, patroni::StoredKey>& keys) {
    std::string text;
    for (const auto& [key, stored] : keys) {
        text += safe(key) + "  (revision " + std::to_string(stored.revision) + ")\n";
        const auto decoded = patroni::codec::parse_json(stored.value);
        const bool is_document = decoded && decoded->is_container();
        const std::string shown =
            is_document ? patroni::codec::to_json(*decoded, patroni::codec::JsonStyle::pretty)
                        : stored.value;
        const auto lines =
            is_document ? patroni::split(shown, '\n') : std::vector<std::string_view>{shown};
        for (const auto line : lines) {
            text += "    " + safe(line) + "\n";
        }
    }
    return text;
}

/// "leader pg1 -> pg2".
std::string event_words(const StoreEvent& event, bool all) {
    switch (event.kind) {
        case StoreEvent::Kind::connected:
            return "connected to " + event.endpoint;
        case StoreEvent::Kind::lost:
            return "lost " + (event.error ? to_line(*event.error) : event.endpoint);
        case StoreEvent::Kind::gap:
            return "changes may be missing here: the DCS no longer has them";
        case StoreEvent::Kind::current:
            return event.problems.empty() ? "up to date"
                                          : "up to date, but " + event.problems.front().message;
        case StoreEvent::Kind::ended:
            return "ended: " + (event.error ? to_line(*event.error) : std::string());
        case StoreEvent::Kind::cluster:
        case StoreEvent::Kind::keys:
            break;
    }
    return key_changes(event, all);
}

}  // namespace

std::string event_columns() {
    return tsv_line({"at", "event", "scope", "revision", "what"});
}

std::string event_line(const StoreEvent& stored, patroni::WallTime at, Format format, bool all) {
    const StoreEvent event = patroni::without_passwords(stored);
    if (format == Format::json || format == Format::yaml) {
        return patroni::codec::to_json(patroni::codec::watch_document(event, at)) + "\n";
    }
    const std::string words = event_words(event, all);
    if (words.empty()) {
        return {};
    }
    const std::string time = patroni::to_iso(at);
    if (format == Format::tsv) {
        return tsv_line({time, std::string(to_string(event.kind)), scope_text(event),
                         revision_text(event), words});
    }
    // A terminal shows the time without the date.
    const std::string scope = scope_text(event);
    constexpr std::size_t k_clock = 11;  // After "2026-11-23T".
    return time.substr(k_clock) + "  " + (scope.empty() ? "" : safe(scope) + ": ") + words + "\n";
}

std::string dump_text(const std::string& prefix, const std::string& store,
                      const std::map<std::string, patroni::StoredKey>& stored, Format format) {
    const auto keys = patroni::without_passwords(stored);
    if (format == Format::tsv) {
        std::string text = tsv_line({"key", "revision", "value"});
        for (const auto& [name, key] : keys) {
            text += tsv_line({name, std::to_string(key.revision), key.value});
        }
        return text;
    }
    if (format == Format::pretty) {
        return dump_pretty(keys);
    }
    return document_text(patroni::codec::dcs_dump_document(prefix, store, keys), format);
}

}  // namespace patctl::render
