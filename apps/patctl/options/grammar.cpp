#include "patctl/options/grammar.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <deque>
#include <optional>
#include <utility>

namespace patctl {
namespace {

/// Reads one command line. An option takes its value from the front of the queue of words. A value
/// within the same word (`--opt=VALUE`, `-fVALUE`) is put there first.
class LineReader {
public:
    LineReader(std::span<const OptionSpec> options, std::span<const ArgumentSpec> arguments,
               const OptionSpec& help, std::span<const std::string> words, Arguments mode)
        : options_(options),
          arguments_(arguments),
          help_(help),
          words_(words.begin(), words.end()),
          mode_(mode) {}

    std::variant<Parsed, HelpWanted, Mistake> read(std::vector<std::string>* rest) && {
        parse_words();
        if (!mistake_ && help_wanted_) {
            return *std::move(help_wanted_);
        }
        rest_.insert(rest_.end(), words_.begin(), words_.end());
        assign_arguments();
        for (const OptionSpec* option : options_given_) {
            check(*option, parsed_.texts(option->key).back());
        }
        for (const auto& [argument, values] : assigned_) {
            check(*argument, values);
        }
        if (rest != nullptr) {
            *rest = std::move(rest_);
        } else if (!rest_.empty()) {
            set_mistake({.kind = Mistake::Kind::too_much, .words = rest_});
        }
        if (mistake_) {
            return *std::move(mistake_);
        }
        return std::move(parsed_);
    }

private:
    /// Keeps the first mistake.
    void set_mistake(Mistake mistake) {
        if (!mistake_) {
            mistake_ = std::move(mistake);
        }
    }

    void parse_words() {
        while (!words_.empty() && !mistake_) {
            const std::string word = std::move(words_.front());
            words_.pop_front();
            // Only arguments follow.
            if (word == "--") {
                return;
            }
            if (word.size() > 1 && word[0] == '-') {
                parse_option(word);
            } else if (mode_ == Arguments::mixed) {
                rest_.push_back(word);
            } else {
                words_.push_front(word);
                return;
            }
        }
    }

    const OptionSpec* find(std::string_view name) const {
        return list_has(help_.names, name) ? &help_ : find_option(options_, name);
    }

    void parse_option(const std::string& word) {
        if (word[1] != '-') {
            return parse_short_options(word);
        }
        const std::size_t equals = word.find('=');
        const std::string name = word.substr(0, equals);
        const OptionSpec* option = find(name);
        if (option == nullptr) {
            return set_mistake({.kind = Mistake::Kind::no_such_option, .name = name});
        }
        if (equals != std::string::npos && !option->takes_value()) {
            return set_mistake(
                {.kind = Mistake::Kind::takes_no_value, .option = option, .name = name});
        }
        if (equals != std::string::npos) {
            words_.push_front(word.substr(equals + 1));
        }
        add_option(*option, name, equals != std::string::npos);
    }

    /// Reads `-vv` or `-fjson`: the first option with a value takes the rest of the word.
    void parse_short_options(const std::string& word) {
        for (std::size_t i = 1; i < word.size() && !mistake_;) {
            std::size_t length = 1;  // Of a character in UTF-8.
            while (i + length < word.size() &&
                   (static_cast<unsigned char>(word[i + length]) & 0xC0) == 0x80) {
                ++length;
            }
            const std::string name = "-" + word.substr(i, length);
            const OptionSpec* option = find(name);
            if (option == nullptr) {
                return set_mistake({.kind = Mistake::Kind::no_such_option, .name = name});
            }
            i += length;
            if (option->takes_value() && i < word.size()) {
                words_.push_front(word.substr(i));
                i = word.size();
            }
            add_option(*option, name);
        }
    }

    /// Adds an option. Its value is the next word, which can begin with a dash.
    void add_option(const OptionSpec& option, const std::string& name, bool is_joined = false) {
        if (&option == &help_) {
            help_wanted_ = HelpWanted{name};
            return;
        }
        std::string value(option.usual);
        const bool has_own = value.empty() || is_joined ||
                             (!words_.empty() && option.kind.problem(words_.front()).empty());
        if (option.takes_value() && has_own) {
            if (words_.empty()) {
                return set_mistake(
                    {.kind = Mistake::Kind::needs_value, .option = &option, .name = name});
            }
            value = std::move(words_.front());
            words_.pop_front();
        }
        parsed_.add(option.key, std::move(value));
        if (std::find(options_given_.begin(), options_given_.end(), &option) ==
            options_given_.end()) {
            options_given_.push_back(&option);
        }
    }

