// The calls of bench/compare.py as a program without libpatroni makes them: libcurl and simdjson.
#include "bench/calls_cpp/calls.hpp"
#include "bench/calls_cpp/fetcher.hpp"
#include "bench/calls_cpp/poller.hpp"

#include <openssl/evp.h>

#include <map>
#include <memory>
#include <ranges>
#include <string>
#include <string_view>

namespace patroni::bench {
namespace {

using simdjson::dom::element;

struct Listed {
    std::string postgres;
    bool is_primary = false;  ///< Only a DCS shows that.
};
using Members = std::map<std::string, Listed>;  ///< By the URL of the REST API.

std::string from_base64(std::string_view text) {
    std::string bytes(text.size(), '\0');
    EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                    reinterpret_cast<const unsigned char*>(text.data()),
                    static_cast<int>(text.size()));
    bytes.resize(bytes.find('\0'));
    return bytes;
}

std::string before_last(std::string_view text, char separator) {
    return std::string(text.substr(0, text.rfind(separator)));
}

bool has_primary_role(element document) {
    const std::string_view role = document["role"];
    return role == "primary" || role == "master";
}

Members registered_members(Fetcher& fetcher) {
    const auto read = [&](const std::string& port) {
        std::map<std::string, std::string> addresses;
        fetcher.fetch({setting("DCS")}, "/v2/keys/patroni-" + port + "?recursive=true&quorum=true",
                      [&](const std::string&, element document) {
                          for (const element node : document["node"]["nodes"]) {
                              const std::string_view key = node["key"];
                              addresses.emplace(before_last(key.substr(key.rfind('/')), ':'),
                                                std::string_view(node["value"]));
                          }
                      });
        return addresses;
    };
    const std::string scheme = setting("CA").empty() ? "http://" : "https://";
    const auto servers = read("5432");
    Members members;
    for (const auto& [container, api] : read("8008")) {
        members.emplace(scheme + api, Listed{.postgres = servers.at(container)});
    }
    return members;
}

Members published_members(Fetcher& fetcher) {
    const bool is_consul = setting("KIND") == "consul";
    Members members;
    simdjson::dom::parser parser;
    const auto read = [&](const std::string&, element document) {
        for (const element pair : is_consul ? document : element(document["kvs"])) {
            const std::string key = is_consul ? std::string(pair["Key"]) : from_base64(pair["key"]);
            if (key.contains("/members/")) {
                const element member =
                    parser.parse(from_base64(pair[is_consul ? "Value" : "value"]));
                const std::string url = before_last(member["conn_url"], '/');
                members.emplace(before_last(member["api_url"], '/'),
                                Listed{url.substr(url.rfind('/') + 1), has_primary_role(member)});
            }
        }
    };
    fetcher.fetch({setting("DCS")}, setting("KEYS_PATH"), read, setting("KEYS_BODY"));
    return members;
}

Members listed_members(Fetcher& fetcher) {
    return setting("KIND") == "registrator" ? registered_members(fetcher)
                                            : published_members(fetcher);
}

Fetcher::Addresses apis_of(const Members& members) {
    return members | std::views::keys | std::ranges::to<std::vector>();
}

Call discover() {
    return [] {
        Fetcher fetcher(setting("CA"));
        return std::to_string(listed_members(fetcher).size());
    };
}

/// Sends the requests of a first `Client::status`. It keeps nothing, and judges no cluster.
Call first_status() {
    return [] {
        Fetcher fetcher(setting("CA"));
        long running = 0;
        Fetcher::Addresses primaries;
        fetcher.fetch(apis_of(listed_members(fetcher)), "/patroni",
                      [&](const std::string& api, element status) {
                          running += std::string_view(status["state"]) == "running" ? 1 : 0;
                          if (has_primary_role(status)) {
                              primaries.push_back(api);
                          }
                      });
        if (setting("KIND") == "registrator" && setting("VERSION") != "0.90") {
            for (const char* path : {"/cluster", "/config"}) {
                fetcher.fetch(primaries, path, [](const std::string&, element) {});
            }
        }
        return std::to_string(running);
    };
}

Call first_poll() {
    return [apis = setting("APIS")] { return std::to_string(Poller(apis, "").query()); };
}

Call poll_again() {
    return [poller = std::make_shared<Poller>(setting("APIS"), setting("SERVERS"))] {
        return std::to_string(poller->query());
    };
}

Call field_of(const std::string& path, std::string (*read)(element)) {
    return [=, fetcher = std::make_shared<Fetcher>(setting("CA")), api = setting("API")] {
        std::string result;
        fetcher->fetch({api}, path, [&](const std::string&, element body) { result = read(body); });
        return result;
    };
}

Call get() {
    return field_of("/patroni", [](element status) { return std::string(status["role"]); });
}

Call config() {
    return field_of("/config",
                    [](element all) { return std::to_string(std::int64_t(all["ttl"])); });
}

Call start() {
    return [scope = setting("SCOPE")] {
        Fetcher fetcher(setting("CA"));
        Members members = listed_members(fetcher);
        if (setting("KIND") == "registrator") {
            fetcher.fetch(apis_of(members), "/patroni",
                          [&](const std::string& api, element status) {
                              members.at(api).is_primary =
                                  has_primary_role(status) &&
                                  std::string_view(status["patroni"]["scope"]) == scope;
                          });
        }
        for (const Listed& member : members | std::views::values) {
            if (member.is_primary) {
                return member.postgres;
            }
        }
        return std::string("no primary");
    };
}

}  // namespace
}  // namespace patroni::bench

int main() {
    namespace bench = patroni::bench;
    curl_global_init(CURL_GLOBAL_DEFAULT);
    return bench::serve({{"discover", bench::discover},
                         {"first_status", bench::first_status},
                         {"first_poll", bench::first_poll},
                         {"poll_again", bench::poll_again},
                         {"get", bench::get},
                         {"config", bench::config},
                         {"start", bench::start}});
}
