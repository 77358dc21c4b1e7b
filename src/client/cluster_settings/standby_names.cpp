#include "cluster_settings/standby_names.hpp"

#include "base/text.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/setting_value.hpp"

#include <patroni/types/version.hpp>

#include <algorithm>
#include <span>
#include <string>

namespace patroni::cluster_settings {
namespace {

/// The first version of PostgreSQL with ANY and FIRST.
constexpr std::int64_t k_with_keywords = 100000;

std::size_t length_while(std::string_view text, bool (*is_part)(char)) {
    return static_cast<std::size_t>(std::ranges::find_if_not(text, is_part) - text.begin());
}

struct Token {
    enum class Kind { name, number, keyword, comma, open, close, error };

    Kind kind;
    std::string_view text;
};

Token first_token(std::string_view text, bool has_keywords) {
    const char first = text.front();
    if (first == '"' && quoted_name_length(text) > 0) {
        return {Token::Kind::name, text.substr(0, quoted_name_length(text))};
    }
    if (is_digit(first)) {
        return {Token::Kind::number, text.substr(0, length_while(text, is_digit))};
    }
    if (starts_identifier(first)) {
        const auto is_part = [](char c) { return starts_identifier(c) || is_digit(c) || c == '$'; };
        const std::string_view word = text.substr(0, length_while(text, is_part));
        const bool is_keyword =
            equals_ignoring_case(word, "any") || equals_ignoring_case(word, "first");
        return {has_keywords && is_keyword ? Token::Kind::keyword : Token::Kind::name, word};
    }
    const std::string_view sign = text.substr(0, 1);
    switch (first) {
        case '*':
            return {Token::Kind::name, sign};
        case ',':
            return {Token::Kind::comma, sign};
        case '(':
            return {Token::Kind::open, sign};
        case ')':
            return {Token::Kind::close, sign};
        default:
            return {Token::Kind::error, sign};
    }
}

std::vector<Token> tokens_of(std::string_view text, bool has_keywords) {
    std::vector<Token> tokens;
    for (text = trim(text); !text.empty(); text = trim(text.substr(tokens.back().text.size()))) {
        tokens.push_back(first_token(text, has_keywords));
    }
    return tokens;
}

std::string without_quotes(std::string_view name) {
    if (!name.starts_with('"')) {
        return std::string(name);
    }
    std::string plain;
    for (std::size_t index = 1; index + 1 < name.size(); ++index) {
        plain += name[index];
        if (name[index] == '"') {  // It is written twice.
            ++index;
        }
    }
    return plain;
}

/// For names with commas between them.
std::optional<StandbyNames> parse_list(std::span<const Token> list, std::size_t needed) {
    if (list.size() % 2 == 0 || needed == 0) {
        return std::nullopt;
    }
    StandbyNames parsed{.needed = needed, .names = {}};
    for (std::size_t index = 0; index < list.size(); index += 2) {
        const Token& token = list[index];
        const bool is_name = token.kind == Token::Kind::name || token.kind == Token::Kind::number;
        if (!is_name || (index > 0 && list[index - 1].kind != Token::Kind::comma)) {
            return std::nullopt;
        }
        parsed.names.push_back(without_quotes(token.text));
    }
    return parsed;
}

}  // namespace

bool StandbyNames::includes(std::string_view name) const {
    return std::ranges::any_of(names, [&](const std::string& one) {
        return one == "*" || equals_ignoring_case(one, name);
    });
}

std::optional<StandbyNames> parse_standby_names(std::string_view text, std::int64_t version) {
    if (text.empty()) {
        return StandbyNames{};
    }
    const std::vector<Token> tokens = tokens_of(text, version >= k_with_keywords);
    std::span<const Token> rest = tokens;
    if (rest.empty() || rest.back().kind != Token::Kind::close) {
        return parse_list(rest, 1);
    }
    if (rest.front().kind == Token::Kind::keyword) {
        rest = rest.subspan(1);
    }
    if (rest.size() < 3 || rest[0].kind != Token::Kind::number ||
        rest[1].kind != Token::Kind::open) {
        return std::nullopt;
    }
    const auto needed = parse_integer<std::size_t>(rest[0].text).value_or(SIZE_MAX);
    return parse_list(rest.subspan(2, rest.size() - 3), needed);
}

StandbyNames awaited_standbys(const Value& config, std::string_view patroni_version) {
    constexpr Version k_keeps_names{3, 3, 2};  // Earlier versions clear them in each HA loop.
    const auto version = Version::parse(patroni_version);
    if (!version || *version < k_keeps_names || is_synchronous(config) ||
        is_standby_cluster(config) || !commits_wait_for_standby(config)) {
        return {};
    }
    constexpr std::string_view k_name = "synchronous_standby_names";
    const std::string names = *version >= k_patroni_5 ? parameter_of_primary(config, k_name)
                                                      : parameter_of(config, k_name);
    return parse_standby_names(names, k_with_keywords).value_or(StandbyNames());
}

bool starts_identifier(char c) {
    return is_letter(c) || c == '_' || static_cast<unsigned char>(c) >= 0x80;
}

std::size_t quoted_name_length(std::string_view text) {
    std::size_t end = text.find('"', 1);
    while (end != std::string_view::npos && text.substr(end).starts_with(R"("")")) {
        end = text.find('"', end + 2);
    }
    return end == std::string_view::npos ? 0 : end + 1;
}

}  // namespace patroni::cluster_settings
