#pragma once

#include <cstdint>
#include <curl/curl.h>
#include <list>
#include <simdjson.h>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::bench {

struct PolledMember {
    CURL* easy = nullptr;
    CURL* probe = nullptr;  ///< nullptr: PostgreSQL is not probed.
    std::string body;
    std::string name;
    std::string scope;
    std::string state;
    std::string role;
    std::int64_t timeline = 0;
    std::int64_t position = 0;
};

inline std::size_t on_body(char* data, std::size_t, std::size_t size, void* member) {
    static_cast<PolledMember*>(member)->body.append(data, size);
    return size;
}

inline void read_fields(simdjson::ondemand::object object, PolledMember& member) {
    for (auto field : object) {
        const std::string_view key = field.unescaped_key();
        auto value = field.value();
        if (key == "patroni" || key == "xlog") {
            read_fields(value.get_object(), member);
        } else if (key == "name") {
            member.name = std::string_view(value.get_string());
        } else if (key == "scope") {
            member.scope = std::string_view(value.get_string());
        } else if (key == "state") {
            member.state = std::string_view(value.get_string());
        } else if (key == "role") {
            member.role = std::string_view(value.get_string());
        } else if (key == "timeline") {
            member.timeline = value.get_int64();
        } else if (key == "location" || key == "received_location") {
            member.position = value.get_int64();
        }
    }
}

inline bool is_running(simdjson::ondemand::parser& parser, PolledMember& member) {
    std::string& body = member.body;
    body.reserve(body.size() + simdjson::SIMDJSON_PADDING);
    simdjson::ondemand::document document =
        parser.iterate(body.data(), body.size(), body.capacity());
    read_fields(document.get_object(), member);
    return member.state == "running";
}

inline CURL* make_handle(const std::string& url, PolledMember& member) {
    CURL* easy = curl_easy_init();
    curl_easy_setopt(easy, CURLOPT_URL, url.c_str());
    curl_easy_setopt(easy, CURLOPT_PRIVATE, &member);
    curl_easy_setopt(easy, CURLOPT_TIMEOUT_MS, 10000L);
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    return easy;
}

/// Sends GET /patroni to known members with libcurl, and reads six fields with simdjson. It can
/// first send PostgreSQL the same probe as the library.
class Poller {
public:
    /// Without `servers`, there are no probes.
    Poller(const std::string& addresses, const std::string& servers) {
        std::istringstream apis(addresses);
        std::istringstream ports(servers);
        for (std::string address; std::getline(apis, address, ',');) {
            PolledMember& member = members_.emplace_back();
            member.easy = make_handle(address + "/patroni", member);
            curl_easy_setopt(member.easy, CURLOPT_WRITEFUNCTION, on_body);
            curl_easy_setopt(member.easy, CURLOPT_WRITEDATA, &member);
            if (std::getline(ports, address, ',')) {
                member.probe = make_handle(address, member);
                curl_easy_setopt(member.probe, CURLOPT_CONNECT_ONLY, 1L);
            }
        }
    }
    ~Poller() {
        for (const PolledMember& member : members_) {
            curl_easy_cleanup(member.easy);
            curl_easy_cleanup(member.probe);
        }
        curl_multi_cleanup(multi_);
    }
    Poller(const Poller&) = delete;
    Poller& operator=(const Poller&) = delete;

    long size() const { return static_cast<long>(members_.size()); }

    /// Returns the number of members that are running.
    long query() {
        for (PolledMember& member : members_) {
            member.body.clear();
            curl_multi_add_handle(multi_, member.probe != nullptr ? member.probe : member.easy);
        }
        finished_ = 0;
        running_ = 0;
        while (true) {
            int active = 0;
            curl_multi_perform(multi_, &active);
            while (const CURLMsg* message = curl_multi_info_read(multi_, &active)) {
                on_done(message->easy_handle, message->data.result == CURLE_OK);
            }
            if (finished_ == size()) {
                return running_;
            }
            curl_multi_poll(multi_, sockets_.data(), static_cast<unsigned>(sockets_.size()), 1000,
                            nullptr);
            read_probes();
        }
    }

private:
    void on_done(CURL* easy, bool has_succeeded) {
        PolledMember* member = nullptr;
        curl_easy_getinfo(easy, CURLINFO_PRIVATE, &member);
        if (easy == member->probe && has_succeeded) {
            return send_probe(*member);
        }
        ++finished_;
        running_ += has_succeeded && is_running(parser_, *member) ? 1 : 0;
        curl_multi_remove_handle(multi_, easy);
    }

    void send_probe(PolledMember& member) {
        using namespace std::string_view_literals;
        constexpr std::string_view k_gss_request = "\0\0\0\x08\x04\xd2\x16\x30"sv;
        std::size_t sent = 0;
        curl_easy_send(member.probe, k_gss_request.data(), k_gss_request.size(), &sent);
        curl_socket_t socket = CURL_SOCKET_BAD;
        curl_easy_getinfo(member.probe, CURLINFO_ACTIVESOCKET, &socket);
        sockets_.push_back({socket, CURL_WAIT_POLLIN, 0});
        probed_.push_back(&member);
    }

    void read_probes() {
        for (std::size_t index = sockets_.size(); index-- > 0;) {
            if (sockets_[index].revents == 0) {
                continue;
            }
            const PolledMember& member = *probed_[index];
            char reply = 0;
            std::size_t received = 0;
            curl_easy_recv(member.probe, &reply, 1, &received);
            curl_multi_remove_handle(multi_, member.probe);  // That closes its connection.
            curl_multi_add_handle(multi_, member.easy);
            sockets_[index] = sockets_.back();
            sockets_.pop_back();
            probed_[index] = probed_.back();
            probed_.pop_back();
        }
    }

    CURLM* multi_ = curl_multi_init();
    simdjson::ondemand::parser parser_;
    std::list<PolledMember> members_;
    std::vector<curl_waitfd> sockets_;   ///< Of the probes that wait for a response.
    std::vector<PolledMember*> probed_;  ///< In the same order.
    long finished_ = 0;
    long running_ = 0;
};

}  // namespace patroni::bench
