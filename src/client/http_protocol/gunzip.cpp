#include "http_protocol/gunzip.hpp"

#include <array>
#include <memory>
#include <new>
#include <zlib.h>

namespace patroni::http_protocol {

Result<std::string> gunzip(std::string_view compressed, std::size_t max_bytes) {
    constexpr int k_gzip_format = 16 + MAX_WBITS;
    z_stream stream{};
    if (inflateInit2(&stream, k_gzip_format) != Z_OK) {
        throw std::bad_alloc();
    }
    const std::unique_ptr<z_stream, decltype(&inflateEnd)> owner(&stream, &inflateEnd);
    // zlib's C interface lacks a const.
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(compressed.data()));
    stream.avail_in = static_cast<uInt>(compressed.size());
    std::string plain;
    std::array<char, 16384> buffer{};
    int state = Z_OK;
    while (state == Z_OK) {
        stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
        stream.avail_out = buffer.size();
        state = inflate(&stream, Z_NO_FLUSH);
        plain.append(buffer.data(), buffer.size() - stream.avail_out);
        if (plain.size() > max_bytes) {
            return Error{.kind = ErrorKind::limit,
                         .message = "the response is larger than " + std::to_string(max_bytes) +
                                    " bytes after decompression"};
        }
    }
    if (state != Z_STREAM_END || stream.avail_in != 0) {
        return Error{.kind = ErrorKind::protocol,
                     .message = "the gzip-compressed response is damaged"};
    }
    return plain;
}

}  // namespace patroni::http_protocol
