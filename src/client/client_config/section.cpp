#include "client_config/section.hpp"

#include "base/closest.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "codec/yaml.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

namespace patroni::client_config {

Section::Section(const Configuration& configuration, std::string name)
    : configuration_(configuration), name_(std::move(name)) {
    if (value() != nullptr && value()->if_object() == nullptr) {
        fail("", "expected a section: keys and values, indented below this line");
    }
}

const Value* Section::value() const {
    return name_.empty() ? &configuration_.value() : configuration_.value().find(name_);
}

const Value* Section::find(std::string_view key) const {
    const Value* section = value();
    const Value* found = section != nullptr ? section->find(key) : nullptr;
    return found != nullptr && !found->is_null() ? found : nullptr;
}

bool Section::has(std::string_view key) const {
    return find(key) != nullptr;
}

bool Section::is_text(std::string_view key) const {
    const Value* value = find(key);
    return value != nullptr && value->if_string() != nullptr;
}

std::string Section::path(std::string_view key) const {
    return key.empty() ? name_ : name_.empty() ? std::string(key) : name_ + "." + std::string(key);
}

std::string Section::place(std::string_view key) const {
    const Place* place = configuration_.place(path(key));
    return place != nullptr ? place->text() : std::string();
}

void Section::fail(std::string_view key, const std::string& message, ErrorKind kind) {
    if (!error_) {
        error_ = configuration_.error_at(path(key), message, kind);
    }
}

void Section::fail_address(std::string_view key, const std::string& written,
                           const std::string& why) {
    const Value* whole = find(key);
    if (whole != nullptr && codec::to_json(*whole).find('@') != std::string::npos) {
        return fail(key, why + ". Put a password with / ? or # in 'password'");
    }
    const auto has = [&](const char* part) { return written.find(part) != std::string::npos; };
    const bool is_bare_ipv6 = std::ranges::count(written, ':') > 1 && !has("[") && !has("://");
    fail(key, in_quotes(written) + ": " +
                  (has(";")                 ? "separate several addresses with commas"
                   : has("${") || has("{{") ? "a placeholder that was not replaced"
                   : has(" ")
                       ? "an address cannot contain a space. Separate several addresses with commas"
                   : is_bare_ipv6 ? "put an IPv6 address in brackets: [" + written + "]"
                                  : why));
}

std::optional<std::string> Section::scalar(const Value& value, std::string_view key) {
    if (value.is_container()) {
        fail(key, "expected a string or a number, not a list or a map");
        return std::nullopt;
    }
    return value.is_null() ? std::string() : cluster_settings::scalar_text(value);
}

std::string Section::text(std::string_view key) {
    const Value* value = find(key);
    return value != nullptr ? scalar(*value, key).value_or("") : std::string();
}

std::string Section::checked_text(std::string_view key) {
    const Place* written = configuration_.place(path(key));
    if (has(key) && written != nullptr && written->is_retyped) {
        warnings_.push_back(written->text() + ": " + path(key) + " " +
                            std::string(codec::k_retyped));
    }
    return text(key);
}

Secret Section::token(std::string_view key) {
    return Secret(std::string(trim(checked_text(key))));
}

std::vector<std::string> Section::list(std::string_view key) {
    std::vector<std::string> items;
    const Value* value = find(key);
    if (value == nullptr) {
        return items;
    }
    const auto add = [&](std::string_view item) {
        item = trim(item);
        if (!item.empty()) {
            items.emplace_back(item);
        }
    };
    if (const auto* array = value->if_array()) {
        for (std::size_t i = 0; i < array->size(); ++i) {
            add(scalar((*array)[i], std::string(key) + "[" + std::to_string(i) + "]").value_or(""));
        }
        return items;
    }
    if (value->if_object() != nullptr) {
        fail(key, "expected a list, such as [\"10.0.0.1\", \"10.0.0.2\"]");
        return items;
    }
    const std::string whole = cluster_settings::scalar_text(*value);
    for (const auto item : split(whole, ',')) {
        add(item);
    }
    return items;
}

std::string Section::item(std::string_view key, std::string_view name) {
    std::string path(key);
    if (name.find(':') == std::string_view::npos) {
        path.append(".").append(name);
    }
    return path;
}

std::string_view Section::without_secret(std::string_view path) {
    const auto colon = path.find(':');
    const std::string_view before = path.substr(0, colon);
    return colon == path.npos ? path : before.substr(0, before.rfind('.') + 1);
}

std::vector<std::pair<std::string, std::string>> Section::map(std::string_view key) {
    std::vector<std::pair<std::string, std::string>> fields;
    const Value* value = find(key);
    if (value == nullptr) {
        return fields;
    }
    if (value->if_object() == nullptr) {
        fail(key, "expected a map, such as {name: value}");
        return fields;
    }
    for (const auto& [name, given] : *value->if_object()) {
        const std::string place = item(key, name);
        const auto text_of = [&](const Value& part) { return scalar(part, place).value_or(""); };
        const auto* array = given.if_array();
        fields.emplace_back(name, array != nullptr ? joined(*array, ",", text_of) : text_of(given));
    }
    return fields;
}

std::uint16_t Section::port(std::string_view key, std::uint16_t fallback) {
    const std::string written = text(key);
    if (written.empty()) {
        return fallback;
    }
    const auto number = parse_integer<std::uint16_t>(trim(written));
    if (!number || *number == 0) {
        fail(key, "expected a port from 1 to 65535");
        return fallback;
    }
    return *number;
}

std::int64_t Section::seconds(std::string_view key, std::int64_t fallback) {
    const std::string written = text(key);
    const auto number = parse_integer<std::int64_t>(trim(written));
    if (!written.empty() && (!number || *number <= 0 || *number > 86400)) {
        fail(key, "expected seconds from 1 to 86400");
        return fallback;
    }
    return number.value_or(fallback);
}

bool Section::flag(std::string_view key, bool fallback) {
    const Value* value = find(key);
    if (value == nullptr) {
        return fallback;
    }
    if (dialect() == Dialect::patronictl) {
        // Patroni only tests whether these are true in Python.
        return cluster_settings::is_set(value);
    }
    return boolean(key).value_or(fallback);
}

std::optional<bool> Section::boolean(std::string_view key) {
    const Value* value = find(key);
    if (value == nullptr) {
        return std::nullopt;
    }
    const auto known = cluster_settings::parse_bool(*value);
    if (!known && dialect() == Dialect::patctl) {
        fail(key, "expected true or false");
    }
    return known;
}

std::string Section::file(std::string_view key, TlsSettings& tls) {
    std::string name = text(key);
    if (!name.empty()) {
        tls.named_at[name] = place(key);
    }
    return name;
}

void Section::read_certificate(std::string_view certificate, std::string_view key,
                               TlsSettings& tls) {
    tls.certificate_file = file(certificate, tls);
    tls.key_file = file(key, tls);
}

bool Section::read_ca(std::string_view key, TlsSettings& tls) {
    // A path that does not exist is treated as a file, so reading it fails with its name.
    std::string path = file(key, tls);
    // Patroni's library expands `~` for CAs only.
    if (const char* home = std::getenv("HOME"); home != nullptr && path.starts_with("~/")) {
        path.replace(0, 1, home);
    }
    const bool is_named = !path.empty();
    std::error_code ignored;
    if (std::filesystem::is_directory(path, ignored)) {
        tls.ca_directory = std::move(path);
    } else {
        tls.ca_file = std::move(path);
    }
    return is_named;
}

std::vector<std::string_view> Section::keys() const {
    std::vector<std::string_view> keys;
    const Value* section = value();
    if (section != nullptr && section->if_object() != nullptr) {
        for (const auto& [key, value] : *section->if_object()) {
            keys.push_back(key);
        }
    }
    return keys;
}

std::vector<std::string> Section::unknown_keys(std::span<const std::string_view> known,
                                               UnknownKeys which) const {
    std::vector<std::string> warnings;
    for (const std::string_view key : keys()) {
        if (std::ranges::find(known, key) != known.end()) {
            continue;
        }
        const auto close = closest(key, known);
        if (which == UnknownKeys::all || !close.empty()) {
            warnings.push_back(
                place(key) + ": " + escape_untrusted(without_secret(path(key)), 80) +
                " is not a known key" +
                (close.empty() ? std::string() : "; did you mean " + std::string(close) + "?"));
        }
    }
    return warnings;
}

}  // namespace patroni::client_config
