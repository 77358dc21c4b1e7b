#include "observe/assign_responses.hpp"

#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "observe/member_identity.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>

namespace patroni::observe {
namespace {

/// A scope, and a member name or system identifier in it.
using InScope = std::pair<std::string, std::string>;

InScope in_scope_of(const RosterEntry& member, const std::optional<std::string>& value) {
    return {member.scope.value_or(""), value.value_or("")};
}

/// Returns an error if another member responded.
std::optional<Error> mismatch_of(const RosterEntry& member, const Observation& observation) {
    const auto belongs_to = [](const std::string& other, const std::string& scope) {
        return Error{.kind = ErrorKind::conflict,
                     .message = "its address belongs to " + other,
                     .server_text = scope};
    };
    if (!observation.answer) {
        return std::nullopt;
    }
    const MemberStatus& status = *observation.answer;
    if (member.scope && !status.scope.empty() &&
        !codec::matches_scope(*member.scope, status.scope)) {
        return belongs_to("a member of cluster " + in_quotes(status.scope), status.scope);
    }
    if (const auto name = patroni_name(member); name && status.name && name != status.name) {
        return belongs_to(in_quotes(*status.name) +
                              ": correct restapi.connect_address, or give each member its own name",
                          "");
    }
    return std::nullopt;
}

class Assignment {
public:
    Assignment(const Census& discovery, const std::vector<Observation>& observations)
        : discovery_(discovery), observations_(observations) {}

    std::optional<std::vector<Observation>> run() {
        remove_mismatches();
        if (mismatches_.empty()) {
            return std::nullopt;
        }
        index_members();
        for (const std::size_t index : mismatches_) {
            assign(index);
        }
        return std::move(assigned_);
    }

private:
    void remove_mismatches() {
        for (std::size_t index = 0; index < observations_.size(); ++index) {
            if (auto mismatch = mismatch_of(discovery_.members[index], observations_[index])) {
                if (mismatches_.empty()) {
                    assigned_ = observations_;
                }
                mismatches_.push_back(index);
                assigned_[index].answer = *mismatch;
                assigned_[index].mismatch = std::move(mismatch);
            }
        }
    }

    void index_members() {
        for (const auto& [scope, cluster] : discovery_.clusters) {
            identifiers_.emplace(scope, cluster.initialize.value_or(""));
        }
        for (std::size_t index = 0; index < assigned_.size(); ++index) {
            const RosterEntry& member = discovery_.members[index];
            by_name_.emplace(in_scope_of(member, member.name), index);
            if (assigned_[index].answer) {
                identifiers_.insert(
                    in_scope_of(member, assigned_[index].answer->system_identifier));
                if (const auto server = server_of(observations_[index])) {
                    servers_.insert(*server);
                }
            }
        }
    }

    void assign(std::size_t index) {
        const RosterEntry& member = discovery_.members[index];
        const MemberStatus& status = *observations_[index].answer;
        const bool has_same_scope = assigned_[index].mismatch->server_text.empty();
        const auto owner =
            has_same_scope ? by_name_.find(in_scope_of(member, status.name)) : by_name_.end();
        const bool fits_owner = owner != by_name_.end() && !assigned_[owner->second].answer;
        // The host of a member whose key has expired may now have a copy of the cluster.
        const bool is_second_primary =
            status.role == Role::primary && status.state == "running" &&
            (has_same_scope || !member.seen_at) && status.system_identifier &&
            identifiers_.contains(in_scope_of(member, status.system_identifier));
        const auto server = server_of(observations_[index]);
        if ((fits_owner || is_second_primary) && (!server || servers_.insert(*server).second)) {
            Observation& target = assigned_[fits_owner ? owner->second : index];
            auto mismatch = std::move(target.mismatch);
            target = observations_[index];
            target.mismatch = std::move(mismatch);
        }
    }

    const Census& discovery_;
    const std::vector<Observation>& observations_;
    std::vector<Observation> assigned_;
    std::vector<std::size_t> mismatches_;
    std::map<InScope, std::size_t> by_name_;
    std::set<InScope> identifiers_;
    std::set<Server> servers_;  ///< That have a response in `assigned_`.
};

}  // namespace

std::optional<Server> server_of(const Observation& observation) {
    const auto& status = observation.answer;
    if (!status || !status->name || !status->postmaster_start_time) {
        return std::nullopt;
    }
    return Server(*status->name, status->postmaster_start_time->text);
}

std::optional<std::vector<Observation>> assign_responses(
    const Census& discovery, const std::vector<Observation>& observations) {
    return Assignment(discovery, observations).run();
}

std::optional<Census> set_names_by_address(const Census& discovery,
                                           const std::vector<Observation>& observations,
                                           const std::map<Origin, std::string>& names) {
    if (names.empty()) {
        return std::nullopt;
    }
    std::map<std::string_view, std::set<std::string_view>> start_times;
    for (const Observation& observation : observations) {
        if (const auto server = server_of(observation)) {
            start_times[server->first].insert(server->second);
        }
    }
    std::optional<Census> named;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const RosterEntry& member = discovery.members[index];
        const auto server = member.name ? std::nullopt : server_of(observations[index]);
        const auto name = member.api ? names.find(*member.api) : names.end();
        if (server && start_times[server->first].size() > 1 && name != names.end()) {
            if (!named) {
                named = discovery;
            }
            named->members[index].name = name->second;
        }
    }
    return named;
}

}  // namespace patroni::observe
