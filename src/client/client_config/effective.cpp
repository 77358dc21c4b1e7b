#include "client_config/effective.hpp"

#include "cluster_settings/setting_value.hpp"

#include <utility>

namespace patroni::client_config {
namespace {

/// True if the number needs more than 32 bits. Truncated, it would be another group.
bool is_beyond_groups(const Value& value) {
    const auto* integer = value.if_int();
    const auto* number = value.if_number();
    return integer != nullptr
               ? !std::in_range<int>(*integer)
               : value.if_uint() != nullptr ||
                     (number != nullptr &&
                      number->text.find_first_not_of("+-0123456789") == std::string::npos);
}

/// The order of the steps matters: empty sections must be maps before later steps read them.
class Maker {
public:
    explicit Maker(Configuration local) : made_(std::move(local)) {}

    Result<Configuration> make() && {
        for (auto step : {&Maker::check_citus, &Maker::fill_empty, &Maker::check_parameters,
                          &Maker::move_exhibitor}) {
            if (auto done = (this->*step)(); !done) {
                return std::move(done).error();
            }
        }
        for (const auto* section : {"ctl", "restapi"}) {
            if (auto done = make_auth(section); !done) {
                return std::move(done).error();
            }
        }
        // Spilo writes the name of the member there.
        if (const Value* name = made_.find("postgresql.name"); name && !made_.find("name")) {
            made_.set_derived("name", *name);
        }
        return std::move(made_);
    }

private:
    Result<void> check_citus() {
        const Value* citus = made_.value().find("citus");
        if (citus == nullptr) {
            return {};
        }
        const Value* group = citus->find("group");
        const Value* database = citus->find("database");
        if (group != nullptr && is_beyond_groups(*group)) {
            return made_.error_at("citus.group", "expected a group number (a 32-bit integer)");
        }
        // In Python, `True` is an integer, so Patroni uses group 1.
        const bool good_group =
            group != nullptr && (group->if_int() != nullptr || group->if_bool() != nullptr);
        const Value* databases = citus->find("databases");  // Since Patroni 5.0.
        const bool good_database = database != nullptr ? database->if_string() != nullptr
                                                       : cluster_settings::is_set(databases) &&
                                                             databases->if_array() != nullptr;
        if (good_group && good_database) {
            return {};
        }
        if (made_.dialect() == Dialect::patctl) {
            return good_group ? made_.error_at(database != nullptr ? "citus.database" : "citus",
                                               "expected a 'database' name in addition to 'group'")
                              : made_.error_at(group != nullptr ? "citus.group" : "citus",
                                               "expected a 'group' number without quotes, such as "
                                               "{group: 0, database: NAME}");
        }
        made_.remove("citus");
        return {};
    }

    /// Patroni does so for all keys, even `scope`.
    Result<void> fill_empty() {
        const Value before = made_.value();
        for (const auto& [key, value] : *before.if_object()) {
            if (!cluster_settings::is_set(&value)) {
                made_.set_derived(key, Value::object());
            }
        }
        return {};
    }

    /// Clients don't need these, but patronictl fails if they are not a map.
    Result<void> check_parameters() {
        const Value* postgresql = made_.value().find("postgresql");
        const Value* parameters = postgresql != nullptr ? postgresql->find("parameters") : nullptr;
        if (cluster_settings::is_set(parameters) && parameters->if_object() == nullptr) {
            return made_.error_at("postgresql.parameters",
                                  "expected a map such as {work_mem: 16MB}");
        }
        return {};
    }

    /// The old form `zookeeper: {exhibitor: ...}`. Patroni then ignores the rest of `zookeeper`.
    Result<void> move_exhibitor() {
        if (made_.find("zookeeper.exhibitor") != nullptr) {
            made_.move_to_top("zookeeper.exhibitor", "exhibitor");
            made_.remove("zookeeper");
        }
        return {};
    }

    /// A password can be written as a number.
    Result<void> make_auth(const std::string& section) {
        const Value* map = made_.value().find(section);
        const Value* pair = map != nullptr ? map->find("authentication") : nullptr;
        if (pair == nullptr) {
            return {};
        }
        const std::string path = section + ".authentication";
        const Value* user = pair->find("username");
        const Value* password = pair->find("password");
        for (const auto& [key, value] : {std::pair("username", user), {"password", password}}) {
            if (value == nullptr) {
                return made_.error_at(path, "expected 'username' and 'password'; there is no '" +
                                                std::string(key) + "'");
            }
            if (value->is_container() || (value->is_null() && made_.dialect() == Dialect::patctl)) {
                return made_.error_at(path + "." + key, "expected a string");
            }
        }
        const std::string auth =
            cluster_settings::scalar_text(*user) + ":" + cluster_settings::scalar_text(*password);
        // A copy, because `set` changes the map of places.
        const Place* place = made_.place(path);
        made_.set(section, "auth", auth, place != nullptr ? Place(*place) : Place{});
        return {};
    }

    Configuration made_;
};

}  // namespace

Result<Configuration> make_effective(Configuration local) {
    return Maker(std::move(local)).make();
}

}  // namespace patroni::client_config
