#include "base/utf8.hpp"

#include <gtest/gtest.h>

namespace patroni {
namespace {

TEST(Utf8, RoundTrip) {
    const std::string text = "a\u00e9\u2028\U0001f600z";
    EXPECT_EQ(decode_utf8(text), U"a\u00e9\u2028\U0001f600z");
    std::string back;
    for (const char32_t point : decode_utf8(text)) {
        append_utf8(back, point);
    }
    EXPECT_EQ(back, text);
}

TEST(Utf8, ReplacesInvalidBytes) {
    EXPECT_EQ(decode_utf8("a\xff\xc3"), U"a\ufffd\ufffd");
}

TEST(Utf8, IsConvertedFromUtf16) {
    using namespace std::string_view_literals;
    EXPECT_EQ(without_byte_order_mark("\xFF\xFE"), "");
    EXPECT_EQ(without_byte_order_mark("\xFF\xFE\xAC\x20\x3D\xD8\0\xDE"sv), "\u20ac\U0001f600");
    EXPECT_EQ(without_byte_order_mark("\xFE\xFF\x20\xAC\xD8\x3D\xDE\0"sv), "\u20ac\U0001f600");
    EXPECT_EQ(without_byte_order_mark("\xFF\xFE\x3D\xD8"), std::nullopt);
    EXPECT_EQ(without_byte_order_mark("\xFF\xFE\0\xDEx\0"sv), std::nullopt);
}

}  // namespace
}  // namespace patroni
