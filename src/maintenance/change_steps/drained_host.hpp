#pragma once

#include "base/redirect.hpp"
#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::change_steps {

/// Finds the members on the host of a Drain, in all clusters of the source.
class DrainedHost {
public:
    /// `named` is the cluster that the task or the configuration names; empty: none. If it has a
    /// member with the name of the host, then in the other clusters that name means its host.
    /// Throws Failure, `config` if there is no such host.
    DrainedHost(Session& session, Drain task, std::string named);

    /// The name for messages, escaped.
    std::string name() const;
    bool has(const std::string& cluster, const MemberHealth& member) const {
        return has(cluster, member, member.discovered.api);
    }

    /// The members of the selected clusters.
    const std::vector<DrainedMember>& members() const { return members_; }
    /// Clusters that are not selected, and have their leader on this host.
    const std::set<std::string>& skipped_clusters() const { return skipped_; }
    /// Why the source may not show all clusters; empty: it does.
    const std::string& partial_view() const { return partial_view_; }
    /// Clusters whose leader the source does not list, so that it can be on this host.
    const std::vector<std::string>& unlisted_leaders() const { return unlisted_leaders_; }
    /// The names and addresses of this host.
    const std::set<std::string>& addresses() const { return addresses_; }
    /// True if Patroni manages a member elsewhere, which would notice a lost DCS.
    bool has_managed_neighbours() const;

private:
    template <class Member>
    bool has(const std::string& cluster, const Member& member,
             const std::optional<Origin>& api) const {
        const bool is_other = !hosts_of_member_.empty() && !is_named(cluster);
        const auto is_host = [&](const std::string& host) {
            return host == task_.host || (is_other && hosts_of_member_.contains(host));
        };
        const auto postgres = published_postgres(api, member.postgres);
        return (member.name == task_.host && !is_other) || (postgres && is_host(postgres->host)) ||
               (api && (is_host(published_api(api)->address.host) || apis_.contains(api->address)));
    }
    bool is_named(const std::string& cluster) const;
    bool is_selected(const std::string& cluster) const;
    std::string find_pods(Session& session);
    void add_published_members(const Discovery& found);
    void check_name(const StatusReport& report) const;
    void add_reported_members(const StatusReport& report);
    void add(DrainedMember member, const std::optional<Origin>& api,
             const std::optional<HostPort>& postgres);

    Drain task_;
    std::string scope_;  ///< Limits the drain; empty: all clusters.
    std::string named_;
    std::set<std::string> hosts_of_member_;  ///< Of the member `task_.host` in the named cluster.
    /// REST APIs of the members on the node `task_.host`, or with that name in registrator.
    std::set<HostPort> apis_;
    std::set<std::string> addresses_;
    std::set<std::string> managed_hosts_;  ///< Of the other members, unless they are paused.
    std::set<std::string> all_names_;
    std::vector<DrainedMember> members_;
    std::set<std::string> skipped_;
    std::string partial_view_;
    std::vector<std::string> unlisted_leaders_;
    bool exists_ = false;
};

}  // namespace patroni::change_steps
