#include "console/fleet/memory_codec.hpp"

#include "cluster_settings/setting_value.hpp"
#include "codec/document_values.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/known_document.hpp"
#include "codec/partnerships.hpp"

#include <algorithm>
#include <memory>
#include <utility>

namespace console {
namespace {

using patroni::Cluster;
using patroni::to_iso;
using patroni::Value;
using patroni::WallTime;
using patroni::codec::array_of;
using patroni::codec::list_field;
using patroni::codec::object_field;
using patroni::codec::or_null;
using patroni::codec::string_field;
using patroni::codec::text_field;

WallTime time_in(const Value& object, std::string_view field) {
    return patroni::codec::time_field(object, field).value_or(WallTime());
}

std::chrono::milliseconds duration_in(const Value& object, std::string_view field) {
    return std::chrono::milliseconds(
        std::max<std::int64_t>(patroni::codec::int_field(object, field).value_or(0), 0));
}

std::optional<int> group_in(const Value& object) {
    const auto group = patroni::codec::natural_field(object, "group");
    return group ? std::optional(static_cast<int>(*group)) : std::nullopt;
}

Value published_row(const Cluster& cluster) {
    Value config = Value::object();
    for (const char* name : {"ttl", "loop_wait", "retry_timeout", "pause", "failsafe_mode",
                             "synchronous_mode", "synchronous_mode_strict"}) {
        if (const Value* value = cluster.config.find(name)) {
            config.set(name, *value);
        }
    }
    if (!patroni::cluster_settings::commits_wait_for_standby(cluster.config)) {
        const Value parameters = Value::object({{"synchronous_commit", "local"}});
        config.set("postgresql", Value::object({{"parameters", parameters}}));
    }
    if (cluster.standby_cluster) {
        config.set("standby_cluster", Value::object({{"host", "its source"}}));
    }
    const auto member_row = [](const patroni::PublishedMember& published) {
        patroni::RosterEntry member;
        member.name = published.name;
        member.api = published.api;
        member.postgres = published.postgres;
        return patroni::codec::known_row(member);
    };
    return Value::object({{"scope", cluster.scope},
                          {"group", or_null(cluster.group)},
                          {"initialize", or_null(cluster.initialize)},
                          {"config", std::move(config)},
                          {"members", array_of(cluster.members, member_row)}});
}

Cluster published_of(const Value& row) {
    Cluster cluster;
    cluster.scope = text_field(row, "scope");
    cluster.group = group_in(row);
    cluster.initialize = string_field(row, "initialize");
    cluster.config = object_field(row, "config");
    cluster.standby_cluster = cluster.config.find("standby_cluster") != nullptr;
    for (const Value& one : list_field(row, "members")) {
        const patroni::RosterEntry member = patroni::codec::known_member(one);
        patroni::PublishedMember& published = cluster.members.emplace_back();
        published.name = member.display_name();
        published.api = member.api;
        published.postgres = member.postgres;
    }
    return cluster;
}

Value leadership_row(const Leadership::Memory& memory) {
    return Value::object({{"leader", or_null(memory.leader)},
                          {"leaderless_since", or_null(memory.leaderless_since)},
                          {"switchover", memory.is_switchover},
                          {"primary", memory.writes.primary},
                          {"primary_started_at", or_null(memory.writes.primary_started_at)},
                          {"last_write_at", or_null(memory.writes.last_write_at)},
                          {"down_since", or_null(memory.writes.down_since)},
                          {"planned", or_null(memory.writes.is_planned)},
                          {"writing", memory.writes.is_writing},
                          {"unseen_since", or_null(memory.writes.unseen_since)},
                          {"unseen_ms", std::int64_t{memory.writes.unseen.count()}},
                          {"lacks_commits", memory.writes.lacks_commits},
                          {"proven_from", to_iso(memory.writes.longest_refusal.from)},
                          {"proven_until", to_iso(memory.writes.longest_refusal.until)},
                          {"standbys", array_of(memory.writes.standbys)}});
}

Leadership::Memory leadership_of(const Value& row) {
    std::vector<std::string> standbys;
    for (const Value& name : list_field(row, "standbys")) {
        standbys.push_back(patroni::cluster_settings::scalar_text(name));
    }
    // 44b8e4a5 stored it if `last_write_at` was only an estimate.
    const auto confirmed = patroni::codec::time_field(row, "confirmed_write_at");
    return {
        .leader = string_field(row, "leader"),
        .leaderless_since = patroni::codec::time_field(row, "leaderless_since"),
        .is_switchover = patroni::codec::flag_field(row, "switchover"),
        .writes = {.primary = text_field(row, "primary"),
                   .primary_started_at = patroni::codec::time_field(row, "primary_started_at"),
                   .standbys = std::move(standbys),
                   .last_write_at =
                       confirmed ? confirmed : patroni::codec::time_field(row, "last_write_at"),
                   .is_writing = patroni::codec::flag_field(row, "writing"),
                   .down_since = patroni::codec::time_field(row, "down_since"),
                   .longest_refusal = {time_in(row, "proven_from"), time_in(row, "proven_until")},
                   .is_planned = patroni::codec::bool_field(row, "planned"),
                   .unseen_since = patroni::codec::time_field(row, "unseen_since"),
                   .unseen = duration_in(row, "unseen_ms"),
                   .lacks_commits = patroni::codec::flag_field(row, "lacks_commits")}};
}

Value parsed(std::string_view json) {
    auto document = patroni::codec::parse_json(json);
    return document ? *std::move(document) : Value();
}

}  // namespace

std::string encode(const ClusterMemory& memory) {
    const auto span_row = [](const RoleSpan& span) {
        return Value::object({{"member", span.member},
                              {"sign", to_string(span.sign)},
                              {"begin", to_iso(span.begin)},
                              {"end", to_iso(span.end)}});
    };
    const auto problem_row = [](const TimedProblem& problem) {
        return Value::object({{"kind", problem.what.kind},
                              {"member", problem.what.member},
                              {"since", to_iso(problem.since)}});
    };
    return patroni::codec::to_json(
        Value::object({{"until", to_iso(memory.watched_until)},
                       {"since", or_null(memory.watched.since)},
                       {"missed_ms", std::int64_t{memory.watched.missed.count()}},
                       {"problems", array_of(memory.problems, problem_row)},
                       {"published", published_row(*memory.published)},
                       {"leadership", leadership_row(memory.leadership)},
                       {"roles", array_of(memory.roles, span_row)}}));
}

ClusterMemory decode_cluster_memory(std::string_view json) {
    const Value row = parsed(json);
    ClusterMemory memory{
        .published = std::make_shared<const Cluster>(published_of(object_field(row, "published"))),
        .leadership = leadership_of(object_field(row, "leadership")),
        .roles = {},
        .watched_until = time_in(row, "until"),
        .watched = {.since = patroni::codec::time_field(row, "since"),
                    .missed = duration_in(row, "missed_ms")}};
    for (const Value& problem : list_field(row, "problems")) {
        memory.problems.push_back({{text_field(problem, "kind"), text_field(problem, "member"), ""},
                                   time_in(problem, "since")});
    }
    for (const Value& span : list_field(row, "roles")) {
        memory.roles.push_back({text_field(span, "member"), sign_from(text_field(span, "sign")),
                                time_in(span, "begin"), time_in(span, "end")});
    }
    return memory;
}

std::string encode(const StoreMemory& memory) {
    const auto alert_row = [](const auto& firing) {
        const auto& [cause, alert] = firing;
        return Value::object({{"cluster", cause.cluster},
                              {"cause", cause.name},
                              {"scope", alert.scope},
                              {"group", or_null(alert.group)},
                              {"kind", alert.problem.kind},
                              {"member", alert.problem.member},
                              {"message", alert.problem.message},
                              {"critical", alert.problem.severity == patroni::Severity::critical}});
    };
    return patroni::codec::to_json(Value::object({{"until", to_iso(memory.watched_until)},
                                                  {"selection", memory.selection},
                                                  {"alerts", array_of(memory.alerts, alert_row)}}));
}

StoreMemory decode_store_memory(std::string_view json) {
    const Value row = parsed(json);
    StoreMemory memory{time_in(row, "until"), text_field(row, "selection")};
    for (const Value& alert : list_field(row, "alerts")) {
        memory.alerts[{text_field(alert, "cluster"), text_field(alert, "cause")}] = {
            text_field(alert, "scope"),
            group_in(alert),
            {text_field(alert, "kind"), text_field(alert, "member"), text_field(alert, "message"),
             patroni::codec::flag_field(alert, "critical") ? patroni::Severity::critical
                                                           : patroni::Severity::warning}};
    }
    return memory;
}

std::string encode(const std::vector<patroni::Partnership>& partnerships) {
    return patroni::codec::to_json(patroni::codec::rows_of(partnerships));
}

std::vector<patroni::Partnership> decode_partnerships(std::string_view json) {
    return patroni::codec::partnerships_of(parsed(json));
}

}  // namespace console
