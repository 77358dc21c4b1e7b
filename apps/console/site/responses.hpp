#pragma once

#include "console/pages/html_pages.hpp"
#include "http_protocol/http_message.hpp"

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace console {

inline constexpr std::string_view k_html = "text/html; charset=utf-8";

patroni::http_protocol::Response json(const patroni::Value& document, int status = 200);
/// `is_part`: see `part`.
patroni::http_protocol::Response html(const Page& page, bool is_part, int status = 200);
/// True for requests of the script that updates an open page.
bool wants_part(const patroni::http_protocol::Request& request);
bool accepts_gzip(const patroni::http_protocol::Request& request);
std::string gzip(std::string_view text);

}  // namespace console
