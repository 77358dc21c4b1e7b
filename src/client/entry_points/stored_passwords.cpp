#include "entry_points/stored_passwords.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"

namespace patroni {
namespace {

/// Patroni does not escape the password, so it can contain `@`, `/` and blanks.
std::string without_login(const std::string& url) {
    const std::size_t slashes = url.find("://");
    const std::size_t at = url.rfind('@');
    if (slashes == std::string::npos || at == std::string::npos || at < slashes) {
        return url;
    }
    return url.substr(0, slashes) + "://..." + url.substr(at);
}

void hide_login(StoredKey& key) {
    if (!contains(key.value, "@")) {
        return;
    }
    auto data = codec::parse_json(key.value);
    if (!data) {  // The bare URL of Patroni < 0.4, or a damaged key.
        key.value = without_login(key.value);
    } else if (const std::string* url = codec::find_text(*data, "conn_url")) {
        data->set("conn_url", without_login(*url));
        key.value = codec::to_json(*data);
    }
}

}  // namespace

std::map<std::string, StoredKey> without_passwords(std::map<std::string, StoredKey> keys) {
    for (auto& [name, key] : keys) {
        hide_login(key);
    }
    return keys;
}

StoreEvent without_passwords(StoreEvent event) {
    for (KeyChange& change : event.changes) {
        if (change.before) {
            hide_login(*change.before);
        }
        if (change.now) {
            hide_login(*change.now);
        }
    }
    return event;
}

}  // namespace patroni
