#pragma once

#include "listing/known_overview.hpp"
#include "observe/contacts.hpp"
#include "observe/overview_facts.hpp"
#include "requests/need.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/result.hpp>

#include <cstdint>
#include <optional>
#include <variant>

namespace patroni::listing {

/// States when a Monitor without a DCS needs `GET /cluster` and `GET /config` for one cluster, and
/// keeps their results. observe/dcs_contact.hpp says why `GET /cluster` is dangerous.
///
/// Both follow directly on a `GET /patroni` in which a member has shown that it reaches the DCS.
/// observe/cluster_request chooses that member. No I/O and no clock.
class OverviewNeeds {
public:
    struct Facts {
        bool is_observed = false;
        bool lacks_leader = true;  ///< No member is writable, or its PostgreSQL cannot be reached.
        bool is_split = false;     ///< Writes wait until the lock holder is known.
        std::optional<requests::Time> lock_read_due = std::nullopt;  ///< See LockExpiry.
    };

    /// `config` is that of an earlier run, or null.
    explicit OverviewNeeds(Value config = {}) : config_(std::move(config)) {}

    /// The addresses at which members of this cluster may respond.
    void set_members(requests::Addresses members) { members_ = std::move(members); }
    /// While it is suspended, it needs nothing.
    void set_suspended(bool is_suspended) { is_suspended_ = is_suspended; }
    /// Notes what has changed since the last read. Call it before `last` or `facts`.
    void on_contacts(const observe::Contacts& contacts, requests::Time now);
    /// The cluster has a new container, which may have other addresses than the overview has.
    void on_new_container(requests::Time now);

    std::optional<requests::Need> update(const observe::Contacts& contacts, const Facts& facts,
                                         requests::Time now);
    bool has_member(const Origin& api) const { return members_.contains(api); }
    /// No other member gets a request until this one has ended.
    void on_sent(requests::Time deadline) { open_until_ = deadline; }
    void on_overview(const Origin& member, Result<ClusterOverview> overview,
                     const observe::Contacts& contacts, requests::Time now);
    void on_config(const Result<Value>& config, requests::Time now);

    /// The first read is in progress, and a selection should wait for it until then.
    std::optional<requests::Time> awaited_until(requests::Time now) const;

    /// nullptr until a read has succeeded.
    const KnownOverview* last() const noexcept { return last_ ? &*last_ : nullptr; }
    /// Why the last read has failed.
    std::optional<Error> error() const;
    observe::OverviewFacts facts() const;

private:
    /// How recent the member's contact with the DCS must be.
    enum class Caution {
        reaches_dcs,   ///< It has missed no HA loop, like every recipient.
        has_advanced,  ///< It has reached the DCS since its response before.
        just_now,      ///< That, and within the last two seconds.
    };

    /// The program has not used the cluster yet.
    struct Unused {};
    /// The first reads are in progress, or may begin in a moment. Selections wait for them.
    struct Starting {
        requests::Time since;
    };
    /// The first reads have ended, or are not possible.
    struct Running {};

    struct FailedRead {
        Error error;
        requests::Duration retry_delay;  ///< It doubles with each failure.
        requests::Time retry_at;
    };
    struct ConfigRead {
        requests::Time at;
        requests::Time next_due;
    };

    std::optional<requests::Need> choose(const observe::Contacts& contacts, const Facts& facts,
                                         requests::Time now) const;
    std::optional<Caution> wanted(const observe::Contact& member, const Facts& facts,
                                  requests::Time now) const;
    static bool is_recent_enough(const observe::Contact& member, Caution caution);
    bool needs_config(const Facts& facts, requests::Time now) const;
    const MemberStatus* responding_leader(const observe::Contacts& contacts) const;
    bool may_find_leader(const observe::Contacts& contacts) const;
    std::optional<Origin> recipient(const observe::Contacts& contacts) const;

    requests::Addresses members_;
    bool is_suspended_ = false;
    std::uint64_t last_contact_ = 0;  ///< `Contact::number`.
    std::optional<requests::Time> leaderless_since_;
    std::variant<Unused, Starting, Running> phase_ = Unused{};
    requests::Time open_until_{};  ///< The deadline of the request in progress.

    std::optional<KnownOverview> last_;
    std::optional<FailedRead> failure_;  ///< Since `last_`.
    Value config_;
    std::optional<ConfigRead> config_read_;  ///< The last one, even if it has failed.
};

}  // namespace patroni::listing
