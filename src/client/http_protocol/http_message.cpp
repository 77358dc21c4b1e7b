#include "http_protocol/http_message.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <chrono>

namespace patroni::http_protocol {

std::optional<std::string_view> find_header(const std::vector<Header>& headers,
                                            std::string_view name) {
    for (const Header& header : headers) {
        if (equals_ignoring_case(header.first, name)) {
            return header.second;
        }
    }
    return std::nullopt;
}

/// Reads only the format that servers must send (RFC 9110). std::get_time is too slow.
std::optional<WallTime> date_of(const Response& response) {
    using namespace std::chrono;
    constexpr std::string_view k_form = "Sun, 06 Nov 1994 08:49:37";
    constexpr std::array<std::string_view, 12> k_months = {
        "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"};
    const std::string_view text = response.header("Date").value_or("");
    if (text.size() < k_form.size()) {
        return std::nullopt;
    }
    bool is_valid = true;
    const auto number = [&](std::size_t position, std::size_t digits, unsigned max) {
        const auto value = parse_integer<unsigned>(text.substr(position, digits));
        is_valid = is_valid && value && *value <= max;
        return value.value_or(0);
    };
    const auto month_index = std::ranges::find(k_months, text.substr(8, 3)) - k_months.begin();
    const year_month_day date(year(static_cast<int>(number(12, 4, 9999))),
                              month(static_cast<unsigned>(month_index) + 1), day(number(5, 2, 31)));
    const seconds time(number(17, 2, 23) * 3600 + number(20, 2, 59) * 60 + number(23, 2, 60));
    return is_valid && date.ok() ? std::optional<WallTime>(sys_days(date) + time) : std::nullopt;
}

Error answered_error(ErrorKind kind, const Response& response, std::string message,
                     std::string_view said) {
    return Error{.kind = kind,
                 .message = std::move(message),
                 .http_status = response.status,
                 .server_text = response.quote(said),
                 .delivery = Delivery::answered};
}

Response without_secrets(Response response) {
    if (response.secrets.empty()) {
        return response;
    }
    const bool is_document = response.status / 100 == 2 && !response.body.empty() &&
                             (response.body.front() == '{' || response.body.front() == '[');
    if (!is_document) {
        response.body = hide_secrets(response.body, response.secrets);
    }
    for (auto& [name, value] : response.headers) {
        value = hide_secrets(value, response.secrets);
    }
    return response;
}

}  // namespace patroni::http_protocol
