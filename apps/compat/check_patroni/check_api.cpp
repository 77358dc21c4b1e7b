#include "check_patroni/check_api.hpp"

#include "base/logging.hpp"
#include "base/wall_now.hpp"
#include "check_patroni/check_failure.hpp"
#include "codec/json.hpp"
#include "codec/member_decoder.hpp"
#include "http_protocol/http_message.hpp"
#include "rest/member_api.hpp"

#include <patroni/types/version.hpp>

#include <algorithm>
#include <utility>

namespace check_patroni {

namespace observe = patroni::observe;
using patroni::Value;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

MemberApi::MemberApi(std::vector<std::string> endpoints, patroni::MemberOptions how,
                     milliseconds timeout)
    : endpoints_(std::move(endpoints)),
      how_(std::move(how)),
      deadline_(steady_clock::now() + timeout),
      started_at_(patroni::wall_now()) {}

Value MemberApi::get(const std::string& path) {
    for (std::size_t endpoint = 0; endpoint < endpoints_.size(); ++endpoint) {
        if (const auto reply = send(endpoint, path, share_of_time(endpoints_.size() - endpoint))) {
            return document_of(endpoint, path, *reply);
        }
    }
    throw NoAnswer();
}

Value MemberApi::get_from_dcs(const std::string& path) {
    const Value config;  // It is unknown.
    constexpr bool k_can_retry = false;
    std::vector<observe::StatusResult> results;
    while (results.size() < endpoints_.size()) {
        const auto& result = results.emplace_back(get_status(results.size()));
        if (observe::is_leader_with_dcs(result, config, k_can_retry)) {
            break;
        }
    }
    auto recipients = observe::choose_recipients(results, config, k_can_retry);
    if (recipients.slow) {
        recipients.members.push_back(*recipients.slow);
    }
    for (const std::size_t endpoint : recipients.members) {
        const auto sent_at = steady_clock::now();
        const auto reply = send(endpoint, path, share_of_time(1));
        if (reply) {
            return document_of(endpoint, path, *reply);
        }
        if (!observe::may_try_next_member(reply.error(), steady_clock::now() - sent_at)) {
            break;
        }
    }
    if (recipients.without_dcs) {
        write_log(
            how_.log, patroni::LogLevel::trace,
            endpoints_[*recipients.without_dcs] + " has lost its DCS, so it gets no GET /" + path);
    }
    throw NoAnswer();
}

milliseconds MemberApi::share_of_time(std::size_t shares) const {
    const auto left = std::chrono::ceil<milliseconds>(deadline_ - steady_clock::now());
    return left / static_cast<std::int64_t>(shares);
}

patroni::Result<MemberApi::Reply> MemberApi::send(std::size_t endpoint, const std::string& path,
                                                  milliseconds timeout) const {
    const auto url = patroni::parse_url(endpoints_[endpoint]);
    if (!url) {
        return url.error();
    }
    if (timeout <= milliseconds(0)) {
        return patroni::Error{.kind = patroni::ErrorKind::timeout, .message = "no time is left"};
    }
    try {
        patroni::Member member(endpoints_[endpoint], how_);
        return member.call(patroni::RawRequest{.target = url->path + "/" + path},
                           {.timeout = timeout});
    } catch (const patroni::Failure& failure) {
        if (failure.error().kind == patroni::ErrorKind::config) {
            throw Unknown(to_line(failure.error()));  // A certificate that cannot be read.
        }
        return failure.error();  // The log has the reason.
    }
}

Value MemberApi::document_of(std::size_t endpoint, const std::string& path, const Reply& reply) {
    if (reply.status != 200) {
        throw BadStatus(patroni::parse_url(endpoints_[endpoint])->text() + "/" + path +
                        " answered with status " + std::to_string(reply.status));
    }
    // The next request begins with the endpoint that responded.
    std::ranges::rotate(endpoints_, endpoints_.begin() + static_cast<std::ptrdiff_t>(endpoint));
    auto document = patroni::codec::parse_json(reply.body);
    return document ? *std::move(document) : Value();
}

/// A third of its share is left for the request that follows.
observe::StatusResult MemberApi::get_status(std::size_t endpoint) const {
    const auto reply =
        send(endpoint, "patroni", share_of_time(endpoints_.size() - endpoint) * 2 / 3);
    if (!reply) {
        return observe::status_result(reply.error(), started_at_);
    }
    auto status = patroni::codec::decode_member_status(reply->body);
    // A member without a data directory is no replica yet. It gets the request, as from the
    // original, unless another member has lost the DCS.
    if (!status || status->role == patroni::Role::uninitialized) {
        return {.has_other_response = true};
    }
    patroni::http_protocol::Response response;
    response.headers = reply->headers;
    patroni::rest::correct_clock(*status, patroni::http_protocol::date_of(response));
    return observe::status_result(*status, patroni::wall_now());
}

bool MemberApi::has_detailed_states() {
    if (!has_detailed_states_) {
        const Value document = get("patroni");
        const Value* patroni = document.find("patroni");
        const Value* version = patroni != nullptr ? patroni->find("version") : nullptr;
        const auto known = version != nullptr && version->if_string() != nullptr
                               ? patroni::Version::parse(*version->if_string())
                               : std::nullopt;
        if (!known) {
            throw Unknown("the member does not tell its version");
        }
        has_detailed_states_ = *known >= patroni::Version{3, 0, 4};
    }
    return *has_detailed_states_;
}

}  // namespace check_patroni
