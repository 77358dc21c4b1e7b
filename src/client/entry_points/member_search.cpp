#include "entry_points/member_search.hpp"

#include "base/cluster_name.hpp"
#include "base/redirect.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "codec/member_names.hpp"
#include "discovery/discover.hpp"
#include "entry_points/member_reads.hpp"
#include "listing/source_failure.hpp"
#include "observe/cluster_choice.hpp"
#include "rest/address_map.hpp"
#include "roster/container_index.hpp"
#include "roster/listing.hpp"
#include "roster/wanted_clusters.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni {
namespace {

using ChosenList = std::vector<ChosenMember>;

/// Returns nullptr if no member has this name or address.
const ChosenMember* find_chosen(const ChosenList& members, const std::string& name) {
    auto found = std::ranges::find_if(members, [&](const ChosenMember& member) {
        return member.name == name || member.api.address.text() == name ||
               member.api.text() == name;
    });
    if (found == members.end()) {
        found = std::ranges::find(members, name, &ChosenMember::own_name);
    }
    return found != members.end() ? &*found : nullptr;
}

ChosenMember chosen_container(const RosterEntry& container) {
    return {.name = container.display_name(),
            .api = *container.api,
            .own_name = container.memory.patroni_name,
            .scope = container.scope.value_or("")};
}

/// Its functions throw Failure.
class MemberSearch {
public:
    MemberSearch(Seeds seeds, ClientOptions options, const MemberQuery& query)
        : seeds_(std::move(seeds)), options_(std::move(options)), query_(query) {
        roster::unpack_wanted(known_, ClusterName::parse(query_.cluster).scope);
    }

    ChosenMembers among_containers() {
        if (auto remembered = recall_container()) {
            return *std::move(remembered);
        }
        ChosenList members = query_containers();
        const ChosenMember* named = find_chosen(members, query_.member);
        if (named == nullptr && query_.member.find(codec::k_host_mark) != std::string::npos) {
            named = find_by_listed_name(members);
        }
        return choose(members, named);
    }

    ChosenMembers among_listed() const {
        ChosenList members = list_cluster();
        const bool may_have_other_name =
            !query_.member.empty() && find_chosen(members, query_.member) == nullptr &&
            std::ranges::count(members, "", &ChosenMember::own_name) > 0;
        if (may_have_other_name) {
            query_names(members);
        }
        return choose(members, find_chosen(members, query_.member));
    }

private:
    ChosenMembers choose(const ChosenList& members, const ChosenMember* named) const {
        if (members.empty()) {
            throw Failure(Error{.kind = ErrorKind::not_found,
                                .message = "the source has no member with an address"});
        }
        ChosenMembers chosen{.of_cluster = members};
        if (query_.member.empty()) {
            return chosen;
        }
        if (named == nullptr) {
            throw Failure(Error{.kind = ErrorKind::config,
                                .message = "there is no member " + escape_untrusted(query_.member) +
                                           ". The members are: " + chosen.names()});
        }
        chosen.named = *named;
        std::erase_if(chosen.of_cluster,
                      [&](const ChosenMember& other) { return other.scope != named->scope; });
        return chosen;
    }

    // A source that has the cluster of each member, or only one cluster

    bool is_in_cluster(const std::string& scope) const {
        const bool has_groups = query_.group && is_store(seeds_.kind);
        return selects_cluster(query_.cluster, scope) &&
               (!has_groups || ClusterName::parse(scope).group == query_.group);
    }

    ChosenList list_cluster() const {
        const Discovery listed = Client(seeds_, options_).discover(query_.timeout);
        ChosenList members;
        std::set<std::string> scopes;
        for (const DiscoveredMember& member : listed.members) {
            const std::string scope = member.scope.value_or("");
            if (!scope.empty() && !is_in_cluster(scope)) {
                continue;
            }
            if (!scope.empty()) {
                scopes.insert(scope);
            }
            if (member.api) {
                members.push_back(
                    {member.display_name(), *member.api, member.name.value_or(""), scope});
            }
        }
        observe::only_scope(scopes).value();
        return members;
    }

    /// Sets the names that a status shows, and those that Patroni uses.
    void query_names(ChosenList& members) const {
        StatusReport report;
        try {
            report = Client(seeds_, options_).status(query_.timeout / 2);
        } catch (const Failure&) {
            return;
        }
        for (const ClusterStatus& cluster : report.clusters) {
            for (const MemberHealth& row : cluster.members) {
                const auto same =
                    std::ranges::find(members, row.discovered.api, &ChosenMember::api);
                if (same != members.end()) {
                    same->name = row.name;
                    same->own_name = row.patroni_name;
                }
            }
        }
    }

    // Registrator

