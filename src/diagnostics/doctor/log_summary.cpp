#include "doctor/log_summary.hpp"

#include "base/text.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <utility>

namespace patroni::doctor {
namespace {

void add_line(std::string line, std::vector<std::string>& lines) {
    if (!line.empty() && std::ranges::count(lines, line) == 0) {
        lines.push_back(std::move(line));
    }
}

/// The shell drops the last line feed.
bool is_cut(const LogText& log) {
    return log.text.size() + 1 >= k_log_bytes ||
           (log.has_line_limit && std::ranges::count(log.text, '\n') + 1 >= k_log_lines);
}

/// Patroni and a standby repeat their errors within seconds. The lines of `plain` begin with a
/// time.
std::optional<Gap> short_coverage(const LogText& log, std::string_view plain) {
    constexpr std::chrono::minutes k_min_coverage{1};
    if (!is_cut(log)) {
        return std::nullopt;
    }
    std::vector<std::string> times;
    std::ranges::transform(split(plain, '\n'), std::back_inserter(times), time_of);
    std::erase(times, "");
    const auto covered = times.empty() ? std::nullopt : time_between(times.front(), times.back());
    if (!covered || *covered >= k_min_coverage) {
        return std::nullopt;
    }
    return Gap{"it is so busy that only its last " + duration_text(*covered) + " were read"};
}

}  // namespace

Read<LogSummary> summarize_postgres(const LogText& log, bool has_sessions) {
    LogSummary summary{.known = find_errors(log.text), .raw_text = log.text};
    add_line(postgres_evidence(log.text, log.name, has_sessions), summary.errors);
    add_line(postgres_context(log.text, log.name), summary.context);
    if (is_translated(log.text)) {
        return {std::move(summary), Gap{"it is translated, and only English is understood"}};
    }
    return {std::move(summary), short_coverage(log, log.text)};
}

Read<LogSummary> summarize_patroni(const LogText& log, const std::string& zone) {
    const std::string text = plain_patroni_log(log.text);
    LogSummary summary{.known = find_patroni_errors(text),
                       .repeated_error = repeated_error(text, log.name, zone),
                       .paused_since = paused_since(text)};
    for (LogError& known : summary.known) {
        known.zone = zone;
    }
    if (!summary.paused_since.empty() && !zone.empty()) {
        summary.paused_since += " " + escape_untrusted(zone, 40);
    }
    const std::string error = patroni_evidence(text, log.name, zone);
    add_line(error, summary.errors);
    // A traceback ends with the same exception.
    if (std::string line = program_evidence(text, log.name);
        !error.ends_with(line.substr(std::min(line.find(": ") + 1, line.size())))) {
        add_line(std::move(line), summary.errors);
    }
    add_line(patroni_context(text, log.name, zone), summary.context);
    return {std::move(summary), short_coverage(log, text)};
}

Read<LogSummary> joined_logs(const Read<LogSummary>& side, const Read<LogSummary>& main) {
    if (side.seen() == nullptr) {
        return main;
    }
    const LogSummary& first = *side.seen();
    if (main.seen() == nullptr) {
        return {first, main.failure()};
    }
    LogSummary both = *main.seen();
    both.known.insert(both.known.begin(), first.known.begin(), first.known.end());
    both.errors.insert(both.errors.begin(), first.errors.begin(), first.errors.end());
    both.context.insert(both.context.begin(), first.context.begin(), first.context.end());
    return {std::move(both), main.gap()};
}

}  // namespace patroni::doctor
