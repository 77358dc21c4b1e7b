#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace patctl {

// Options and arguments of patctl, patronictl and check_patroni are tables. Parsing, messages and
// help use the same table.

struct ValueKind {
    /// Stands for the value in the help: "FILE". Empty for a switch.
    std::string_view word = {};
    /// Returns what is wrong with a value, or an empty text. nullptr: any text is valid.
    std::string (*problem)(const std::string& value) = nullptr;
};

struct OptionSpec {
    std::string_view key;    ///< "format".
    std::string_view names;  ///< "--format,-f": the first one is used in messages.
    ValueKind kind;
    std::string_view help;
    /// Comma-separated; empty: any value.
    std::string_view choices = {};
    /// Replaces the word of the kind.
    std::string_view metavar = {};
    // For a table that several commands share.
    std::string_view heading = {};   ///< In the help.
    std::string_view commands = {};  ///< Comma-separated; empty: all.
    /// Default if no valid value follows; empty: a value is required.
    std::string_view usual = {};

    bool takes_value() const { return !kind.word.empty(); }
};

struct ArgumentSpec {
    std::string_view key;      ///< "cluster_name".
    std::string_view metavar;  ///< "CLUSTER_NAME".
    bool required = false;
    /// Takes all words that the other arguments leave.
    bool many = false;
    std::string_view choices = {};  ///< Comma-separated; empty: any text.
};

/// The values of a command line by the keys of the tables.
class Parsed {
public:
    bool flag(std::string_view key) const { return count(key) > 0; }
    /// `-vv` is 2.
    std::size_t count(std::string_view key) const { return texts(key).size(); }
    /// Returns the last value, which overrides earlier ones.
    std::optional<std::string> text(std::string_view key) const;
    /// In their order.
    const std::vector<std::string>& texts(std::string_view key) const;

    void add(std::string_view key, std::string value);

private:
    std::map<std::string, std::vector<std::string>, std::less<>> values_;
};

/// The first mistake of a command line. patctl and patronictl have different messages for it.
struct Mistake {
    enum class Kind {
        no_such_option,
        takes_no_value,
        needs_value,
        no_choice,
        bad_value,
        missing,  ///< An argument.
        too_much,
    };
    Kind kind = Kind::no_such_option;
    const OptionSpec* option = nullptr;
    const ArgumentSpec* argument = nullptr;
    std::string name = {};  ///< As typed: "-f".
    std::string value = {};
    std::string problem = {};             ///< What the kind says about a bad value.
    std::vector<std::string> words = {};  ///< Unexpected arguments.
};

/// The values were not checked.
struct HelpWanted {
    std::string name;  ///< As typed: "-h".
};

/// `end_options`: the first argument ends the options, as before the command of a program.
enum class Arguments { mixed, end_options };

/// Reads `--opt VALUE`, `--opt=VALUE`, `-fVALUE`, combined switches, and `--`. Reports mistakes in
/// the order of click, the library of patronictl: options, wrong values, missing arguments,
/// unexpected ones. With `end_options`, `rest` gets the words from the first argument on.
std::variant<Parsed, HelpWanted, Mistake> read_command_line(
    std::span<const OptionSpec> options, std::span<const ArgumentSpec> arguments,
    const OptionSpec& help, std::span<const std::string> words, Arguments mode = Arguments::mixed,
    std::vector<std::string>* rest = nullptr);

/// Splits a comma-separated list of a table.
std::vector<std::string_view> parts_of(std::string_view list);
/// True if such a list contains the word.
bool list_has(std::string_view list, std::string_view word);

/// Returns "FILE" or "[pretty|tsv]"; empty for a switch.
std::string value_word(const OptionSpec& option);

/// `name` is "-f" or "--format". Returns nullptr if there is none.
const OptionSpec* find_option(std::span<const OptionSpec> options, std::string_view name);

}  // namespace patctl
