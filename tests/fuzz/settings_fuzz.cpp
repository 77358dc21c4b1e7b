#include "base/text.hpp"
#include "check.hpp"
#include "client_config/dcs_url.hpp"
#include "client_config/load.hpp"
#include "client_config/settings.hpp"
#include "parts.hpp"

#include <algorithm>
#include <cstdlib>
#include <string>
#include <string_view>

using namespace patroni;
using client_config::Dialect;

namespace {

/// An input is a file and, after a record separator, a DCS URL.
struct Input {
    std::string_view text;
    std::string url;
};

constexpr std::string_view k_secret = "s3cret";

bool has(std::string_view text, std::string_view part) {
    return text.find(part) != std::string_view::npos;
}

/// True if the password is in a field that is not secret, such as a name, a host or a file. An
/// error may then contain it.
bool is_told(const Value& value, std::string_view key) {
    if (const auto* object = value.if_object()) {
        return std::any_of(object->begin(), object->end(), [](const auto& field) {
            return has(field.first, k_secret) || is_told(field.second, field.first);
        });
    }
    if (const auto* array = value.if_array()) {
        return std::any_of(array->begin(), array->end(),
                           [&](const Value& item) { return is_told(item, key); });
    }
    const std::string* text = value.if_string();
    const bool is_password = has(key, "password") || key == "token" || key == "digest";
    return text != nullptr && has(*text, k_secret) && !is_password && !has(*text, ":s3cret@");
}

/// The same for a URL, where a password is between a user and a host.
bool is_told(std::string_view given) {
    const std::string url = to_lower(given);  // Errors show schemes in lower case.
    constexpr std::string_view k_as_password = ":s3cret@";
    const auto scheme = url.find("://");
    const auto begin = scheme == std::string::npos ? 0 : scheme + 3;
    const auto end = std::min(url.find('/', begin), url.size());
    const auto password = url.substr(0, end).find(k_as_password, begin);
    if (password == std::string::npos) {
        return has(url, k_secret);
    }
    return has(url.substr(0, password), k_secret) ||
           has(url.substr(password + k_as_password.size()), k_secret);
}

void check_error(const Error& error, std::string_view text, bool may_tell = false) {
    fuzz::check(error.kind == ErrorKind::config || error.kind == ErrorKind::unsupported,
                "bad settings are a config error");
    fuzz::check(may_tell || !has(to_line(error), k_secret), "an error has no password");
    if (!error.endpoint.raw().starts_with("patroni.yml:")) {
        return;
    }
    const auto lines = static_cast<unsigned long>(std::count(text.begin(), text.end(), '\n')) + 1;
    const auto line = std::strtoul(error.endpoint.raw().c_str() + 12, nullptr, 10);
    fuzz::check(line >= 1 && line <= text.size() + 1 &&
                    (line <= lines || text.find('\r') < text.size() ||
                     text.find('\xc2') < text.size() || text.find('\xe2') < text.size()),
                "the line is one of the file");
}

void check_seeds(const client_config::StoreSettings& settings) {
    const Seeds& seeds = settings.seeds;
    fuzz::check(is_store(seeds.kind), "a configuration names a store");
    fuzz::check(!seeds.endpoints.empty() || !seeds.etcd_options.srv_domain.empty() ||
                    !seeds.zookeeper_options.exhibitors.empty(),
                "a store has an endpoint, or is to be found");
    for (const Origin& endpoint : seeds.endpoints) {
        fuzz::check(parse_origin(endpoint.text(), 0).has_value(), "an endpoint is one");
    }
    fuzz::check(!seeds.name_space.empty(), "a namespace has a default");
    for (const auto& sentence : settings.warnings) {
        fuzz::check(std::all_of(sentence.begin(), sentence.end(),
                                [](char c) { return static_cast<unsigned char>(c) >= 0x20; }),
                    "a warning is one line");
    }
}

void check_dialect(const Input& input, Dialect dialect) {
    const auto settings = client_config::load_text(input.text, "patroni.yml", dialect);
    if (!settings) {
        fuzz::check(settings.error().endpoint.raw().starts_with("patroni.yml"),
                    "an error names the file");
        return check_error(settings.error(), input.text);
    }
    const auto& [configuration, store, members] = *settings;
    const bool may_tell = is_told(configuration.value(), "");
    if (store) {
        check_seeds(*store);
        fuzz::check(store->place.starts_with("patroni.yml"), "the store has a place");
    } else {
        check_error(store.error(), input.text, may_tell);
    }
    if (!members) {
        check_error(members.error(), input.text, may_tell);
    }
    const auto again = client_config::Settings(configuration).store;
    fuzz::check(again.has_value() == store.has_value() &&
                    (!store || again->seeds.endpoints == store->seeds.endpoints),
                "it reads the same again");
}

void check_url(const Input& input, Dialect dialect) {
    const auto read = client_config::read_dcs_url(input.url, {"--dcs-url", 0}, dialect);
    if (!read) {
        return check_error(read.error(), "", is_told(input.url));
    }
    const auto store = client_config::Settings(*read).store;
    if (store) {
        check_seeds(*store);
    } else {
        check_error(store.error(), "", is_told(input.url));
    }
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto parts = fuzz::parts(fuzz::text(data, size));
    const Input input{parts[0], std::string(parts.size() > 1 ? parts[1] : std::string_view())};
    for (const auto dialect : {Dialect::patctl, Dialect::patronictl}) {
        check_dialect(input, dialect);
        if (parts.size() > 1) {
            check_url(input, dialect);
        }
    }
    return 0;
}
