#include "doctor/log_evidence.hpp"

#include "base/text.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <span>

namespace patroni::doctor {
namespace {

using Beginnings = std::span<const std::string_view>;

/// Only the postmaster and the startup process log these.
constexpr std::array<std::string_view, 7> k_of_server = {
    "starting PostgreSQL ",  "listening on ",   "database system was ", "database system is ",
    "entering standby mode", "redo starts at ", "aborting startup "};
/// A WAL receiver can fail with its first message.
constexpr std::array<std::string_view, 7> k_of_receiver = {
    "could not connect to the primary server", "streaming replication receiver ",
    "could not start WAL streaming",           "could not receive data from WAL stream",
    "terminating walreceiver due to timeout",  "highest timeline ",
    "database system identifier differs"};
constexpr std::array<std::string_view, 2> k_recovered = {"started streaming WAL",
                                                         "database system is ready to accept"};

bool begins_with(std::string_view message, Beginnings beginnings) {
    return std::ranges::any_of(beginnings,
                               [&](std::string_view one) { return message.starts_with(one); });
}

std::set<std::int64_t> server_processes(const std::vector<LogRecord>& records) {
    std::set<std::int64_t> pids;
    for (const LogRecord& record : records) {
        if (record.severity == "LOG" && record.pid != 0 &&
            begins_with(record.message, k_of_server)) {
            pids.insert(record.pid);
        }
    }
    return pids;
}

bool is_of_server(const LogRecord& record, const std::set<std::int64_t>& pids) {
    if (!record.process.empty()) {
        return record.process == "postmaster" || record.process == "startup" ||
               record.process == "walreceiver";
    }
    return pids.contains(record.pid) || begins_with(record.message, k_of_receiver);
}

/// Masks the rest of the line after `password=` and the like, because a value can contain spaces.
std::string without_secrets(std::string_view text) {
    const std::string lower = to_lower(text);
    std::size_t end = std::string::npos;
    for (const std::string_view name : {"password", "passwd", "secret", "token", "key"}) {
        for (const std::string_view sign : {"=", " = ", "': ", "\": "}) {
            const std::string before = std::string(name).append(sign);
            if (const std::size_t found = lower.find(before); found != std::string::npos) {
                end = std::min(end, found + before.size());
            }
        }
    }
    return without_userinfo(text.substr(0, end)) + (end == std::string::npos ? "" : "***");
}

std::string quoted(std::string_view file, const std::string& time, const std::string& text) {
    constexpr std::size_t k_max_text = 400;
    return escape_untrusted(file) + (time.empty() ? "" : " " + time) + ": " +
           escape_untrusted(without_secrets(text), k_max_text);
}

}  // namespace

std::string postgres_evidence(std::string_view log, std::string_view file) {
    const std::vector<LogRecord> records = read_records(log);
    const std::set<std::int64_t> pids = server_processes(records);
    for (auto record = records.rbegin(); record != records.rend(); ++record) {
        if (record->severity == "LOG" && begins_with(record->message, k_recovered)) {
            break;
        }
        if ((record->severity == "FATAL" || record->severity == "PANIC") &&
            is_of_server(*record, pids)) {
            return quoted(file, record->time,
                          record->severity + ": " + record->message +
                              (record->detail.empty() ? "" : ". " + record->detail));
        }
    }
    return {};
}

std::string patroni_evidence(std::string_view log, std::string_view file) {
    constexpr int k_max_later_records = 30;  // These are about five minutes of heartbeats.
    const auto lines = split(log, '\n');
    int later_records = 0;
    std::string_view exception;  // It is the last line of a traceback.
    for (auto line = lines.rbegin(); line != lines.rend() && later_records <= k_max_later_records;
         ++line) {
        const std::string time = time_of(*line);
        if (time.empty()) {
            exception = exception.empty() ? trim(*line) : exception;
            continue;
        }
        const std::size_t level = std::min(line->find(" ERROR: "), line->find(" CRITICAL: "));
        if (level != std::string_view::npos) {
            return quoted(file, time,
                          std::string(line->substr(level + 1)) +
                              (exception.empty() ? "" : ". " + std::string(exception)));
        }
        exception = {};
        ++later_records;
    }
    return {};
}

}  // namespace patroni::doctor
