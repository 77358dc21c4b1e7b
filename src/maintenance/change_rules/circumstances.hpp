// What an approval covers beside its task: the kinds of warnings, and the starts of the members.
#pragma once

#include "change_rules/warning_kinds.hpp"

#include <patroni/status.hpp>
#include <patroni/types/finding.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::change_rules {

/// A fingerprint is that of its task, followed by a short mark for each circumstance. So it also
/// approves a plan that has fewer warnings.
class Circumstances {
public:
    /// `kinds` are for the findings of Kind::plan. `members` are those that the task restarts,
    /// rebuilds or promotes.
    Circumstances(const std::vector<Finding>& findings, const WarningKinds& kinds,
                  const std::optional<ClusterStatus>& status,
                  const std::vector<std::string>& members);

    std::string marks() const;
    /// Describes a circumstance that is not among these marks; nullopt if there is none.
    std::optional<std::string> find_new(std::string_view marks) const;

private:
    void add(const Value& facts, std::string change);

    std::map<std::string, std::string> changes_;  ///< By mark: what has happened if it is new.
};

}  // namespace patroni::change_rules
