#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "patctl/cluster_changer.hpp"
#include "patctl/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <map>

namespace patctl {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

/// Every member has read the latest configuration and applied it. A member has read it if its last
/// contact with the DCS was after the first status. Patroni applies nothing if it fails at a value.
class ConfigApplied {
public:
    ConfigApplied(ClusterChanger& changer, std::string name)
        : changer_(changer), name_(std::move(name)) {}

    std::optional<std::string> operator()(const ClusterStatus& cluster) {
        const bool is_complete = std::ranges::none_of(cluster.problems, [](const auto& problem) {
            return problem.kind == "cluster_unread" || problem.kind.starts_with("store_");
        });
        if (!is_complete) {
            return "the list of members is incomplete";
        }
        if (std::ranges::none_of(cluster.members, [](const MemberHealth& member) {
                return member.role_source == patroni::FactSource::live;
            })) {
            return "no member is responding";
        }
        std::vector<std::string> late;
        for (const MemberHealth& member : cluster.members) {
            if (const std::string why = why_not_applied(member, cluster); !why.empty()) {
                late.push_back(render::safe(member.name) + why);
            }
        }
        return late.empty() ? ignored_reason() : std::optional(patroni::joined(late, ", "));
    }

private:
    std::string why_not_applied(const MemberHealth& member, const ClusterStatus& cluster) {
        if (member.role == patroni::Role::gone) {
            return "";
        }
        // PostgreSQL stays stopped while the cluster is paused. A member without data gets the
        // configuration with the data.
        if (!member.state.empty() && member.state != "running" && cluster.paused != true &&
            member.role != patroni::Role::uninitialized) {
            return " is \"" + render::safe(member.state) + '"';
        }
        // Members report this since Patroni 2.1.2.
        const bool has_read = !member.store_seen_at ||
                              seen_.try_emplace(member.name, *member.store_seen_at).first->second !=
                                  *member.store_seen_at;
        return member.error                     ? " is not responding"
               : member.pending_restart == true ? " needs a restart"
               : has_read                       ? ""
                                                : " has not read it yet";
    }

    /// Reads the configuration from the DCS, or from a member.
    std::optional<std::string> ignored_reason() {
        const auto plan = changer_.plan(name_, patroni::ChangeConfig{});
        if (!plan) {
            return "the configuration cannot be read: " + plan.error().message;
        }
        const auto& problems = plan->seen.problems;
        const auto ignored =
            std::ranges::find(problems, plan->seen.path + "config", &patroni::Problem::where);
        return ignored == problems.end() ? std::nullopt
                                         : std::optional(render::safe(ignored->message));
    }

    ClusterChanger& changer_;
    std::string name_;
    std::map<std::string, patroni::WallTime> seen_;
};

/// `wanted` is "pg2:streaming": the state of PostgreSQL or of its replication.
std::optional<std::string> missing_state(const ClusterStatus& cluster, std::string_view wanted) {
    const std::string_view name = wanted.substr(0, wanted.rfind(':'));
    const std::string_view state = wanted.substr(name.size() + 1);
    const MemberHealth* member = cluster.find(name);
    if (member == nullptr) {
        return "there is no member " + render::safe(name);
    }
    if (member->role_source != patroni::FactSource::live) {
        return render::safe(name) + " is not responding";
    }
    if (member->state == state || member->replication_state == state) {
        return std::nullopt;
    }
    return render::safe(name) + " is \"" + render::safe(member->state) + '"' +
           (member->replication_state
                ? ", and its replication \"" + render::safe(*member->replication_state) + '"'
                : "");
}

std::optional<std::string> unless(bool holds) {
    return holds ? std::nullopt : std::optional<std::string>("");
}

Missing condition(const std::string& awaited, ClusterChanger& changer, const std::string& name) {
    if (awaited == "ok") {
        return [](const ClusterStatus& cluster) {
            return unless(cluster.verdict == patroni::Verdict::ok);
        };
    }
    if (awaited == "config-applied") {
        return ConfigApplied(changer, name);
    }
    if (awaited.starts_with("member=")) {
        return [state = awaited.substr(7)](const ClusterStatus& cluster) {
            return missing_state(cluster, state);
        };
    }
    return [](const ClusterStatus& cluster) {
        return unless(patroni::advice::has_writable_primary(cluster));
    };
}

}  // namespace

int run_wait(const Options& options, Terminal& terminal) {
    if (options.format && is_document(*options.format)) {
        return report_failure(misuse("this command prints one line: it has no JSON or YAML output"),
                              terminal);
    }
    ClusterAccess access(options, terminal);
    ClusterChanger changer(options, terminal, access);
    const auto name = access.open_cluster();
    if (!name) {
        return report_failure(name.error(), terminal);
    }
    const auto cluster = access.await(*name, condition(options.awaited, changer, *name));
    if (!cluster) {
        return report_failure(cluster.error(), terminal, access.source().tls_advice());
    }
    terminal.out(to_line(*cluster) + "\n");
    return exit_done;
}

}  // namespace patctl
