#include "server_files/start_faults.hpp"

#include "base/text.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "setting_checks/parameter_values.hpp"

#include <algorithm>
#include <array>
#include <map>

namespace patroni::server_files {
namespace {

const ServerSetting* running_setting(const ServerFiles& files, std::string_view name) {
    const auto found = files.settings.find(name);
    return found == files.settings.end() ? nullptr : &found->second;
}

/// A session checks these against its database or transaction, which a starting server does not.
/// It starts with the invalid value of an extension, too.
bool has_harmless_errors(std::string_view name) {
    constexpr std::array<std::string_view, 9> k_checked_by_session = {"client_encoding",
                                                                      "default_table_access_method",
                                                                      "default_tablespace",
                                                                      "default_text_search_config",
                                                                      "synchronized_standby_slots",
                                                                      "temp_tablespaces",
                                                                      "transaction_deferrable",
                                                                      "transaction_isolation",
                                                                      "transaction_read_only"};
    return contains(name, ".") || std::ranges::count(k_checked_by_session, name) > 0;
}

/// The value is not shown unless a rule names it: it can be a command with a password.
std::string line_fault(const ServerFiles& files, const FileSetting& row) {
    const ServerSetting* setting = running_setting(files, row.name);
    // A valid value that waits for a restart has the same error as an invalid one.
    const bool is_inconclusive =
        has_harmless_errors(row.name) || (setting != nullptr && setting->is_pending);
    // A session does not check the values that only new sessions get.
    const bool is_unchecked = setting != nullptr && setting->context.ends_with("backend");
    if (row.error.empty() && !is_unchecked) {
        return {};
    }
    const std::int64_t version = running_version(files);
    const auto rule = cluster_settings::postgres_setting_rule(row.name, version);
    std::string fault;
    if (rule && rule->type == cluster_settings::SettingType::any) {
        fault = setting_checks::parameter_text_fault(row.name, row.line.value, version);
    } else if (rule && rule->max_value > rule->min_value) {
        fault = setting_checks::parameter_number_fault(row.name, *rule, row.line.value, version);
    }
    return fault.empty() && !is_inconclusive ? escape_untrusted(row.error, 200) : fault;
}

/// The last line of each parameter. Patroni repeats its command line in postgresql.conf, and that
/// takes precedence over ALTER SYSTEM.
cluster_settings::Parameters next_parameters(const ServerFiles& files) {
    cluster_settings::Parameters parameters;
    for (const FileSetting& row : files.lines) {
        const ServerSetting* setting = running_setting(files, row.name);
        if (setting == nullptr || setting->source != "command line" ||
            !contains(row.line.place, "postgresql.auto.conf")) {
            parameters[row.name] = row.line.value;
        }
    }
    for (const auto& [name, setting] : files.settings) {
        if (name == "wal_segment_size" || setting.source == "command line") {
            parameters.try_emplace(name, setting.text);
        }
    }
    return parameters;
}

}  // namespace

std::int64_t running_version(const ServerFiles& files) {
    const ServerSetting* version = running_setting(files, "server_version_num");
    return version != nullptr ? parse_integer<std::int64_t>(version->value).value_or(0) : 0;
}

std::vector<std::string> start_faults(const ServerFiles& files) {
    constexpr std::size_t k_max_faults = 5;
    if (files.lines.empty()) {
        return {};
    }
    std::vector<std::string> faults;
    std::map<std::string_view, const FileSetting*> last_lines;
    for (const FileSetting& row : files.lines) {
        last_lines[row.name] = &row;
    }
    for (const FileSetting& row : files.lines) {
        // A row without a place is a setting that was removed, and waits for a restart.
        const bool is_removed = row.line.place.empty();
        const bool is_overridden = row.error.empty() && last_lines[row.name] != &row;
        const std::string fault = is_removed || is_overridden ? "" : line_fault(files, row);
        if (!fault.empty()) {
            faults.push_back((row.name.empty() ? "" : shown_word(row.name) + " in ") +
                             escape_untrusted(row.line.place, 200) + ": " + fault);
        }
    }
    for (const auto& [name, problem] :
         cluster_settings::parameter_conflicts(next_parameters(files), running_version(files))) {
        faults.push_back(name + ": " + problem);
    }
    for (const std::string& line : files.invalid_hba_lines) {
        faults.push_back("line " + shown_word(line) +
                         " of pg_hba.conf is invalid (see pg_hba_file_rules)");
    }
    faults.resize(std::min(faults.size(), k_max_faults));
    return faults;
}

}  // namespace patroni::server_files
