#include "base/base64.hpp"

#include <gtest/gtest.h>

#include <string>

namespace patroni {
namespace {

TEST(Base64, DecodesTheExamplesOfRfc4648) {
    EXPECT_EQ(decode_base64(""), "");
    EXPECT_EQ(decode_base64("Zg=="), "f");
    EXPECT_EQ(decode_base64("Zm8="), "fo");
    EXPECT_EQ(decode_base64("Zm9v"), "foo");
    EXPECT_EQ(decode_base64("Zm9vYg=="), "foob");
    EXPECT_EQ(decode_base64("Zm9vYmE="), "fooba");
}

TEST(Base64, KeepsEveryByte) {
    std::string bytes;
    for (int byte = 255; byte >= 0; --byte) {
        bytes += static_cast<char>(byte);
        EXPECT_EQ(decode_base64(encode_base64(bytes)), bytes);
    }
}

TEST(Base64, RejectsInvalidCharactersAndPadding) {
    for (const char* text : {"Zg=", "Z===", "====", "Zg==Zm9v", "Zm=v", "!m9v",
                             "Z\xff==", "Zm =", "Zm9\n", "    Zm9v", "Zm9v\n\n\n\n"}) {
        EXPECT_EQ(decode_base64(text), std::nullopt) << text;
    }
}

}  // namespace
}  // namespace patroni
