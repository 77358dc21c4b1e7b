#include "setting_checks/slot_rules.hpp"

#include "base/closest.hpp"
#include "base/text.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

namespace patroni::setting_checks {
namespace {

constexpr std::array<std::string_view, 3> k_sections = {"permanent_replication_slots",
                                                        "permanent_slots", "slots"};
constexpr std::array<std::string_view, 4> k_slot_fields = {"type", "database", "plugin",
                                                           "cluster_type"};
constexpr std::array<std::string_view, 4> k_matcher_fields = {"name", "type", "database", "plugin"};

bool is_slot_name(std::string_view name) {
    return !name.empty() && name.size() < 64 &&
           std::ranges::all_of(
               name, [](char c) { return (c >= 'a' && c <= 'z') || is_digit(c) || c == '_'; });
}

bool is_one_of(const Value& value, std::string_view a, std::string_view b) {
    const std::string* text = value.if_string();
    return text != nullptr && (*text == a || *text == b);
}

/// Empty: no field name is almost a known one.
std::string spelling_fault(const Value& fields, std::span<const std::string_view> known) {
    for (const auto& [name, value] : *fields.if_object()) {
        if (const auto similar = closest(name, known);
            !similar.empty() && std::ranges::count(known, name) == 0) {
            return escape_untrusted(name, 64) + " is not a slot setting; did you mean " +
                   std::string(similar) + "?";
        }
    }
    return {};
}

/// Patroni reads only the first section that is set; empty: there is none.
std::string_view section_in_effect(const Value& config) {
    const auto* found = std::ranges::find_if(k_sections, [&](std::string_view name) {
        return cluster_settings::is_set(config.find(name));
    });
    return found == k_sections.end() ? "" : *found;
}

/// An empty value is a physical slot.
bool is_logical(const Value& slot) {
    const Value* type = slot.find("type");
    const std::string* word = type != nullptr ? type->if_string() : nullptr;
    return type != nullptr ? word != nullptr && *word == "logical"
                           : cluster_settings::is_set(slot.find("database")) ||
                                 cluster_settings::is_set(slot.find("plugin"));
}

std::string slot_fault(std::string_view name, const Value& slot) {
    if (cluster_settings::is_set(&slot) && slot.if_object() == nullptr) {
        return std::ranges::count(k_slot_fields, name) > 0
                   ? "is not a slot. Indent it below the name of its slot"
                   : "expected a map with the type of the slot, such as {type: physical}";
    }
    if (!is_slot_name(name)) {
        return "is not a valid slot name: use at most 63 lower-case letters, digits and "
               "underscores";
    }
    if (!cluster_settings::is_set(&slot)) {
        return {};
    }
    if (auto mistake = spelling_fault(slot, k_slot_fields); !mistake.empty()) {
        return mistake;
    }
    const Value* type = slot.find("type");
    if (type != nullptr && !is_one_of(*type, "physical", "logical")) {
        return "expected the type physical or logical";
    }
    const bool has_database = cluster_settings::is_set(slot.find("database"));
    const bool has_plugin = cluster_settings::is_set(slot.find("plugin"));
    if (is_logical(slot) && !(has_database && has_plugin)) {
        return std::string("a logical slot needs a ") + (has_database ? "plugin" : "database") +
               (has_database || has_plugin ? "" : " and a plugin");
    }
    const Value* cluster = slot.find("cluster_type");
    return cluster_settings::is_set(cluster) && !is_one_of(*cluster, "primary", "standby")
               ? "expected the cluster_type primary or standby"
               : std::string();
}

/// Patroni ignores a slot that matches all fields, so a matcher without fields matches every slot.
std::string matcher_fault(const Value& matcher) {
    if (matcher.if_object() == nullptr) {
        return "is not a map such as {name: my_slot}, and then Patroni manages no slots";
    }
    if (auto mistake = spelling_fault(matcher, k_matcher_fields); !mistake.empty()) {
        return mistake;
    }
    bool has_any = false;
    for (const std::string_view name : k_matcher_fields) {
        const Value* field = matcher.find(name);
        if (cluster_settings::is_set(field) && field->if_string() == nullptr) {
            return std::string(name) + " is not a string";
        }
        has_any = has_any || cluster_settings::is_set(field);
    }
    const Value* type = matcher.find("type");
    return !has_any ? "matches every slot. Name the slot"
           : cluster_settings::is_set(type) && !is_one_of(*type, "physical", "logical")
               ? "has a type other than physical and logical"
               : std::string();
}

void add_logical_slot_faults(const std::string& setting, const Value& config,
                             const ServerVersions& versions, std::vector<ConfigFault>& faults) {
    constexpr std::int64_t k_first_with_logical = 110000;
    if (cluster_settings::is_standby_cluster(config)) {
        faults.push_back(
            {setting, "has no effect in a standby cluster, because it is logical", true});
    }
    if (!versions.empty() && *versions.begin() < k_first_with_logical) {
        faults.push_back({setting, "is logical, which needs PostgreSQL 11 or later",
                          *versions.rbegin() >= k_first_with_logical});
    }
}

bool has_logical_wal(const Value& config) {
    return equals_ignoring_case(cluster_settings::parameters_of(config)["wal_level"], "logical");
}

/// The first one; empty: there is none.
std::string logical_slot_in(const Value& config) {
    const Value* slots = config.find(section_in_effect(config));
    if (slots == nullptr || slots->if_object() == nullptr) {
        return {};
    }
    const auto& all = *slots->if_object();
    const auto found = std::ranges::find_if(all, is_logical, &Value::Field::second);
    return found == all.end() ? "" : found->first;
}

bool are_slots_used(const Value& config) {
    const Value* postgres = config.find("postgresql");
    const Value* use_slots = postgres != nullptr ? postgres->find("use_slots") : nullptr;
    return use_slots == nullptr || cluster_settings::is_truthy(use_slots);
}

/// The slots that Patroni maintains with this configuration, by name.
Value permanent_slots(const Value& config) {
    const Value* slots = config.find(section_in_effect(config));
    return are_slots_used(config) && slots != nullptr && slots->if_object() != nullptr
               ? *slots
               : Value::object();
}

bool is_same_slot(const Value& slot, const Value* other) {
    const auto has_same = [&](std::string_view name) {
        const Value* left = slot.find(name);
        const Value* right = other->find(name);
        return left != nullptr && right != nullptr && *left == *right;
    };
    return other != nullptr && is_logical(slot) == is_logical(*other) &&
           (!is_logical(slot) || (has_same("database") && has_same("plugin")));
}

void add_matcher_faults(const Value* ignored, std::vector<ConfigFault>& faults) {
    if (ignored == nullptr || ignored->if_array() == nullptr) {
        return;
    }
    std::size_t number = 0;
    for (const Value& matcher : *ignored->if_array()) {
        ++number;
        if (const auto fault = matcher_fault(matcher); !fault.empty()) {
            faults.push_back({"ignore_slots", "entry " + std::to_string(number) + " " + fault});
        }
    }
}

}  // namespace

std::vector<ConfigFault> slot_faults(const Value& config, const ServerVersions& versions) {
    std::vector<ConfigFault> faults;
    const std::string_view in_effect = section_in_effect(config);
    for (const std::string_view section : k_sections) {
        const Value* slots = config.find(section);
        if (slots == nullptr || slots->if_object() == nullptr || slots->if_object()->empty()) {
            continue;
        }
        if (section != in_effect) {
            faults.push_back(
                {std::string(section), "has no effect beside " + std::string(in_effect), true});
            continue;
        }
        for (const auto& [name, slot] : *slots->if_object()) {
            const std::string setting = std::string(section) + "." + name;
            if (auto fault = slot_fault(name, slot); !fault.empty()) {
                faults.push_back({setting, std::move(fault)});
            }
            if (is_logical(slot)) {
                add_logical_slot_faults(setting, config, versions, faults);
            }
        }
    }
    add_matcher_faults(config.find("ignore_slots"), faults);
    return faults;
}

std::vector<ConfigFault> slot_conflicts(const Value& config, const Value& before,
                                        const Cluster& seen) {
    std::vector<ConfigFault> faults;
    const std::string_view section = section_in_effect(config);
    const Value* slots = config.find(section);
    const Value* old = before.find(section);
    if (slots == nullptr || slots->if_object() == nullptr) {
        return faults;
    }
    for (const auto& [name, slot] : *slots->if_object()) {
        const Value* known = old != nullptr ? old->find(name) : nullptr;
        const auto member = std::ranges::find(seen.members, name, [](const auto& one) {
            return codec::slot_name_from_member_name(one.name);
        });
        if (is_logical(slot) && member != seen.members.end() &&
            (known == nullptr || *known != slot)) {
            faults.push_back({std::string(section) + "." + name,
                              "is the name of the slot for the member " + in_quotes(member->name) +
                                  ". Choose another one"});
        }
    }
    return faults;
}

SlotChanges slot_changes(const Value& before, const Value& config, const Cluster& seen) {
    const Value old = permanent_slots(before);
    const Value next = permanent_slots(config);
    SlotChanges changes;
    for (const PublishedMember& member : seen.members) {
        if (are_slots_used(before) && !are_slots_used(config) && member.name != seen.leader) {
            changes.dropped.push_back(codec::slot_name_from_member_name(member.name));
        }
    }
    for (const auto& [name, slot] : *old.if_object()) {
        const bool is_of_member = std::ranges::contains(seen.members, name, [](const auto& one) {
            return codec::slot_name_from_member_name(one.name);
        });
        if (!is_of_member && slot_fault(name, slot).empty() &&
            !is_same_slot(slot, next.find(name))) {
            changes.dropped.push_back(name);
        }
    }
    for (const auto& [name, slot] : *next.if_object()) {
        if (is_logical(slot) && !cluster_settings::is_standby_cluster(config) &&
            !is_same_slot(slot, old.find(name))) {
            changes.copied.push_back(name);
        }
    }
    return changes;
}

std::optional<ConfigFault> wal_level_fault(const Value& config, const Value& before,
                                           const ServerVersions& versions) {
    if (!has_logical_wal(before) || has_logical_wal(config)) {
        return std::nullopt;
    }
    const std::string setting = std::string(k_parameters) + "wal_level";
    const std::string slot = logical_slot_in(config);
    if (slot.empty()) {
        return ConfigFault{setting,
                           "PostgreSQL does not start on a member that has a logical slot. Check "
                           "pg_replication_slots on all members",
                           true};
    }
    return ConfigFault{setting,
                       "PostgreSQL does not start beside the logical slot " + in_quotes(slot) +
                           ". Remove that slot first",
                       is_newer_than_tables(versions)};
}

}  // namespace patroni::setting_checks
