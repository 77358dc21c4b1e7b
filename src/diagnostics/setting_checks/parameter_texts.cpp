#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/standby_names.hpp"
#include "setting_checks/parameter_values.hpp"
#include "setting_checks/time_zone.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <vector>

namespace patroni::setting_checks {
namespace {

using Words = std::vector<std::string_view>;

std::string expected_text(const std::string& wanted, std::string_view value) {
    return "expected " + wanted + ", not " + in_quotes(escape_untrusted(value, 60));
}

bool is_one_of(const Words& words, std::string_view word) {
    return std::ranges::any_of(
        words, [&](std::string_view known) { return equals_ignoring_case(known, word); });
}

/// Removes the first item from `rest`. nullopt: it is empty, or its quotes are not closed.
std::optional<std::string> take_list_item(std::string_view& rest) {
    const bool is_quoted = rest.starts_with('"');
    const std::size_t end = is_quoted ? cluster_settings::quoted_name_length(rest)
                                      : std::min(rest.find_first_of(", \t\r\f"), rest.size());
    if (end == 0) {
        return std::nullopt;
    }
    std::string item =
        is_quoted ? std::string(rest.substr(1, end - 2)) : to_lower(rest.substr(0, end));
    rest = trim(rest.substr(end));
    return item;
}

/// Splits names as PostgreSQL does: at commas, with optional double quotes. nullopt: wrong syntax.
std::optional<std::vector<std::string>> list_items(std::string_view value) {
    std::vector<std::string> items;
    std::string_view rest = trim(value);
    if (rest.empty()) {
        return items;
    }
    while (auto item = take_list_item(rest)) {
        items.push_back(*std::move(item));
        if (rest.empty()) {
            return items;
        }
        if (!rest.starts_with(',')) {
            break;
        }
        rest = trim(rest.substr(1));
    }
    return std::nullopt;
}

std::string name_list_fault(std::string_view value, std::int64_t /*version*/) {
    return list_items(value) ? "" : expected_text("names with commas between them", value);
}

std::string slot_names_fault(std::string_view value, std::int64_t /*version*/) {
    const auto items = list_items(value);
    const auto is_slot = [](const std::string& name) {
        return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string::npos;
    };
    if (items && std::ranges::all_of(*items, is_slot)) {
        return {};
    }
    return expected_text("slot names of lower-case letters, digits and underscores", value);
}

std::string word_list_fault(std::string_view value, const Words& words) {
    const auto items = list_items(value);
    if (items &&
        std::ranges::all_of(*items, [&](const auto& item) { return is_one_of(words, item); })) {
        return {};
    }
    return expected_text("one or more of " + joined(words), value);
}

std::string log_destination_fault(std::string_view value, std::int64_t version) {
    Words words = {"stderr", "csvlog", "syslog"};
    if (version >= 150000) {
        words.emplace_back("jsonlog");
    }
    return word_list_fault(value, words);
}

/// A list since PostgreSQL 18. The former booleans are valid only alone.
std::string log_connections_fault(std::string_view value, std::int64_t /*version*/) {
    const auto items = list_items(value);
    if (items && items->size() == 1 && cluster_settings::parse_bool(items->front())) {
        return {};
    }
    return word_list_fault(
        value, {"receipt", "authentication", "authorization", "setup_durations", "all"});
}

std::string date_style_fault(std::string_view value, std::int64_t /*version*/) {
    const auto items = list_items(value);
    std::set<std::string> styles;
    std::set<std::string> orders;
    bool is_valid = items.has_value();
    for (const std::string& item : items.value_or(std::vector<std::string>())) {
        const std::string word = to_lower(item);
        if (word == "iso" || word == "sql" || word == "german" || word.starts_with("postgres")) {
            styles.insert(word.substr(0, 3));
        } else if (word == "dmy" || word.starts_with("euro")) {
            orders.insert("dmy");
        } else if (word == "mdy" || word == "us" || word.starts_with("noneuro")) {
            orders.insert("mdy");
        } else if (word == "ymd") {
            orders.insert(word);
        } else if (word != "default") {
            is_valid = false;
        }
    }
    if (is_valid && styles.size() <= 1 && orders.size() <= 1) {
        return {};
    }
    return expected_text("one of ISO, SQL, Postgres, German and one of DMY, MDY, YMD", value);
}

/// PostgreSQL ignores everything but letters and digits in the name.
std::string encoding_fault(std::string_view value, std::int64_t /*version*/) {
    constexpr std::string_view k_encodings =
        "abc alt big5 euccn eucjis2004 eucjp euckr euctw gb18030 gbk iso88591 iso885910 iso885913 "
        "iso885914 iso885915 iso885916 iso88592 iso88593 iso88594 iso88595 iso88596 iso88597 "
        "iso88598 iso88599 johab koi8 koi8r koi8u latin1 latin10 latin2 latin3 latin4 latin5 "
        "latin6 "
        "latin7 latin8 latin9 mskanji muleinternal shiftjis shiftjis2004 sjis sqlascii tcvn "
        "tcvn5712 uhc unicode utf8 vscii win win1250 win1251 win1252 win1253 win1254 win1255 "
        "win1256 win1257 win1258 win866 win874 win932 win936 win949 win950 windows1250 windows1251 "
        "windows1252 windows1253 windows1254 windows1255 windows1256 windows1257 windows1258 "
        "windows866 windows874 windows932 windows936 windows949 windows950";
    std::string name(value);
    std::erase_if(name, [](char c) { return !is_letter(c) && !is_digit(c); });
    return is_one_of(split(k_encodings, ' '), name)
               ? ""
               : expected_text("an encoding such as UTF8", value);
}

std::string standby_names_fault(std::string_view value, std::int64_t version) {
    if (version < 90600) {
        return name_list_fault(value, version);
    }
    if (cluster_settings::parse_standby_names(value, version)) {
        return {};
    }
    return expected_text(R"(standby names such as pg2, "pg-2" in double quotes, or 2 (pg2, pg3))",
                         value);
}

std::string log_timezone_fault(std::string_view value, std::int64_t /*version*/) {
    if (is_time_zone(value)) {
        return {};
    }
    const std::string_view similar = similar_time_zone(value);
    return expected_text(
        "a time zone such as " + std::string(similar.empty() ? "Europe/Berlin or UTC" : similar),
        value);
}

/// Unlike `log_timezone`, it can be a number of hours or an interval.
std::string timezone_fault(std::string_view value, std::int64_t version) {
    constexpr double k_hours_of_week = 168;
    const auto hours = cluster_settings::python_float(std::string(value));
    if ((hours && *hours > -k_hours_of_week && *hours < k_hours_of_week) ||
        to_lower(value).starts_with("interval")) {
        return {};
    }
    return log_timezone_fault(value, version);
}

std::string abbreviations_fault(std::string_view value, std::int64_t /*version*/) {
    return !value.empty() && std::ranges::all_of(value, is_letter)
               ? ""
               : expected_text("a file of share/timezonesets, such as Default", value);
}

std::string access_method_fault(std::string_view value, std::int64_t /*version*/) {
    return !value.empty() && value.size() < 64 ? "" : expected_text("a name such as heap", value);
}

std::string function_names_fault(std::string_view value, std::int64_t /*version*/) {
    const auto is_valid = [](char c) {
        return is_letter(c) || is_digit(c) || contains("_, \t", std::string_view(&c, 1));
    };
    return std::ranges::all_of(value, is_valid) ? "" : expected_text("names of C functions", value);
}

/// PostgreSQL takes "a b" for the name of one file. Only a path can have a blank.
std::string libraries_fault(std::string_view value, std::int64_t /*version*/) {
    for (const std::string_view library : split(value, ',')) {
        if (!contains(library, "/") &&
            trim(library).find_first_of(" ;'") != std::string_view::npos) {
            return expected_text("libraries with commas between them", value);
        }
    }
    return {};
}

struct TextSyntax {
    std::string_view name;
    std::string (*fault)(std::string_view value, std::int64_t version);
};
constexpr std::array k_syntaxes = {TextSyntax{"backtrace_functions", function_names_fault},
                                   TextSyntax{"client_encoding", encoding_fault},
                                   TextSyntax{"datestyle", date_style_fault},
                                   TextSyntax{"default_table_access_method", access_method_fault},
                                   TextSyntax{"log_connections", log_connections_fault},
                                   TextSyntax{"log_destination", log_destination_fault},
                                   TextSyntax{"log_timezone", log_timezone_fault},
                                   TextSyntax{"search_path", name_list_fault},
                                   TextSyntax{"shared_preload_libraries", libraries_fault},
                                   TextSyntax{"synchronized_standby_slots", slot_names_fault},
                                   TextSyntax{"synchronous_standby_names", standby_names_fault},
                                   TextSyntax{"temp_tablespaces", name_list_fault},
                                   TextSyntax{"timezone", timezone_fault},
                                   TextSyntax{"timezone_abbreviations", abbreviations_fault}};

constexpr std::array<std::pair<std::string_view, std::string_view>, 4> k_word_lists = {
    {{"createrole_self_grant", "set inherit"},
     {"debug_io_direct", "data wal wal_init"},
     {"restrict_nonsystem_relation_kind", "view foreign-table"},
     {"wal_consistency_checking",
      "all heap heap2 btree hash gin gist sequence spgist brin generic"}}};

bool is_identifier(std::string_view part) {
    return !part.empty() && !is_digit(part.front()) && std::ranges::all_of(part, [](char c) {
        return cluster_settings::starts_identifier(c) || is_digit(c);
    });
}

}  // namespace

std::string parameter_line_fault(std::string_view name, std::string_view value) {
    // Patroni omits an unknown name without a dot.
    const auto parts = split(name, '.');
    if (parts.size() > 2 || (parts.size() == 2 && !std::ranges::all_of(parts, is_identifier))) {
        return "is not a valid name: expected EXTENSION.NAME with letters, digits and underscores";
    }
    if (contains(value, "\n")) {
        return expected_text("a value without a line break", value);
    }
    return {};
}

std::string parameter_text_fault(std::string_view name, std::string_view value,
                                 std::int64_t version) {
    const std::string known = to_lower(name);
    if (const auto* syntax = std::ranges::find(k_syntaxes, known, &TextSyntax::name);
        syntax != k_syntaxes.end()) {
        return syntax->fault(value, version);
    }
    for (const auto& [list, words] : k_word_lists) {
        if (list == known) {
            return word_list_fault(value, split(words, ' '));
        }
    }
    return {};
}

}  // namespace patroni::setting_checks
