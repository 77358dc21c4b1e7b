#include "change_steps/server_files.hpp"

#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_steps/findings.hpp"
#include "codec/leader_change.hpp"
#include "doctor/change_risks.hpp"
#include "doctor/server_reader.hpp"
#include "postgres/server_login.hpp"
#include "server_files/start_faults.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

namespace patroni::change_steps {
namespace {

struct FileCheck {
    std::string fault;          ///< Names the members that would not start, and why; empty: none.
    std::vector<Finding> gaps;  ///< About members that could not be queried.
};

FileCheck read_files(const ClusterStatus& now, const std::vector<std::string>& names,
                     const ServerLogin& login) {
    FileCheck check;
    // The user has not asked for the login of Patroni's file, so its failure is no surprise.
    const auto add_gap = [&](std::string message) {
        check.gaps.push_back(
            {.kind = Finding::Kind::server_files,
             .severity = login.is_configured ? Finding::Severity::note : Finding::Severity::warning,
             .message = std::move(message)});
    };
    std::map<std::string, std::vector<std::string>> members_by_faults;
    std::vector<std::string> unchecked;
    std::string error;
    for (const MemberHealth& member : now.members) {
        // pg_file_settings exists since 9.5.
        if (std::ranges::count(names, member.name) == 0 || member.state != "running" ||
            member.error || member.server_version.value_or(90500) < 90500) {
            continue;
        }
        if (!member.postgres) {
            unchecked.push_back(shown_word(member.name));
            error = "the source has no address of PostgreSQL";
            continue;
        }
        const auto files = server_files::server_files(*member.postgres, login);
        if (!files) {
            unchecked.push_back(shown_word(member.name));
            error = server_files::without_password(files.error().message,
                                                   postgres::password_in(login.parameters));
            continue;
        }
        // pg_hba_file_rules exists since 10.
        if (!files->hba_error.empty() && server_files::running_version(*files) >= 100000) {
            add_gap("pg_hba.conf of " + shown_word(member.name) +
                    " was not checked: " + files->hba_error);
        }
        if (const auto faults = server_files::start_faults(*files); !faults.empty()) {
            members_by_faults[joined(faults, "; ")].push_back(shown_word(member.name));
        }
    }
    check.fault = joined(members_by_faults, ". ", [](const auto& entry) {
        return "PostgreSQL on " + joined(entry.second) + " would not start again: " + entry.first;
    });
    if (!unchecked.empty()) {
        add_gap("the configuration files of " + joined(unchecked) + " were not checked: " + error);
    }
    return check;
}

std::vector<std::string> restarted_members(const OperationPlan& plan, const ClusterStatus& now) {
    std::vector<std::string> names;
    if (codec::changes_leader(plan) && now.leader() != nullptr) {
        names.push_back(now.leader()->name);
    }
    if (std::holds_alternative<RestartMembers>(plan.action)) {
        for (const auto& request : plan.requests) {
            names.push_back(request.member);
        }
    }
    return names;
}

Finding warning_of(const DoctorFinding& risk) {
    return {.kind = Finding::Kind::risk,
            .member = risk.member,
            .message = shown_word(risk.member) + " " + risk.cause +
                       (risk.evidence.empty() ? "" : ": " + risk.evidence) + ". " + risk.effect +
                       ". " + risk.remedy,
            .risk = risk.kind};
}

std::vector<Finding> check_servers(const doctor::AffectedMembers& members, const ClusterStatus& now,
                                   const Value& config, const ServerLogin& login, bool anyway) {
    FileCheck check = login.is_possible() ? read_files(now, members.restarted, login) : FileCheck();
    if (!check.fault.empty() && !anyway) {
        return {{.kind = Finding::Kind::server_files,
                 .severity = Finding::Severity::refusal,
                 .message = check.fault + ". Correct the configuration first"}};
    }
    std::vector<Finding> findings = std::move(check.gaps);
    if (!check.fault.empty()) {
        findings.push_back(
            {.kind = Finding::Kind::server_files, .message = std::move(check.fault)});
    }
    if (!login.is_possible() && !members.restarted.empty()) {
        findings.push_back(make_note(
            Finding::Kind::not_checked, "",
            "not checked without a login (PGUSER): whether PostgreSQL would start again"));
    }
    for (const DoctorFinding& risk : doctor::change_risks(now, members, config, login)) {
        findings.push_back(warning_of(risk));
    }
    return findings;
}

}  // namespace

std::vector<Finding> check_files_of(const std::vector<std::string>& members,
                                    const ClusterStatus& now, const ServerLogin& login,
                                    bool anyway) {
    return check_servers({members}, now, Value(), login, anyway);
}

std::vector<Finding> check_files_before(const OperationPlan& plan, const ClusterStatus& now,
                                        const ServerLogin& login, bool anyway) {
    doctor::AffectedMembers members{restarted_members(plan, now)};
    if (codec::changes_leader(plan)) {
        const auto candidate = change_rules::candidate_of(plan);
        members.promoted = candidate ? now.find(*candidate) : now.heir();
    }
    return check_servers(members, now, plan.seen.config, login,
                         anyway || std::holds_alternative<Failover>(plan.action));
}

void check_files_after(const ClusterStatus& now, const ServerLogin& login, ChangeReport& report) {
    std::vector<std::string> names;
    for (const MemberHealth& member : now.members) {
        names.push_back(member.name);
    }
    FileCheck check = read_files(now, names, login);
    std::ranges::copy_if(check.gaps, std::back_inserter(report.warnings), [](const Finding& gap) {
        return gap.severity != Finding::Severity::note;
    });
    if (!check.fault.empty()) {
        report.problem = {.kind = Finding::Kind::server_files,
                          .message = check.fault +
                                     ". The change was made. Correct the configuration before any "
                                     "restart or switchover"};
    }
}

}  // namespace patroni::change_steps
