#include "dcs/kubernetes/object_table.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <patroni/types/url.hpp>

#include <algorithm>

namespace patroni::dcs::kubernetes {
namespace {

constexpr const char* k_cells = "cells";

}  // namespace

std::string cell_of(const Value& object, std::string_view column) {
    const Value cells = codec::object_field(object, k_cells);
    const Value* cell = cells.find(column);
    if (cell == nullptr || cell->is_null()) {
        return {};
    }
    std::string text = cell->if_string() != nullptr ? *cell->if_string() : codec::to_json(*cell);
    return text == "<none>" || text == "<unset>" ? std::string() : text;
}

std::vector<Value> ObjectTable::objects_in(const Value& document) {
    if (codec::text_field(document, "kind") != "Table") {
        const Value* items = document.find("items");
        return items != nullptr ? codec::list_field(document, "items") : std::vector{document};
    }
    if (const auto& columns = codec::list_field(document, "columnDefinitions"); !columns.empty()) {
        columns_.clear();
        for (const Value& column : columns) {
            columns_.push_back(codec::text_field(column, "name"));
        }
    }
    std::vector<Value> objects;
    for (const Value& row : codec::list_field(document, "rows")) {
        const auto& cells = codec::list_field(row, k_cells);
        Value named = Value::object();
        for (std::size_t i = 0; i < std::min(cells.size(), columns_.size()); ++i) {
            named.set(columns_[i], cells[i]);
        }
        if (Value object = codec::object_field(row, "object"); !object.is_null()) {
            object.set(k_cells, std::move(named));
            objects.push_back(std::move(object));
        }
    }
    return objects;
}

std::optional<std::vector<std::string>> addresses_of(const Value& object) {
    std::vector<std::string> addresses;
    const auto add = [&addresses](std::string address) {
        if (std::ranges::count(addresses, address) == 0) {
            addresses.push_back(std::move(address));
        }
    };
    if (object.find("subsets") != nullptr) {
        for (const Value& subset : codec::list_field(object, "subsets")) {
            for (const Value& address : codec::list_field(subset, "addresses")) {
                add(codec::text_field(address, "ip"));
            }
        }
        return addresses;
    }
    const Value* cells = object.find(k_cells);
    const std::string text = cell_of(object, "Endpoints");
    // "10.0.0.1:5432,10.0.0.2:5432 + 3 more..."
    if (cells == nullptr || cells->find("Endpoints") == nullptr || contains(text, " more")) {
        return std::nullopt;
    }
    for (const std::string_view item : patroni::split(text, ',')) {
        if (const auto address = parse_host_port(item, 0)) {
            add(address->host);
        }
    }
    return addresses;
}

std::string manager_of(const Value& metadata) {
    const Value labels = codec::object_field(metadata, "labels");
    const auto has = [&labels](const char* name) { return labels.find(name) != nullptr; };
    return has("postgres-operator.crunchydata.com/cluster")                  ? "PostgresCluster"
           : has("stackgres.io/cluster-name") || has("stackgres.io/cluster") ? "SGCluster"
           // Clusters of Spilo without the operator have no team.
           : codec::text_field(labels, "application") == "spilo" && has("team") ? "postgresql"
                                                                                : "";
}

}  // namespace patroni::dcs::kubernetes
