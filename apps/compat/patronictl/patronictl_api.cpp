#include "patronictl/patronictl_api.hpp"

#include "base/text.hpp"
#include "change_steps/change_leader.hpp"
#include "codec/json.hpp"
#include "http_protocol/sent_secrets.hpp"
#include "patronictl/write_under_way.hpp"

namespace patronictl {
namespace {

using patroni::Value;
using patroni::change_steps::Requests;
using patroni::change_steps::StepLoop;

constexpr std::chrono::seconds k_connect_timeout{10};
constexpr int k_more_attempts = 3;

/// Python sends user and password as Latin-1. The configuration is UTF-8, so the bytes of a name
/// with an umlaut differ.
std::string latin1(std::string_view text) {
    std::string bytes;
    for (std::size_t i = 0; i < text.size();) {
        const std::size_t length = patroni::utf8_length(text, i);
        const char32_t code = length == 0 ? static_cast<unsigned char>(text[i])
                                          : patroni::utf8_decode(text, i, length);
        if (code > 0xff) {
            throw Fail("user and password of the REST API can only have characters of Latin-1");
        }
        bytes += static_cast<char>(code);
        i += length == 0 ? 1 : length;
    }
    return bytes;
}

/// These have no checks, because the original has none and prints Patroni's own response.
Requests open_requests(StepLoop& loop, Session& session) {
    const auto& members = session.members();
    patroni::MemberOptions options;
    options.tls = members.tls;
    if (const auto& auth = members.auth) {
        options.user = latin1(auth->user);
        options.password = patroni::Secret(latin1(auth->password.reveal()));
    }
    // patronictl sends the credentials with every request, even to the target of a redirect.
    options.authenticate_reads = true;
    try {
        return Requests(loop, session.seeds(), options,
                        {.connect_timeout = k_connect_timeout,
                         .retry = {.more_attempts = k_more_attempts,
                                   .follow_redirects = true,
                                   .user_agent = "Patroni/4.1.4 libpatroni"}});
    } catch (const patroni::Failure& failure) {
        throw Fail(to_line(failure.error()));
    }
}

}  // namespace

MemberApi::MemberApi(Session& session)
    : session_(session), requests_(open_requests(loop_, session)) {}

patroni::Result<MemberApi::Answer> MemberApi::try_to_ask(const DcsMember& member,
                                                         const std::string& method,
                                                         const std::string& endpoint,
                                                         const Value* body) {
    auto origin = patroni::parse_origin(member.api_url(), 0);
    if (!origin) {
        auto error = std::move(origin).error();
        error.message = "no usable api_url of the member " +
                        patroni::escape_untrusted(member.name, 128) + ": " + error.message;
        return error;
    }
    patroni::http_protocol::Request request;
    request.method = method;
    request.target = "/" + endpoint;
    request.body = body == nullptr
                       ? std::string()
                       : patroni::codec::to_json(*body, patroni::codec::JsonStyle::python);
    std::optional<WriteUnderWay> write;
    // An interrupted read needs no warning.
    if (method != "GET") {
        write.emplace();
    }
    auto response = requests_.send(*origin, std::move(request), session_.time_left());
    if (!response) {
        return std::move(response).error();
    }
    auto clean = patroni::http_protocol::without_secrets(*std::move(response));
    return Answer{clean.status, shown(std::move(clean.body))};
}

MemberApi::Answer MemberApi::ask(const DcsMember& member, const std::string& method,
                                 const std::string& endpoint, const Value* body) {
    auto answer = try_to_ask(member, method, endpoint, body);
    if (!answer) {
        throw Fail(to_line(answer.error()));
    }
    return *std::move(answer);
}

patroni::change_rules::LeaderResult MemberApi::change_leader(
    patroni::change_rules::LeaderRequest request, const DcsMember* member) {
    if (member != nullptr) {
        auto origin = patroni::parse_origin(member->api_url(), 0);
        request.api = origin ? std::optional(*std::move(origin)) : std::nullopt;
    }
    const WriteUnderWay write;
    const auto time_left = session_.time_left();
    StepLoop loop({.timeout = time_left});
    Requests requests = open_requests(loop, session_);
    // The last quarter is for the DCS, which is needed if the member does not respond.
    auto result =
        patroni::change_steps::change_leader(requests, request, time_left - time_left / 4);
    if (!result) {
        throw Fail(to_line(result.error()));
    }
    result->body = shown(std::move(result->body));
    return *std::move(result);
}

/// Responses can contain control characters. A file or pipe gets them unchanged, because a program
/// may read them.
std::string MemberApi::shown(std::string text) const {
    if (session_.streams().out_is_terminal) {
        return patroni::escape_untrusted(text);
    }
    return text;
}

}  // namespace patronictl
