#include "http_protocol/gunzip.hpp"

#include <boost/beast/zlib/inflate_stream.hpp>
#include <boost/crc.hpp>

#include <algorithm>
#include <cstdint>

namespace patroni::http_protocol {
namespace {

namespace zlib = boost::beast::zlib;

constexpr std::size_t k_head = 10;
constexpr std::size_t k_tail = 8;  ///< Checksum and length.

std::size_t after_text(std::string_view compressed, std::size_t at) {
    const std::size_t end = compressed.find('\0', at);
    return end == compressed.npos ? compressed.size() : end + 1;
}

std::uint32_t number_at(std::string_view compressed, std::size_t at, int bytes) {
    std::uint32_t number = 0;
    for (int i = 0; i < bytes; ++i) {
        const auto byte = static_cast<unsigned char>(compressed[at + static_cast<std::size_t>(i)]);
        number |= std::uint32_t{byte} << (8 * i);
    }
    return number;
}

/// Returns 0 if the header is invalid (RFC 1952).
std::size_t begin_of_data(std::string_view compressed) {
    constexpr std::string_view k_magic = "\x1f\x8b\x08";  // With the only compression method.
    if (!compressed.starts_with(k_magic) || compressed.size() < k_head + k_tail) {
        return 0;
    }
    enum Flag : unsigned { has_check = 2, has_extra = 4, has_name = 8, has_comment = 16 };
    const unsigned flags = static_cast<unsigned char>(compressed[3]);
    std::size_t at = k_head;
    if ((flags & has_extra) != 0) {
        at += 2 + number_at(compressed, at, 2);
    }
    at = (flags & has_name) != 0 ? after_text(compressed, at) : at;
    at = (flags & has_comment) != 0 ? after_text(compressed, at) : at;
    at += (flags & has_check) != 0 ? 2 : 0;
    return at + k_tail <= compressed.size() ? at : 0;
}

Error damaged() {
    return {.kind = ErrorKind::protocol, .message = "the gzip-compressed response is damaged"};
}

}  // namespace

Result<std::string> gunzip(std::string_view compressed, std::size_t max_bytes) {
    const std::size_t begin = begin_of_data(compressed);
    if (begin == 0) {
        return damaged();
    }
    zlib::inflate_stream stream;
    zlib::z_params step;
    step.next_in = compressed.data() + begin;
    step.avail_in =
        compressed.size() - begin;  // Includes the tail, because the decompressor reads ahead.
    std::string plain;
    boost::beast::error_code ec;
    while (!ec) {
        const std::size_t had = plain.size();
        constexpr std::size_t k_min_size = 64 * 1024;
        plain.resize(std::min(std::max(had * 2, k_min_size), max_bytes + 1));
        step.next_out = plain.data() + had;
        step.avail_out = plain.size() - had;
        stream.write(step, zlib::Flush::sync, ec);
        plain.resize(plain.size() - step.avail_out);
        if (plain.size() > max_bytes) {
            return Error{.kind = ErrorKind::limit,
                         .message = "the response is larger than " + std::to_string(max_bytes) +
                                    " bytes after decompression"};
        }
    }
    boost::crc_32_type sum;
    sum.process_bytes(plain.data(), plain.size());
    const bool is_whole = ec == zlib::error::end_of_stream &&
                          number_at(compressed, compressed.size() - k_tail, 4) == sum.checksum();
    return is_whole ? Result<std::string>(std::move(plain)) : damaged();
}

}  // namespace patroni::http_protocol
