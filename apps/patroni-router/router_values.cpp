#include "patroni-router/router_values.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace patroni::router {
namespace {

using client_config::Section;
using daemon_support::ListenAddress;
using Target = Selector::Target;

void read_role(Section& section, Selector& selector) {
    const std::string role = section.text("role");
    static constexpr std::array roles{Target::primary, Target::replica,        Target::sync,
                                      Target::async,   Target::standby_leader, Target::any};
    const auto name_of = [](Target target) { return to_string(target); };
    const auto found = std::ranges::find(roles, role, name_of);
    if (found == roles.end()) {
        return section.fail("role", "expected one of " + joined(roles, ", ", name_of));
    }
    selector.target = *found;
}

/// YAML reads `off` as false.
double read_age_limit(Section& section, const std::string& text) {
    if (equals_ignoring_case(text, "off") || equals_ignoring_case(text, "false")) {
        return INFINITY;
    }
    const auto seconds = cluster_settings::number_in(text, "s");
    if (!seconds || *seconds < 0) {
        section.fail("max_lag_seconds", "expected seconds, such as 10, or off");
    }
    return seconds.value_or(0);
}

}  // namespace

bool read_choice(Section& section, std::string_view key, std::string_view yes, std::string_view no,
                 bool fallback) {
    const std::string text = section.text(key);
    if (!text.empty() && text != yes && text != no) {
        section.fail(key, "expected " + std::string(yes) + " or " + std::string(no));
    }
    return text.empty() ? fallback : text == yes;
}

std::optional<ListenAddress> parse_address(Section& section, std::string_view key,
                                           const std::string& text) {
    auto address = daemon_support::parse_listen_address(text);
    if (!address) {
        section.fail(key, address.error().message);
        return std::nullopt;
    }
    return *std::move(address);
}

void read_selector(Section& section, Selector& selector) {
    read_role(section, selector);
    if (const std::string lag = section.text("max_lag"); !lag.empty()) {
        const auto bytes = cluster_settings::number_in(lag, "B");
        bytes && *bytes >= 0 ? void(selector.max_lag_bytes = static_cast<std::uint64_t>(*bytes))
                             : section.fail("max_lag", "expected a size, such as 16MB");
    }
    if (const std::string age = section.text("max_lag_seconds"); !age.empty()) {
        selector.max_lag_seconds = read_age_limit(section, age);
    }
    selector.tags = section.map("tags");
    if (const std::string group = section.text("group"); !group.empty()) {
        selector.group = parse_integer<int>(group);
        if (!selector.group) {
            section.fail("group", "expected the number of a Citus group");
        }
    }
    selector.or_primary = read_choice(section, "fallback", "primary", "wait", selector.or_primary);
}

std::vector<ListenAddress> read_listen(Section& section) {
    std::vector<ListenAddress> addresses;
    std::uint16_t port = k_postgres_port;
    for (const std::string& text : section.list("listen")) {
        auto address = parse_address(section, "listen", text);
        if (!address) {
            return addresses;
        }
        if (address->path.empty()) {
            port = address->tcp.port;
        }
        addresses.push_back(*std::move(address));
    }
    for (ListenAddress& address : addresses) {
        // The file that libpq expects in a directory.
        if (!address.path.empty() && address.path.find("/.s.PGSQL.") == std::string::npos) {
            address.path += "/.s.PGSQL." + std::to_string(port);
        }
    }
    return addresses;
}

}  // namespace patroni::router
