#include "patctl/options/completion.hpp"

#include "base/cluster_name.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/options/options.hpp"
#include "patctl/source/source.hpp"

#include <algorithm>
#include <chrono>
#include <set>

namespace patctl {
namespace {

using Words = std::vector<std::string>;

constexpr std::chrono::milliseconds k_patience{200};

// clang-format off
constexpr std::string_view k_bash = R"---(# eval "$(patctl completion bash)"
_patctl() {
    local line=${COMP_LINE:0:COMP_POINT} words
    read -ra words <<<"$line"
    if [[ $line == *" " ]]; then words+=(""); fi
    mapfile -t COMPREPLY < <(patctl complete -- "${words[@]:1}" 2>/dev/null)
}
complete -o default -F _patctl patctl
)---";
constexpr std::string_view k_zsh = R"---(#compdef patctl
# eval "$(patctl completion zsh)"
_patctl() {
    local -a found
    found=("${(@f)$(patctl complete -- "${(@)words[2,CURRENT]}" 2>/dev/null)}")
    if [[ -n $found ]]; then compadd -a found; else _files; fi
}
compdef _patctl patctl
)---";
constexpr std::string_view k_fish = R"---(# patctl completion fish | source
complete -c patctl -a '(patctl complete -- (commandline -opc)[2..-1] (commandline -ct) 2>/dev/null)'
)---";
// clang-format on

Words command_names(const FurtherCommands& further) {
    Words names;
    for (const auto& row : command_rows()) {
        names.emplace_back(row.name.substr(0, row.name.find(' ')));
    }
    for (const auto& row : further) {
        names.emplace_back(row.name);
    }
    return names;
}

Words option_names(std::string_view command) {
    Words names;
    for (const auto& option : option_rows()) {
        if (uses_option(command, option)) {
            names.emplace_back(parts_of(option.names).front());
        }
    }
    return names;
}

/// Returns the clusters of the source, or the members of the cluster in `words`.
Words names_of_source(std::string_view command, const Words& words, const Terminal& terminal,
                      bool wants_members) {
    Terminal silent = terminal;
    silent.err = [](std::string_view) {};
    silent.ask_secret = [](std::string_view) { return std::nullopt; };
    const auto options = parse_options(command, words);
    auto source = options ? resolve_source(*options, silent) : options.error();
    if (!source) {
        return {};
    }
    try {
        patroni::Client client(std::move(source->seeds), std::move(source->client));
        Words names;
        const auto add = [&names](std::string name) {
            if (!name.starts_with('-')) {  // It would be read as an option.
                names.push_back(std::move(name));
            }
        };
        for (const auto& member : client.discover(k_patience).members) {
            const std::string scope = member.scope.value_or("");
            if (!wants_members) {
                add(patroni::ClusterName::parse(scope).scope);
            } else if (is_wanted(scope, *options)) {
                add(member.display_name());
            }
        }
        return names;
    } catch (const patroni::Failure&) {
        return {};
    }
}

Words candidates(const Words& before, const std::string& typed, const Terminal& terminal,
                 const FurtherCommands& further) {
    const std::size_t place = command_index(before);
    if (place == before.size()) {
        return command_names(further);
    }
    const std::string& command = before[place];
    Words rest = before;
    rest.erase(rest.begin() + static_cast<std::ptrdiff_t>(place));
    const OptionSpec* option = rest.empty() ? nullptr : find_option(option_rows(), rest.back());
    if (option != nullptr && option->takes_value()) {
        rest.pop_back();
        const auto choices = parts_of(option->choices);
        const bool is_member =
            option->key == "candidate" || option->key == "leader" || option->key == "member";
        return is_member ? names_of_source(command, rest, terminal, true)
                         : Words(choices.begin(), choices.end());
    }
    if (typed.starts_with('-')) {
        return option_names(command);
    }
    const auto options = parse_options(command, rest);
    const bool has_scope = options && options->scope;
    return names_of_source(command, rest, terminal, has_scope);
}

}  // namespace

Words completions(const Words& words, const Terminal& terminal, const FurtherCommands& further) {
    if (words.empty()) {
        return {};
    }
    const std::string& typed = words.back();
    std::set<std::string> found;
    for (auto& word : candidates({words.begin(), words.end() - 1}, typed, terminal, further)) {
        // A name with other characters could run a command in the shell.
        const bool is_plain = std::ranges::all_of(word, [](char c) {
            return c > ' ' && c < 0x7f &&
                   std::string_view("\"'`$&|;<>()\\*?[]{}!#~").find(c) == std::string_view::npos;
        });
        if (is_plain && !word.empty() && word.starts_with(typed)) {
            found.insert(std::move(word));
        }
    }
    return {found.begin(), found.end()};
}

std::string_view completion_script(std::string_view shell) {
    return shell == "bash" ? k_bash : shell == "zsh" ? k_zsh : k_fish;
}

}  // namespace patctl
