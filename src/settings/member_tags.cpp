#include "settings/member_tags.hpp"

#include "settings/setting_value.hpp"

namespace patroni::settings {

bool allows_promotion(const Value& tags) {
    if (const Value* tag = tags.find("nofailover"); tag != nullptr && !tag->is_null()) {
        return !is_set(tag);
    }
    const Value* priority = tags.find("failover_priority");
    return priority == nullptr || parse_int(*priority).value_or(1) > 0;
}

std::int64_t failover_priority(const Value& tags) {
    const Value* priority = tags.find("failover_priority");
    return is_set(tags.find("nofailover")) ? 0
           : priority == nullptr           ? 1
                                           : parse_int(*priority).value_or(1);
}

}  // namespace patroni::settings
