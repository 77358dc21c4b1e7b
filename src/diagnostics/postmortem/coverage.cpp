#include "postmortem/coverage.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <map>

namespace patroni::postmortem {
namespace {

std::string identifier_of(Program program) {
    if (program == Program::patroni) {
        return "patroni";
    }
    return program == Program::postgres ? "postgresql" : "systemd";
}

std::string clock_text(WallTime time) {
    return to_iso(time).substr(0, 19).replace(10, 1, " ");
}

/// Returns why the log of Patroni does not cover this time; empty if it does.
std::string lack_of_patroni_log(const std::string& member, Span span, const Evidence& evidence) {
    const std::string log = "log of Patroni on " + shown_word(member);
    const auto spans = evidence.coverage(member, Program::patroni);
    if (!evidence.has_log(member, Program::patroni)) {
        return "There is no " + log + ".";
    }
    if (spans.empty()) {
        return "The " + log + " has no usable lines of the level INFO.";
    }
    if (span.begin > span.end || evidence.covers(member, Program::patroni, span)) {
        return {};
    }
    const auto next = std::ranges::upper_bound(spans, span.begin, {}, &Span::begin);
    if (next == spans.begin()) {
        return "The " + log + " begins at " + clock_text(next->begin) + ".";
    }
    if (next == spans.end()) {
        return "The " + log + " ends at " + clock_text(spans.back().end) + ".";
    }
    return "The " + log + " has no lines from " + clock_text(next[-1].end) + " to " +
           clock_text(next->begin) + ".";
}

/// PostgreSQL can be silent for any time, so only a missing or replaced log counts.
void add_lacks(const std::string& member, Span span, const Evidence& evidence,
               std::vector<std::string>& sentences) {
    const bool has_postgres = evidence.has_log(member, Program::postgres);
    if (!has_postgres && !evidence.has_log(member, Program::patroni)) {
        sentences.push_back("There is no log of " + shown_word(member) + ".");
        return;
    }
    if (std::string lack = lack_of_patroni_log(member, span, evidence); !lack.empty()) {
        sentences.push_back(std::move(lack));
    }
    if (!has_postgres) {
        sentences.push_back("There is no log of PostgreSQL on " + shown_word(member) + ".");
    }
    const Event* copied =
        evidence.last({Kind::copied, Kind::rewound}, {.begin = span.begin}, of(member));
    const auto postgres = evidence.coverage(member, Program::postgres);
    if (copied != nullptr && !postgres.empty() &&
        postgres.front().begin >= copied->time - k_slack) {
        sentences.push_back("The log of PostgreSQL on " + shown_word(member) + " begins at " +
                            clock_text(postgres.front().begin) + ", when its data was replaced.");
    }
}

/// The old leader logs its stop or its next start. After a rotation, that can be in another file.
bool lacks_postgres_lines(const std::string& leader, Span away, const Evidence& evidence) {
    return std::ranges::none_of(evidence.coverage(leader, Program::postgres), [&](const Span& log) {
        return log.begin <= away.end && away.begin <= log.end;
    });
}

}  // namespace

std::vector<LogCoverage> coverage_of(const Evidence& evidence) {
    std::map<std::pair<std::string, Program>, LogCoverage> entries;
    for (std::size_t i = 0; i < evidence.logs().size(); ++i) {
        const Log& log = evidence.logs()[i];
        if (log.program == Program::other) {
            continue;
        }
        LogCoverage& entry = entries
                                 .try_emplace({log.member, log.program},
                                              LogCoverage{log.member, identifier_of(log.program)})
                                 .first->second;
        if (log.program == Program::patroni && evidence.span_of(i) && entry.level != "INFO") {
            entry.level = log.has_info ? "INFO" : "WARNING";
        }
        if (const auto& span = evidence.span_of(i)) {
            const ValidityPeriod earlier =
                entry.period.value_or(ValidityPeriod{span->begin, span->end});
            entry.period = {std::min(earlier.begins, span->begin),
                            std::max(earlier.ends, span->end)};
        }
        entry.lines_not_understood += log.lines_not_understood;
    }
    std::vector<LogCoverage> coverage;
    for (auto& [key, entry] : entries) {
        coverage.push_back(std::move(entry));
    }
    return coverage;
}

std::vector<std::string> missing_logs(const Evidence& evidence, Span period) {
    const Span span{period.begin + k_usual_ttl, period.end - k_usual_ttl};
    std::vector<std::string> sentences;
    for (const std::string& member : evidence.known_members()) {
        const auto silence = evidence.silence_of(member, span);
        if (silence && evidence.covers(member, Program::patroni, span)) {
            sentences.push_back("The log of Patroni on " + shown_word(member) +
                                " has no heartbeat from " + clock_text(silence->begin) + " to " +
                                clock_text(silence->end) + ".");
        }
        add_lacks(member, span, evidence, sentences);
    }
    if (std::ranges::all_of(evidence.events(),
                            [](const Event& event) { return event.holder().empty(); })) {
        sentences.emplace_back("No heartbeat names the leader.");
    }
    return sentences;
}

std::vector<std::string> missing_logs_at(const Evidence& evidence, WallTime time) {
    std::vector<std::string> sentences;
    for (const std::string& member : evidence.known_members()) {
        add_lacks(member, {time, time}, evidence, sentences);
    }
    return sentences;
}

std::vector<std::string> missing_logs(const Course& course) {
    const Outage& outage = course.outage;
    const WallTime failure = outage.first_sign->time;
    const Span down{failure, std::max(failure, outage.takeover ? course.span.end : failure)};
    const Span away{course.span.begin, course.rejoin != nullptr ? course.rejoin->time : down.end};
    std::vector<std::string> sentences;
    if (outage.leader.empty()) {
        sentences.emplace_back("No log shows the leader before this incident.");
    } else {
        add_lacks(outage.leader, away, course.evidence, sentences);
    }
    if (sentences.empty() && lacks_postgres_lines(outage.leader, away, course.evidence)) {
        sentences.push_back("The log of PostgreSQL on " + shown_word(outage.leader) +
                            " has no lines of this time.");
    }
    for (const std::string& member : course.evidence.known_members()) {
        if (member != outage.leader) {
            add_lacks(member, down, course.evidence, sentences);
        }
    }
    if (course.evidence.known_members().size() < 2) {
        sentences.emplace_back("No other member has a log.");
    }
    if (course.evidence.was_paused(away)) {
        sentences.emplace_back(
            "The cluster was paused, and no log shows what was done by hand, such as a pg_rewind.");
    }
    return sentences;
}

}  // namespace patroni::postmortem
