#include "cluster_settings/sites.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/member_decoder.hpp"

#include <algorithm>
#include <utility>

namespace patroni::codec {
namespace {

/// A position such as "0/6000060"; nullopt for Patroni's "unknown". Other documents have a number
/// of bytes.
std::optional<Lsn> lsn_text_field(const Value& row, std::string_view key) {
    const auto text = string_field(row, key);
    return text ? Lsn::parse(*text) : std::nullopt;
}

/// Role and state are already derived from the leader lock.
PublishedMember decode_row(const Value& row) {
    PublishedMember member;
    member.name = text_field(row, "name");
    member.api = api_field(row, "api_url");
    // Patroni 1.6.1 to 1.6.4 send port 5432 with a null host if they know no address.
    member.postgres = address_fields(row, "host", "port", 5432);
    member.state = text_field(row, "state");
    member.role_reported = text_field(row, "role");
    member.role = parse_role(member.role_reported);
    if (member.role == Role::promoted) {
        member.role = Role::primary;  // Since 5.0, for a leader whose promotion is in progress.
    }
    member.timeline = timeline_field(row, "timeline");
    member.position = lsn_text_field(row, "lsn");
    member.receive_lsn = lsn_text_field(row, "receive_lsn");
    member.replay_lsn = lsn_text_field(row, "replay_lsn");
    // A lag of 0 can also mean that the leader's position is unknown; src/client/observe decides
    // that.
    member.lag = natural_field(row, "lag");
    member.receive_lag = natural_field(row, "receive_lag");
    member.replay_lag = natural_field(row, "replay_lag");
    member.pending_restart = flag_field(row, "pending_restart");
    member.pending_restart_reason = object_field(row, "pending_restart_reason");
    member.scheduled_restart = object_field(row, "scheduled_restart");
    member.tags = object_field(row, "tags");
    member.site = cluster_settings::site_in(row);
    return member;
}

/// `to` is the name of a member, or since Patroni 5.0 "site NAME".
std::optional<ScheduledSwitchover> switchover_field(const Value& document,
                                                    const ClusterOverview& overview) {
    constexpr std::string_view k_site = "site ";
    const Value* field = document.find("scheduled_switchover");
    if (!field || !field->if_object()) {
        return std::nullopt;
    }
    ScheduledSwitchover planned{text_field(*field, "at"), string_field(*field, "from"),
                                string_field(*field, "to")};
    if (planned.to && planned.to->starts_with(k_site) && overview.find(*planned.to) == nullptr) {
        planned.site = planned.to->substr(k_site.size());
        planned.to.reset();
    }
    return planned;
}

}  // namespace

Error too_many_members(std::size_t count) {
    return Error{.kind = ErrorKind::limit,
                 .message = "there are " + std::to_string(count) +
                            " members, more than the limit of " + std::to_string(k_max_members),
                 .delivery = Delivery::answered};
}

Result<ClusterOverview> decode_cluster_overview(std::string_view body) {
    auto document = parse_json(body);
    if (!document) {
        return std::move(document).error();
    }
    const Value* field = document->find("members");
    const Value::Array* rows = field ? field->if_array() : nullptr;
    if (!rows) {
        return Error{.kind = ErrorKind::decode, .message = "the response has no list of members"};
    }
    if (rows->size() > k_max_members) {
        return too_many_members(rows->size());
    }
    ClusterOverview overview;
    overview.members.reserve(rows->size());
    for (const Value& row : *rows) {
        PublishedMember member = decode_row(row);
        // The member itself can still report its name.
        if (member.name.empty() && member.api) {
            member.name = member.api->address.text();
        }
        if (!member.name.empty()) {
            overview.members.push_back(std::move(member));
        }
    }
    std::sort(overview.members.begin(), overview.members.end(),
              [](const PublishedMember& left, const PublishedMember& right) {
                  return left.name < right.name;
              });
    // A member listed twice must not receive a request twice.
    const auto repeated = std::ranges::unique(overview.members, {}, &PublishedMember::name);
    overview.members.erase(repeated.begin(), repeated.end());
    overview.scope = string_field(*document, "scope");
    overview.paused = flag_field(*document, "pause");
    overview.scheduled_switchover = switchover_field(*document, overview);
    return overview;
}

}  // namespace patroni::codec
