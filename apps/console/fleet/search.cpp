#include "console/fleet/search.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/setting_value.hpp"
#include "patctl/source/console_client.hpp"

#include <patroni/version.hpp>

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

bool contains(const std::optional<patroni::HostPort>& address, const std::string& part) {
    return address && contains(address->text(), part);
}

/// Of PostgreSQL if known, otherwise of the REST API.
std::optional<patroni::HostPort> address_of(const MemberHealth& member) {
    return member.postgres         ? member.postgres
           : member.discovered.api ? std::optional(member.discovered.api->address)
                                   : std::nullopt;
}

bool has_tag(const MemberHealth& member, const std::string& word) {
    const auto* tags = member.tags.if_object();
    return tags != nullptr && std::ranges::any_of(*tags, [&](const auto& tag) {
               return contains(tag.first + "=" + patroni::settings::scalar_text(tag.second), word);
           });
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

Search::Search(std::string_view text) {
    for (const std::string_view word : patroni::split(text, ' ')) {
        if (word.empty()) {
            continue;
        }
        if (terms_.size() + unknown_words_.size() >= k_max_search_words) {
            break;
        }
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
        only_leaders_ = only_leaders_ || term.key == "leads";
        terms_.push_back(std::move(term));
    }
}

bool Search::matches(const Row& row) const {
    return std::ranges::all_of(
        terms_, [&](const SearchTerm& term) { return matches(term, row) != term.is_excluded; });
}

bool Search::matches(const SearchTerm& term, const Row& row) const {
    const auto& status = row.cluster->status();
    const std::string& key = term.key;
    return key.empty()         ? contains(row.cluster->name(), term.value) || has_member(term, row)
           : key == "store"    ? patroni::to_lower(row.store->name()) == term.value
           : key == "problem"  ? has_open_problem(*row.cluster, term.value)
           : key == "verdict"  ? to_string(status.verdict) == term.value
           : key == "paused"   ? status.paused == true
           : key == "now"      ? row.urgency == Urgency::critical
           : key == "nowrites" ? accepts_no_writes(*row.cluster)
           : key == "changed"  ? has_changed_lately(*row.cluster)
           : key == "mixed"    ? has_mixed_versions(status)
                               : key == "leads" || has_member(term, row);
}

bool Search::has_member(const SearchTerm& term, const Row& row) const {
    const auto& status = row.cluster->status();
    return std::ranges::any_of(status.members, [&](const MemberHealth& member) {
        const auto address = address_of(member);
        if (term.key.empty()) {
            return contains(member.name, term.value) || contains(address, term.value) ||
                   has_tag(member, term.value);
        }
        if (term.key == "host") {
            return address && patroni::to_lower(address->host) == term.value &&
                   (!only_leaders_ || status.is_led_by(member.name));
        }
        return term.key == "patroni" ? is_version(member.patroni_version, term.value)
                                     : member.pending_restart == true;  // "restart"
    });
}

}  // namespace console
