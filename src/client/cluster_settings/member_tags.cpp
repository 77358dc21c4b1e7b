#include "cluster_settings/member_tags.hpp"

#include "cluster_settings/setting_value.hpp"

#include <algorithm>
#include <string_view>

namespace patroni::cluster_settings {
namespace {

/// PostgreSQL's default.
constexpr std::uint64_t k_wal_segment_size = 16'777'216;

bool is_allowed(const Value& tags, std::string_view forbidding_tag, std::string_view priority_tag) {
    if (const Value* tag = tags.find(forbidding_tag); tag != nullptr && !tag->is_null()) {
        return !is_set(tag);
    }
    const Value* priority = tags.find(priority_tag);
    return priority == nullptr || parse_int(*priority).value_or(1) > 0;
}

}  // namespace

bool allows_promotion(const Value& tags) {
    return is_allowed(tags, "nofailover", "failover_priority");
}

std::int64_t failover_priority(const Value& tags) {
    const Value* priority = tags.find("failover_priority");
    return is_set(tags.find("nofailover")) ? 0
           : priority == nullptr           ? 1
                                           : parse_int(*priority).value_or(1);
}

bool allows_synchronous(const Value& tags) {
    return is_allowed(tags, "nosync", "sync_priority") && !is_archive_replica(tags);
}

bool is_archive_replica(const Value& tags) {
    return is_truthy(tags.find("nostream"));
}

std::string replicates_from(const Value& tags) {
    const Value* tag = tags.find("replicatefrom");
    return is_set(tag) ? scalar_text(*tag) : std::string();
}

bool may_be_delayed(const Value& tags) {
    return !allows_promotion(tags) && is_truthy(tags.find("noloadbalance"));
}

std::uint64_t tolerated_lag(const Value& tags, std::uint64_t maximum_lag_on_failover) {
    if (is_archive_replica(tags)) {
        return std::max(maximum_lag_on_failover, 2 * k_wal_segment_size);
    }
    return maximum_lag_on_failover;
}

}  // namespace patroni::cluster_settings
