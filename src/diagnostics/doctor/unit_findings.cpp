// Why a Patroni is not running, as far as systemd knows.
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_commands.hpp"

#include <chrono>

namespace patroni::doctor {
namespace {

/// An older boot explains no present failure.
constexpr std::chrono::hours k_recent_boot{1};

/// See "Result" in systemd.exec(5).
std::string failure_of(const Unit& unit) {
    if (unit.result == "timeout") {
        return "ran into its timeout, so systemd killed Patroni";
    }
    if (unit.result == "oom-kill") {
        return "failed, because the kernel killed one of its processes for lack of memory";
    }
    if (unit.result == "signal" || unit.result == "core-dump") {
        return "failed, because Patroni was killed by signal " + shown_word(unit.status);
    }
    if (unit.result == "exit-code" && unit.status == "203") {
        return "failed, because systemd could not run the program in its ExecStart";
    }
    if (unit.result == "exit-code") {
        return "failed with exit code " + shown_word(unit.status);
    }
    if (unit.result == "start-limit-hit") {
        return "was started too often, so systemd gave up";
    }
    return "failed (" + shown_word(unit.result) + ")";
}

std::string end_of(const Unit& unit) {
    if (unit.result != "success") {
        return failure_of(unit);
    }
    if (unit.file_state == "masked") {
        return "is masked";
    }
    if (unit.state != "inactive") {
        return "is " + shown_word(unit.state);
    }
    return unit.file_state == "disabled" ? "is stopped, and is not enabled for the boot"
                                         : "is stopped";
}

}  // namespace

std::string unit_state(const HostFacts& host) {
    const Unit* unit = host.unit();
    return unit != nullptr ? "its unit " + shown_word(unit->name) + " " + end_of(*unit) : "";
}

std::vector<std::string> systemd_evidence(const ClusterFacts& cluster, const HostFacts& host) {
    std::vector<std::string> lines;
    const Systemd* systemd = host.systemd.seen();
    if (systemd == nullptr) {
        return lines;
    }
    if (systemd->unit && !systemd->unit->ended_at.empty() && cluster.lacks_patroni(host)) {
        lines.push_back("systemd " + systemd->unit->ended_at + ": " + unit_state(host));
    }
    if (systemd->uptime.count() > 0 && systemd->uptime < k_recent_boot) {
        lines.push_back("systemd " + systemd->booted_at + ": the host was booted");
    }
    return lines;
}

void advise_start(const HostFacts& host, Finding& finding) {
    finding.remedy = "Start Patroni on the host of " + escape_untrusted(host.member);
    const Unit* unit = host.unit();
    if (unit == nullptr) {
        finding.remedy += ". If it exits again, run it in the foreground, which shows why";
        return;
    }
    if (unit->file_state == "masked") {
        finding.remedy = "Find out why its unit was masked, and unmask it. Then start Patroni";
        return;
    }
    if (unit->result == "exit-code") {
        finding.remedy =
            "Correct the error with which Patroni has ended. Then start it on the host of " +
            escape_untrusted(host.member);
    }
    if (const std::string journal = journal_command(host); !journal.empty()) {
        finding.remedy += ". If it exits again, this shows why: " + journal;
    }
    finding.command = patroni_command(host, "start");
}

}  // namespace patroni::doctor
