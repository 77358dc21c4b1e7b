#include "client_config/configured_login.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"

#include <array>
#include <fstream>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::client_config {
namespace {

std::string text_in(const Configuration& configuration, const std::string& key) {
    const Value* value = configuration.find(key);
    return value != nullptr && !value->is_null() && !value->is_container()
               ? cluster_settings::scalar_text(*value)
               : std::string();
}

std::vector<std::string> lines_in_file(const std::string& path) {
    std::ifstream file(path);
    std::vector<std::string> lines;
    for (std::string line; std::getline(file, line);) {
        lines.emplace_back(trim(line));
    }
    return lines;
}

std::string local_tcp_host(const Configuration& configuration, const Listener& listener) {
    const std::string listen = text_in(configuration, "postgresql.listen");
    const bool has_loopback = contains(listen, "127.0.0.1") || contains(listen, "localhost") ||
                              listener.listen_address == "*" ||
                              listener.listen_address == "0.0.0.0";
    return has_loopback ? "localhost" : listener.listen_address;
}

/// The file can be a copy, on a host with another PostgreSQL. So its data directory must have a
/// server of this cluster.
void add_own_server(const Configuration& configuration, ConfiguredLogin& login) {
    enum Line : std::size_t { port = 3, socket_directory = 4, listen_address = 5 };
    const std::string data = text_in(configuration, "postgresql.data_dir");
    if (data.empty() || login.parameters.empty()) {
        return;
    }
    const auto lines = lines_in_file(data + "/postmaster.pid");
    const std::string options = joined(lines_in_file(data + "/postmaster.opts"));
    if (lines.size() <= listen_address ||
        !contains(options, "\"--cluster_name=" + login.scope + "\"")) {
        return;
    }
    const Listener listener{lines[socket_directory], lines[listen_address]};
    const std::string address = text_in(configuration, "postgresql.connect_address");
    const auto published = parse_host_port(
        address.empty() ? bracketed(local_tcp_host(configuration, listener)) + ":" + lines[port]
                        : address,
        5432);
    const auto local_port = parse_integer<std::uint16_t>(lines[port]);
    if (published && local_port) {
        login.own_server = {.published = *published,
                            .local = {local_host(configuration, listener), *local_port}};
    }
}

}  // namespace

std::string local_host(const Configuration& configuration, const Listener& listener) {
    const bool uses_socket =
        cluster_settings::is_set(configuration.find("postgresql.use_unix_socket")) ||
        listener.listen_address.empty();
    return uses_socket && listener.socket_directory.starts_with('/')
               ? listener.socket_directory
               : local_tcp_host(configuration, listener);
}

ConfiguredLogin configured_login(const Configuration& configuration, const std::string& purpose) {
    constexpr std::array k_keywords = {"user",    "password", "sslmode",     "sslrootcert",
                                       "sslcert", "sslkey",   "sslpassword", "channel_binding"};
    const std::string section = "postgresql.authentication." + purpose + ".";
    ConfiguredLogin login{.scope = text_in(configuration, "scope")};
    for (const std::string_view keyword : k_keywords) {
        std::string value =
            text_in(configuration, section + std::string(keyword == "user" ? "username" : keyword));
        if (!value.empty()) {
            login.parameters.emplace_back(keyword, Secret(std::move(value)));
        }
    }
    return login;
}

ConfiguredLogin superuser_for(const Settings& settings, const Seeds& source) {
    if (settings.store && is_store(source.kind) &&
        (settings.store->is_replaced || settings.store->seeds.name_space != source.name_space)) {
        return {};
    }
    ConfiguredLogin login = configured_login(settings.configuration, "superuser");
    add_own_server(settings.configuration, login);
    return login;
}

}  // namespace patroni::client_config
