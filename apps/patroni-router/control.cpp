#include "patroni-router/control.hpp"

#include "base/closest.hpp"
#include "base/url_encoding.hpp"
#include "daemon_support/unix_request.hpp"
#include "http_protocol/request_text.hpp"
#include "http_protocol/response_parser.hpp"
#include "patroni-router/router_settings.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <iostream>
#include <iterator>
#include <sys/stat.h>
#include <unistd.h>

namespace patroni {
namespace {

constexpr std::array k_commands{
    RouterCommand{"status", "GET", 0, 0},   RouterCommand{"why", "GET", 1, 1},
    RouterCommand{"sessions", "GET", 0, 1}, RouterCommand{"cut", "POST", 1, 1},
    RouterCommand{"hold", "POST", 1, 1},    RouterCommand{"release", "POST", 1, 1},
    RouterCommand{"reload", "POST", 0, 0}};

/// Any user can create a directory with the router's name in /tmp.
bool is_trusted(const std::string& control) {
    struct stat found{};
    return ::geteuid() == 0 || ::stat(control.c_str(), &found) != 0 || found.st_uid == 0 ||
           found.st_uid == ::geteuid();
}

Result<http_protocol::Response> send_request(const std::string& control,
                                             const std::string& request) {
    if (!is_trusted(control)) {
        return Error{.kind = ErrorKind::config,
                     .message = control +
                                " belongs to a router of another user. Run this command with sudo, "
                                "or as that user"};
    }
    if (::access(control.c_str(), W_OK) != 0 && errno == EACCES) {
        return Error{
            .kind = ErrorKind::unauthorized,
            .message = "this user may not use " + control + ". Run this command with sudo"};
    }
    const auto response =
        daemon_support::send_unix_request(control, request, std::chrono::seconds(10));
    if (!response) {
        return response.error();
    }
    http_protocol::ResponseParser parser(false, {});
    parser.put(*response);
    if (parser.finish(http_protocol::StreamEnd::eof) !=
        http_protocol::ResponseParser::State::done) {
        return parser.take_error();
    }
    return parser.take_response();
}

}  // namespace

std::string find_control() {
    const std::string own = router::default_control();
    const bool has_only_service =
        ::access(own.c_str(), F_OK) != 0 && ::access(router::k_service_control, F_OK) == 0;
    return has_only_service ? router::k_service_control : own;
}

const RouterCommand* find_command(const std::vector<std::string>& words) {
    const auto* const found = std::ranges::find(
        k_commands, words.empty() ? std::string_view() : words.front(), &RouterCommand::name);
    return found != k_commands.end() ? found : nullptr;
}

std::string_view closest_command(std::string_view word) {
    std::vector<std::string_view> known{"check"};
    std::ranges::transform(k_commands, std::back_inserter(known), &RouterCommand::name);
    return closest(word, known);
}

int run_command(const RouterCommand& command, const std::vector<std::string>& words,
                const std::string& control) {
    const std::size_t given = words.size() - 1;
    if (given < command.min_arguments || given > command.max_arguments) {
        std::cerr << "patroni-router: " << command.name
                  << (command.max_arguments == 0   ? " accepts no name"
                      : command.min_arguments == 0 ? " accepts only one name"
                                                   : " needs one name")
                  << "; see --help\n";
        return 2;
    }
    std::string target = "/" + std::string(command.name);
    target += given == 1 ? "/" + percent_encode_path(words[1]) : "";
    const auto request = http_protocol::request_text(
        {.method = std::string(command.method), .target = target, .headers = {}, .body = {}},
        "localhost", false);
    const auto response = send_request(control, request.value());
    if (!response) {
        const bool is_unreachable = response.error().kind == ErrorKind::unreachable;
        std::cerr << "patroni-router: " << to_line(response.error())
                  << (is_unreachable ? ". Start the router, or choose its socket with --control\n"
                                     : "\n");
        return 1;
    }
    (response->status < 400 ? std::cout : std::cerr) << response->body;
    return response->status < 400 ? 0 : 1;
}

}  // namespace patroni