    /// A status finds the cluster of each container, and both of its names.
    ChosenList query_containers() {
        seeds_.scope = ClusterName::parse(query_.cluster).scope;
        Client client(seeds_, options_);
        StatusReport report = client.status(query_.timeout / 2);
        if (query_.save_known) {
            query_.save_known(client.known());
        }
        if (query_.is_for_change && query_.member.empty()) {
            report.clusters = {observe::select_cluster_to_change(report, query_.cluster).value()};
        } else if (query_.member.empty() || !query_.cluster.empty()) {
            report.clusters = {observe::select_cluster(report.clusters, query_.cluster).value()};
        }
        std::vector<codec::MemberNames> names;
        ChosenList members;
        for (const ClusterStatus& cluster : report.clusters) {
            for (const MemberHealth& row : cluster.members) {
                names.push_back(codec::all_names(row));
                if (row.discovered.api && row.role != Role::gone) {
                    members.push_back(
                        {row.name, *row.discovered.api, row.patroni_name, cluster.scope});
                }
            }
        }
        codec::check_unambiguous(std::move(names), query_.member).value();
        if (const ChosenMember* named = find_chosen(members, query_.member);
            named != nullptr && may_have_namesake(*named)) {
            if (auto doubt = observe::doubt_of_change(report, named->scope)) {
                throw Failure(*std::move(doubt));
            }
        }
        return members;
    }

    /// True for a change that has only the name in Patroni, which any other cluster can have too.
    bool may_have_namesake(const ChosenMember& named) const {
        return query_.is_for_change && query_.cluster.empty() && !query_.member.empty() &&
               named.own_name == query_.member && named.name != query_.member;
    }

    /// `discover` adds the host to a name that is repeated in the directory. A status does so only
    /// within a cluster.
    const ChosenMember* find_by_listed_name(const ChosenList& members) const {
        const Discovery listed = Client(seeds_, options_).discover(query_.timeout / 4);
        const auto named =
            std::ranges::find(listed.members, query_.member, &DiscoveredMember::name);
        return named != listed.members.end() && named->api
                   ? find_chosen(members, named->api->text())
                   : nullptr;
    }

    /// Finds the named container among the known ones. Returns nullopt if that needs a status.
    std::optional<ChosenMembers> recall_container() const {
        if (query_.member.empty() || options_.known.empty()) {
            return std::nullopt;
        }
        Census directory = read_directory();
        if (has_new_container(directory)) {
            return std::nullopt;  // It can have any name in Patroni.
        }
        const roster::ContainerIndex index(std::move(directory.members),
                                           seeds_.registrator_options.system_identifier);
        const RosterEntry* container = index.find(query_.member, query_.cluster);
        if (container == nullptr) {
            return std::nullopt;
        }
        ChosenMembers chosen{.of_cluster = {}, .named = chosen_container(*container)};
        for (const RosterEntry& other : index.containers()) {
            if (!other.scope && may_have_namesake(*chosen.named)) {
                return std::nullopt;
            }
            if (other.api && other.scope == container->scope) {
                chosen.of_cluster.push_back(chosen_container(other));
            }
        }
        if (!directory.is_remembered && is_listing_enough_for(*container)) {
            chosen.named->own_name.clear();
            chosen.named->scope.clear();
        } else if (does_another_respond(*container)) {
            return std::nullopt;
        }
        return chosen;
    }

    /// Returns the listed and the missing containers, with what is known about each.
    Census read_directory() const {
        Census directory;
        try {
            Discovery listed = Client(seeds_, options_).discover(query_.timeout * 3 / 10);
            restore_published_addresses(listed.members);
            directory = roster::make_census(std::move(listed), known_, seeds_.kind, wall_now());
        } catch (const Failure& failure) {
            directory =
                members_after_failure(seeds_, failure.error(), known_, false).value_or(Census());
        }
        rest::map_addresses(seeds_, directory.members);
        return directory;
    }

    /// True if it has a container that no status has queried yet.
    bool has_new_container(const Census& directory) const {
        return std::ranges::any_of(directory.members, [this](const RosterEntry& container) {
            return !container.scope &&
                   !std::ranges::contains(known_.members, container.registrator_id,
                                          &RosterEntry::registrator_id);
        });
    }

    /// True for a read that relies on nothing but registrator's key.
    bool is_listing_enough_for(RosterEntry container) const {
        container.memory.patroni_name.clear();
        return !query_.is_for_change && query_.cluster.empty() &&
               seeds_.registrator_options.system_identifier.empty() &&
               codec::all_names(container).has(query_.member);
    }

    /// A new container can have the key and the address of a known one.
    bool does_another_respond(const RosterEntry& container) const {
        try {
            const MemberStatus status =
                read_member_status(*container.api, options_, query_.timeout / 4);
            return !codec::identity_mismatch(status, container.scope.value_or(""),
                                             container.memory.patroni_name,
                                             container.memory.system_identifier)
                        .empty();
        } catch (const Failure&) {
            return false;  // The request itself reports that.
        }
    }

    Seeds seeds_;
    ClientOptions options_;
    const MemberQuery& query_;
    RosterState known_ = roster::adopt(options_.known, seeds_.kind);
};

}  // namespace

std::string ChosenMembers::names() const {
    std::set<std::string> sorted;
    for (const ChosenMember& member : of_cluster) {
        sorted.insert(escape_untrusted(member.name));
    }
    return joined(sorted);
}

Result<ChosenMembers> choose_members(const Seeds& seeds, const ClientOptions& options,
                                     const MemberQuery& query) {
    try {
        MemberSearch search(seeds, options, query);
        return seeds.kind == Seeds::Kind::registrator ? search.among_containers()
                                                      : search.among_listed();
    } catch (const Failure& failure) {
        return failure.error();
    }
}

}  // namespace patroni
