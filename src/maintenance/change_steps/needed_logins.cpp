#include "change_steps/needed_logins.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/member_kind.hpp"
#include "observe/published_addresses.hpp"
#include "setting_checks/role_settings.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <utility>

namespace patroni::change_steps {
namespace {

using doctor::k_unix_socket;
using doctor::Login;
using Purpose = NeededLogin::Purpose;

const Value* postgresql_setting(const Value& config, std::string_view name) {
    const Value* section = config.find("postgresql");
    return section != nullptr ? section->find(name) : nullptr;
}

/// Returns an empty text if the member publishes a host name.
std::string published_ip(const MemberHealth& member) {
    const auto postgres = observe::published_postgres(member);
    return postgres && !address_bytes(postgres->ip_or_host()).empty() ? postgres->ip_or_host() : "";
}

/// Returns the addresses from which Patroni may reach its own server over TCP. It connects to
/// localhost if the server listens there, and otherwise to the first of `listen_addresses`.
std::vector<std::string> local_addresses(const ServerLogins& server) {
    for (const Login& login : server.patroni) {
        if (login.address != k_unix_socket) {
            return {login.address};
        }
    }
    std::vector<std::string> listened;
    for (const std::string_view address : split(server.listen_addresses, ',')) {
        listened.emplace_back(trim(address));
    }
    const auto has = [&](const char* address) { return std::ranges::count(listened, address) > 0; };
    const bool has_ipv4_loopback = has("0.0.0.0") || has("127.0.0.1");
    if (has("*") || has("localhost") || (has_ipv4_loopback && (has("::") || has("::1")))) {
        return {"127.0.0.1", "::1"};
    }
    if (has_ipv4_loopback) {
        return {"127.0.0.1"};
    }
    // A connection to another loopback or wildcard address does not come from that address.
    const std::string first = listened.empty() ? "" : listened.front();
    const bool is_source =
        !address_bytes(first).empty() && !first.starts_with("127.") && first != "::";
    return {is_source ? first : ""};
}

class LoginSearch {
public:
    explicit LoginSearch(const ConfigEdit& edit)
        : edit_(edit), members_(edit.status.members), leader_(edit.status.leader()) {
        for (const MemberHealth& member : members_) {
            members_by_name_.emplace(to_lower(member.name), &member);
            members_by_name_.emplace(to_lower(member.patroni_name), &member);
        }
        members_by_name_.erase("");
        for (const MemberHealth& member : members_) {
            for (Login& login : open_logins(member)) {
                if (const MemberHealth* standby = standby_of(login);
                    standby != nullptr && login.address != k_unix_socket) {
                    first_streams_.emplace(standby, streams_.size());
                    streams_.push_back(std::move(login));
                }
            }
        }
        uses_published_addresses_ = connects_from_published_addresses();
    }

    std::vector<NeededLogin> needed_on(const MemberHealth& member, Role role) && {
        add_patroni(member);
        if (role == Role::replica) {
            add_local_replication(member);
        }
        if (role == present_role(member)) {
            add_open_logins(member, member);
            if (const auto& own = server_of(member).own) {
                needed_.push_back({Purpose::own, "the login of this command", {*own}});
            }
        }
        if (role == Role::replica || !can_lead(member)) {
            return std::move(needed_);
        }
        if (leader_ != nullptr && !is_leader(member) && role == present_role(*leader_)) {
            add_open_logins(*leader_, member);
        }
        for (const MemberHealth& other : members_) {
            if (&other != &member) {
                add_follower(other);
            }
        }
        if (members_.size() == 1) {
            needed_.push_back({Purpose::future_replica, "every new replica", {Login()}});
        }
        return std::move(needed_);
    }

private:
    const ServerLogins& server_of(const MemberHealth& member) const {
        return edit_.servers.at(static_cast<std::size_t>(&member - members_.data()));
    }

    bool is_leader(const MemberHealth& member) const { return &member == leader_; }

    bool can_lead(const MemberHealth& member) const {
        return is_leader(member) || cluster_settings::allows_promotion(member.tags);
    }

    const MemberHealth* standby_of(const Login& login) const {
        const auto found = members_by_name_.find(to_lower(login.standby));
        return found != members_by_name_.end() ? found->second : nullptr;
    }

    /// The REST API shows only replication connections, and not whether they use TLS.
    std::vector<Login> open_logins(const MemberHealth& member) const {
        std::vector<Login> logins = server_of(member).clients;
        std::set<std::string> standbys;
        for (const Login& login : logins) {
            standbys.insert(login.standby);
        }
        for (const ReplicationConnection& connection : member.replication) {
            Login login{.user = connection.user,
                        .address = connection.client_address.value_or(k_unix_socket),
                        .standby = connection.application_name};
            // Another client may use logical replication, whose database is not reported.
            if (standby_of(login) != nullptr && standbys.insert(login.standby).second) {
                logins.push_back(std::move(login));
            }
        }
        return logins;
    }

    /// With NAT, a proxy or several networks, a member connects from another address than it
    /// publishes. Only the streaming members show whether that is so.
    bool connects_from_published_addresses() const {
        return !streams_.empty() && std::ranges::all_of(streams_, [&](const Login& stream) {
            return address_bytes(stream.address) ==
                   address_bytes(published_ip(*standby_of(stream)));
        });
    }

    /// Returns the login with which a member replicates, or would replicate.
    Login stream_of(const MemberHealth& member) const {
        if (const auto own = first_streams_.find(&member); own != first_streams_.end()) {
            return streams_[own->second];
        }
        Login login = streams_.empty() ? Login() : streams_.front();
        login.address = uses_published_addresses_ ? published_ip(member) : "";
        return login;
    }

