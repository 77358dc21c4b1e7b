#include "unit/directories/truth.hpp"

#include <patroni/monitor.hpp>

namespace patroni::testing::directories {
namespace {

/// For selections that may fail. A slow machine can only hide a violation.
constexpr std::chrono::milliseconds k_short_wait{40};

Result<Selection> select_primary(const Seeds& seeds, const std::string& scope,
                                 std::chrono::milliseconds wait) {
    try {
        return Monitor(seeds).select({.scope = scope}, wait);
    } catch (const Failure& failure) {
        return failure.error();
    }
}

std::string outcome_of(const Result<Selection>& selected) {
    return (selected ? "selected " + selected->member.name : to_line(selected.error())) + "\n";
}

/// The clusters of this scope that respond at an address in the directory.
std::set<std::size_t> responding_clusters(const World& world, const std::string& scope) {
    std::set<std::size_t> clusters;
    for (const auto& [id, entry] : world.directory()) {
        const auto member = world.member_at(entry.api);
        if (member && world.clusters().at(member->cluster).scope == scope) {
            clusters.insert(member->cluster);
        }
    }
    return clusters;
}

bool is_address_of(const Container& container, const HostPort& postgres, bool is_listed) {
    return postgres == container.postgres || (!is_listed && postgres == container.inner_postgres);
}

}  // namespace

Violations check_selection(const World& world, std::size_t cluster) {
    Violations violations;
    const std::string& scope = world.clusters().at(cluster).scope;
    Seeds seeds = world.seeds();
    if (responding_clusters(world, scope).size() > 1) {
        const auto selected = select_primary(seeds, scope, k_ample_time);
        if (selected || selected.error().kind != ErrorKind::config) {
            violations.emplace("select refuses a repeated scope", outcome_of(selected));
        }
    }
    for (const auto& [other, plan] : world.clusters()) {
        if (other != cluster && plan.scope == scope) {
            seeds.registrator_options.system_identifier = World::system_identifier(cluster);
        }
    }

    const auto primary = world.running_primary(cluster);
    const bool is_listed = primary && world.is_listed_alive(*primary);
    const auto selected = select_primary(seeds, scope, is_listed ? k_ample_time : k_short_wait);
    const std::string details = "c" + std::to_string(cluster) + ": " + outcome_of(selected);
    if (!selected) {
        if (is_listed) {
            violations.emplace("select finds a listed primary", details);
        }
    } else if (!primary ||
               !is_address_of(world.containers().at(*primary), selected->postgres, is_listed)) {
        violations.emplace("select returns only the real primary", details);
    }
    return violations;
}

}  // namespace patroni::testing::directories
