#include "unit/directories/truth.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>

namespace patroni::testing::directories {
namespace {

class ReportCheck {
public:
    ReportCheck(const World& world, const Observation& seen) : world_(world), seen_(seen) {}

    Violations run() {
        check_clusters();
        for (const Row& row : seen_.rows) {
            check_row(row);
        }
        for (const auto& [member, container] : world_.containers()) {
            check_shown_once(member);
            if (!seen_.evidence.last.contains(member)) {
                continue;
            }
            if (!container.is_alive) {
                check_known_dead(member);
            } else if (seen_.evidence.last.at(member).api == container.registration.api) {
                check_known_alive(member);
            }
        }
        for (const auto& [id, entry] : world_.directory()) {
            const Container& container = world_.containers().at(entry.member);
            if (entry == container.registration && !container.is_alive && !shares_address(entry)) {
                check_silent_entry(container);
            }
        }
        return violations_;
    }

private:
    void require(bool holds, const char* rule, const std::string& subject) {
        if (!holds) {
            violations_.emplace(rule, subject + "\n" + describe(seen_.report));
        }
    }

    /// The rows of a member in its own cluster.
    std::vector<const Row*> rows_of(MemberId member) const {
        std::vector<const Row*> rows;
        for (const Row& row : seen_.rows) {
            if (row.shown_in == member.cluster && row.member == member) {
                rows.push_back(&row);
            }
        }
        return rows;
    }

    bool has_source_problem(std::string_view kind) const {
        return std::ranges::count(seen_.report.problems, kind, &Problem::kind) > 0;
    }

    bool has_ever_responded(const Row& row) const {
        return row.has_responded ||
               std::ranges::count(seen_.evidence.responded, row.health.discovered.registrator_id,
                                  &Registration::id) > 0;
    }

    bool shares_address(const Registration& entry) const {
        return world_.member_at(entry.api) ||
               std::ranges::count(seen_.evidence.listed, entry.api, &Registration::api) > 1;
    }

    bool reports_name(MemberId member) const {
        return world_.clusters().at(member.cluster).version >= "3.2";
    }

    /// A sibling without a name at the member's address looks like the member itself.
    bool has_lookalike(MemberId member) const {
        const HostPort& api = seen_.evidence.last.at(member).api;
        const auto is_sibling = [&](MemberId other) {
            return other.cluster == member.cluster && other != member;
        };
        const auto took_address = [&](const Registration& entry) {
            return entry.api == api && is_sibling(entry.member);
        };
        return !reports_name(member) &&
               (is_sibling(world_.member_at(api).value_or(member)) ||
                std::ranges::any_of(seen_.evidence.responded, took_address));
    }

    bool is_undisturbed(std::size_t cluster) const {
        const auto is_current = [&](const Registration& entry) {
            const bool may_be_shown = entry.member.cluster == cluster || seen_.clusters.size() == 1;
            return !may_be_shown || world_.member_at(entry.api) == entry.member;
        };
        const auto is_listed = [&](const auto& entry) {
            return entry.first.cluster != cluster || world_.is_listed_alive(entry.first);
        };
        return std::ranges::all_of(seen_.evidence.listed, is_current) &&
               std::ranges::all_of(world_.containers(), is_listed) &&
               world_.running_primary(cluster);
    }

    void check_clusters() {
        const bool is_nothing_placed = seen_.clusters.empty() && seen_.report.clusters.size() == 1;
        require(is_nothing_placed || seen_.clusters.size() == seen_.report.clusters.size(),
                "each cluster is real and is shown once", "");
        for (const ClusterStatus& status : seen_.report.clusters) {
            std::set<std::string> names;
            for (const MemberHealth& member : status.members) {
                require(names.insert(member.name).second && status.find(member.name) == &member,
                        "names are unique within a cluster", member.name);
            }
            require(status.verdict != Verdict::split, "no split brain is invented", status.scope);
        }
        for (const auto& [cluster, status] : seen_.clusters) {
            const bool is_repeated =
                std::ranges::count(seen_.report.clusters, status.scope, &ClusterStatus::scope) > 1;
            require(status.verdict == Verdict::ok || is_repeated || !is_undisturbed(cluster),
                    "a healthy cluster is OK", status.scope);
        }
    }

