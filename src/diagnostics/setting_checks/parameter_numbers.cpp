#include "base/float_text.hpp"
#include "base/text.hpp"
#include "cluster_settings/quantity.hpp"
#include "setting_checks/parameter_values.hpp"

#include <algorithm>
#include <array>
#include <cmath>

namespace patroni::setting_checks {
namespace {

/// 64 and "kB" are "64kB"; 16 and "8kB" are "128kB".
std::string limit_text(double limit, std::string_view unit) {
    if (const auto block = cluster_settings::parse_quantity(unit);
        block && block->unit != nullptr && limit > 0) {
        limit *= block->number;
        unit = block->unit->name;
    }
    const bool is_whole = limit == std::nearbyint(limit) && std::abs(limit) < 1e15;
    return (is_whole ? std::to_string(static_cast<std::int64_t>(limit)) : float_text(limit)) +
           std::string(limit > 0 ? unit : "");
}

/// What an older version cannot read. Empty: it can.
std::string newer_notation(const cluster_settings::SettingRule& rule, std::string_view value,
                           std::int64_t version) {
    const cluster_settings::Unit* unit = cluster_settings::parse_quantity(value)->unit;
    const std::string_view unit_name = unit != nullptr ? unit->name : "";
    if ((unit_name == "B" && version < 110000) || (unit_name == "us" && version < 120000)) {
        return "the unit " + std::string(unit_name);
    }
    if (rule.type == cluster_settings::SettingType::integer && version < 120000 &&
        !contains(value, "0x") && value.find_first_of(".eE") != std::string_view::npos) {
        return "a fraction or an exponent";
    }
    return {};
}

/// Some parameters do not accept every number of their range. Empty: this one is accepted.
std::string expected_within_range(std::string_view name, double number) {
    constexpr std::array<std::string_view, 7> k_in_banks = {
        "commit_timestamp_buffers", "multixact_member_buffers", "multixact_offset_buffers",
        "notify_buffers",           "serializable_buffers",     "subtransaction_buffers",
        "transaction_buffers"};
    if (std::ranges::count(k_in_banks, name) > 0 && std::fmod(number, 16) != 0) {
        return "a multiple of 128kB (16 blocks)";
    }
    if (name == "vacuum_buffer_usage_limit" && number > 0 && number < 128) {
        return "0, or at least 128kB";
    }
    if (name == "io_max_concurrency" && number == 0) {
        return "-1, or at least 1";
    }
    return {};
}

}  // namespace

std::string parameter_number_fault(std::string_view name, const cluster_settings::SettingRule& rule,
                                   std::string_view value, std::int64_t version) {
    const auto instead = [&](const std::string& wanted) {
        return "expected " + wanted + ", not " + in_quotes(escape_untrusted(value, 60));
    };
    const auto exact = cluster_settings::number_in(value, rule.unit);
    if (!exact) {
        return instead("a number" + cluster_settings::valid_units(rule.unit));
    }
    if (const std::string notation = newer_notation(rule, value, version); !notation.empty()) {
        return instead("a number without " + notation);
    }
    double number = *exact;
    if (rule.type == cluster_settings::SettingType::integer) {
        number = version < 120000 ? std::trunc(number) : std::nearbyint(number);
    }
    if (number < rule.min_value) {
        return instead("at least " + limit_text(rule.min_value, rule.unit));
    }
    if (number > rule.max_value) {
        return instead("at most " + limit_text(rule.max_value, rule.unit));
    }
    const std::string wanted = expected_within_range(to_lower(name), number);
    return wanted.empty() ? wanted : instead(wanted);
}

}  // namespace patroni::setting_checks
