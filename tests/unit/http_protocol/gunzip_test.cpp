#include "http_protocol/gunzip.hpp"

#include <gtest/gtest.h>

#include <array>

namespace patroni::http_protocol {
namespace {

/// `{"a":1}` three times, compressed by Python's gzip.
constexpr std::array<unsigned char, 29> k_packed{
    0x1f, 0x8b, 0x08, 0x00, 0x00, 0x00, 0x00, 0x00, 0x02, 0x03, 0xab, 0x56, 0x4a, 0x54, 0xb2,
    0x32, 0xac, 0xad, 0x46, 0xa1, 0x00, 0x10, 0x82, 0xdc, 0x0c, 0x15, 0x00, 0x00, 0x00};

std::string packed() {
    return {k_packed.begin(), k_packed.end()};
}

TEST(Gzip, IsDecompressed) {
    EXPECT_EQ(gunzip(packed(), 100).value(), R"({"a":1}{"a":1}{"a":1})");
    std::string named = packed();
    named[3] = '\x1c';  // With further fields, a name and a comment.
    named.insert(10, std::string("\x02\0xyfile\0why\0", 13));
    EXPECT_EQ(gunzip(named, 21).value(), R"({"a":1}{"a":1}{"a":1})");
}

TEST(Gzip, HasASizeLimit) {
    EXPECT_EQ(gunzip(packed(), 20).error().kind, ErrorKind::limit);
}

TEST(Gzip, DetectsDamage) {
    EXPECT_EQ(gunzip(packed() + "more", 100).error().kind, ErrorKind::protocol);
    for (std::size_t size = 0; size < k_packed.size(); ++size) {
        EXPECT_EQ(gunzip(packed().substr(0, size), 100).error().kind, ErrorKind::protocol) << size;
    }
    for (const std::size_t at : {0U, 2U, 12U, 18U, 22U, 26U}) {
        std::string changed = packed();
        changed[at] = static_cast<char>(changed[at] ^ 1);
        EXPECT_FALSE(gunzip(changed, 100)) << at;
    }
}

}  // namespace
}  // namespace patroni::http_protocol
