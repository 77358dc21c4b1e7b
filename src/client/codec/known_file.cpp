#include "codec/known_file.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/known_document.hpp"
#include "codec/packed_cluster.hpp"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

namespace patroni::codec {
namespace {

/// `members` is the last field of the document.
constexpr std::string_view k_end_of_members = "]}";

Value description_of(const PackedCluster& cluster) {
    Value::Object fields;
    fields.emplace_back("scope", cluster.scope);
    fields.emplace_back("system_identifier", cluster.system_identifier);
    fields.emplace_back("responded_at",
                        std::int64_t{cluster.responded_at.time_since_epoch().count()});
    fields.emplace_back("containers",
                        Value::Array(cluster.containers.begin(), cluster.containers.end()));
    return fields;
}

Value listing_value(const ListingFacts& listing) {
    Value problems = Value::array();
    for (const Problem& problem : listing.problems) {
        problems.push_back(Value::object(
            {{"kind", problem.kind}, {"where", problem.where}, {"message", problem.message}}));
    }
    return Value::object(
        {{"size", std::uint64_t{listing.size}}, {"problems", std::move(problems)}});
}

ListingFacts listing_of(const Value& stored) {
    ListingFacts listing{.size = natural_field(stored, "size").value_or(0)};
    for (const Value& problem : list_field(stored, "problems")) {
        listing.problems.push_back({text_field(problem, "kind"), text_field(problem, "where"),
                                    text_field(problem, "message")});
    }
    return listing;
}

/// Removes what joins a line with the next one, or ends the document.
std::string_view without_line_end(std::string_view line) {
    if (line.ends_with(',')) {
        line.remove_suffix(1);
    } else if (line.ends_with(k_end_of_members)) {
        line.remove_suffix(k_end_of_members.size());
    }
    return line;
}

PackedCluster cluster_of_line(const Value& description, std::string_view line, WallTime now) {
    PackedCluster cluster{
        .scope = text_field(description, "scope"),
        .system_identifier = text_field(description, "system_identifier"),
        .responded_at = std::min(
            WallTime(WallTime::duration(int_field(description, "responded_at").value_or(0))), now),
        .rows = std::string(without_line_end(line))};
    const Value::Array& containers = list_field(description, "containers");
    cluster.containers.reserve(containers.size());
    for (const Value& container : containers) {
        cluster.containers.push_back(container.if_int() != nullptr ? *container.if_int() : 0);
    }
    return cluster;
}

}  // namespace

std::string known_file(RosterState known, const std::string& source) {
    pack(known, [](const std::string&, const std::string&) { return true; });
    const auto packed = std::exchange(known.packed, {});
    Value::Array descriptions;
    std::size_t size_of_lines = 0;
    for (const auto& cluster : packed) {
        descriptions.push_back(description_of(*cluster));
        size_of_lines += cluster->rows.size() + 2;
    }
    Value::Object fields;
    fields.emplace_back("source", source);
    if (known.listing) {
        fields.emplace_back("listing", listing_value(*known.listing));
    }
    fields.emplace_back("packed", std::move(descriptions));
    Value document = known_document(std::move(known));
    fields.append_range(*document.if_object() | std::views::as_rvalue);

    std::string text = to_json(std::move(fields));
    text.reserve(text.size() + size_of_lines);
    text.resize(text.size() - k_end_of_members.size());
    for (const auto& cluster : packed) {
        text += text.ends_with('[') ? "\n" : ",\n";
        text += cluster->rows;
    }
    return std::move(text).append(k_end_of_members);
}

std::optional<RosterState> known_of_file(std::string_view text, const std::string& source) {
    const std::vector<std::string_view> lines = split(text, '\n');
    const auto head =
        parse_json(std::string(without_line_end(lines.front())).append(k_end_of_members));
    const bool has_lines = head && text.ends_with(k_end_of_members) &&
                           list_field(*head, "packed").size() + 1 == lines.size();
    // Earlier releases have written one line, and so does a program that changes the JSON.
    const auto whole = has_lines ? Result<Value>(Value()) : parse_json(text);
    const Result<Value>& document = has_lines ? head : whole;
    if (!document || text_field(*document, "source") != source) {
        return std::nullopt;
    }
    RosterState known = known_of(*document);
    if (const Value* listing = document->find("listing")) {
        known.listing = listing_of(*listing);
        known.is_cached = true;
    }
    const WallTime now = wall_now();
    for (std::size_t line = 1; has_lines && line < lines.size(); ++line) {
        known.packed.push_back(std::make_shared<const PackedCluster>(
            cluster_of_line(list_field(*head, "packed")[line - 1], lines[line], now)));
    }
    return known;
}

}  // namespace patroni::codec
