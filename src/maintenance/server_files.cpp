#include "maintenance/server_files.hpp"

#include "base/text.hpp"
#include "codec/parameter_conflicts.hpp"
#include "codec/parameter_values.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace patroni::maintenance {
namespace {

const postgres::ServerSetting* running_setting(const postgres::ServerFiles& files,
                                               std::string_view name) {
    const auto found = files.settings.find(name);
    return found == files.settings.end() ? nullptr : &found->second;
}

std::int64_t running_version(const postgres::ServerFiles& files) {
    const postgres::ServerSetting* version = running_setting(files, "server_version_num");
    return version != nullptr ? parse_integer<std::int64_t>(version->value).value_or(0) : 0;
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
std::string line_fault(const postgres::ServerFiles& files, const postgres::FileSetting& row) {
    const postgres::ServerSetting* setting = running_setting(files, row.name);
    // A valid value that waits for a restart has the same error as an invalid one.
    const bool is_inconclusive =
        has_harmless_errors(row.name) || (setting != nullptr && setting->is_pending);
    // A session does not check the values that only new sessions get.
    const bool is_unchecked = setting != nullptr && setting->context.ends_with("backend");
    if (row.error.empty() && !is_unchecked) {
        return {};
    }
    const std::int64_t version = running_version(files);
    const auto rule = codec::postgres_setting_rule(row.name, version);
    std::string fault;
    if (rule && rule->type == codec::SettingType::any) {
        fault = codec::parameter_text_fault(row.name, row.line.value, version);
    } else if (rule && rule->max_value > rule->min_value) {
        fault = codec::parameter_number_fault(row.name, *rule, row.line.value, version);
    }
    return fault.empty() && !is_inconclusive ? escape_untrusted(row.error, 200) : fault;
}

/// The last line of each parameter. Patroni repeats its command line in postgresql.conf, and that
/// takes precedence over ALTER SYSTEM.
codec::Parameters next_parameters(const postgres::ServerFiles& files) {
    codec::Parameters parameters;
    for (const postgres::FileSetting& row : files.lines) {
        const postgres::ServerSetting* setting = running_setting(files, row.name);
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

struct FileCheck {
    std::string fault;  ///< Names the members that would not start, and why; empty: none.
    std::vector<std::string> warnings;  ///< About members that could not be queried.
};

FileCheck read_files(const ClusterStatus& now, const std::vector<std::string>& names,
                     const config::Environment& environment) {
    FileCheck check;
    std::map<std::string, std::vector<std::string>> members_by_faults;
    std::vector<std::string> unchecked;
    std::string error;
    for (const MemberHealth& member : now.members) {
        // pg_file_settings exists since 9.5.
        if (std::ranges::count(names, member.name) == 0 || member.state != "running" ||
            member.error || member.server_version.value_or(90500) < 90500) {
            continue;
        }
        const auto files = postgres::server_files(member.postgres, environment);
        if (!files) {
            unchecked.push_back(shown_word(member.name));
            error = files.error().message;
            continue;
        }
        // pg_hba_file_rules exists since 10.
        if (!files->hba_error.empty() && running_version(*files) >= 100000) {
            check.warnings.push_back("pg_hba.conf of " + shown_word(member.name) +
                                     " was not checked: " + files->hba_error);
        }
        if (const auto faults = start_faults(*files); !faults.empty()) {
            members_by_faults[joined(faults, "; ")].push_back(shown_word(member.name));
        }
    }
    check.fault = joined(members_by_faults, ". ", [](const auto& entry) {
        return "PostgreSQL on " + joined(entry.second) + " would not start again: " + entry.first;
    });
    if (!unchecked.empty()) {
        check.warnings.push_back("the configuration files of " + joined(unchecked) +
                                 " were not checked: " + error);
    }
    return check;
}

std::vector<std::string> restarted_members(const OperationPlan& plan, const ClusterStatus& now) {
    std::vector<std::string> names;
    if (plan.leader_request && now.leader() != nullptr) {
        names.push_back(now.leader()->name);
    }
    if (std::holds_alternative<RestartMembers>(plan.action)) {
        for (const auto& request : plan.requests) {
            names.push_back(request.member);
        }
    }
    return names;
}

}  // namespace

std::vector<std::string> start_faults(const postgres::ServerFiles& files) {
    constexpr std::size_t k_max_faults = 5;
    if (files.lines.empty()) {
        return {};
    }
    std::vector<std::string> faults;
    std::map<std::string_view, const postgres::FileSetting*> last_lines;
    for (const postgres::FileSetting& row : files.lines) {
        last_lines[row.name] = &row;
    }
    for (const postgres::FileSetting& row : files.lines) {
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
         codec::parameter_conflicts(next_parameters(files), running_version(files))) {
        faults.push_back(name + ": " + problem);
    }
    for (const std::string& line : files.invalid_hba_lines) {
        faults.push_back("line " + shown_word(line) +
                         " of pg_hba.conf is invalid (see pg_hba_file_rules)");
    }
    faults.resize(std::min(faults.size(), k_max_faults));
    return faults;
}

std::vector<Finding> check_files_of(const std::vector<std::string>& members,
                                    const ClusterStatus& now,
                                    const config::Environment& environment, bool anyway) {
    FileCheck check = read_files(now, members, environment);
    if (!check.fault.empty() && !anyway) {
        return {{.kind = Finding::Kind::server_files,
                 .severity = Finding::Severity::refusal,
                 .message = check.fault + ". Correct the configuration first"}};
    }
    if (!check.fault.empty()) {
        check.warnings.push_back(std::move(check.fault));
    }
    std::vector<Finding> findings;
    for (std::string& warning : check.warnings) {
        findings.push_back({.kind = Finding::Kind::server_files, .message = std::move(warning)});
    }
    return findings;
}

std::vector<Finding> check_files_before(const OperationPlan& plan, const ClusterStatus& now,
                                        const config::Environment& environment, bool anyway) {
    return check_files_of(restarted_members(plan, now), now, environment,
                          anyway || std::holds_alternative<FailOver>(plan.action));
}

void check_files_after(const ClusterStatus& now, const config::Environment& environment,
                       ChangeReport& report) {
    std::vector<std::string> names;
    for (const MemberHealth& member : now.members) {
        names.push_back(member.name);
    }
    FileCheck check = read_files(now, names, environment);
    for (std::string& warning : check.warnings) {
        report.warnings.push_back(
            {.kind = Finding::Kind::server_files, .message = std::move(warning)});
    }
    if (!check.fault.empty()) {
        report.problem = {.kind = Finding::Kind::server_files,
                          .message = check.fault +
                                     ". The change was made. Correct the configuration before any "
                                     "restart or switchover"};
    }
}

}  // namespace patroni::maintenance
