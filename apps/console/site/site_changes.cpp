// The part of Site that changes clusters.
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "console/actions/hidden_paths.hpp"
#include "console/pages/html_pages.hpp"
#include "console/site/body_fields.hpp"
#include "console/site/requests.hpp"
#include "console/site/responses.hpp"
#include "console/site/site.hpp"

namespace console {

using patroni::Value;
using patroni::codec::text_field;
using patroni::daemon_support::respond;
using patroni::http_protocol::Response;

namespace {

std::string_view member_field(const ChangeKind* kind) {
    return kind != nullptr && kind->target == ChangeKind::Target::candidate ? "candidate"
                                                                            : "member";
}

std::string plan_error(const Value& body) {
    const ChangeKind* kind = find_change_kind(text_field(body, "action"));
    if (kind == nullptr && body.if_object() != nullptr) {
        return "action: expected a command such as switchover";
    }
    using enum BodyField::Type;
    if (std::string error = body_error(body, {{"store"},
                                              {"scope"},
                                              {"group", number_or_null},
                                              {"action"},
                                              {member_field(kind), name},
                                              {"announce", flag}});
        !error.empty()) {
        return error;
    }
    return text_field(body, "store").empty() || text_field(body, "scope").empty()
               ? "expected the names of store and scope"
               : "";
}

/// For Audit: "switchover pg2".
Event attempt_of(const Change& change) {
    return {.store = change.store,
            .cluster = change.cluster,
            .kind = std::string(k_change),
            .member = change.member,
            .text = std::string(change.kind->command) +
                    (change.member.empty() ? "" : " " + change.member)};
}

}  // namespace

void Site::show_change(const Request& request, const Row& row, const ChangeKind& kind,
                       const Visitor& visitor, const Reply& reply) {
    const bool is_part = wants_part(request);
    std::string member =
        patroni::find_parameter(patroni::parse_query(request.target), "member").value_or("");
    const auto* candidate = row.cluster->status().heir();
    if (kind.target == ChangeKind::Target::candidate && member.empty() && candidate != nullptr) {
        member = candidate->name;
    }
    const bool is_for_all = kind.target == ChangeKind::Target::any_member &&
                            patroni::find_parameter(patroni::parse_query(request.target), "all");
    const bool wants_choice =
        kind.target == ChangeKind::Target::replica || kind.target == ChangeKind::Target::any_member;
    if (wants_choice && member.empty() && !is_for_all) {
        return reply(html(change_page(fleet_.events(), row, kind, nullptr, "",
                                      active_change(row, visitor.may_change)),
                          is_part));
    }
    const std::string obstacle =
        !changes_.is_allowed(kind)
            ? "patctl serve was started without --allow " + std::string(kind.command)
            : visitor.obstacle();
    const auto at = patroni::find_parameter(patroni::parse_query(request.target), "at");
    changes_.plan(row, kind, std::move(member), at != "once", visitor.text(),
                  [this, reply, is_part, obstacle,
                   is_operator = visitor.may_change](const std::shared_ptr<const Change>& change) {
                      const auto now = fleet_.find(change->store, change->cluster);
                      const Change shown = *shown_change(change.get(), is_operator);
                      reply(now ? html(change_page(fleet_.events(), *now, *shown.kind, &shown,
                                                   obstacle, active_change(*now, is_operator)),
                                       is_part)
                                : html(missing_page(fleet_), is_part, 404));
                  });
}

void Site::create_plan(const Request& request, const Visitor& visitor, const Reply& reply) {
    const Value body = parse_body(request.body);
    if (const std::string error = plan_error(body); !error.empty()) {
        return reply(respond(400, error + "\n"));
    }
    const auto group = patroni::codec::int_field(body, "group");
    const auto row =
        fleet_.find(text_field(body, "store"),
                    text_field(body, "scope") + (group ? "/" + std::to_string(*group) : ""));
    if (!row) {
        return reply(unknown_cluster(fleet_));
    }
    const ChangeKind& kind = *find_change_kind(text_field(body, "action"));
    if (visitor.missing_link != Visitor::MissingLink::no) {
        audit_.on_refusal(visitor,
                          {.store = row->store->name(),
                           .cluster = row->cluster->name(),
                           .kind = std::string(k_change),
                           .text = std::string(kind.command)},
                          "no token");
        return reply(respond(403, visitor.obstacle() + "\n"));
    }
    const std::string member = text_field(body, member_field(&kind));
    changes_.plan(
        *row, kind, member, patroni::codec::flag_field(body, "announce"), visitor.text(),
        [reply, is_operator = visitor.may_change](const std::shared_ptr<const Change>& change) {
            reply(json(change_document(*shown_change(change.get(), is_operator)), 201));
        });
}

std::optional<Change> Site::active_change(const Row& row, bool is_operator) const {
    return shown_change(changes_.active_change(row).get(), is_operator);
}

Response Site::forget(const Request& request, const Row& row, const Visitor& visitor) {
    if (!visitor.may_change) {
        return respond(403, visitor.obstacle() + "\n");
    }
    const Value body = parse_body(request.body);
    if (const std::string error = body_error(body, {{"member"}, {"partner"}}); !error.empty()) {
        return respond(400, error + "\n");
    }
    if (const std::string partner = text_field(body, "partner"); !partner.empty()) {
        return forget_partner(partner, row, visitor);
    }
    const std::string member = text_field(body, "member");
    if (member.empty()) {
        return respond(400, "member: expected a name\n");
    }
    if (!fleet_.forget(row, member)) {
        return respond(409, "cannot forget " + patroni::in_quotes(member) +
                                ": it is not a missing member, or it may still be running. "
                                "Stop it, and wait until its member key expires\n");
    }
    audit_.on_action("forget", visitor,
                     {.store = row.store->name(),
                      .cluster = row.cluster->name(),
                      .kind = std::string(k_change),
                      .member = member,
                      .text = "forget the member " + member});
    return json(Value::object({{"forgotten", member}}));
}

Response Site::forget_partner(const std::string& scope, const Row& row, const Visitor& visitor) {
    if (!fleet_.forget_partner(row, scope)) {
        return respond(409, "cannot forget " + patroni::in_quotes(scope) +
                                ": it is not a partner of this cluster\n");
    }
    audit_.on_action("forget", visitor,
                     {.store = row.store->name(),
                      .cluster = row.cluster->name(),
                      .kind = std::string(k_change),
                      .text = "forget the partner " + scope});
    return json(Value::object({{"forgotten", scope}}));
}

Response Site::stop(const std::string& id, const Visitor& visitor) {
    const auto change = changes_.find(id);
    if (change == nullptr) {
        return respond(404, "there is no such operation\n");
    }
    if (!visitor.may_change) {
        return respond(403, visitor.obstacle() + "\n");
    }
    if (change->began && !change->ended) {
        audit_.on_action(
            "stop", visitor,
            {.store = change->store,
             .cluster = change->cluster,
             .kind = std::string(k_change),
             .member = change->member,
             .text = "stop the " + std::string(change->kind->command) + " of " + change->user});
    }
    changes_.stop(id);
    return json(change_document(*change), 202);
}

Response Site::execute(const Request& request, const std::string& id, const Visitor& visitor) {
    const auto change = changes_.find(id);
    if (change == nullptr) {
        return respond(404, "there is no such plan, or it is too old: create a new plan\n");
    }
    if (!visitor.may_change || !changes_.is_allowed(*change->kind)) {
        const std::string reason =
            !visitor.may_change ? visitor.obstacle() : "--allow does not include this command";
        changes_.audit_refusal(*change, visitor.text(), reason);
        audit_.on_refusal(visitor, attempt_of(*change), reason);
        return respond(403, reason + "\n");
    }
    const auto body = patroni::codec::parse_json(request.body);
    const bool is_typed = body && body->find("confirm") != nullptr;
    if ((is_typed || change->kind->can_lose_data) &&
        (!body || text_field(*body, "confirm") != change->cluster)) {
        return respond(400, "this can lose data: type the name of the cluster to confirm\n");
    }
    const auto started = changes_.execute(id, visitor.text());
    if (!started) {
        audit_.on_refusal(visitor, attempt_of(*change), started.error().message);
        return respond(409, started.error().message + "\n");
    }
    return json(change_document(**started), 202);
}

}  // namespace console