    std::string patroni_database() const {
        const Value* name = postgresql_setting(edit_.after, "database");
        return name != nullptr ? cluster_settings::scalar_text(*name) : "postgres";
    }

    bool is_switched(std::string_view setting) const {
        return cluster_settings::is_set(postgresql_setting(edit_.before, setting)) !=
               cluster_settings::is_set(postgresql_setting(edit_.after, setting));
    }

    /// Adds a login of Patroni to its own server. The `socket_setting` can also be in patroni.yml,
    /// so its absence from the dynamic configuration leaves both routes open.
    void add_local(NeededLogin needed, Login login, const MemberHealth& member,
                   std::string_view socket_setting) {
        needed.changes_route = is_switched(socket_setting);
        needed.routes.push_back({login.user, login.database, k_unix_socket});
        if (!cluster_settings::is_set(postgresql_setting(edit_.after, socket_setting))) {
            for (std::string& address : local_addresses(server_of(member))) {
                login.address = std::move(address);
                needed.routes.push_back(login);
            }
        }
        needed_.push_back(std::move(needed));
    }

    void add_patroni(const MemberHealth& member) {
        const std::vector<Login>& logins = server_of(member).patroni;
        if (!logins.empty() && !is_switched("use_unix_socket")) {
            for (const Login& login : logins) {
                needed_.push_back({Purpose::patroni, "Patroni", {login}});
            }
            return;
        }
        // Patroni reads the WAL position with SQL, so only a position shows that its login works.
        if (member.lsn || member.replayed_lsn) {
            add_local({Purpose::patroni, "Patroni", {}}, {"", patroni_database()}, member,
                      "use_unix_socket");
        }
    }

    /// Before PostgreSQL 19, Patroni reads the timeline of a replica with this login, and cannot
    /// decide on a rewind without it. So a timeline shows that it works. The replicas stand in for
    /// the leader, which needs it only after a demotion.
    void add_local_replication(const MemberHealth& member) {
        constexpr std::int64_t k_first_with_timeline_in_sql = 190000;
        const auto is_replica_with_timeline = [&](const MemberHealth& one) {
            return one.timeline && !is_leader(one);
        };
        const bool works_now = is_leader(member)
                                   ? std::ranges::any_of(members_, is_replica_with_timeline)
                                   : is_replica_with_timeline(member);
        if (works_now && member.server_version.value_or(0) < k_first_with_timeline_in_sql) {
            add_local({Purpose::local_replication, "Patroni's local replication login", {}},
                      stream_of(member), member, "use_unix_socket_repl");
        }
    }

    /// Adds the clients of `server`, which `member` has too, or gets with a promotion.
    void add_open_logins(const MemberHealth& server, const MemberHealth& member) {
        for (Login& login : open_logins(server)) {
            const MemberHealth* standby = standby_of(login);
            if (standby == nullptr) {
                needed_.push_back({Purpose::application, "an open session", {std::move(login)}});
            } else if (&server == &member) {
                add_replica(*standby, std::move(login));
            }
        }
    }

    void add_replica(const MemberHealth& member, Login login) {
        const std::string name = shown_word(member.name);
        if (is_leader(member)) {
            needed_.push_back(
                {Purpose::future_replica, name + " as a future replica", {std::move(login)}});
        } else {
            needed_.push_back({Purpose::replica, "the replica " + name, {std::move(login)}});
        }
    }

    void add_follower(const MemberHealth& follower) {
        Login login = stream_of(follower);
        if (!cluster_settings::is_archive_replica(follower.tags)) {
            add_replica(follower, login);
        }
        if (can_lead(follower) &&
            cluster_settings::is_set(postgresql_setting(edit_.after, "use_pg_rewind"))) {
            login.user = leader_ != nullptr ? server_of(*leader_).rewind_user : "";
            login.database = patroni_database();
            needed_.push_back(
                {Purpose::rewind, "pg_rewind of " + shown_word(follower.name), {login}});
        }
    }

    const ConfigEdit& edit_;
    const std::vector<MemberHealth>& members_;
    const MemberHealth* leader_;
    std::map<std::string, const MemberHealth*> members_by_name_;  ///< In lower case.
    std::vector<Login> streams_;  ///< The present replication connections of members.
    std::map<const MemberHealth*, std::size_t> first_streams_;  ///< In `streams_`, by standby.
    bool uses_published_addresses_ = false;
    std::vector<NeededLogin> needed_;
};

}  // namespace

Role present_role(const MemberHealth& member) {
    return observe::is_leader(member.role) ? member.role : Role::replica;
}

std::vector<Role> possible_roles(const ConfigEdit& edit, const MemberHealth& member) {
    if (present_role(member) == Role::replica && !cluster_settings::allows_promotion(member.tags)) {
        return {Role::replica};
    }
    // A standby cluster must be ready for its promotion, but most clusters are never demoted.
    const bool has_standby_leader =
        edit.status.standby_leader || member.role == Role::standby_leader ||
        cluster_settings::is_standby_cluster(edit.after) ||
        setting_checks::config_for_role(edit.after, Role::standby_leader) != edit.after;
    if (!has_standby_leader) {
        return {Role::primary, Role::replica};
    }
    return {Role::primary, Role::replica, Role::standby_leader};
}

std::vector<NeededLogin> needed_logins(const ConfigEdit& edit, const MemberHealth& member,
                                       Role role) {
    return LoginSearch(edit).needed_on(member, role);
}

}  // namespace patroni::change_steps
