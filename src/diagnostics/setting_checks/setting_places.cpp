#include "setting_checks/setting_places.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "setting_checks/config_changes.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

namespace patroni::setting_checks {
namespace {

enum class Place { dynamic, file, both };

struct Row {
    std::string_view name;
    Place place;
};

constexpr auto k_only_in_file = std::to_array<std::string_view>({"scope",
                                                                 "name",
                                                                 "namespace",
                                                                 "site",
                                                                 "restapi",
                                                                 "ctl",
                                                                 "log",
                                                                 "watchdog",
                                                                 "citus",
                                                                 "etcd",
                                                                 "etcd3",
                                                                 "consul",
                                                                 "zookeeper",
                                                                 "exhibitor",
                                                                 "kubernetes",
                                                                 "raft",
                                                                 "tags",
                                                                 "tags.nofailover",
                                                                 "tags.noloadbalance",
                                                                 "tags.nosync",
                                                                 "tags.nostream",
                                                                 "tags.clonefrom",
                                                                 "tags.replicatefrom",
                                                                 "tags.failover_priority",
                                                                 "tags.sync_priority",
                                                                 "postgresql.listen",
                                                                 "postgresql.connect_address",
                                                                 "postgresql.proxy_address",
                                                                 "postgresql.data_dir",
                                                                 "postgresql.config_dir",
                                                                 "postgresql.pgpass",
                                                                 "postgresql.authentication"});

/// Parameters of PostgreSQL that Patroni takes from another setting.
constexpr auto k_derived_parameters = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"listen_addresses", "postgresql.listen"},
     {"port", "postgresql.listen"},
     {"cluster_name", "scope"}});

/// Patroni makes its `recovery_conf` from these if `parameters` has any of them.
constexpr auto k_recovery_parameters = std::to_array<std::string_view>(
    {"archive_cleanup_command", "pause_at_recovery_target", "primary_conninfo", "primary_slot_name",
     "promote_trigger_file", "recovery_end_command", "recovery_min_apply_delay", "recovery_target",
     "recovery_target_action", "recovery_target_inclusive", "recovery_target_lsn",
     "recovery_target_name", "recovery_target_time", "recovery_target_timeline",
     "recovery_target_xid", "restore_command", "standby_mode", "trigger_file"});

/// Each setting of Patroni with its place. The parameters of PostgreSQL have their own tables.
const std::vector<Row>& all_settings() {
    static const std::vector<Row> rows = [] {
        std::vector<Row> all;
        for (const cluster_settings::DynamicSetting& setting :
             cluster_settings::dynamic_settings()) {
            const bool is_in_both =
                setting.name.starts_with("postgresql") && setting.name != "postgresql.use_slots";
            if (!setting.name.starts_with(k_parameters)) {
                all.push_back({setting.name, is_in_both ? Place::both : Place::dynamic});
            }
        }
        for (const std::string_view name : k_only_in_file) {
            all.push_back({name, Place::file});
        }
        return all;
    }();
    return rows;
}

std::string_view last_part(std::string_view name) {
    return name.substr(name.rfind('.') + 1);
}

const Row* find_row(std::string_view name) {
    const auto found = std::ranges::find(all_settings(), name, &Row::name);
    return found != all_settings().end() ? &*found : nullptr;
}

/// The setting with this name in any section, preferably outside of `standby_cluster`.
const Row* find_namesake(std::string_view key) {
    const Row* found = nullptr;
    for (const Row& row : all_settings()) {
        if (last_part(row.name) == key &&
            (found == nullptr || found->name.starts_with("standby_cluster."))) {
            found = &row;
        }
    }
    return found;
}

MisplacedSetting belongs_to(std::string_view name, const Row& right, Place written_in) {
    const Place place = right.place == Place::both ? written_in : right.place;
    MisplacedSetting misplaced{std::string(name), std::string(right.name)};
    if (place == Place::dynamic) {
        misplaced.dynamic_name = right.name;
    }
    if (place != written_in) {
        misplaced.place += place == Place::dynamic ? " in the dynamic configuration"
                                                   : " in the file of each member";
    }
    return misplaced;
}

/// True if Patroni looks for its own settings in this section. Other ones have names that the user
/// chooses, or the options of a program.
bool has_settings(std::string_view section) {
    constexpr auto k_sections = std::to_array<std::string_view>(
        {"postgresql", "postgresql.parameters", "postgresql.recovery_conf", "postgresql.callbacks",
         "standby_cluster"});
    return std::ranges::contains(k_sections, section);
}

std::optional<MisplacedSetting> misplaced_key(std::string_view name, Place written_in) {
    const std::string_view key = last_part(name);
    if (const Row* own = find_row(name)) {
        const bool is_read = own->place == written_in || own->place == Place::both;
        return is_read ? std::nullopt : std::optional(belongs_to(name, *own, written_in));
    }
    if (name.starts_with(k_parameters)) {
        for (const auto& [parameter, source] : k_derived_parameters) {
            if (equals_ignoring_case(key, parameter)) {
                return belongs_to(name, *find_row(source), written_in);
            }
        }
    }
    if (!cluster_settings::postgres_setting_rules(key).empty()) {
        // The dynamic configuration has its own checks for the names of parameters.
        const bool is_outside = name == key || name == "postgresql." + std::string(key);
        return is_outside && written_in == Place::file
                   ? std::optional(MisplacedSetting{std::string(name),
                                                    std::string(k_parameters) + std::string(key)})
                   : std::nullopt;
    }
    const Row* right = find_namesake(key);
    return right != nullptr ? std::optional(belongs_to(name, *right, written_in)) : std::nullopt;
}

/// Checks each part of the name, as long as it is in a section with settings of Patroni.
std::optional<MisplacedSetting> misplaced(std::string_view name, Place written_in) {
    for (std::size_t end = name.find('.');; end = name.find('.', end + 1)) {
        const std::string_view begin = name.substr(0, end);
        const bool is_of_extension = begin.starts_with(k_parameters) && begin != name;
        auto found = is_of_extension ? std::nullopt : misplaced_key(begin, written_in);
        if (found || end == std::string_view::npos || !has_settings(begin)) {
            return found;
        }
    }
}

/// Many files repeat these values of the member, as the first versions of Patroni required.
bool is_repetition(std::string_view name) {
    return name == "postgresql.name" || name == "postgresql.scope" ||
           (name.starts_with(k_parameters) &&
            std::ranges::contains(k_derived_parameters | std::views::keys, last_part(name)));
}

}  // namespace

std::optional<MisplacedSetting> misplaced_in_dynamic(std::string_view name) {
    return misplaced(name, Place::dynamic);
}

std::string parameter_that_hides_recovery_conf(const Value& config) {
    for (const auto& [name, value] : cluster_settings::parameters_of(config)) {
        if (std::ranges::contains(k_recovery_parameters, name)) {
            return name;
        }
    }
    return {};
}

std::vector<MisplacedSetting> misplaced_in_file(const Value& file) {
    std::vector<MisplacedSetting> found;
    for (const ConfigChange& setting : flattened(file)) {
        if (setting.now.is_null() || is_repetition(setting.setting)) {
            continue;
        }
        auto wrong = misplaced(setting.setting, Place::file);
        if (wrong && !std::ranges::contains(found, wrong->name, &MisplacedSetting::name)) {
            found.push_back(*std::move(wrong));
        }
    }
    return found;
}

}  // namespace patroni::setting_checks
