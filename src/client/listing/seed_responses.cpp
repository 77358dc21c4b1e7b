#include "listing/seed_responses.hpp"

#include "codec/member_decoder.hpp"
#include "observe/contacts.hpp"
#include "observe/published_addresses.hpp"
#include "rest/address_map.hpp"

#include <algorithm>
#include <set>
#include <string>

namespace patroni {
namespace {

using observe::Observation;
using Indices = std::vector<std::size_t>;

/// A clone with the same name has another start time.
bool is_same_server(const MemberStatus& one, const MemberStatus& other) {
    if (one.name != other.name || one.scope != other.scope || one.role != other.role) {
        return false;
    }
    if (!one.postmaster_start_time || !other.postmaster_start_time) {
        return one.name && one.state == other.state;
    }
    return one.postmaster_start_time->text == other.postmaster_start_time->text;
}

class SeedMerge {
public:
    SeedMerge(Census& census, std::vector<Observation>& observations, std::size_t spare)
        : census_(census), observations_(observations), first_spare_(observations.size() - spare) {
        for (std::size_t index = 0; index < observations.size(); ++index) {
            const RosterEntry& member = census.members[index];
            if (member.name) {
                (observations[index].answer ? responsive_ : failed_).push_back(index);
            } else if (member.api) {
                seeds_.push_back(index);
            }
        }
        has_working_addresses_ = !responsive_.empty();
    }

    void run() {
        const std::string identifier = system_identifier();
        for (const std::size_t seed : seeds_) {
            merge(seed, identifier);
        }
        merge_unnamed_replicas();
        remove_failed_seeds();
        for (auto index = removed_.rbegin(); index != removed_.rend(); ++index) {
            const auto offset = static_cast<std::ptrdiff_t>(*index);
            census_.members.erase(census_.members.begin() + offset);
            observations_.erase(observations_.begin() + offset);
        }
    }

private:
    const Result<MemberStatus>& response(std::size_t index) const {
        return observations_[index].answer;
    }

    /// That of the listed cluster; empty if it is unknown.
    std::string system_identifier() const {
        for (std::size_t index = 0; index < observations_.size(); ++index) {
            const RosterEntry& member = census_.members[index];
            const bool is_of_cluster = member.name || member.api == census_.seed;
            if (is_of_cluster && response(index) && response(index)->system_identifier) {
                return *response(index)->system_identifier;
            }
        }
        return {};
    }

    void merge(std::size_t seed, const std::string& identifier) {
        if (seed >= first_spare_) {
            removed_.insert(seed);
        }
        const auto& status = response(seed);
        if (!status) {
            return;
        }
        const auto is_same = [&](std::size_t other) {
            return is_same_server(*status, *response(other));
        };
        if (std::ranges::any_of(responsive_, is_same)) {
            removed_.insert(seed);
            return;
        }
        responsive_.push_back(seed);
        Indices candidates = failed_;
        std::erase_if(candidates,
                      [&](std::size_t member) { return !can_be(member, *status, identifier); });
        if (candidates.size() == 1) {
            assign(seed, candidates.front());
        } else if (!candidates.empty()) {
            unnamed_replicas_.push_back(seed);
            their_members_.insert(candidates.begin(), candidates.end());
        }
    }

    bool can_be(std::size_t index, const MemberStatus& status,
                const std::string& identifier) const {
        const RosterEntry& member = census_.members[index];
        if (!member.api || observations_[index].notes.is_postgres_hung ||
            !codec::identity_mismatch(status, member.scope.value_or(""), *member.name, identifier)
                 .empty()) {
            return false;
        }
        return status.name || has_role_of(member, status);
    }

    /// Patroni before 3.2 does not report its name. If published addresses work, a member that
    /// fails there is dead, and the seed is another server.
    bool has_role_of(const RosterEntry& member, const MemberStatus& status) const {
        if (has_working_addresses_ || !census_.seed_overview || member.seen_at) {
            return false;
        }
        const PublishedMember* leader = census_.seed_overview->leader();
        if (leader == nullptr || leader->name != member.name) {
            return status.role == Role::replica;
        }
        return observe::runs_as_leader(status) && status.timeline == leader->timeline;
    }

    void assign(std::size_t seed, std::size_t index) {
        RosterEntry& member = census_.members[index];
        rest::redirect_to_seed(member, *census_.members[seed].api);
        member.memory.silent_since.reset();
        observations_[index] = observations_[seed];
        std::erase(failed_, index);
        removed_.insert(seed);
    }

    /// If all have responded, they are shown by their addresses, as with a list of members.
    /// Otherwise it is unknown which names they replace.
    void merge_unnamed_replicas() {
        if (unnamed_replicas_.size() < their_members_.size()) {
            removed_.insert(unnamed_replicas_.begin(), unnamed_replicas_.end());
            return;
        }
        for (const std::size_t seed : unnamed_replicas_) {
            removed_.erase(seed);
        }
        for (const std::size_t member : their_members_) {
            removed_.insert(member);
            std::erase(failed_, member);
        }
    }

    /// If only seeds work, a stopped member fails at both of its addresses.
    void remove_failed_seeds() {
        if (has_working_addresses_ || responsive_.empty()) {
            return;
        }
        Indices failed_seeds = seeds_;
        std::erase_if(failed_seeds,
                      [this](std::size_t seed) { return response(seed) || seed >= first_spare_; });
        if (failed_seeds.size() > absent_names().size()) {
            return;
        }
        for (const std::size_t seed : failed_seeds) {
            removed_.insert(seed);
            census_.problems.push_back(
                {"seed_failed", census_.members[seed].api->text(), response(seed).error().message});
        }
    }

    std::set<std::string> absent_names() const {
        std::set<std::string> names;
        for (const std::size_t member : failed_) {
            names.insert(*census_.members[member].name);
        }
        if (census_.seed_overview) {
            for (const GoneMember& gone : census_.seed_overview->gone) {
                names.insert(gone.name);
            }
        }
        return names;
    }

    Census& census_;
    std::vector<Observation>& observations_;
    std::size_t first_spare_;
    bool has_working_addresses_ = false;
    Indices seeds_;
    Indices responsive_;  ///< One entry for each server.
    Indices failed_;      ///< Listed members without a response.
    Indices unnamed_replicas_;
    std::set<std::size_t> their_members_;
    std::set<std::size_t> removed_;
};

}  // namespace

bool needs_seed_responses(const Census& census, const std::vector<Observation>& observations) {
    bool has_unreached_member = false;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const Observation& seen = observations[index];
        if (!census.members[index].name) {
            continue;
        }
        if (seen.answer && !seen.answer->name) {
            return false;  // See `has_role_of`.
        }
        if (!seen.answer && !seen.notes.is_postgres_hung &&
            observe::is_unreached(seen.answer.error())) {
            has_unreached_member = true;
        }
    }
    return has_unreached_member;
}

void merge_seed_responses(Census& census, std::vector<Observation>& observations,
                          std::size_t spare) {
    SeedMerge(census, observations, spare).run();
}

}  // namespace patroni
