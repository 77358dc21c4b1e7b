// The part of Site that adds and ends silences.
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/fields.hpp"
#include "console/site/body_fields.hpp"
#include "console/site/responses.hpp"
#include "console/site/site.hpp"

#include <algorithm>

namespace console {

using patroni::Value;
using patroni::codec::text_field;
using patroni::daemon_support::respond;
using patroni::http_protocol::Response;

namespace {

std::string silence_error(const Value& body, bool ends) {
    constexpr std::uint64_t k_max_seconds = 24 * 3600;
    constexpr std::size_t k_max_reason = 500;
    using enum BodyField::Type;
    if (std::string error = body_error(body, {{"scope"},
                                              {"store"},
                                              {"member"},
                                              {"seconds", number},
                                              {"reason"},
                                              {"until_recovered", flag},
                                              {"required_members", texts}});
        !error.empty()) {
        return error;
    }
    const auto seconds = ends ? 0 : patroni::codec::natural_field(body, "seconds");
    if (!seconds || *seconds > k_max_seconds || text_field(body, "scope").empty() ||
        text_field(body, "reason").size() > k_max_reason) {
        return "expected scope and seconds (at most one day), and optionally store, member and "
               "reason (at most 500 bytes)";
    }
    return "";
}

/// The clusters of that name, in all stores if `store` is empty.
std::vector<Row> find_rows(const FleetMonitor& fleet, const std::string& store,
                           const std::string& cluster) {
    std::vector<Row> rows;
    for (const auto& one : fleet.stores()) {
        for (const auto& [key, watched] : one->clusters()) {
            if ((store.empty() || store == one->name()) &&
                patroni::selects_cluster(cluster, watched->name())) {
                rows.push_back(*fleet.find(one->name(), watched->name()));
            }
        }
    }
    return rows;
}

bool has_silence(const Row& row, const std::string& member) {
    return std::ranges::count(row.cluster->planned_work(patroni::wall_now()), member,
                              &PlannedWork::member) > 0;
}

bool has_member(const Row& row, const std::string& name) {
    return name.empty() || row.cluster->published().find(name) != nullptr ||
           row.cluster->status().find(name) != nullptr || has_silence(row, name);
}

/// The response if the body does not name the clusters of one DCS, and members of them.
std::optional<Response> target_refusal(const Value& body, const std::vector<Row>& rows) {
    const std::string cluster = patroni::in_quotes(text_field(body, "scope"));
    if (rows.empty()) {
        const std::string store = text_field(body, "store");
        return respond(400, "there is no cluster " + cluster +
                                (store.empty() ? "" : " in " + patroni::in_quotes(store)) + "\n");
    }
    if (rows.front().store != rows.back().store) {
        const auto store_of = [](const Row& row) { return row.store->name(); };
        return respond(409, "several DCSs have a cluster " + cluster + ": " +
                                patroni::joined(rows, ", ", store_of) +
                                ". Name one with --store, or in the field store\n");
    }
    std::vector<std::string> members{text_field(body, "member")};
    if (const Value* required = body.find("required_members")) {
        for (const Value& name : *required->if_array()) {
            members.push_back(*name.if_string());
        }
    }
    for (const std::string& name : members) {
        if (std::ranges::none_of(rows, [&](const Row& row) { return has_member(row, name); })) {
            return respond(400, cluster + " has no member " + patroni::in_quotes(name) + "\n");
        }
    }
    return std::nullopt;
}

}  // namespace

Response Site::silence(const Request& request, const Visitor& visitor, bool ends) {
    if (!visitor.may_change) {
        return respond(403, visitor.obstacle() + "\n");
    }
    const Value body = parse_body(request.body);
    if (const std::string error = silence_error(body, ends); !error.empty()) {
        return respond(400, error + "\n");
    }
    auto rows = find_rows(fleet_, text_field(body, "store"), text_field(body, "scope"));
    if (auto refused = target_refusal(body, rows)) {
        return *std::move(refused);
    }

    PlannedWork work{visitor.text(), text_field(body, "member"), patroni::wall_now(),
                     text_field(body, "reason")};
    const auto seconds = patroni::codec::natural_field(body, "seconds").value_or(0);
    if (ends || seconds <= 1) {  // `patctl silence CLUSTER 1s` ends any silence.
        std::erase_if(rows, [&](const Row& row) { return !has_silence(row, work.member); });
    } else {
        std::erase_if(rows, [&](const Row& row) { return !has_member(row, work.member); });
        work.until += std::chrono::seconds(static_cast<std::int64_t>(seconds));
        if (patroni::codec::flag_field(body, "until_recovered")) {
            work.awaits = PlannedWork::Awaits::shutdown;
        }
    }
    if (ends && rows.empty()) {
        return respond(404, "there is no such silence\n");
    }
    for (const Row& group : rows) {
        audit_.on_silence(group, work);
        fleet_.add_planned_work(group, work);
    }
    return json(Value::object({{"until", patroni::to_iso(work.until)},
                               {"clusters", std::uint64_t{rows.size()}}}),
                rows.empty() ? 200 : 201);
}

/// The options with which `patctl silence` reaches this console.
std::string Site::client_options(const Request& request) const {
    // Without a port in the URL, patctl would use that of Patroni.
    auto origin = patroni::parse_origin(url_, 0);
    if (origin && (origin->address.host == "0.0.0.0" || origin->address.host == "::")) {
        const auto host = patroni::http_protocol::find_header(request.headers, "Host").value_or("");
        origin =
            patroni::parse_origin((origin->tls ? "https://" : "http://") + std::string(host), 0);
    }
    return " --server " + (origin ? patroni::shell_word(origin->text() + path_) : "URL") +
           (access_.uses_tokens() ? " --token-file FILE" : "");
}

}  // namespace console
