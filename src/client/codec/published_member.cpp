#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/sites.hpp"
#include "codec/dcs_values.hpp"
#include "codec/fields.hpp"

#include <algorithm>
#include <utility>

namespace patroni::codec {
namespace {

constexpr std::uint16_t postgres_port = 5432;

/// Only the address is kept: Patroni 0.90 publishes user and password in this URL.
std::optional<HostPort> postgres_address(std::string_view url) {
    // Without the database name, which is not escaped.
    const std::size_t slashes = url.find("://");
    if (slashes == std::string_view::npos) {
        return std::nullopt;
    }
    auto parsed =
        parse_url(url.substr(0, std::min(url.find('/', slashes + 3), url.find('?', slashes + 3))));
    if (!parsed || (parsed->scheme != "postgres" && parsed->scheme != "postgresql")) {
        return std::nullopt;
    }
    if (parsed->address.port == 0) {
        parsed->address.port = postgres_port;
    }
    return std::move(parsed->address);
}

/// Patroni writes 0 for an unknown position.
std::optional<Lsn> known_position(const Value& data, std::string_view key) {
    const auto position = lsn_field(data, key);
    return position && position->bytes() != 0 ? position : std::nullopt;
}

/// The format before Patroni 0.4: `postgres://...?application_name=http://host:port/patroni`.
Value data_of_url(std::string_view url) {
    Value data = Value::object({{"conn_url", std::string(url.substr(0, url.find('?')))}});
    if (const auto api = find_parameter(parse_query(url), "application_name")) {
        data.set("api_url", *api);
    }
    return data;
}

/// The URL can contain a password.
std::string shown_address(const std::string& url) {
    return url.find('@') == url.npos ? in_quotes(escape_untrusted(url, 128)) : "***";
}

void read_data(Read<PublishedMember>& decoded, const Value& data) {
    PublishedMember& member = decoded.value;
    member.api = api_field(data, "api_url");
    // Patroni prefers `conn_kwargs` too.
    if (const Value* arguments = data.find("conn_kwargs"); arguments && arguments->if_object()) {
        member.postgres = address_fields(*arguments, "host", "port", postgres_port);
    } else if (const std::string* url = find_text(data, "conn_url")) {
        member.postgres = postgres_address(*url);
        if (!member.postgres) {
            decoded.problem = "conn_url has no usable host and port";
        }
    }
    member.pooler = postgres_address(text_field(data, "proxy_url"));
    if (const Value* url = data.find("api_url"); url && !url->is_null() && !member.api) {
        decoded.problem = "api_url is not the address of a REST API: " +
                          shown_address(cluster_settings::scalar_text(*url)) +
                          ". Check restapi.connect_address of that member";
    }
    member.role_reported = text_field(data, "role");
    member.role = parse_role(member.role_reported);
    member.state_reported = text_field(data, "state");
    // Since 3.0.4; more precise than "running".
    const auto replication_state = string_field(data, "replication_state");
    member.state = replication_state && member.role != Role::primary ? *replication_state
                                                                     : member.state_reported;
    member.timeline = timeline_field(data, "timeline");
    member.receive_lsn = known_position(data, "receive_lsn");
    member.replay_lsn = known_position(data, "replay_lsn");
    member.position = known_position(data, "xlog_location");
    member.pending_restart = flag_field(data, "pending_restart");
    member.pending_restart_reason = object_field(data, "pending_restart_reason");
    member.scheduled_restart = object_field(data, "scheduled_restart");
    member.paused = flag_field(data, "pause");
    member.tags = object_field(data, "tags");
    member.site = cluster_settings::site_in(data);
    member.patroni_version = text_field(data, "version");
}

}  // namespace

Read<Value> read_member(std::string_view text) {
    // Patroni uses the same test.
    return text.starts_with("postgres") ? Read<Value>{data_of_url(text), ""} : read_config(text);
}

Read<PublishedMember> decode_published_member(std::string_view name, std::string_view text) {
    auto [data, problem] = read_member(text);
    Read<PublishedMember> decoded{{}, std::move(problem)};
    decoded.value.name = name;
    if (!data.is_null()) {
        read_data(decoded, data);
    }
    return decoded;
}

}  // namespace patroni::codec
