// bench_directory_by_hand ETCD ROUNDS
//
// The requests of a first Client::status with registrator, made with libcurl's multi interface:
// both directories, GET /patroni of each member, then GET /cluster and GET /config of each primary.
// simdjson parses each response. Nothing is kept, and no cluster is judged.
#include "bench/report.hpp"

#include <algorithm>
#include <cstdio>
#include <curl/curl.h>
#include <functional>
#include <simdjson.h>
#include <string>
#include <string_view>
#include <vector>

namespace {

constexpr std::size_t k_connections = 256;  // As ClientOptions::max_connections.

using Addresses = std::vector<std::string>;
using OnDocument = std::function<void(const std::string& address, simdjson::dom::element)>;

class Fetcher {
public:
    Fetcher() {
        for (Transfer& transfer : transfers_) {
            curl_easy_setopt(transfer.easy, CURLOPT_PRIVATE, &transfer);
            curl_easy_setopt(transfer.easy, CURLOPT_WRITEFUNCTION, on_body);
            curl_easy_setopt(transfer.easy, CURLOPT_WRITEDATA, &transfer.body);
            curl_easy_setopt(transfer.easy, CURLOPT_TIMEOUT_MS, 10000L);
            curl_easy_setopt(transfer.easy, CURLOPT_NOSIGNAL, 1L);
        }
    }
    ~Fetcher() {
        for (const Transfer& transfer : transfers_) {
            curl_easy_cleanup(transfer.easy);
        }
        curl_multi_cleanup(multi_);
    }
    Fetcher(const Fetcher&) = delete;
    Fetcher& operator=(const Fetcher&) = delete;

    /// Throws if a response is no JSON.
    void get(const Addresses& addresses, const std::string& path, const OnDocument& on_document) {
        std::size_t started = 0;
        const auto start_next = [&](Transfer& transfer) {
            if (started < addresses.size()) {
                transfer.address = &addresses[started++];
                transfer.body.clear();
                curl_easy_setopt(transfer.easy, CURLOPT_URL, (*transfer.address + path).c_str());
                curl_multi_add_handle(multi_, transfer.easy);
            }
        };
        std::ranges::for_each(transfers_, start_next);
        for (std::size_t finished = 0; finished < addresses.size();) {
            int active = 0;
            curl_multi_poll(multi_, nullptr, 0, 1000, nullptr);
            curl_multi_perform(multi_, &active);
            while (const CURLMsg* message = curl_multi_info_read(multi_, &active)) {
                Transfer* transfer = nullptr;
                curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &transfer);
                curl_multi_remove_handle(multi_, transfer->easy);
                on_document(*transfer->address, parser_.parse(transfer->body));
                ++finished;
                start_next(*transfer);
            }
        }
    }

private:
    struct Transfer {
        CURL* easy = curl_easy_init();
        const std::string* address = nullptr;
        std::string body;
    };

    static std::size_t on_body(char* data, std::size_t, std::size_t size, void* body) {
        static_cast<std::string*>(body)->append(data, size);
        return size;
    }

    CURLM* multi_ = curl_multi_init();
    std::vector<Transfer> transfers_{k_connections};
    simdjson::dom::parser parser_;
};

Addresses read_directory(Fetcher& fetcher, const std::string& etcd, const std::string& name) {
    Addresses addresses;
    fetcher.get({etcd}, "/v2/keys/" + name + "?recursive=true&quorum=true",
                [&](const std::string&, simdjson::dom::element document) {
                    for (const simdjson::dom::element node : document["node"]["nodes"]) {
                        addresses.emplace_back(std::string_view(node["value"]));
                    }
                });
    return addresses;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 3) {
        std::fputs("bench_directory_by_hand ETCD ROUNDS\n", stderr);
        return 2;
    }
    curl_global_init(CURL_GLOBAL_DEFAULT);
    long members = 0;
    long failed = 0;
    for (int rounds = std::stoi(argv[2]); rounds > 0; --rounds) {
        Fetcher fetcher;
        const Addresses apis = read_directory(fetcher, argv[1], "patroni-8008");
        read_directory(fetcher, argv[1], "patroni-5432");
        Addresses primaries;
        fetcher.get(apis, "/patroni", [&](const std::string& api, simdjson::dom::element status) {
            ++members;
            failed += std::string_view(status["state"]) == "running" ? 0 : 1;
            if (std::string_view(status["role"]) == "primary") {
                primaries.push_back(api);
            }
        });
        for (const char* path : {"/cluster", "/config"}) {
            fetcher.get(primaries, path, [](const std::string&, simdjson::dom::element) {});
        }
    }
    patroni::bench::print_report(members, failed);
}
