// Volumes that fill up, and what keeps WAL on them.
#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "codec/pod_text.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/slot_owner.hpp"

#include <algorithm>
#include <cmath>

namespace patroni::doctor {
namespace {

/// nullptr if it is unknown.
const Volume* volume_of_wal(const HostFacts& host) {
    const std::vector<Volume>* volumes = host.volumes.seen();
    if (volumes == nullptr) {
        return nullptr;
    }
    const auto found =
        std::ranges::find_if(*volumes, [](const Volume& one) { return one.wal_bytes.has_value(); });
    return found != volumes->end() ? &*found : nullptr;
}

/// Tells when the disk of pg_wal is full, as far as that is known.
std::string disk_text(const ClusterFacts& cluster, const ServerFacts& server) {
    const Volume* volume = volume_of_wal(cluster.host(server.member));
    if (volume == nullptr) {
        return "The WAL can fill the disk, and then PostgreSQL stops";
    }
    const std::string free =
        "The disk of pg_wal has " + byte_size_text(volume->free_bytes) + " free";
    const double rate = server.wal_rate.value_or(0);
    constexpr double k_max_seconds = 30.0 * 24 * 3600;
    const double seconds =
        rate > 0 ? static_cast<double>(volume->free_bytes) / rate : k_max_seconds;
    return seconds >= k_max_seconds
               ? free
               : free + ". At the present rate it is full in about " +
                     duration_text(std::chrono::seconds(std::llround(seconds)));
}

std::string slot_effect(const ClusterFacts& cluster, const ServerFacts& server) {
    const std::string limit = server.setting("max_slot_wal_keep_size");
    return !limit.empty() && limit != "-1"
               ? "At max_slot_wal_keep_size PostgreSQL removes the WAL, and the consumer needs a "
                 "new copy"
               : disk_text(cluster, server);
}

std::string slot_remedy(const ClusterFacts& cluster, const ServerFacts& server, const Slot& slot) {
    const SlotOwner owner = owner_of(slot, cluster);
    if (owner == SlotOwner::member) {
        return "Repair the replication of the member with that slot, or remove that member";
    }
    // A list or registrator cannot tell Patroni's name of a member whose key has expired.
    const auto unnamed = std::ranges::find_if(cluster.status.members, [](const MemberHealth& one) {
        return one.error && one.patroni_name.empty();
    });
    if (!slot.is_logical && unnamed != cluster.status.members.end()) {
        return "The slot may belong to " + escape_untrusted(unnamed->name) +
               ", which does not respond. Start that member first";
    }
    const std::string name = escape_untrusted(slot.name);
    std::string start = "Start the consumer of the slot. If it is no longer needed, ";
    if (slot.is_active) {
        start = "Unless this shrinks, repair the consumer of " + name + ". ";
        start += slot.is_logical ? "It needs a heartbeat if its tables do not change. " : "";
        start += "If it is no longer needed, stop it, and ";
    }
    const std::string remove = "remove the slot from slots with patctl edit-config";
    const std::string drop =
        "run SELECT pg_drop_replication_slot('" + name + "') on " + escape_untrusted(server.member);
    if (owner == SlotOwner::permanent) {
        return start + remove;
    }
    if (owner == SlotOwner::unknown) {
        return start + remove + ". If it is not listed there, " + drop;
    }
    return start + drop;
}

/// A working consumer is also behind. A server with more writes has a higher `max_wal_size`.
bool is_far_behind(const Slot& slot, const ServerFacts& server) {
    constexpr std::uint64_t k_min_bytes = std::uint64_t{256} << 20U;
    return slot.retained_bytes >=
           slot.confirmed_bytes + std::max(k_min_bytes, server.wal.max_bytes / 4);
}

std::optional<Finding> slot_finding(const ClusterFacts& cluster, const ServerFacts& server,
                                    const Slot& slot) {
    const SlotOwner owner = owner_of(slot, cluster);
    if (owner == SlotOwner::member) {
        return std::nullopt;  // The lag or the failure of that member is the finding.
    }
    const bool is_on_leader = cluster.status.is_led_by(server.member);
    const bool is_only_here = owner == SlotOwner::user || owner == SlotOwner::nobody;
    if (!is_on_leader && !is_only_here) {
        return std::nullopt;  // It follows the slot on the leader.
    }
    Finding finding{
        .kind = "slot_keeps_wal",
        .cause = escape_untrusted(slot.description()),
        .member = server.member,
        .effect = slot.is_lost() ? "Its consumer cannot continue" : slot_effect(cluster, server),
        .remedy = slot_remedy(cluster, server, slot)};
    if (slot.is_active) {
        return is_far_behind(slot, server) ? std::optional(as_risk(finding)) : std::nullopt;
    }
    if (slot.is_neglected()) {
        return finding;
    }
    // Patroni itself drops the slot of a removed member.
    const bool may_grow = slot.is_logical || owner != SlotOwner::nobody;
    if (may_grow && slot.retained_bytes > 0) {
        finding.severity.reset();
        return finding;
    }
    return std::nullopt;
}

void add_slots(const ClusterFacts& cluster, const ServerFacts& server,
               std::vector<Finding>& findings) {
    if (server.slots.seen() == nullptr) {
        return;
    }
    for (const Slot& slot : *server.slots.seen()) {
        if (auto finding = slot_finding(cluster, server, slot)) {
            findings.push_back(*std::move(finding));
        }
    }
}

/// Returns the setting with the name of the program. Arguments and variables can contain passwords.
std::string archiver_text(const std::string& command) {
    const std::string program = command.substr(0, command.find(' '));
    if (command.empty()) {
        return "archive_library";
    }
    if (contains(program, "=")) {
        return "archive_command";
    }
    return "archive_command (" + escape_untrusted(program) + ")";
}

void add_archiver(const ClusterFacts& cluster, const ServerFacts& server,
                  std::vector<Finding>& findings) {
    const Archiver archiver = server.archiver.value_or(Archiver());
    const bool is_logged =
        std::ranges::any_of(cluster.log_of(server.member), [&](const LogError& error) {
            return error.known->area == LogArea::archive &&
                   is_recent(error, server, postgres::k_max_archive_wait);
        });
    const bool is_stuck = archiver.is_stuck() || (archiver.waiting_files > 1 && is_logged);
    if (!archiver.is_failing && !is_stuck) {
        return;
    }
    Finding finding{.kind = "archiving_fails",
                    .cause = "cannot archive WAL: " + archiver_text(archiver.command),
                    .member = server.member,
                    .effect = "Backups are incomplete. " + disk_text(cluster, server),
                    .remedy = "Correct archive_command or its target"};
    if (archiver.is_failing) {
        finding.evidence =
            escape_untrusted(archiver.failed_file + " failed at " + archiver.failed_at + ", ");
    }
    finding.evidence += std::to_string(archiver.waiting_files) + " files wait";
    const LogSummary* log = cluster.postgres_log(server.member);
    const bool has_output = log != nullptr && !log->command_output.empty();
    if (has_output) {
        add_evidence_line(log->command_output, finding);
    }
    const std::string host = "the host of " + escape_untrusted(server.member);
    if (archiver.is_failing || is_logged) {
        finding.cause += " fails";
        if (!has_output) {
            finding.remedy += ". The PostgreSQL log on " + host + " has the error of the command";
        }
    } else if (archiver.command.empty()) {
        finding.cause += " is hung, or neither it nor archive_command is set";
    } else {
        finding.cause += log != nullptr ? " is hung" : " is hung, or cannot be started";
        finding.remedy = "On " + host +
                         ", end the process of that command, which runs below the archiver. "
                         "PostgreSQL then tries again. Check its target, and give it a timeout";
    }
    findings.push_back(std::move(finding));
}

/// One reason for which a server keeps WAL.
struct KeptWal {
    std::uint64_t bytes = 0;
    std::string keeper;
    std::string remedy;
};

/// They keep the same files, so space is freed only if each large one ends.
std::vector<KeptWal> kept_wal(const ClusterFacts& cluster, const ServerFacts& server) {
    const std::string keep_setting =
        server.version >= 130000 ? "wal_keep_size" : "wal_keep_segments";
    std::vector<KeptWal> reasons = {{server.wal.kept_bytes, keep_setting,
                                     "Lower " + keep_setting + " with patctl edit-config"}};
    if (server.archiver) {
        const auto files = static_cast<std::uint64_t>(server.archiver->waiting_files);
        reasons.push_back({files * server.wal.segment_bytes, "the archiver",
                           "Correct archive_command or its target"});
    }
    if (server.replay) {
        reasons.push_back(
            {server.replay->waiting_bytes, "the pending replay", "Let the replay continue"});
    }
    if (server.slots.seen() != nullptr) {
        for (const Slot& slot : *server.slots.seen()) {
            reasons.push_back({slot.retained_bytes, "the slot " + escape_untrusted(slot.name),
                               slot_remedy(cluster, server, slot)});
        }
    }
    return reasons;
}

void explain_large_wal(const ClusterFacts& cluster, std::uint64_t wal_bytes, Finding& finding) {
    finding.evidence += ", and pg_wal has " + byte_size_text(wal_bytes);
    const ServerFacts* server = cluster.server(finding.member);
    if (server == nullptr || server->wal.segment_bytes == 0) {
        finding.remedy +=
            ". With a login to the running PostgreSQL, doctor shows what keeps the WAL";
        return;
    }
    std::string remedies;
    for (const KeptWal& kept : kept_wal(cluster, *server)) {
        if (kept.bytes >= wal_bytes / 2) {
            add_evidence_line(
                kept.keeper + " keeps " + byte_size_text(std::min(kept.bytes, wal_bytes)), finding);
            remedies += kept.remedy + ". ";
        }
    }
    if (remedies.empty()) {
        add_evidence_line("max_wal_size is " + byte_size_text(server->wal.max_bytes), finding);
        finding.remedy += ". Lower values of max_wal_size and min_wal_size free space only slowly";
    } else {
        finding.remedy = remedies + "The next CHECKPOINT then removes or reuses that WAL";
    }
}

/// The limits are 10 % and 5 %, but 200 GB and 50 GB on a large volume.
void add_volume(const ClusterFacts& cluster, const HostFacts& host, const Volume& volume,
                std::vector<Finding>& findings) {
    constexpr std::uint64_t k_gigabyte = std::uint64_t{1} << 30U;
    const bool is_filling = volume.free_bytes < std::min(volume.bytes / 10, 200 * k_gigabyte);
    const bool is_urgent = volume.free_bytes < std::min(volume.bytes / 20, 50 * k_gigabyte);
    // Only then can it be the cause of another failure.
    const bool is_full = volume.free_bytes < std::min(volume.bytes / 20, k_gigabyte);
    if (!is_filling) {
        return;
    }
    Finding finding{.kind = is_full ? "disk_full" : "disk_almost_full",
                    .cause = "has only " + byte_size_text(volume.free_bytes) +
                             " free on the disk of " + joined(volume.contents, " and "),
                    .severity = is_full ? Severity::critical : Severity::warning,
                    .member = host.member,
                    .evidence = "the volume " + shown_word(volume.mount_point) + " has a size of " +
                                byte_size_text(volume.bytes),
                    .effect = volume.wal_bytes ? "PostgreSQL stops when the disk is full"
                                               : "Writes fail when the disk is full",
                    .remedy = "On the host of " + escape_untrusted(host.member) +
                              ", enlarge that volume, or remove files that are not PostgreSQL's"};
    if (host.is_pod) {
        finding.remedy = codec::k_enlarge_volume;
    }
    if (volume.wal_bytes) {
        const bool is_wal_large = *volume.wal_bytes >= volume.bytes / 5;
        if (is_wal_large) {
            explain_large_wal(cluster, *volume.wal_bytes, finding);
        }
        finding.remedy += ". Never delete files in pg_wal";
    }
    findings.push_back(is_urgent ? finding : as_risk(finding));
}

}  // namespace

std::vector<Finding> disk_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const HostFacts& host : cluster.hosts) {
        if (host.volumes.seen() == nullptr) {
            continue;
        }
        for (const Volume& volume : *host.volumes.seen()) {
            add_volume(cluster, host, volume, findings);
        }
    }
    for (const ServerFacts& server : cluster.servers) {
        add_archiver(cluster, server, findings);
        add_slots(cluster, server, findings);
    }
    return findings;
}

}  // namespace patroni::doctor
