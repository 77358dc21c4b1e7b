#include "postmortem/log.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::postmortem {

bool Log::has_message() const {
    return std::ranges::any_of(events, [](const Event& event) { return event.kind != Kind::line; });
}

void Logs::add(const std::string& name, const Read<std::vector<Log>>& read) {
    if (read.seen() != nullptr) {
        logs.insert(logs.end(), read.seen()->begin(), read.seen()->end());
    }
    if (const auto& gap = read.gap()) {
        unread.push_back(name + ": " + gap->reason +
                         (gap->remedy.empty() ? "" : ". " + gap->remedy));
    }
}

void Logs::add(Logs more) {
    std::ranges::move(more.logs, std::back_inserter(logs));
    std::ranges::move(more.unread, std::back_inserter(unread));
}

}  // namespace patroni::postmortem
