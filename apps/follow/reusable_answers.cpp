#include "follow/reusable_answers.hpp"

#include "base/simulated_identifier.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace follow {
namespace {

/// nullptr if the cluster is gone, or if the Monitor refuses to select from it.
const patroni::monitor::WatchedCluster* selectable_cluster(patroni::ClusterWatcher& watcher,
                                                           const patroni::monitor::Name& name) {
    const auto found = watcher.find_cluster({.scope = name.first, .group = name.second});
    return found ? *found : nullptr;
}

}  // namespace

std::string expected_identifier(patroni::ClusterWatcher& watcher,
                                const patroni::Topology& cluster) {
    const auto* watched = selectable_cluster(watcher, {cluster.scope, cluster.group});
    const std::string identifier = watched != nullptr ? watched->system_identifier() : "";
    const auto number = patroni::parse_integer<std::uint64_t>(identifier);
    if (!number || patroni::is_simulated_identifier(identifier)) {
        return {};
    }
    return std::to_string(static_cast<std::int64_t>(*number));  // SQL shows it as a bigint.
}

void ReusableAnswers::add(const patroni::Selection& primary) {
    const patroni::Topology& cluster = *primary.topology;
    answers_.try_emplace({cluster.scope, cluster.group},
                         Answer{primary.member.postgres, primary.member.pooler,
                                expected_identifier(watcher_, cluster)});
}

bool ReusableAnswers::concern(const patroni::Topology& cluster) const {
    return answers_.contains({cluster.scope, cluster.group});
}

bool ReusableAnswers::have_changed() const {
    return std::ranges::any_of(answers_, [this](const auto& entry) {
        return current_answer(entry.first) != entry.second;
    });
}

bool ReusableAnswers::withdraw() {
    return !std::exchange(answers_, {}).empty();
}

std::optional<ReusableAnswers::Answer> ReusableAnswers::current_answer(
    const patroni::monitor::Name& name) const {
    const auto* watched = selectable_cluster(watcher_, name);
    if (watched == nullptr) {
        return std::nullopt;
    }
    const patroni::Topology& cluster = *watched->live.topology();
    const auto* primary = cluster.writable ? cluster.find(*cluster.writable) : nullptr;
    if (primary == nullptr) {
        return std::nullopt;
    }
    return Answer{primary->postgres, primary->pooler, expected_identifier(watcher_, cluster)};
}

}  // namespace follow
