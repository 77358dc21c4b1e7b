#include "console/fleet/search.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/published_addresses.hpp"
#include "patctl/source/console_client.hpp"

#include <patroni/types/version.hpp>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace console {
namespace {

using patroni::MemberHealth;
using patroni::Version;

constexpr std::array<std::string_view, 5> k_keys{"store", "problem", "verdict", "host", "patroni"};

bool contains(std::string_view text, const std::string& part) {
    return patroni::to_lower(text).find(part) != std::string::npos;
}

bool has_tag(const MemberHealth& member, const std::string& word) {
    const auto* tags = member.tags.if_object();
    return tags != nullptr && std::ranges::any_of(*tags, [&](const auto& tag) {
               return contains(tag.first + "=" + patroni::cluster_settings::scalar_text(tag.second),
                               word);
           });
}

/// True for the terms that say which member `leads` is about.
bool names_member(const SearchTerm& term) {
    return term.key.empty() || term.key == "host";
}

/// Requires `names_member(term)`.
bool is_named(const MemberHealth& member, const SearchTerm& term) {
    const auto addresses = addresses_of(member);
    if (term.key == "host") {
        return std::ranges::any_of(
            addresses, [&](const auto& address) { return is_on_host(address, term.value); });
    }
    return contains(member.name, term.value) || has_tag(member, term.value) ||
           std::ranges::any_of(addresses, [&](const auto& address) {
               return contains(address.text(), term.value);
           });
}

bool names_cluster(const SearchTerm& term, const Row& row) {
    return term.key.empty() && contains(row.cluster->name(), term.value);
}

/// "4.0", "<4.0", ">=4.1".
bool is_version(const std::string& written, const std::string& wanted) {
    const auto begin = wanted.find_first_not_of("<>=");
    const auto version = Version::parse(written);
    const auto limit = Version::parse(begin == std::string::npos ? "" : wanted.substr(begin));
    if (!version || !limit) {
        return false;
    }
    const std::string sign = wanted.substr(0, begin);
    return sign == "<"    ? *version < *limit
           : sign == "<=" ? *version <= *limit
           : sign == ">"  ? *version > *limit
           : sign == ">=" ? *version >= *limit
                          : written.starts_with(wanted.substr(begin));
}

bool has_open_problem(const WatchedCluster& cluster, const std::string& kind) {
    return std::ranges::any_of(cluster.problems(), [&](const TimedProblem& problem) {
        return problem.is_open() && problem.what.kind == kind;
    });
}

}  // namespace

bool has_changed_lately(const WatchedCluster& cluster) {
    const auto since = cluster.leadership().leader_since();
    return since && patroni::wall_now() - *since < std::chrono::hours(24);
}

bool accepts_no_writes(const WatchedCluster& cluster) {
    return cluster.has_critical() && cluster.writes_down_since();
}

bool has_mixed_versions(const patroni::ClusterStatus& status) {
    std::set<std::pair<int, int>> patronis;
    std::set<std::int64_t> postgres;
    for (const MemberHealth& member : status.members) {
        if (const auto version = Version::parse(member.patroni_version)) {
            patronis.emplace(version->major, version->minor);
        }
        if (member.server_version) {
            postgres.insert(*member.server_version);
        }
    }
    return patronis.size() > 1 || postgres.size() > 1;
}

std::vector<patroni::HostPort> addresses_of(const MemberHealth& member) {
    std::vector<patroni::HostPort> addresses;
    for (const auto& postgres : {member.postgres, patroni::observe::published_postgres(member)}) {
        if (postgres) {
            addresses.push_back(*postgres);
        }
    }
    for (const auto& api : {member.discovered.api, patroni::observe::published_api(member)}) {
        if (api) {
            addresses.push_back(api->address);
        }
    }
    return addresses;
}

bool is_on_host(const patroni::HostPort& address, const std::string& host) {
    const std::string name = patroni::to_lower(address.host);
    return host == name || host == "[" + name + "]" || host == patroni::to_lower(address.text());
}

Search::Search(std::string_view text) {
    for (const std::string& word : search_words(text, k_keys)) {
        SearchTerm term = parse_search_term(word, k_keys);
        if (has_unknown_value(term)) {
            unknown_words_.emplace_back(word);  // As a term it matches nothing.
        }
        const auto colon = term.value.find(':');
        if (term.key.empty() && std::ranges::count(patctl::k_search_words, term.value) > 0) {
            term.key = std::exchange(term.value, "");
        } else if (term.key.empty() && colon != std::string::npos &&
                   std::ranges::all_of(term.value.substr(0, colon), patroni::is_letter) &&
                   !std::ranges::all_of(term.value.substr(colon + 1), patroni::is_digit)) {
            unknown_words_.emplace_back(word);  // Not an address, such as db:5432.
            continue;
        }
        only_leaders_ = only_leaders_ || (term.key == "leads" && !term.is_excluded);
        terms_.push_back(std::move(term));
    }
}

std::vector<std::string> Search::values_of(std::string_view key) const {
    std::vector<std::string> values;
    for (const SearchTerm& term : terms_) {
        if (term.key == key && !term.is_excluded && !term.value.empty()) {
            values.push_back(term.value);
        }
    }
    return values;
}

bool Search::matches(const Row& row) const {
    return std::ranges::all_of(
        terms_, [&](const SearchTerm& term) { return matches(term, row) != term.is_excluded; });
}

bool Search::matches(const SearchTerm& term, const Row& row) const {
    const auto& status = row.cluster->status();
    const std::string& key = term.key;
    return key.empty()         ? names_cluster(term, row) || has_member(term, row)
           : key == "store"    ? patroni::to_lower(row.store->name()) == term.value
           : key == "problem"  ? has_open_problem(*row.cluster, term.value)
           : key == "verdict"  ? to_string(status.verdict) == term.value
           : key == "paused"   ? status.paused == true
           : key == "now"      ? row.urgency == Urgency::critical
           : key == "nowrites" ? accepts_no_writes(*row.cluster)
           : key == "changed"  ? has_changed_lately(*row.cluster)
           : key == "mixed"    ? has_mixed_versions(status)
           : key == "leads"    ? is_led_by_named_member(row)
                               : has_member(term, row);
}

bool Search::has_member(const SearchTerm& term, const Row& row) const {
    const auto& status = row.cluster->status();
    return std::ranges::any_of(status.members, [&](const MemberHealth& member) {
        if (names_member(term)) {
            return (!only_leaders_ || status.is_led_by(member.name)) && is_named(member, term);
        }
        return term.key == "patroni" ? is_version(member.patroni_version, term.value)
                                     : member.pending_restart == true;  // "restart"
    });
}

bool Search::is_led_by_named_member(const Row& row) const {
    const auto& status = row.cluster->status();
    return std::ranges::any_of(status.members, [&](const MemberHealth& member) {
        return status.is_led_by(member.name) &&
               std::ranges::all_of(terms_, [&](const SearchTerm& term) {
                   return term.is_excluded || !names_member(term) || names_cluster(term, row) ||
                          is_named(member, term);
               });
    });
}

}  // namespace console
