#pragma once

#include <algorithm>
#include <curl/curl.h>
#include <deque>
#include <functional>
#include <simdjson.h>
#include <string>
#include <utility>
#include <vector>

namespace patroni::bench {

/// Sends requests in parallel with libcurl, and parses each response with simdjson.
class Fetcher {
public:
    using Addresses = std::vector<std::string>;
    using OnDocument = std::function<void(const std::string& address, simdjson::dom::element)>;

    explicit Fetcher(std::string ca_file) : ca_file_(std::move(ca_file)) {}
    ~Fetcher() {
        for (const Transfer& transfer : transfers_) {
            curl_easy_cleanup(transfer.easy);
        }
        curl_multi_cleanup(multi_);
    }
    Fetcher(const Fetcher&) = delete;
    Fetcher& operator=(const Fetcher&) = delete;

    /// Sends GET, or POST if there is a body. Throws if a response is no JSON.
    void fetch(const Addresses& addresses, const std::string& path, const OnDocument& on_document,
               const std::string& body = {}) {
        std::size_t started = 0;
        const auto start_next = [&](Transfer& transfer) {
            if (started < addresses.size()) {
                start(transfer, addresses[started++], path, body);
            }
        };
        while (transfers_.size() < std::min(addresses.size(), k_connections)) {
            add_transfer();
        }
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
    static constexpr std::size_t k_connections = 256;  // As ClientOptions::max_connections.

    struct Transfer {
        CURL* easy = curl_easy_init();
        const std::string* address = nullptr;
        std::string body;
    };

    static std::size_t on_body(char* data, std::size_t, std::size_t size, void* body) {
        static_cast<std::string*>(body)->append(data, size);
        return size;
    }

    void add_transfer() {
        Transfer& transfer = transfers_.emplace_back();
        curl_easy_setopt(transfer.easy, CURLOPT_PRIVATE, &transfer);
        curl_easy_setopt(transfer.easy, CURLOPT_WRITEFUNCTION, on_body);
        curl_easy_setopt(transfer.easy, CURLOPT_WRITEDATA, &transfer.body);
        curl_easy_setopt(transfer.easy, CURLOPT_TIMEOUT_MS, 10000L);
        curl_easy_setopt(transfer.easy, CURLOPT_NOSIGNAL, 1L);
        if (!ca_file_.empty()) {
            curl_easy_setopt(transfer.easy, CURLOPT_CAINFO, ca_file_.c_str());
            // With a directory, libcurl would load the authorities for each connection.
            curl_easy_setopt(transfer.easy, CURLOPT_CAPATH, nullptr);
        }
    }

    void start(Transfer& transfer, const std::string& address, const std::string& path,
               const std::string& body) {
        transfer.address = &address;
        transfer.body.clear();
        curl_easy_setopt(transfer.easy, CURLOPT_URL, (address + path).c_str());
        if (body.empty()) {
            curl_easy_setopt(transfer.easy, CURLOPT_HTTPGET, 1L);
        } else {
            curl_easy_setopt(transfer.easy, CURLOPT_POSTFIELDS, body.c_str());
        }
        curl_multi_add_handle(multi_, transfer.easy);
    }

    std::string ca_file_;
    CURLM* multi_ = curl_multi_init();
    std::deque<Transfer> transfers_;
    simdjson::dom::parser parser_;
};

}  // namespace patroni::bench
