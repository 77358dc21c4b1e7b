#include "check.hpp"
#include "postmortem/incidents.hpp"
#include "postmortem/log_scanner.hpp"

#include <algorithm>

using namespace patroni;

namespace {

std::vector<postmortem::Log> scan(std::string_view log, std::size_t piece) {
    postmortem::LogScanner scanner({"log"});
    for (; !log.empty(); log.remove_prefix(std::min(piece, log.size()))) {
        scanner.add(log.substr(0, piece));
    }
    const auto read = scanner.finish();
    return read.seen() != nullptr ? *read.seen() : std::vector<postmortem::Log>();
}

std::size_t events_in(const std::vector<postmortem::Log>& logs) {
    std::size_t count = 0;
    for (const postmortem::Log& log : logs) {
        count += log.events.size();
    }
    return count;
}

bool is_printable(const std::string& text) {
    return std::ranges::none_of(text, [](char c) { return c >= 0 && c < ' '; });
}

}  // namespace

/// A form feed separates the logs of two members.
int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text = fuzz::text(data, size);
    const std::size_t middle = std::min(text.find('\f'), text.size());
    std::vector<postmortem::Log> all;
    for (const auto& [member, part] :
         {std::pair("db1", text.substr(0, middle)), {"db2", text.substr(middle)}}) {
        const auto whole = scan(part, size + 1);
        fuzz::check(whole.empty() || events_in(scan(part, 7)) == events_in(whole),
                    "pieces give the same events");
        for (postmortem::Log log : whole) {
            log.member = member;
            all.push_back(std::move(log));
        }
    }
    const auto report = postmortem::find_incidents(all);
    if (!report) {
        return 0;
    }
    for (const Incident& incident : report->incidents) {
        fuzz::check(is_printable(incident.explanation + incident.data), "sentences are escaped");
        fuzz::check(!incident.new_leader || incident.new_leader != incident.old_leader,
                    "a new leader is another member");
    }
    return 0;
}
