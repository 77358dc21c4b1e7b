#include "base/pem.hpp"
#include "base/text.hpp"
#include "client_config/section.hpp"
#include "codec/json.hpp"
#include "doctor/doctor.hpp"

#include <algorithm>
#include <array>

namespace patroni::doctor {
namespace {

/// Only these values are shown. Other keys, even unknown or mistyped ones, can have a password.
constexpr std::string_view k_plain_keys[] = {"scope",
                                             "namespace",
                                             "group",
                                             "database",
                                             "databases",
                                             "port",
                                             "protocol",
                                             "scheme",
                                             "username",
                                             "use_proxies",
                                             "srv",
                                             "discovery_srv",
                                             "srv_domain",
                                             "srv_suffix",
                                             "verify",
                                             "verify_hostname",
                                             "hostname_checks_common_name",
                                             "cacert",
                                             "cert",
                                             "key",
                                             "use_ssl",
                                             "dc",
                                             "consistency",
                                             "checks",
                                             "register_service",
                                             "service_check_interval",
                                             "service_check_tls_server_name",
                                             "poll_interval",
                                             "context",
                                             "scope_label",
                                             "use_endpoints",
                                             "insecure",
                                             "cafile",
                                             "certfile",
                                             "keyfile"};
constexpr std::string_view k_address_keys[] = {"host", "hosts", "url", "proxy"};
constexpr std::string_view k_hidden = "(set)";

/// Removes user and password. If the text after the last "@" is no list of addresses, nothing is
/// shown.
std::string shown_addresses(const std::string& text) {
    std::size_t begin = 0;
    for (const std::string_view sign : {"@", "%40"}) {
        if (const auto at = text.rfind(sign); at != std::string::npos) {
            begin = std::max(begin, at + sign.size());
        }
    }
    const std::string addresses = text.substr(begin, text.find('?', begin) - begin);
    for (const auto address : split(addresses, ',')) {
        if (!parse_origin(trim(address), 1)) {
            return std::string(k_hidden);
        }
    }
    const std::string_view scheme = text.starts_with("https://")  ? "https://"
                                    : text.starts_with("http://") ? "http://"
                                                                  : "";
    return begin == 0 ? addresses : std::string(scheme) + "...@" + addresses;
}

std::string shown(std::string_view path, const Value& value) {
    const auto key = path.substr(path.rfind('.') + 1);
    const auto name = key.substr(0, key.find('['));  // The key of a list item is that of the list.
    if (std::ranges::find(k_address_keys, name) != std::end(k_address_keys)) {
        return shown_addresses(codec::plain_text(value));
    }
    // The keys below auth_data of ZooKeeper are login schemes, and the values credentials.
    const bool is_known = std::ranges::find(k_plain_keys, name) != std::end(k_plain_keys) ||
                          path.starts_with("kubernetes.labels.");
    const bool is_plain = is_known && path.find(".auth_data") == std::string_view::npos;
    const std::string text = is_plain ? codec::plain_text(value) : std::string();
    // A value with an @ can be a URL with credentials. A file name can be replaced by the key
    // itself.
    const bool is_shown = is_plain && text.find('@') == std::string::npos;
    return is_shown && !is_pem(text) ? text : std::string(k_hidden);
}

/// Adds each value of a section with its full key, such as `etcd3.hosts[0]`, and its place.
void collect(const client_config::Configuration& configuration, const Value& value,
             const std::string& path, std::vector<DoctorReport::Setting>& settings) {
    if (const auto* fields = value.if_object()) {
        for (const auto& [key, item] : *fields) {
            collect(configuration, item, client_config::Section::item(path, key), settings);
        }
        return;
    }
    if (const auto* items = value.if_array()) {
        for (std::size_t i = 0; i < items->size(); ++i) {
            collect(configuration, (*items)[i], path + "[" + std::to_string(i) + "]", settings);
        }
        return;
    }
    if (value.is_null()) {
        return;
    }
    const auto* place = configuration.place(path);
    settings.push_back(
        {path, shown(path, value), place != nullptr ? place->text() : std::string()});
}

}  // namespace

std::vector<DoctorReport::Setting> used_settings(const client_config::Configuration& configuration,
                                                 const std::string& store) {
    std::vector<DoctorReport::Setting> settings;
    const std::array<std::string, 5> sections = {"scope", "namespace", "citus", store, "ctl"};
    for (const auto& section : sections) {
        const Value* value = configuration.value().find(section);
        if (value != nullptr) {
            collect(configuration, *value, section, settings);
        }
    }
    // `ctl` configures the calls to members, and `restapi` has the defaults.
    for (const auto* key : {"restapi.cafile", "restapi.authentication", "restapi.auth"}) {
        if (const Value* value = configuration.find(key)) {
            collect(configuration, *value, key, settings);
        }
    }
    // `auth` (NAME:PASSWORD) becomes `authentication`, which is already in the list.
    for (const std::string section : {"ctl", "restapi"}) {
        if (configuration.find(section + ".authentication") != nullptr) {
            std::erase_if(settings, [&](const auto& one) { return one.key == section + ".auth"; });
        }
    }
    return settings;
}

}  // namespace patroni::doctor
