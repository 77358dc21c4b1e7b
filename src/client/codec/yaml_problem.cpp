#include "codec/yaml_problem.hpp"

#include "base/text.hpp"
#include "base/utf8.hpp"
#include "codec/pasted_character.hpp"

#include <yaml.h>

#include <algorithm>
#include <deque>
#include <optional>

namespace patroni::codec {
namespace {

/// The size of a line end in YAML 1.1, or 0.
std::size_t line_end_size(std::string_view rest) {
    return rest.starts_with("\r\n")                                               ? 2
           : rest.starts_with('\n') || rest.starts_with('\r')                     ? 1
           : rest.starts_with("\xC2\x85")                                         ? 2
           : rest.starts_with("\xE2\x80\xA8") || rest.starts_with("\xE2\x80\xA9") ? 3
                                                                                  : 0;
}

/// Removes the first line and returns it.
std::string_view next_line(std::string_view& text) {
    std::size_t size = 0;
    while (size < text.size() && line_end_size(text.substr(size)) == 0) {
        ++size;
    }
    const std::string_view line = text.substr(0, size);
    text.remove_prefix(size + line_end_size(text.substr(size)));
    return line;
}

/// Up to 32 lines that end with this one, the last one first.
std::deque<std::string_view> lines_up_to(std::string_view text, std::size_t number) {
    constexpr std::size_t k_max = 32;
    std::deque<std::string_view> lines;
    for (std::size_t line = 1; line <= number; ++line) {
        lines.push_front(next_line(text));
        lines.resize(std::min(lines.size(), k_max));
    }
    return lines;
}

std::string_view line_at(std::string_view text, std::size_t number) {
    return lines_up_to(text, number).front();
}

std::string_view rest_at(std::string_view text, const YamlPlace& place) {
    std::string_view line = line_at(text, place.line);
    for (std::size_t column = 1; column < place.column && !line.empty(); ++column) {
        line.remove_prefix(std::max<std::size_t>(utf8_length(line, 0), 1));
    }
    return line;
}

/// A pasted character can hide a `: ` or `- `. YAML then joins lines until the next `: `, and fails
/// only there. In the indentation, it makes a line top-level.
std::optional<YamlProblem> pasted_before(std::string_view text, std::size_t number) {
    const auto lines = lines_up_to(text, number);
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const std::string_view line = trim(lines[i]);
        const bool is_other_entry = i != 0 && (line.ends_with(':') || line.find(": ") != line.npos);
        const auto found = pasted_in_line(lines[i]);
        if (found && (!is_other_entry || found->index == lines[i].find_first_not_of(' '))) {
            return YamlProblem{found->name + ", which YAML reads as text. Replace or delete it",
                               {.line = number - i, .column = found->index + 1}};
        }
        if (is_other_entry) {
            break;
        }
    }
    return std::nullopt;
}

}  // namespace

YamlPlace place_of(const yaml_mark_s& mark) {
    return {.line = mark.line + 1, .column = mark.column + 1};
}

YamlPlace place_at(std::string_view text, std::size_t offset) {
    const char* byte = text.data() + offset;
    std::string_view rest = text;
    std::string_view line = next_line(rest);
    std::size_t number = 1;
    for (; !rest.empty() && rest.data() <= byte; ++number) {
        line = next_line(rest);
    }
    const auto before = std::min(static_cast<std::size_t>(byte - line.data()), line.size());
    return {.line = number, .column = 1 + decode_utf8(line.substr(0, before)).size()};
}

std::string needs_quotes(std::string_view text) {
    return "put text that starts with " + std::string(text.substr(0, 1)) + " in quotes";
}

namespace {

/// What libyaml was reading, where that began, and where it failed.
struct Failure {
    std::string_view problem;
    std::string_view context;
    YamlPlace begin;
    YamlPlace place;
};

/// A character or word that YAML does not allow there.
std::optional<YamlProblem> token_problem(const Failure& failure, std::string_view text) {
    const std::string_view rest = rest_at(text, failure.place);
    const bool cannot_start = failure.problem.ends_with("cannot start any token");
    if (failure.problem.find("tab character") != failure.problem.npos ||
        (cannot_start && rest.starts_with('\t'))) {
        return YamlProblem{"a tab. Indent with spaces", failure.place};
    }
    if (cannot_start) {
        return YamlProblem{rest.starts_with("```") ? "a Markdown code fence. Delete this line"
                                                   : needs_quotes(rest),
                           failure.place};
    }
    if (failure.context.ends_with("an alias") || failure.context.ends_with("an anchor") ||
        failure.context.ends_with("a tag")) {
        return YamlProblem{needs_quotes(rest_at(text, failure.begin)), failure.begin};
    }
    return std::nullopt;
}

YamlProblem structure_problem(const Failure& failure, std::string_view text) {
    if (failure.context.ends_with("a simple key")) {
        return {"expected ': ' after the key", failure.begin};
    }
    if (failure.problem.starts_with("mapping values are not allowed")) {
        return {
            "unexpected ': '. Put the text in quotes, or check the line before: its ': ' may be "
            "missing, or its indentation wrong",
            failure.place};
    }
    if (failure.problem.starts_with("did not find expected key") ||
        failure.problem.ends_with("'-' indicator")) {
        const bool is_first =
            trim(line_at(text, failure.place.line)) == trim(rest_at(text, failure.place));
        return {is_first ? "the indentation does not match the lines before"
                         : "unexpected text after the value. Put all of it in quotes",
                failure.place};
    }
    return {failure.problem.empty() ? "invalid YAML" : std::string(failure.problem), failure.place};
}

}  // namespace

YamlProblem parser_problem(const yaml_parser_s& parser, std::string_view text) {
    const auto view = [](const char* words) {
        return words != nullptr ? std::string_view(words) : std::string_view();
    };
    const Failure failure{.problem = view(parser.problem),
                          .context = view(parser.context),
                          .begin = place_of(parser.context_mark),
                          .place = place_of(parser.problem_mark)};
    if (parser.error == YAML_READER_ERROR) {
        return {std::string(failure.problem), place_at(text, parser.problem_offset)};
    }
    const bool is_quoted = failure.context.ends_with("a quoted scalar");
    // libyaml notices an open quote long after its beginning.
    const std::size_t line = is_quoted ? failure.begin.line : failure.place.line;
    if (auto pasted = pasted_before(text, line)) {
        return *std::move(pasted);
    }
    if (is_quoted && failure.problem.ends_with("end of stream")) {
        return {"this quote is not closed", failure.begin};
    }
    if (is_quoted) {
        return {std::string(failure.problem), failure.place};
    }
    const auto token = token_problem(failure, text);
    return token ? *token : structure_problem(failure, text);
}

}  // namespace patroni::codec
