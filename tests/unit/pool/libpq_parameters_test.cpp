#include <patroni/drivers/libpq_parameters.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::optional<std::string>> sent(const LibpqParameters& parameters) {
    std::vector<std::optional<std::string>> texts;
    for (const LibpqParameter& parameter : parameters.values()) {
        texts.push_back(parameter.text());
    }
    return texts;
}

// NOLINTBEGIN(modernize-use-nullptr)
template <class Parameters>
constexpr bool k_takes_null_macro = requires(void (*send)(const Parameters&)) { send({NULL}); };
template <class Parameters>
constexpr bool k_takes_null_macro_after_number =
    requires(void (*send)(const Parameters&), std::size_t number) { send({number, NULL}); };
// NOLINTEND(modernize-use-nullptr)

TEST(LibpqParameters, ANumberDoesNotCopyItsNeighbour) {
    const std::size_t account = 2;
    EXPECT_THAT(sent({account, "500"}), ElementsAre("2", "500"));
    EXPECT_THAT(sent({{account, "500"}}), ElementsAre("2", "500"));
    EXPECT_THAT(sent({3, nullptr}), ElementsAre("3", std::nullopt));
    EXPECT_THAT(sent({account}), ElementsAre("2"));
}

TEST(LibpqParameters, Integers) {
    const long zero = 0;
    EXPECT_THAT(sent({0, zero, 0U, std::int8_t{-7}, std::uint8_t{200}}),
                ElementsAre("0", "0", "0", "-7", "200"));
    EXPECT_THAT(
        sent({std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::uint64_t>::max()}),
        ElementsAre("-9223372036854775808", "18446744073709551615"));
}

TEST(LibpqParameters, FloatingPointNumbersKeepAllDigits) {
    using Limits = std::numeric_limits<double>;
    EXPECT_THAT(sent({0.1, 0.1F, 0.1 + 0.2, 1e-300}),
                ElementsAre("0.1", "0.1", "0.30000000000000004", "1e-300"));
    EXPECT_THAT(sent({Limits::infinity(), -Limits::infinity(), -Limits::quiet_NaN()}),
                ElementsAre("Infinity", "-Infinity", "NaN"));
}

TEST(LibpqParameters, StringsAndBooleans) {
    EXPECT_THAT(sent({"a", std::string("b"), std::string_view("cd", 1), "", true, false}),
                ElementsAre("a", "b", "c", "", "true", "false"));
    EXPECT_THAT(sent({"a", "b"}), ElementsAre("a", "b"));
}

TEST(LibpqParameters, Null) {
    const char* missing = nullptr;
    EXPECT_THAT(sent({nullptr, std::nullopt, missing, std::optional<int>()}),
                ElementsAre(std::nullopt, std::nullopt, std::nullopt, std::nullopt));
    EXPECT_THAT(sent({nullptr}), ElementsAre(std::nullopt));
    EXPECT_THAT(sent({std::optional(0L), std::optional(false), std::optional<std::string>("")}),
                ElementsAre("0", "false", ""));
}

TEST(LibpqParameters, WhatIsAmbiguousDoesNotCompile) {
    EXPECT_TRUE(k_takes_null_macro<std::vector<const char*>>);
    EXPECT_TRUE(k_takes_null_macro_after_number<std::vector<const char*>>);
    EXPECT_FALSE(k_takes_null_macro<LibpqParameters>);
    EXPECT_FALSE(k_takes_null_macro_after_number<LibpqParameters>);
    EXPECT_FALSE((std::convertible_to<char, LibpqParameter>));
    EXPECT_FALSE((std::convertible_to<int*, LibpqParameter>));
}

TEST(LibpqParameters, Containers) {
    const std::vector<const char*> texts{"a", nullptr};
    EXPECT_THAT(sent(texts), ElementsAre("a", std::nullopt));
    EXPECT_THAT(sent({texts}), ElementsAre("a", std::nullopt));
    EXPECT_THAT(sent({texts.begin(), texts.end()}), ElementsAre("a", std::nullopt));
    const std::initializer_list<const char*> list{"a", "b"};
    EXPECT_THAT(sent(list), ElementsAre("a", "b"));
    EXPECT_THAT(sent(std::vector<LibpqParameter>{1, "a"}), ElementsAre("1", "a"));
    EXPECT_THAT(sent({}), IsEmpty());
}

}  // namespace
}  // namespace patroni::testing
