#include "patctl/change/config_edit.hpp"

#include "base/named_file.hpp"
#include "base/text.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/yaml.hpp"
#include "patctl/failure.hpp"
#include "patctl/reporter.hpp"
#include "server_files/server_settings.hpp"
#include "setting_checks/config_changes.hpp"
#include "setting_checks/role_settings.hpp"
#include "setting_checks/setting_paths.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <tuple>
#include <utility>

namespace patctl {
namespace {

using patroni::ChangeConfig;
using patroni::Result;
using patroni::Value;
using patroni::postgres::ServerLogin;

struct Draft {
    Value config;
    std::map<std::string, std::string, std::less<>> places;  ///< "limits.yml:3", by setting.
    std::vector<std::string> without_value = {};  ///< Keys that have nothing after their colon.
};

Value patch_between(const Value& before, const Value& now) {
    Value patch = Value::object();
    for (const auto& [name, value] : *before.if_object()) {
        if (now.find(name) == nullptr) {
            patch.set(name, nullptr);
        }
    }
    for (const auto& [name, value] : *now.if_object()) {
        const Value* old = before.find(name);
        if (old == nullptr || *old != value) {
            const bool are_maps =
                old != nullptr && old->if_object() != nullptr && value.if_object() != nullptr;
            patch.set(name, are_maps ? patch_between(*old, value) : value);
        }
    }
    return patch;
}

/// An empty text is an error: it would delete all settings.
Result<Value> parse_settings(std::string_view text, const std::string& source, Draft& draft) {
    auto read = patroni::codec::parse_yaml(text, source);
    if (!read) {
        return std::move(read).error();
    }
    if (read->value.if_object() == nullptr) {
        return misuse(source + " is not a map of settings");
    }
    if (!read->warnings.empty()) {
        const auto& warning = read->warnings.front();
        return misuse(source + ":" + std::to_string(warning.line) + ": " +
                      patroni::shown_word(warning.path) + " " + warning.message);
    }
    const auto lines = patroni::split(text, '\n');
    for (const auto& [path, line] : read->lines) {
        draft.places[path] = source + ":" + std::to_string(line);
        const std::string_view written = line > 0 && line <= lines.size() ? lines[line - 1] : "";
        if (patroni::trim(written.substr(0, written.find(" #"))).ends_with(':')) {
            draft.without_value.push_back(path);
        }
    }
    return std::move(read->value);
}

Result<Value> read_file(const std::string& name, Draft& draft) {
    auto text = patroni::read_file_or_input(name);
    return text ? parse_settings(*text, name == "-" ? "standard input" : name, draft)
                : Result<Value>(std::move(text).error());
}

/// YAML reads a section without entries as null, which would remove all its stored settings.
Result<void> check_empty_sections(const Value& settings, const Draft& draft) {
    const auto stored = patroni::setting_checks::flattened(draft.config);
    for (const auto& setting :
         patroni::setting_checks::flattened(patroni::setting_checks::patch_with_paths(settings))) {
        const std::string& name = setting.setting;
        const auto is_below = [&](const auto& other) {
            return other.setting.starts_with(name + ".");
        };
        if (setting.now.is_null() && std::ranges::contains(draft.without_value, name) &&
            std::ranges::any_of(stored, is_below)) {
            return misuse(draft.places.at(name) + ": the section " + patroni::shown_word(name) +
                          " is empty. Delete that line, or write null to remove all its settings");
        }
    }
    return {};
}

void apply_patch(const Value& settings, Draft& draft) {
    const Value patch = patroni::setting_checks::patch_with_paths(settings);
    for (const auto& setting : patroni::setting_checks::flattened(patch)) {
        if (setting.now.is_null()) {
            patroni::setting_checks::remove_setting(draft.config, setting.setting);
        }
    }
    patroni::cluster_settings::patch_config(draft.config, patch);
}

/// `pair` is KEY=VALUE with a value in YAML; null removes the setting.
Result<void> set(const std::string& pair, Draft& draft) {
    const std::size_t equals = pair.find('=');
    const std::string name = pair.substr(0, equals);
    auto read = patroni::codec::parse_yaml(std::string_view(pair).substr(equals + 1), name);
    if (!read) {
        read.error().message +=
            ". The value is YAML: put a text in single quotes, such as \"NAME='TEXT'\"";
        return std::move(read).error();
    }
    if (read->value.is_null()) {
        patroni::setting_checks::remove_setting(draft.config, name);
    } else {
        apply_patch(Value::object({{name, std::move(read->value)}}), draft);
    }
    return {};
}

/// The sections below `postgresql` that have parameters.
std::vector<std::string> parameter_sections() {
    std::vector<std::string> sections{"parameters"};
    for (const patroni::Role role : patroni::setting_checks::k_roles) {
        sections.push_back(patroni::setting_checks::section_for_role("parameters", role));
    }
    return sections;
}

/// Patroni would write a boolean as True, which is another program for `archive_command=true`.
void write_texts(Value& patch, const std::string& section) {
    const Value* postgres = patch.find("postgresql");
    const Value* parameters = postgres != nullptr ? postgres->find(section) : nullptr;
    if (parameters == nullptr || parameters->if_object() == nullptr) {
        return;
    }
    Value texts = Value::object();
    for (const auto& [name, value] : *parameters->if_object()) {
        const auto rules = patroni::cluster_settings::postgres_setting_rules(name);
        const bool is_text =
            !rules.empty() && rules.back().type == patroni::cluster_settings::SettingType::any;
        if (is_text && value.if_bool() != nullptr) {
            texts.set(name, *value.if_bool() ? "true" : "false");
        }
    }
    patroni::cluster_settings::patch_config(
        patch, Value::object({{"postgresql", Value::object({{section, texts}})}}));
}

/// If the present configuration cannot be read, the draft replaces it.
ChangeConfig change_of(const patroni::Cluster& seen, const Draft& draft) {
    const bool is_known = seen.config.if_object() != nullptr;
    Value patch = is_known ? patch_between(seen.config, draft.config) : draft.config;
    for (const std::string& section : parameter_sections()) {
        write_texts(patch, section);
    }
    return {.patch = std::move(patch), .replaces = !is_known, .places = draft.places};
}

/// The server also has the parameters of its extensions, and the limits of its build.
Result<void> check_with_server(const patroni::Cluster& seen, const ServerLogin& login,
                               const ChangeConfig& change, const Options& options,
                               Terminal& terminal) {
    const auto* leader = seen.leader ? seen.find(*seen.leader) : nullptr;
    std::vector<std::tuple<std::string, std::string, Value>> parameters;
    for (const std::string& section : parameter_sections()) {
        const Value of_section = parameters_in(change, section);
        for (const auto& [name, value] : *of_section.if_object()) {
            parameters.emplace_back(section, name, value);
        }
    }
    if (options.anyway || leader == nullptr || parameters.empty()) {
        return {};
    }
    const auto settings = patroni::server_files::server_settings(leader->postgres, login);
    if (!settings) {
        if (!login.is_configured) {
            print_warning(terminal, settings.error().message);
        }
        return {};
    }
    // Visible only to users that can see all parameters.
    const bool sees_all = settings->contains("shared_preload_libraries");
    // Patroni translates these for the version of the server.
    constexpr std::array<std::string_view, 3> k_translated = {"wal_level", "wal_keep_segments",
                                                              "wal_keep_size"};
    std::vector<std::string> faults;
    for (const auto& [section, name, value] : parameters) {
        const std::string known_name = patroni::to_lower(name);
        if (std::ranges::count(k_translated, known_name) > 0) {
            continue;
        }
        const auto setting = settings->find(known_name);
        // An extension's parameters have a dot, and exist only when it is loaded. The plan warns
        // about parameters of other versions.
        const bool is_unknown = setting == settings->end() && sees_all &&
                                name.find('.') == std::string::npos &&
                                patroni::cluster_settings::postgres_setting_rules(name).empty();
        std::string fault = is_unknown ? "PostgreSQL on the leader has no such parameter"
                            : setting == settings->end() ? std::string()
                                                         : setting->second.fault_of(value);
        if (!fault.empty()) {
            faults.push_back("postgresql." + section + "." + patroni::shown_word(name) + ": " +
                             fault);
        }
    }
    return faults.empty() ? Result<void>() : refused(patroni::joined(faults, "; "));
}

/// Opens the editor again if the text cannot be read or would be refused, so that no work is lost.
Result<void> edit(const patroni::Cluster& seen, const ServerLogin& login, const Preview& preview,
                  const Options& options, Terminal& terminal, Draft& draft) {
    if (!terminal.edit || !terminal.out_is_terminal) {
        return misuse("no setting to change: use edit-config SCOPE KEY=VALUE, or --apply FILE");
    }
    std::string text = patroni::codec::to_yaml(draft.config);
    while (true) {
        auto edited = terminal.edit(text, seen.scope);
        if (!edited) {
            return std::move(edited).error();
        }
        text = *std::move(edited);
        auto settings = parse_settings(text, "the edited text", draft);
        patroni::Error problem;
        if (settings) {
            draft.config = patroni::setting_checks::config_with_paths(*settings, seen.config);
            const ChangeConfig change = change_of(seen, draft);
            const auto plan = preview(change);
            const auto checked =
                plan && plan->refusal && plan->refusal->reason == patroni::Reason::bad_request
                    ? Result<void>(refused(plan->refusal->message))
                    : check_with_server(seen, login, change, options, terminal);
            if (checked) {
                return {};
            }
            problem = checked.error();
        } else {
            problem = std::move(settings).error();
        }
        terminal.err("patctl: " + to_line(problem) + "\n");
        const auto answer = terminal.ask("Edit it again? [Y/n] ");
        if (!answer || *answer == "n" || *answer == "no" || *answer == "N") {
            return problem;
        }
    }
}

}  // namespace

Result<ChangeConfig> edit_config(const patroni::Cluster& seen, const ServerLogin& login,
                                 const Preview& preview, const Options& options,
                                 Terminal& terminal) {
    Draft draft{.config = seen.config, .places = {}};
    if (!options.replace_file && !options.apply_file && options.settings.empty()) {
        auto edited = edit(seen, login, preview, options, terminal, draft);
        return edited ? Result<ChangeConfig>(change_of(seen, draft)) : std::move(edited).error();
    }
    if (options.replace_file) {
        auto settings = read_file(*options.replace_file, draft);
        if (!settings) {
            return std::move(settings).error();
        }
        draft.config = patroni::setting_checks::config_with_paths(*settings, seen.config);
    }
    if (options.apply_file) {
        const auto settings = read_file(*options.apply_file, draft);
        if (!settings) {
            return settings.error();
        }
        if (auto checked = check_empty_sections(*settings, draft); !checked) {
            return std::move(checked).error();
        }
        apply_patch(*settings, draft);
    }
    for (const auto& pair : options.settings) {
        if (auto done = set(pair, draft); !done) {
            return std::move(done).error();
        }
    }
    ChangeConfig change = change_of(seen, draft);
    auto checked = check_with_server(seen, login, change, options, terminal);
    return checked ? Result<ChangeConfig>(std::move(change)) : std::move(checked).error();
}

Value parameters_in(const ChangeConfig& change, std::string_view section) {
    const Value* postgres = change.patch.find("postgresql");
    const Value* parameters = postgres != nullptr ? postgres->find(section) : nullptr;
    Value set = Value::object();
    if (parameters != nullptr && parameters->if_object() != nullptr) {
        for (const auto& [name, value] : *parameters->if_object()) {
            if (!value.is_null()) {
                set.set(name, value);
            }
        }
    }
    return set;
}

}  // namespace patctl
