#include "check.hpp"
#include "postmortem/incidents.hpp"
#include "postmortem/log_scanner.hpp"

#include <algorithm>

using namespace patroni;

namespace {

Result<postmortem::Events> scan(std::string_view log, std::size_t piece) {
    postmortem::LogScanner scanner({"log"});
    for (; !log.empty(); log.remove_prefix(std::min(piece, log.size()))) {
        scanner.add(log.substr(0, piece));
    }
    return scanner.finish();
}

bool is_printable(const std::string& text) {
    return std::ranges::none_of(text, [](char c) { return c >= 0 && c < ' '; });
}

}  // namespace

/// A form feed separates the logs of two members.
int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string_view text = fuzz::text(data, size);
    const std::size_t middle = std::min(text.find('\f'), text.size());
    postmortem::Events all;
    for (const auto& [member, log] :
         {std::pair("db1", text.substr(0, middle)), {"db2", text.substr(middle)}}) {
        const auto whole = scan(log, size + 1);
        if (!whole) {
            continue;
        }
        fuzz::check(scan(log, 7).value().size() == whole->size(), "pieces give the same events");
        for (postmortem::Event event : *whole) {
            event.member = member;
            all.push_back(std::move(event));
        }
    }
    for (const Incident& incident : postmortem::find_incidents(all).incidents) {
        fuzz::check(is_printable(incident.explanation + incident.data), "sentences are escaped");
        fuzz::check(!incident.new_leader || incident.new_leader != incident.old_leader,
                    "a new leader is another member");
    }
    return 0;
}
