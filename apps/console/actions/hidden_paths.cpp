#include "console/actions/hidden_paths.hpp"

#include "codec/fields.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace console {
namespace {

constexpr std::string_view k_delimiters = " \"'(),;=";

bool is_delimiter(char c) {
    return k_delimiters.find(c) != std::string_view::npos;
}

/// A path in quotation marks can contain blanks.
std::size_t end_of_path(std::string_view text, std::size_t begin) {
    const char before = begin > 0 ? text[begin - 1] : ' ';
    const bool is_quoted = before == '\'' || before == '"';
    const std::size_t end =
        std::min(is_quoted ? text.find(before, begin) : text.find_first_of(k_delimiters, begin),
                 text.size());
    const bool ends_sentence = !is_quoted && (text[end - 1] == '.' || text[end - 1] == ':');
    return end - (ends_sentence ? 1 : 0);
}

bool is_path(std::string_view text, std::size_t at) {
    return text[at] == '/' && at + 1 < text.size() && !is_delimiter(text[at + 1]) &&
           (at == 0 || is_delimiter(text[at - 1])) &&
           !text.substr(at).starts_with("/etc/hosts ");  // The same on every host.
}

/// Only an error can name a file. Other fields have the paths of requests.
void hide_paths(patroni::Value& step) {
    patroni::Value error = patroni::codec::object_field(step, "error");
    if (error.if_object() != nullptr) {
        for (auto& [name, value] : *error.if_object()) {
            value = value.if_string() != nullptr ? without_paths(*value.if_string()) : value;
        }
        step.set("error", std::move(error));
    }
}

}  // namespace

std::string without_paths(const std::string& text, std::string_view key_prefix) {
    std::string result;
    for (std::size_t at = 0; at < text.size();) {
        const bool is_key =
            !key_prefix.empty() && std::string_view(text).substr(at).starts_with(key_prefix);
        if (is_path(text, at) && !is_key) {
            result += "PATH";
            at = end_of_path(text, at);
        } else {
            result += text[at++];
        }
    }
    return result;
}

std::string without_file_options(std::string command) {
    constexpr std::array<std::string_view, 9> k_options{
        " -c ",           " --api-user ", " --password-file ", " --api-password-file ",
        " --token-file ", " --cacert ",   " --cert ",          " --key ",
        " --kubeconfig "};
    if (!command.starts_with("patctl ")) {
        return command;
    }
    for (const std::string_view option : k_options) {
        if (const auto at = command.find(option); at != std::string::npos) {
            const auto value = at + option.size();
            const bool is_quoted = command.substr(value).starts_with('\'');
            const auto end = command.find(is_quoted ? "' " : " ", value);
            command.erase(at, std::min(end, command.size()) - at + (is_quoted ? 1 : 0));
        }
    }
    return command;
}

std::optional<Change> shown_change(const Change* change, bool is_operator) {
    if (change == nullptr) {
        return std::nullopt;
    }
    Change shown = *change;
    if (!is_operator) {
        shown.command = without_file_options(shown.command);
        for (std::string* text : {&shown.refusal, &shown.messages, &shown.result}) {
            *text = without_paths(*text);
        }
        std::ranges::for_each(shown.plan, hide_paths);
        std::ranges::for_each(shown.steps, hide_paths);
    }
    return shown;
}

}  // namespace console
