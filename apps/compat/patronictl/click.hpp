#pragma once

#include "patctl/options/grammar.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace patronictl {

class Session;

using patctl::Arguments;
using patctl::ArgumentSpec;
using patctl::OptionSpec;
using patctl::Parsed;

// The value types and error messages of click 8.1, the library behind patronictl's command line.
// The grammar itself is patctl/options/grammar.hpp.

/// Return click's message for an invalid option value, or an empty string. An integer is what
/// Python's int() reads within 32 bits, and a real number what its float() reads. A file must be
/// readable, or "-" for standard input.
std::string integer_problem(const std::string& value);
std::string real_problem(const std::string& value);
std::string file_problem(const std::string& value);

struct OptionKind {
    static constexpr patctl::ValueKind flag{};
    static constexpr patctl::ValueKind text{"TEXT"};
    static constexpr patctl::ValueKind texts{"TEXT"};  ///< Can be repeated.
    static constexpr patctl::ValueKind integer{"INTEGER", &integer_problem};
    static constexpr patctl::ValueKind real{"FLOAT", &real_problem};
    static constexpr patctl::ValueKind choice{"[...]"};  ///< One of `choices`.
    static constexpr patctl::ValueKind file{"FILENAME", &file_problem};
};

/// The value of an `integer` or `real` option; nullopt if it was not given. Parsing has already
/// checked it.
std::optional<int> integer_of(const Parsed& parsed, std::string_view key);
std::optional<double> real_of(const Parsed& parsed, std::string_view key);

struct CommandLine {
    std::string_view name;
    /// The list of commands shows its first sentence.
    std::string_view help;
    std::span<const ArgumentSpec> arguments;
    std::span<const OptionSpec> options;
};

/// One command of patronictl, defined at the end of the command's own file.
struct CommandSpec : CommandLine {
    /// Returns the exit code. May throw the exceptions of failure.hpp.
    int (*run)(Session& session, const Parsed& parsed) = nullptr;
};

struct ParseOutcome {
    enum class Kind {
        parsed,
        help,         ///< `--help` was given.
        usage_error,  ///< `message`, after the usage lines.
        plain_error,  ///< `message` alone.
    };
    Kind kind = Kind::parsed;
    Parsed parsed;
    std::string message;
};

/// Parses the options and arguments of the program or of one command. Errors have click's words,
/// because scripts and users know them. The parameters are those of `patctl::read_command_line`.
ParseOutcome parse_command_line(std::span<const OptionSpec> options,
                                std::span<const ArgumentSpec> arguments,
                                std::span<const std::string> words,
                                Arguments mode = Arguments::mixed,
                                std::vector<std::string>* rest = nullptr);

/// An argument in a usage line: "CLUSTER_NAME", "[MEMBER_NAMES]...".
std::string usage_word(const ArgumentSpec& argument);

/// "--help", which every command has. click has no "-h".
extern const OptionSpec k_help_option;

}  // namespace patronictl
