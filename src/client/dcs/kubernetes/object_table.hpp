#pragma once

#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs::kubernetes {

/// The Accept header for tables. They have the metadata of each object, and the cells that
/// `kubectl get -o wide` shows. Servers without tables return whole objects.
inline constexpr const char* k_table =
    "application/json;as=Table;g=meta.k8s.io;v=v1,application/json";

/// Reads objects from tables and from lists.
class ObjectTable {
public:
    /// Returns the objects of a list, or the object of an event.
    std::vector<Value> objects_in(const Value& document);

private:
    std::vector<std::string> columns_;  ///< A watch sends them only with the first event.
};

// For objects of ObjectTable.

/// Returns a cell as text; empty if there is none.
std::string cell_of(const Value& object, std::string_view column);
/// The IP addresses in an Endpoints object; nullopt if they are unknown.
std::optional<std::vector<std::string>> addresses_of(const Value& object);
/// See Cluster::managed_by.
std::string manager_of(const Value& metadata);

}  // namespace patroni::dcs::kubernetes
