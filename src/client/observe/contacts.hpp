#pragma once

#include "observe/grouping.hpp"
#include "observe/life_sign.hpp"
#include "observe/member_kind.hpp"

#include <patroni/types/member_status.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace patroni::observe {

/// A response is late after this time. One Patroni waits as long for another.
inline constexpr std::chrono::seconds k_late_response{2};
/// A leader is in doubt after this time without a response. Its probe begins after at most 6 s.
inline constexpr std::chrono::seconds k_leader_silence{8};

struct Standby {
    std::string name;
    std::string address;

    friend auto operator<=>(const Standby&, const Standby&) = default;
};
/// The replication connections of a member that can come from other members.
std::set<Standby> standbys_of(const MemberStatus& status);

/// The last `GET /patroni` of a Monitor at one address.
struct Contact {
    using Time = std::chrono::steady_clock::time_point;

    /// How a result differs from the one before.
    enum class Change {
        none,
        availability,  ///< The member has failed, has come back, or was late.
        details,       ///< For example its state, its tags or its standbys.
        leadership,    ///< Its role, timeline or identity, or whether it sees a leader lock.
        first_response,
    };

    /// The last result.
    Observation seen{Error{.kind = ErrorKind::cancelled, .message = "it was not queried"}};
    std::uint64_t number = 0;  ///< Unique among all results; 0: there is none yet.
    Time sent_at{};
    Time ended_at{};
    LifeSign sign = LifeSign::none;
    Change change = Change::none;
    bool has_new_dcs_contact = false;  ///< Between its last two responses.
    bool has_recovered = false;        ///< The last result is a response after a failure.

    std::optional<MemberStatus> last_response;  ///< It stays after a failure.
    Time responded_at{};
    std::optional<Time> failing_since;  ///< The end of the first failure after that.
    std::optional<Time> open_since;     ///< The start of a request without a result.

    bool has_result() const noexcept { return number != 0; }
    /// nullptr unless the last result is a response.
    const MemberStatus* response() const noexcept { return seen.answer ? &*seen.answer : nullptr; }
    bool is_late(Time now) const noexcept {
        return open_since && now - *open_since >= k_late_response;
    }
};

/// A Monitor queries its members at different times, and some for hours not at all. So each rule
/// decides whether a result is recent enough for it. No I/O and no clock.
class Contacts {
public:
    using Time = Contact::Time;

    void on_sent(const Origin& api, Time now) { contacts_[api].open_since = now; }
    void on_result(const Origin& api, Observation seen, LifeSign sign, Time now);

    /// An unknown address has no result.
    const Contact& at(const Origin& api) const;
    const Contact& at(const std::optional<Origin>& api) const;

    /// Drops the results, for example because another container may have the address.
    void forget(const Origin& api);
    void keep_only(const std::set<Origin>& apis);
    std::size_t size() const noexcept { return contacts_.size(); }

private:
    std::map<Origin, Contact> contacts_;
    std::uint64_t last_number_ = 0;
};

}  // namespace patroni::observe