    /// Each argument takes one word; the one with `many` takes those that the others leave.
    void assign_arguments() {
        std::size_t after = 0;  // Arguments after the one with `many`.
        bool seen = false;
        for (const auto& argument : arguments_) {
            after += seen ? 1 : 0;
            seen = seen || argument.many;
        }
        auto next = rest_.begin();
        for (const auto& argument : arguments_) {
            const auto there = static_cast<std::size_t>(rest_.end() - next);
            const std::size_t wanted =
                std::min(there, argument.many ? there - std::min(there, after) : 1);
            const auto end = next + static_cast<std::ptrdiff_t>(wanted);
            assigned_.emplace_back(&argument, std::vector<std::string>(next, end));
            next = end;
        }
        rest_.erase(rest_.begin(), next);
    }

    void check(const OptionSpec& option, const std::string& value) {
        if (!option.takes_value()) {
            return;
        }
        if (!option.choices.empty() && !list_has(option.choices, value)) {
            return set_mistake(
                {.kind = Mistake::Kind::no_choice, .option = &option, .value = value});
        }
        std::string problem = option.kind.problem ? option.kind.problem(value) : std::string();
        if (!problem.empty()) {
            set_mistake({.kind = Mistake::Kind::bad_value,
                         .option = &option,
                         .value = value,
                         .problem = std::move(problem)});
        }
    }

    void check(const ArgumentSpec& argument, const std::vector<std::string>& values) {
        if (values.empty() && argument.required) {
            set_mistake({.kind = Mistake::Kind::missing, .argument = &argument});
        }
        for (const auto& value : values) {
            if (!argument.choices.empty() && !list_has(argument.choices, value)) {
                set_mistake(
                    {.kind = Mistake::Kind::no_choice, .argument = &argument, .value = value});
            }
            parsed_.add(argument.key, value);
        }
    }

    std::span<const OptionSpec> options_;
    std::span<const ArgumentSpec> arguments_;
    const OptionSpec& help_;
    std::deque<std::string> words_;
    Arguments mode_;
    std::vector<std::string> rest_;
    std::vector<const OptionSpec*> options_given_;  ///< In the order of the command line.
    std::vector<std::pair<const ArgumentSpec*, std::vector<std::string>>> assigned_;
    std::optional<HelpWanted> help_wanted_;
    std::optional<Mistake> mistake_;
    Parsed parsed_;
};

}  // namespace

std::vector<std::string_view> parts_of(std::string_view list) {
    return list.empty() ? std::vector<std::string_view>() : patroni::split(list, ',');
}

bool list_has(std::string_view list, std::string_view word) {
    const auto parts = parts_of(list);
    return std::find(parts.begin(), parts.end(), word) != parts.end();
}

std::string value_word(const OptionSpec& option) {
    if (option.choices.empty() || !option.metavar.empty()) {
        const std::string word(option.metavar.empty() ? option.kind.word : option.metavar);
        return option.usual.empty() ? word : "[" + word + "]";
    }
    std::string word = "[" + std::string(option.choices) + "]";
    std::replace(word.begin(), word.end(), ',', '|');
    return word;
}

const OptionSpec* find_option(std::span<const OptionSpec> options, std::string_view name) {
    const auto found = std::find_if(options.begin(), options.end(), [&](const OptionSpec& option) {
        return list_has(option.names, name);
    });
    return found == options.end() ? nullptr : &*found;
}

std::optional<std::string> Parsed::text(std::string_view key) const {
    const auto& all = texts(key);
    return all.empty() ? std::nullopt : std::optional(all.back());
}

const std::vector<std::string>& Parsed::texts(std::string_view key) const {
    static const std::vector<std::string> k_none;
    const auto found = values_.find(key);
    return found == values_.end() ? k_none : found->second;
}

void Parsed::add(std::string_view key, std::string value) {
    values_[std::string(key)].push_back(std::move(value));
}

std::variant<Parsed, HelpWanted, Mistake> read_command_line(std::span<const OptionSpec> options,
                                                            std::span<const ArgumentSpec> arguments,
                                                            const OptionSpec& help,
                                                            std::span<const std::string> words,
                                                            Arguments mode,
                                                            std::vector<std::string>* rest) {
    return LineReader(options, arguments, help, words, mode).read(rest);
}

}  // namespace patctl
