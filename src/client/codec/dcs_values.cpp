#include "codec/dcs_values.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/sites.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <algorithm>
#include <clocale>
#include <cwctype>
#include <utility>

namespace patroni::codec {
namespace {

/// Python lowers all letters, `to_lower` only ASCII.
std::uint32_t lower_case(std::uint32_t point) {
    static const locale_t k_unicode = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
    return k_unicode == nullptr ? point : towlower_l(point, k_unicode);
}

/// Patroni treats an empty text in these keys as missing.
std::optional<std::string> word_field(const Value& object, std::string_view key) {
    auto text = string_field(object, key);
    return text && !text->empty() ? std::move(text) : std::nullopt;
}

Read<Value> read_object(std::string_view text) {
    auto parsed = parse_json(text);
    if (!parsed) {
        return {Value(), std::move(parsed).error().message};
    }
    if (!parsed->if_object()) {
        return {Value(), "not a JSON object"};
    }
    return {std::move(*parsed), ""};
}

/// Finds NaN and infinity, which Python and YAML support.
std::string number_without_json(const Value& value, const std::string& name) {
    std::string found;
    if (const auto* number = value.if_number();
        number != nullptr && number->text.find_first_of("NI") != std::string::npos) {
        return name + ": JSON does not support " + number->text;
    }
    if (const auto* object = value.if_object()) {
        for (auto field = object->begin(); field != object->end() && found.empty(); ++field) {
            found = number_without_json(
                field->second, (name.empty() ? "" : name + ".") + escape_untrusted(field->first));
        }
    }
    if (const auto* array = value.if_array()) {
        for (auto item = array->begin(); item != array->end() && found.empty(); ++item) {
            found = number_without_json(*item, name);
        }
    }
    return found;
}

std::vector<std::string> split_names(std::string_view text) {
    std::vector<std::string> names;
    while (!text.empty()) {
        const std::string_view part = text.substr(0, text.find(','));
        text.remove_prefix(std::min(part.size() + 1, text.size()));
        if (const std::string_view name = trim(part); !name.empty()) {
            names.emplace_back(name);
        }
    }
    return names;
}

/// Annotations on Kubernetes are strings, so a list is JSON within a string there.
std::vector<std::string> text_list_field(const Value& object, std::string_view key) {
    const Value* field = object.find(key);
    Value embedded;
    if (const std::string* text = field ? field->if_string() : nullptr) {
        if (auto parsed = parse_json(*text)) {
            embedded = std::move(*parsed);
        }
        field = &embedded;
    }
    std::vector<std::string> texts;
    if (const Value::Array* items = field ? field->if_array() : nullptr) {
        for (const Value& item : *items) {
            if (const std::string* text = item.if_string()) {
                texts.push_back(*text);
            }
        }
    }
    return texts;
}

/// Patroni writes 0 if it doesn't know the position.
std::optional<Lsn> known_lsn(const Value* value) {
    if (!value) {
        return std::nullopt;
    }
    if (const std::uint64_t* natural = value->if_uint()) {
        return *natural != 0 ? std::optional(Lsn(*natural)) : std::nullopt;
    }
    const auto bytes =
        cluster_settings::python_int(*value);  // Annotations on Kubernetes are strings.
    return bytes && *bytes > 0 ? std::optional(Lsn(static_cast<std::uint64_t>(*bytes)))
                               : std::nullopt;
}

/// `[timeline, position, reason, timestamp, new leader]`. The timestamp can be missing, and so is
/// the new leader before Patroni 2.1.1.
std::optional<HistoryEntry> history_entry(const Value& value) {
    const Value::Array* row = value.if_array();
    if (!row || row->size() < 3 || !(*row)[0].if_int()) {
        return std::nullopt;
    }
    HistoryEntry result;
    result.timeline = *(*row)[0].if_int();
    result.lsn = known_lsn(&(*row)[1]).value_or(Lsn());
    const auto text = [&](std::size_t index) {
        const std::string* word = index < row->size() ? (*row)[index].if_string() : nullptr;
        return word ? std::optional(*word) : std::nullopt;
    };
    result.reason = text(2).value_or(std::string());
    result.timestamp = text(3);
    result.new_leader = text(4);
    return result;
}

Read<History> history_of(const Value& document) {
    const Value::Array* rows = document.if_array();
    if (!rows) {
        return {{}, "not a JSON array"};
    }
    Read<History> result;
    for (const Value& value : *rows) {
        if (auto entry = history_entry(value)) {
            result.value.entries.push_back(std::move(*entry));
        } else {
            ++result.value.unreadable;
            result.problem = "a row is not [timeline, position, reason, ...]";
        }
    }
    return result;
}

Read<FailsafeMembers> failsafe_of(const Value& document) {
    Read<FailsafeMembers> result;
    if (const Value::Object* fields = document.if_object()) {
        for (const auto& [name, url] : *fields) {
            auto api = api_field(Value::object({{"api_url", url}}), "api_url");
            if (!api) {
                result.problem = "an api_url is not an http or https URL";
            }
            result.value.emplace(name, std::move(api));
        }
    }
    return result;
}

}  // namespace

Read<Value> read_config(std::string_view text) {
    return read_object(text);
}

std::string unreadable_reason(const Value& config) {
    std::string problem = number_without_json(config, "");
    return problem.empty() ? read_config(to_json(config, JsonStyle::stored)).problem : problem;
}

Read<std::optional<SyncState>> read_sync(std::string_view text) {
    auto [object, problem] = read_object(text);
    auto leader = word_field(object, "leader");
    if (!leader) {
        return {std::nullopt, std::move(problem)};
    }
    SyncState state{std::move(*leader), split_names(text_field(object, "sync_standby")), {}};
    if (const Value* quorum = object.find("quorum"); quorum != nullptr && !quorum->is_null()) {
        state.quorum = cluster_settings::python_int(*quorum);
        if (!state.quorum && cluster_settings::is_set(quorum)) {
            return {std::nullopt,
                    "the quorum is not a number"};  // Patroni ignores the whole key then.
        }
    }
    return {std::move(state), std::move(problem)};
}

Read<StatusKey> read_status(std::string_view text) {
    auto parsed = parse_json(text);
    if (!parsed) {
        return {{}, std::move(parsed).error().message};
    }
    if (parsed->if_object()) {
        StatusKey status{
            known_lsn(parsed->find("optime")), text_list_field(*parsed, "retain_slots"), {}};
        status.current_site = cluster_settings::site_in(*parsed, "current_site");
        const Value* slots = parsed->find("slots");
        if (slots != nullptr && slots->if_object() != nullptr) {
            for (const auto& [name, position] : *slots->if_object()) {
                if (const auto lsn = known_lsn(&position)) {
                    status.slots.emplace(name, *lsn);
                }
            }
        }
        return {std::move(status), ""};
    }
    // `optime/leader` of Patroni < 2.1.0 is only the position.
    if (parsed->if_int() || parsed->if_uint()) {
        return {{known_lsn(&*parsed), {}, {}}, ""};
    }
    return {{}, "neither a JSON object nor a number"};
}

Read<FailoverRequest> read_failover(std::string_view text) {
    if (trim(text).empty()) {
        return {};
    }
    auto parsed = parse_json(text);
    if (parsed && parsed->if_object()) {
        return {{word_field(*parsed, "leader"), word_field(*parsed, "member"),
                 word_field(*parsed, "scheduled_at"), cluster_settings::site_in(*parsed)},
                ""};
    }
    const std::size_t colon = text.find(':');
    if (parsed || colon == std::string_view::npos || text.find_first_of("{}[]\"") < text.size()) {
        return {{}, "neither a JSON object nor leader:candidate"};
    }
    // The old format "leader:candidate", which Patroni still reads. Either side can be empty; a
    // third part is ignored.
    FailoverRequest request;
    const auto word = [](std::string_view part) {
        part = trim(part);
        return part.empty() ? std::nullopt : std::optional(std::string(part));
    };
    request.leader = word(text.substr(0, colon));
    request.candidate = word(text.substr(colon + 1, text.find(':', colon + 1) - colon - 1));
    return {std::move(request), ""};
}

Read<History> read_history(std::string_view text) {
    auto parsed = parse_json(text);
    return parsed ? history_of(*parsed) : Read<History>{{}, std::move(parsed).error().message};
}

Read<FailsafeMembers> read_failsafe(std::string_view text) {
    auto [object, problem] = read_object(text);
    auto result = failsafe_of(object);
    if (!problem.empty()) {
        result.problem = std::move(problem);
    }
    return result;
}

Result<Value> decode_config(std::string_view body) {
    auto document = parse_json(body);
    if (document && !document->if_object()) {
        return Error{.kind = ErrorKind::decode,
                     .message = "the configuration is not a JSON object"};
    }
    return document;
}

Result<History> decode_history(std::string_view body) {
    auto document = parse_json(body);
    if (!document) {
        return std::move(document).error();
    }
    if (!document->if_array()) {
        return Error{.kind = ErrorKind::decode, .message = "the history is not a JSON array"};
    }
    return history_of(*document).value;
}

Result<FailsafeMembers> decode_failsafe(std::string_view body) {
    auto document = parse_json(body);
    if (!document) {
        return std::move(document).error();
    }
    // Versions without this endpoint send their status document.
    const Value* patroni = document->find("patroni");
    if (!document->if_object() || (patroni && patroni->if_object())) {
        return Error{.kind = ErrorKind::decode,
                     .message = "the failsafe members are not a JSON object of names and URLs"};
    }
    return failsafe_of(*document).value;
}

// Must match Patroni's function of the same name exactly, because the names are compared with
// existing slots.
std::string slot_name_from_member_name(std::string_view member) {
    constexpr std::size_t max_length = 63;
    const std::string name = to_lower(member);
    std::string slot;
    for (std::size_t i = 0; i < name.size() && slot.size() < max_length;) {
        const char c = name[i];
        const std::size_t length = utf8_length(name, i);
        if ((c >= 'a' && c <= 'z') || is_digit(c) || c == '_') {
            slot += c;
        } else if (c == '-' || c == '.') {
            slot += '_';
        } else {
            const std::uint32_t point = length == 0 ? static_cast<unsigned char>(c)
                                                    : lower_case(utf8_decode(name, i, length));
            const std::string digits = std::to_string(point);
            slot += 'u';
            slot.append(4 - std::min<std::size_t>(digits.size(), 4), '0');
            slot += digits;
        }
        i += std::max<std::size_t>(length, 1);
    }
    slot.resize(std::min(slot.size(), max_length));
    return slot;
}

}  // namespace patroni::codec
