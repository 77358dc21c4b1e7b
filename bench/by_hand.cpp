// bench_by_hand ADDRESSES ROUNDS
//
// What a program without libpatroni would do instead of bench_status: GET /patroni of all members
// with libcurl's multi interface, and six fields of each response with simdjson.
#include "bench/report.hpp"

#include <cstdint>
#include <cstdio>
#include <curl/curl.h>
#include <list>
#include <simdjson.h>
#include <sstream>
#include <string>
#include <string_view>

namespace {

struct Member {
    CURL* easy = nullptr;
    std::string body;
    std::string name;
    std::string scope;
    std::string state;
    std::string role;
    std::int64_t timeline = 0;
    std::int64_t position = 0;
};

std::size_t on_body(char* data, std::size_t, std::size_t size, void* member) {
    static_cast<Member*>(member)->body.append(data, size);
    return size;
}

void read_fields(simdjson::ondemand::object object, Member& member) {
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

bool is_running(simdjson::ondemand::parser& parser, Member& member) {
    std::string& body = member.body;
    body.reserve(body.size() + simdjson::SIMDJSON_PADDING);
    simdjson::ondemand::document document =
        parser.iterate(body.data(), body.size(), body.capacity());
    read_fields(document.get_object(), member);
    return member.state == "running";
}

std::list<Member> make_members(const std::string& addresses) {
    std::list<Member> members;
    std::istringstream list(addresses);
    for (std::string address; std::getline(list, address, ',');) {
        Member& member = members.emplace_back();
        member.easy = curl_easy_init();
        curl_easy_setopt(member.easy, CURLOPT_URL, (address + "/patroni").c_str());
        curl_easy_setopt(member.easy, CURLOPT_WRITEFUNCTION, on_body);
        curl_easy_setopt(member.easy, CURLOPT_WRITEDATA, &member);
        curl_easy_setopt(member.easy, CURLOPT_PRIVATE, &member);
        curl_easy_setopt(member.easy, CURLOPT_TIMEOUT_MS, 10000L);
        curl_easy_setopt(member.easy, CURLOPT_NOSIGNAL, 1L);
    }
    return members;
}

/// Returns the number of members that are running.
long query(CURLM* multi, simdjson::ondemand::parser& parser, std::list<Member>& members) {
    for (Member& member : members) {
        member.body.clear();
        curl_multi_add_handle(multi, member.easy);
    }
    long running = 0;
    for (int pending = 1; pending != 0;) {
        curl_multi_perform(multi, &pending);
        int queued = 0;
        while (const CURLMsg* message = curl_multi_info_read(multi, &queued)) {
            Member* member = nullptr;
            curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &member);
            running += message->data.result == CURLE_OK && is_running(parser, *member) ? 1 : 0;
            curl_multi_remove_handle(multi, member->easy);
        }
        if (pending != 0) {
            curl_multi_poll(multi, nullptr, 0, 1000, nullptr);
        }
    }
    return running;
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 3) {
        std::fputs("bench_by_hand ADDRESSES ROUNDS\n", stderr);
        return 2;
    }
    curl_global_init(CURL_GLOBAL_DEFAULT);
    auto members = make_members(argv[1]);
    CURLM* multi = curl_multi_init();
    simdjson::ondemand::parser parser;
    long requests = 0;
    long running = 0;
    for (int rounds = std::stoi(argv[2]); rounds > 0; --rounds) {
        requests += static_cast<long>(members.size());
        running += query(multi, parser, members);
    }
    patroni::bench::print_report(requests, requests - running);
}
