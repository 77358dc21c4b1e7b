#pragma once

#include <patroni/finding.hpp>

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

namespace patroni::maintenance {

inline Finding make_refusal(Finding::Kind kind, std::string member, std::string message,
                            std::string command = {}) {
    return {kind, Finding::Severity::refusal, std::move(member), std::move(message),
            std::move(command)};
}

inline Finding make_warning(Finding::Kind kind, std::string member, std::string message) {
    return {kind, Finding::Severity::warning, std::move(member), std::move(message)};
}

inline Finding make_note(Finding::Kind kind, std::string member, std::string message) {
    return {kind, Finding::Severity::note, std::move(member), std::move(message)};
}

inline void append(std::vector<Finding>& findings, std::vector<Finding> more) {
    std::ranges::move(more, std::back_inserter(findings));
}

}  // namespace patroni::maintenance
