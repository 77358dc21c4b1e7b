#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/history/search_term.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace console {

/// True if the leader has changed within the last day.
bool has_changed_lately(const WatchedCluster& cluster);
/// False during a leader change that ends within its alert delay.
bool accepts_no_writes(const WatchedCluster& cluster);
/// True if the members have different minor versions of Patroni, or versions of PostgreSQL.
bool has_mixed_versions(const patroni::ClusterStatus& status);

/// Of its PostgreSQL and its REST API, as published and as this host uses them.
std::vector<patroni::HostPort> addresses_of(const patroni::MemberHealth& member);
/// `host` is in lower case, and can have a port.
bool is_on_host(const patroni::HostPort& address, const std::string& host);

/// A search for clusters, as docs/operations/console.md describes it. All words must match.
class Search {
public:
    static constexpr std::string_view k_syntax =
        "store: problem: verdict: host: patroni: leads paused restart now nowrites changed mixed";

    explicit Search(std::string_view text);

    bool matches(const Row& row) const;
    /// "colour:red", "verdict:good".
    const std::vector<std::string>& unknown_words() const noexcept { return unknown_words_; }
    /// The values of this key that are not excluded: "eu1" for "store".
    std::vector<std::string> values_of(std::string_view key) const;
    bool wants_leaders() const noexcept { return only_leaders_; }

private:
    bool matches(const SearchTerm& term, const Row& row) const;
    bool has_member(const SearchTerm& term, const Row& row) const;
    bool is_led_by_named_member(const Row& row) const;

    std::vector<SearchTerm> terms_;
    std::vector<std::string> unknown_words_;
    bool only_leaders_ = false;  ///< "leads": hosts and words only match the leader.
};

}  // namespace console
