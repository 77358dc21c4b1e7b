#pragma once

#include "monitor/cluster_watcher.hpp"

#include <patroni/types/topology.hpp>

#include <map>
#include <optional>
#include <string>

namespace follow {

/// Returns the result of the identity query that proves a server of this cluster. Empty if no
/// result does, so that each connection needs a `check_identity`.
std::string expected_identifier(patroni::ClusterWatcher& watcher, const patroni::Topology& cluster);

/// The primaries that one client may connect to without another `select`.
class ReusableAnswers {
public:
    /// `watcher` must outlive this object.
    explicit ReusableAnswers(patroni::ClusterWatcher& watcher) : watcher_(watcher) {}

    /// An earlier answer about that cluster is kept, because the client may still be using it.
    void add(const patroni::Selection& primary);
    bool concern(const patroni::Topology& cluster) const;
    /// Finds the changes that have no event, such as a new pooler or system identifier.
    bool have_changed() const;
    /// Returns false if there was none.
    bool withdraw();

private:
    struct Answer {
        std::optional<patroni::HostPort> postgres;
        std::optional<patroni::HostPort> pooler;
        std::string system_identifier;

        bool operator==(const Answer&) const = default;
    };

    std::optional<Answer> current_answer(const patroni::monitor::Name& name) const;

    patroni::ClusterWatcher& watcher_;
    std::map<patroni::monitor::Name, Answer> answers_;
};

}  // namespace follow
