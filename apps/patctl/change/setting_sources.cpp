#include "patctl/change/setting_sources.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "patctl/render/words.hpp"
#include "setting_checks/setting_paths.hpp"

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <utility>

namespace patctl {
namespace {

using patroni::Value;
using State = SettingSource::State;

constexpr std::string_view k_postgresql = "postgresql.";
constexpr std::string_view k_parameters = "postgresql.parameters.";

/// Hides a value that may have a password.
std::optional<std::string> shown(const Value* value) {
    if (value == nullptr || value->is_null()) {
        return std::nullopt;
    }
    const std::string text = patroni::codec::plain_text(*value);
    return patroni::to_lower(text).find("password") == std::string::npos ? text : "(set)";
}

const Value* find_setting(const Value& config, const std::string& name) {
    const Value* value = &config;
    for (const std::string& part : patroni::setting_checks::setting_path(name)) {
        value = value != nullptr ? value->find(part) : nullptr;
    }
    // Patroni still reads the old names of two settings.
    constexpr std::string_view k_new = "primary_st";
    return value == nullptr && name.starts_with(k_new)
               ? config.find("master_st" + name.substr(k_new.size()))
               : value;
}

std::string plain(const patroni::cluster_settings::DynamicSetting& setting, double number) {
    using patroni::cluster_settings::Reading;
    const bool is_switch = setting.reading == Reading::is_truthy ||
                           setting.reading == Reading::is_set ||
                           setting.reading == Reading::parse_bool;
    return is_switch ? (number == 0 ? "false" : "true")
                     : std::to_string(static_cast<std::int64_t>(number));
}

std::string file_of(const std::string& place) {
    return place.substr(0, place.rfind(':'));
}

/// Returns the source of a value in a file.
std::string writer_of(const patroni::server_files::ServerSetting& server, const std::string& place,
                      const Value& value, const SettingSource& configured,
                      std::string_view own_file) {
    const std::string file = file_of(place);
    return file.ends_with("/postgresql.auto.conf")    ? "alter_system"
           : own_file.empty() || file != own_file     ? "file"
           : !configured.value                        ? "member"
           : server.is_same(value, *configured.value) ? "cluster"
                                                      : "member";
}

}  // namespace

std::optional<std::string> parameter_of(std::string_view setting, const Value& config) {
    if (setting.starts_with(k_parameters)) {
        return std::string(setting.substr(k_parameters.size()));
    }
    const std::string_view section = setting.substr(0, setting.find('.'));
    return section == "postgresql" ||
                   patroni::cluster_settings::find_dynamic_setting(section) != nullptr ||
                   config.find(section) != nullptr
               ? std::nullopt
               : std::optional<std::string>(setting);
}

std::vector<SettingSource> sources_in(const Value& config, const std::string& setting) {
    const Value* value = find_setting(config, setting);
    const auto* known = patroni::cluster_settings::find_dynamic_setting(setting);
    const bool is_number =
        known != nullptr && patroni::cluster_settings::read_number(*known, 0).has_value();
    // Members cannot override this one.
    const bool may_be_members =
        setting.starts_with(k_postgresql) && setting != "postgresql.use_slots";
    // Patroni applies nothing after a wrong value, and lowers these two if they leave no time.
    const bool is_applied = patroni::cluster_settings::ignored_reason(config).empty() &&
                            (patroni::cluster_settings::has_time_to_retry(config) ||
                             (setting != "loop_wait" && setting != "retry_timeout"));
    const State found = may_be_members || !is_applied ? State::not_known : State::counts;
    std::vector<SettingSource> sources;
    const bool is_set = value != nullptr && !value->is_null();
    const bool is_read =
        is_set &&
        (!is_number || patroni::cluster_settings::read_number(*known, *value).has_value());
    if (is_set) {
        sources.push_back({.setting = setting,
                           .source = "cluster",
                           .value = shown(value),
                           .state = is_read ? found : State::overruled});
    }
    if (!is_read) {
        sources.push_back(
            {.setting = setting,
             .source = "default",
             .value = is_number ? std::optional(plain(*known, known->default_value)) : std::nullopt,
             .state = found});
    }
    return sources;
}

SettingSource configured_parameter(const Value& config, const std::string& parameter) {
    SettingSource source{.setting = parameter, .source = "cluster", .state = State::configured};
    const Value* parameters = find_setting(config, "postgresql.parameters");
    const auto* fields = parameters != nullptr ? parameters->if_object() : nullptr;
    for (std::size_t i = 0; fields != nullptr && i < fields->size(); ++i) {
        const auto& [name, value] = (*fields)[i];
        if (patroni::equals_ignoring_case(name, parameter)) {
            source.value = shown(&value);
        }
    }
    return source;
}

std::vector<SettingSource> sources_in(const patroni::MemberHealth& member, const Value& config,
                                      const std::string& parameter) {
    const Value& reason = member.pending_restart_reason;
    const Value* change = reason.find(parameter);
    if (change == nullptr) {
        return {{.setting = parameter}};
    }
    const Value pending = patroni::cluster_settings::pending_changes(reason, config);
    const bool will_change = pending.find(parameter) != nullptr;
    return {
        {.setting = parameter, .value = shown(change->find("old_value")), .state = State::counts},
        {.setting = parameter,
         .value = shown(change->find("new_value")),
         .state = will_change ? State::after_restart : State::overruled}};
}

std::vector<SettingSource> sources_in(const patroni::server_files::ServerSetting& server,
                                      const SettingSource& configured, std::string_view own_file) {
    const auto source = [&](std::string word, const Value& value, std::string place, State state) {
        return SettingSource{.setting = configured.setting,
                             .source = std::move(word),
                             .value = shown(&value),
                             .place = std::move(place),
                             .state = state};
    };
    const bool is_in_file = server.source == "configuration file";
    const bool is_option = server.source == "command line";
    const std::string place = server.file.empty() ? "" : server.file + ":" + server.line;
    std::string word = server.source;
    std::ranges::replace(word, ' ', '_');
    std::vector<SettingSource> sources = {
        source(server.is_of_login ? "login"
               : is_in_file       ? writer_of(server, place, server.value, configured, own_file)
                                  : word,
               server.text, place, State::counts)};
    if (!server.lines) {
        return sources;
    }
    // PostgreSQL uses the last line. A parameter that Patroni passes as an option is read from
    // Patroni's own file.
    const auto lines = *server.lines | std::views::reverse;
    const auto next =
        std::ranges::find_if(lines, [&](const patroni::server_files::SettingLine& line) {
            return !is_option || file_of(line.place) == own_file;
        });
    const State later = server.is_of_login   ? State::not_known
                        : server.needs_start ? State::after_restart
                                             : State::after_reload;
    if (next == lines.end() && is_in_file) {
        sources.push_back(source("default", Value(), "", later));
    }
    for (auto line = lines.begin(); line != lines.end(); ++line) {
        const bool is_same = server.is_same(server.value, line->value);
        if (!is_same || (line->place != place && !(is_option && line == next))) {
            sources.push_back(source(
                writer_of(server, line->place, line->value, configured, own_file), line->value,
                line->place, line == next && !is_same ? later : State::overruled));
        }
    }
    return sources;
}

}  // namespace patctl