    void check_row(const Row& row) {
        const MemberHealth& health = row.health;
        require(row.member.has_value(), "each row is a real member", health.name);
        if (!row.member) {
            return;
        }
        const MemberId member = *row.member;
        const Container& container = world_.containers().at(member);
        const bool joins_only_cluster =
            seen_.report.clusters.size() == 1 && !has_ever_responded(row);
        require(row.shown_in == member.cluster || joins_only_cluster,
                "each member is in its own cluster", member.text());
        require(health.patroni_name.empty() || health.patroni_name == member.patroni_name(),
                "Patroni's name is true", member.text());
        require(container.is_alive || !health.healthy, "a dead member is unhealthy", member.text());
        if (row.shown_in && seen_.clusters.at(*row.shown_in).lock_holder == health.name) {
            require(world_.lock_holder(*row.shown_in) == member,
                    "lock_holder names no other member", member.text());
        }
        if (row.is_leader) {
            require(world_.running_primary(member.cluster) == member,
                    "leader() is the real primary", member.text());
        }
        if (row.has_responded && world_.is_listed_alive(member)) {
            require(health.discovered.registrator_id == container.registration.id,
                    "a member has its own registrator ID", member.text());
        }
    }

    void check_shown_once(MemberId member) {
        const auto rows = rows_of(member);
        for (std::size_t second = 1; second < rows.size(); ++second) {
            for (std::size_t first = 0; first < second; ++first) {
                const MemberHealth& one = rows[first]->health;
                const MemberHealth& other = rows[second]->health;
                const auto is_named = [&](const Row* row) {
                    return !row->health.patroni_name.empty() ||
                           row->health.discovered.registrator_id.empty() ||
                           (reports_name(member) && has_ever_responded(*row));
                };
                const bool is_recognizable =
                    (is_named(rows[first]) && is_named(rows[second])) ||
                    one.discovered.registrator_id == other.discovered.registrator_id ||
                    one.discovered.api == other.discovered.api;
                require(!is_recognizable, "each member is shown once", member.text());
            }
        }
    }

    void check_known_alive(MemberId member) {
        auto rows = rows_of(member);
        std::erase_if(rows, [](const Row* row) { return !row->has_responded; });
        require(rows.size() == 1, "a known running member has one row with its response",
                member.text());
        if (rows.empty()) {
            return;
        }
        const Row& row = *rows.front();
        const Container& container = world_.containers().at(member);
        require(row.health.postgres == container.postgres,
                "a member keeps its published PostgreSQL address", member.text());
        require(!row.health.has_reason(problem_kind::gone), "a responding member is not gone",
                member.text());
        if (world_.running_primary(member.cluster) == member) {
            require(row.is_leader, "a responding primary is leader()", member.text());
        }
        const bool is_address_listed = std::ranges::any_of(
            world_.directory(),
            [&](const auto& entry) { return entry.second.api == container.registration.api; });
        require(is_address_listed || has_source_problem("unlisted_container"),
                "an expired key is a problem of the source", member.text());
    }

    void check_known_dead(MemberId member) {
        const auto rows = rows_of(member);
        require(!rows.empty() || has_lookalike(member), "a known dead member stays in its cluster",
                member.text());
        const auto status = seen_.clusters.find(member.cluster);
        require(status == seen_.clusters.end() || status->second.verdict != Verdict::ok,
                "a cluster with a known dead member is not OK", member.text());
        const bool is_listed = std::ranges::any_of(
            world_.directory(), [&](const auto& entry) { return entry.second.member == member; });
        for (const Row* row : rows) {
            require(is_listed || !has_ever_responded(*row) ||
                        row->health.has_reason(problem_kind::gone),
                    "an unlisted silent container is gone", member.text());
        }
    }

    /// True if Patroni's keys or `GET /cluster` of a sibling have the address of the container.
    bool is_published(const Container& container) const {
        if (container.is_forwarded || !container.has_member_key) {
            return false;
        }
        const std::size_t cluster = container.registration.member.cluster;
        const ClusterPlan& plan = world_.clusters().at(cluster);
        const bool has_keys_beside_directory = plan.version < "2" && !plan.repeats_scope;
        const bool has_sibling = std::ranges::any_of(world_.containers(), [&](const auto& entry) {
            return entry.first.cluster == cluster && world_.is_listed_alive(entry.first);
        });
        return has_keys_beside_directory || (has_sibling && plan.version != "0.90");
    }

    void check_silent_entry(const Container& container) {
        const Registration& entry = container.registration;
        const auto has_entry = [&](const Row& row) {
            return row.health.discovered.registrator_id == entry.id;
        };
        const auto row = std::ranges::find_if(seen_.rows, has_entry);
        const bool is_shown = row != seen_.rows.end();
        require(is_shown || has_source_problem("unplaced_container"),
                "a silent container is a member or a problem of the source", entry.id);
        if (is_published(container)) {
            require(is_shown && row->shown_in == entry.member.cluster,
                    "a published address places a silent container", entry.id);
        }
    }

    const World& world_;
    const Observation& seen_;
    Violations violations_;
};

}  // namespace

Violations check_report(const World& world, const Observation& seen) {
    return ReportCheck(world, seen).run();
}

}  // namespace patroni::testing::directories
