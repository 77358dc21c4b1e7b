#pragma once

#include "observe/contacts.hpp"
#include "requests/need.hpp"

#include <patroni/types/cluster.hpp>

#include <optional>
#include <set>
#include <variant>

namespace patroni::listing {

/// `GET /patroni` shows neither a scheduled switchover nor the dynamic configuration.
inline constexpr requests::Duration k_refresh_time = std::chrono::minutes(5);
/// After a change, keys can still expire or appear without a sign in `GET /patroni`.
inline constexpr requests::Duration k_follow_up_time{45'000};
/// All clients see a change at about the same time.
inline constexpr requests::Duration k_change_spread{10'000};

/// One result of `GET /cluster`, and what the members have reported since. Its addresses stay
/// useful when it is outdated. No I/O and no clock.
class KnownOverview {
public:
    /// `leader` is the last response of the leader, or nullptr. The next read is due sooner if this
    /// one `follows_change`.
    KnownOverview(Origin sender, ClusterOverview overview, const MemberStatus* leader,
                  bool follows_change, requests::Time now);

    /// For each result of a member after the read.
    void on_contact(const observe::Contact& contact, requests::Time now);
    void on_new_container(requests::Time now);

    const Origin& sender() const noexcept { return sender_; }
    const ClusterOverview& overview() const noexcept { return overview_; }
    requests::Time read_at() const noexcept { return read_at_; }
    /// True if no member has reported another leadership since the read.
    bool is_current() const noexcept { return std::holds_alternative<Current>(state_); }
    /// The time of the last such report; nullopt while it is current.
    std::optional<requests::Time> contradicted_at() const;
    /// See OverviewFacts.
    bool lacks_standby() const noexcept { return lacks_standby_; }

    /// When a read should show a change to an observer; nullopt if nothing has changed.
    std::optional<requests::Time> change_due() const noexcept { return change_due_; }
    /// When a read that can wait is due: for a new standby, or for what only `GET /cluster` shows.
    std::optional<requests::Time> refresh_due(bool is_observed) const;

private:
    struct Current {};
    struct Outdated {
        requests::Time contradicted_at;
    };

    bool is_contradicted_by(const observe::Contact& contact) const;
    void note_change(requests::Time now);
    void note_standbys(const MemberStatus& leader, requests::Time now);

    Origin sender_;
    ClusterOverview overview_;
    requests::Time read_at_;
    std::variant<Current, Outdated> state_ = Current{};
    std::optional<requests::Time> change_due_;
    requests::Time refresh_due_;

    /// Those that the read covers. nullopt until the leader has responded.
    std::optional<std::set<observe::Standby>> standbys_;
    bool lacks_standby_ = false;
    std::optional<requests::Time> standby_due_;  ///< To list a new standby.
};

}  // namespace patroni::listing
