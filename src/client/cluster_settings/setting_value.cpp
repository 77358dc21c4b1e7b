#include "cluster_settings/setting_value.hpp"

#include "base/float_text.hpp"
#include "base/text.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/quantity.hpp"

#include <patroni/types/version.hpp>

#include <algorithm>
#include <array>
#include <string_view>

namespace patroni::cluster_settings {
namespace {

/// Patroni compares switches as `str(value).lower()`.
std::string lower_text(const Value* value) {
    return value ? to_lower(scalar_text(*value)) : std::string();
}

}  // namespace

std::string scalar_text(const Value& value) {
    if (const auto* text = value.if_string()) {
        return *text;
    }
    if (const auto* boolean = value.if_bool()) {
        return *boolean ? "True" : "False";
    }
    const auto* number = value.if_number();
    if (number != nullptr && number->text.find_first_not_of("-0123456789") != std::string::npos) {
        return float_text(number->as_double());
    }
    return value.is_null() || value.is_container() ? "None" : value.to_json();
}

bool same_text(const Value& a, const Value& b) {
    return a.is_container() || b.is_container() ? a == b : scalar_text(a) == scalar_text(b);
}

std::optional<double> postgres_number(const Value& value) {
    const auto quantity =
        value.if_bool() != nullptr ? std::nullopt : parse_quantity(scalar_text(value));
    return quantity ? std::optional(quantity->number) : std::nullopt;
}

std::optional<bool> postgres_boolean(std::string_view text) {
    const std::string word = to_lower(trim(text));
    const auto begins = [&](std::string_view whole, std::size_t least) {
        return word.size() >= least && whole.starts_with(word);
    };
    if (begins("true", 1) || begins("yes", 1) || word == "on" || word == "1") {
        return true;
    }
    if (begins("false", 1) || begins("no", 1) || begins("off", 2) || word == "0") {
        return false;
    }
    return std::nullopt;
}

bool is_set(const Value* value) {
    if (!value || value->is_null()) {
        return false;
    }
    const auto* boolean = value->if_bool();
    const auto* integer = value->if_int();
    const auto* number = value->if_number();
    const auto* text = value->if_string();
    const auto* items = value->if_array();
    const auto* fields = value->if_object();
    return !(boolean && !*boolean) && !(integer && *integer == 0) &&
           !(number && number->as_double() == 0) && !(text && text->empty()) &&
           !(items && items->empty()) && !(fields && fields->empty());
}

std::optional<bool> parse_bool(const Value& value) {
    const std::string text = lower_text(&value);
    if (text == "on" || text == "true" || text == "yes" || text == "1") {
        return true;
    }
    if (text == "off" || text == "false" || text == "no" || text == "0") {
        return false;
    }
    return std::nullopt;
}

bool is_truthy(const Value* value) {
    return value != nullptr && parse_bool(*value).value_or(false);
}

bool patch_config(Value& config, const Value& changes) {
    bool changed = false;
    for (const auto& [name, value] : *changes.if_object()) {
        Value* present = config.find(name);
        if (value.is_null()) {
            // A null setting is the same as a missing one.
            changed = changed || (present != nullptr && !present->is_null());
            std::erase_if(*config.if_object(),
                          [&](const Value::Field& field) { return field.first == name; });
        } else if (present == nullptr) {
            config.set(name, value);
            changed = true;
        } else if (value.if_object() != nullptr && present->if_object() != nullptr) {
            changed = patch_config(*present, value) || changed;
        } else if (!same_text(value, *present)) {
            *present = value;
            changed = true;
        }
    }
    return changed;
}

namespace {

template <class Compare>
std::vector<std::string_view> limits_that_become(Compare compare, const Value& reason) {
    constexpr std::array<std::string_view, 5> k_limits = {
        "max_connections", "max_locks_per_transaction", "max_prepared_transactions",
        "max_wal_senders", "max_worker_processes"};
    std::vector<std::string_view> limits;
    std::ranges::copy_if(k_limits, std::back_inserter(limits), [&](std::string_view name) {
        const Value* change = reason.find(name);
        const Value* before = change != nullptr ? change->find("old_value") : nullptr;
        const Value* now = change != nullptr ? change->find("new_value") : nullptr;
        return before != nullptr && now != nullptr &&
               compare(postgres_number(*now), postgres_number(*before));
    });
    return limits;
}

}  // namespace

bool lowers_limits(const Value& reason) {
    return !lowered_limits(reason).empty() && raised_limits(reason).empty();
}

std::vector<std::string_view> lowered_limits(const Value& reason) {
    return limits_that_become(std::less<>(), reason);
}

std::vector<std::string_view> raised_limits(const Value& reason) {
    return limits_that_become(std::greater<>(), reason);
}

bool is_standby_cluster(const Value& config) {
    const Value* standby = config.find("standby_cluster");
    return standby && (is_set(standby->find("host")) || is_set(standby->find("port")) ||
                       is_set(standby->find("restore_command")));
}

bool commits_wait_for_standby(const Value& config) {
    const std::string level = parameter_of_primary(config, "synchronous_commit");
    return !equals_ignoring_case(level, "local") && parse_bool(level) != false;
}

bool commits_wait_for_replay(const Value& config) {
    return equals_ignoring_case(parameter_of_primary(config, "synchronous_commit"), "remote_apply");
}

bool is_read_only(const Value& config) {
    return postgres_boolean(parameter_of_primary(config, "default_transaction_read_only")) == true;
}

bool is_quorum_mode(const Value& config) {
    return lower_text(config.find("synchronous_mode")) == "quorum";
}

std::int64_t switchover_quorum(std::string_view leader_version, std::int64_t quorum,
                               bool names_candidate) {
    constexpr Version k_first{4, 0, 5};
    const auto version = Version::parse(leader_version);
    const bool counts = names_candidate ? version == k_first : !version || *version >= k_first;
    return counts ? quorum : 0;
}

bool is_synchronous(const Value& config) {
    return (is_truthy(config.find("synchronous_mode")) || is_quorum_mode(config)) &&
           !is_standby_cluster(config);
}

}  // namespace patroni::cluster_settings
