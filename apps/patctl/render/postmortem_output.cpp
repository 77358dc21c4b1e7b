#include "base/text.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/table.hpp"
#include "patctl/render/words.hpp"
#include "postmortem/postmortem.hpp"

#include <algorithm>
#include <utility>

namespace patctl::render {
namespace {

using patroni::Incident;
using patroni::PostmortemReport;
using patroni::shown_word;
using Lines = std::vector<std::string>;

std::string date_and_time(patroni::WallTime time, const PostmortemReport& report) {
    return patroni::to_iso(time).substr(0, 19).replace(10, 1, " ") + (report.is_utc ? " UTC" : "");
}

std::string tenths(std::chrono::milliseconds time) {
    const auto count = (time.count() + 50) / 100;
    return std::to_string(count / 10) + "." + std::to_string(count % 10);
}

std::string length_text(std::chrono::milliseconds time) {
    return time < std::chrono::minutes(10) ? tenths(time) + " s" : patroni::duration_text(time);
}

std::string title_of(const Incident& incident) {
    std::string text = incident.summary;
    if (!incident.writes_down) {
        text += ", time without writes unknown";
    } else if (!incident.has_ended) {
        text += ", still no primary " + length_text(*incident.writes_down) + " later";
    } else if (incident.writes_down->count() > 0) {
        text += ", no writes for " + std::string(incident.is_estimate ? "at most " : "") +
                length_text(*incident.writes_down);
    }
    if (incident.two_primaries > std::chrono::milliseconds(0)) {
        text += ", two primaries for " + length_text(*incident.two_primaries);
    }
    if (incident.wal_discarded == true) {
        text += ", WAL discarded";
    }
    return text;
}

Lines cells_of(const Incident::Step& step) {
    return {patroni::to_iso(step.time).substr(11, 8), shown_word(step.member), step.text,
            patroni::escape_untrusted(step.file.substr(step.file.rfind('/') + 1)) +
                (step.line == 0 ? "" : ":" + std::to_string(step.line))};
}

std::string scope_line(const PostmortemReport& report) {
    if (!report.covered) {
        return std::string("No log had a message of Patroni or PostgreSQL. ") +
               (report.unread.empty() ? "Only English ones are understood."
                                      : "Some logs were not read.");
    }
    const std::string logs = patroni::joined(report.members, ", ", &shown_word) + ", from " +
                             date_and_time(report.covered->begins, report) + " to " +
                             date_and_time(report.covered->ends, report) + ".";
    if (!report.incidents.empty()) {
        return "Logs: " + logs;
    }
    if (report.missing.empty() && report.unread.empty()) {
        return "No incident was found in the logs of " + logs;
    }
    return "It is unknown whether there was an incident. These logs show none, but they are "
           "incomplete: " +
           logs;
}

/// What was read, and what was not.
Lines closing_lines(const PostmortemReport& report) {
    Lines lines = report.notes;
    lines.insert(lines.begin(), scope_line(report));
    if (!report.is_utc) {
        lines.emplace_back("The time zone of a log is unknown, so times can be local.");
    }
    for (const std::string& sentence : report.missing) {
        lines.push_back("Missing: " + sentence);
    }
    for (const std::string& reason : report.unread) {
        lines.push_back("Not read: " + reason);
    }
    return lines;
}

std::string timeline_text(const Incident& incident) {
    std::size_t member_width = 0;
    std::size_t text_width = 0;
    for (const auto& step : incident.timeline) {
        member_width = std::max(member_width, shown_word(step.member).size());
        text_width = std::max(text_width, step.text.size());
    }
    std::string text;
    for (const auto& step : incident.timeline) {
        Lines cells = cells_of(step);
        cells[1].resize(member_width, ' ');
        cells[2].resize(text_width, ' ');
        text += "  " + patroni::joined(cells, "  ") + "\n";
    }
    return text.empty() ? text : "\n" + text;
}

std::string as_pretty(const PostmortemReport& report) {
    std::string text;
    for (const Incident& incident : report.incidents) {
        text += date_and_time(incident.began, report) + "  " + title_of(incident) + "\n";
        if (!incident.missing.empty()) {
            text += "Missing: " + patroni::joined(incident.missing, " ") + "\n";
        }
        text += "Cause: " + incident.explanation + "\nData:  " + incident.data + "\n" +
                timeline_text(incident) + (incident.prevention.empty() ? "" : "\n");
        for (const std::string& measure : incident.prevention) {
            text += "-> " + measure + "\n";
        }
        text += "\n";
    }
    return text + patroni::joined(closing_lines(report), "\n") + "\n";
}

std::string as_tsv(const PostmortemReport& report) {
    const auto seconds = [](const auto& time) { return time ? tenths(*time) : ""; };
    std::string text = tsv_line({"began", "cause", "other_causes", "old_leader", "new_leader",
                                 "writes_down_seconds", "two_primaries_seconds", "wal_discarded"});
    for (const Incident& one : report.incidents) {
        text +=
            tsv_line({patroni::to_iso(one.began), one.cause, patroni::joined(one.other_causes, ","),
                      one.old_leader.value_or(""), one.new_leader.value_or(""),
                      seconds(one.writes_down), seconds(one.two_primaries),
                      !one.wal_discarded   ? ""
                      : *one.wal_discarded ? "true"
                                           : "false"});
    }
    return text;
}

/// Names are from servers, and must not become links or HTML in a ticket.
std::string as_text(const std::string& text) {
    std::string escaped;
    for (const char c : text) {
        escaped +=
            patroni::contains("\\`*_[]<>|&!#~", {&c, 1}) ? std::string{'\\', c} : std::string(1, c);
    }
    return escaped;
}

}  // namespace

std::string postmortem_text(const PostmortemReport& report, Format format) {
    if (is_document(format)) {
        return document_text(patroni::postmortem::postmortem_document(report), format);
    }
    return format == Format::pretty ? as_pretty(report) : as_tsv(report);
}

std::string postmortem_markdown(const PostmortemReport& report) {
    std::string text;
    for (const Incident& incident : report.incidents) {
        text += "## " + date_and_time(incident.began, report) + ": " + as_text(title_of(incident)) +
                "\n\n";
        if (!incident.missing.empty()) {
            text += "- **Missing:** " + as_text(patroni::joined(incident.missing, " ")) + "\n";
        }
        text += "- **Cause:** " + as_text(incident.explanation) + "\n- **Data:** " +
                as_text(incident.data) + "\n";
        for (const std::string& measure : incident.prevention) {
            text += "- **Prevention:** " + as_text(measure) + "\n";
        }
        text += incident.timeline.empty()
                    ? ""
                    : "\n| time | member | event | log |\n|---|---|---|---|\n";
        for (const auto& step : incident.timeline) {
            text += "| " + patroni::joined(cells_of(step), " | ", &as_text) + " |\n";
        }
        text += "\n";
    }
    return text + patroni::joined(closing_lines(report), "\n\n", &as_text) + "\n";
}

}  // namespace patctl::render
