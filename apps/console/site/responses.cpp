#include "console/site/responses.hpp"

#include "codec/json.hpp"
#include "daemon_support/embedded_http_server.hpp"

#include <zlib.h>

namespace console {

using patroni::daemon_support::respond;
using patroni::http_protocol::Response;

Response json(const patroni::Value& document, int status) {
    return respond(status, patroni::codec::to_json(document) + "\n", "application/json");
}

Response html(const Page& page, bool is_part, int status) {
    return respond(status, is_part ? part(page) : document(page), std::string(k_html));
}

bool wants_part(const patroni::http_protocol::Request& request) {
    return patroni::http_protocol::find_header(request.headers, "X-Part") == "1";
}

bool accepts_gzip(const patroni::http_protocol::Request& request) {
    return patroni::http_protocol::find_header(request.headers, "Accept-Encoding")
               .value_or("")
               .find("gzip") != std::string_view::npos;
}

std::string gzip(std::string_view text) {
    constexpr int k_gzip_format = 16 + MAX_WBITS;
    z_stream stream{};
    deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, k_gzip_format, 8, Z_DEFAULT_STRATEGY);
    std::string out(deflateBound(&stream, text.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

}  // namespace console
