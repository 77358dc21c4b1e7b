#include "check_patroni/check_program.hpp"

#include "base/closest.hpp"
#include "base/logging.hpp"
#include "base/named_file.hpp"
#include "base/text.hpp"
#include "check_patroni/check_failure.hpp"
#include "check_patroni/checks.hpp"
#include "check_patroni/option_file.hpp"
#include "patctl/options/options.hpp"
#include "patronictl/click_help.hpp"
#include "python/python_text.hpp"

#include <algorithm>
#include <array>
#include <unistd.h>

namespace check_patroni {
namespace {

using patronictl::ParseOutcome;

/// For `--timeout 0`. The monitoring system ends the check earlier.
constexpr std::chrono::minutes k_no_timeout{10};

std::string existing_path_problem(const std::string& path) {
    return access(path.c_str(), F_OK) == 0
               ? std::string()
               : "Path " + patroni::in_quotes(path) + " does not exist.";
}
constexpr patctl::ValueKind k_path{"PATH", &existing_path_problem};

constexpr std::array k_options{
    OptionSpec{"config",
               "--config",
               OptionKind::text,
               "INI file with values for options that are not given [default: config.ini]",
               {},
               "FILE"},
    OptionSpec{"endpoints", "--endpoints,-e", OptionKind::texts,
               "REST API of a member; several times, or with commas [default: "
               "http://127.0.0.1:8008]"},
    OptionSpec{"cert_file", "--cert_file", k_path, "Client certificate"},
    OptionSpec{"key_file", "--key_file", k_path, "Its key"},
    OptionSpec{"ca_file", "--ca_file", k_path, "Certificate of the CA"},
    OptionSpec{"verbose", "--verbose,-v", OptionKind::flag,
               "A line for each number that is not good; -vvv: each step on standard error"},
    OptionSpec{"version", "--version", OptionKind::flag, "Print the version of check_patroni"},
    OptionSpec{"timeout", "--timeout", OptionKind::integer,
               "Seconds for everything; 0: no limit [default: 2]"},
};

/// The value of a flag in a file is a word, and that of `verbose` a number.
int times_given(const OptionSpec& option, const std::string& value) {
    if (const auto number = patroni::parse_integer<int>(value)) {
        return std::clamp(*number, 0, 3);
    }
    const std::string word = patroni::to_lower(value);
    constexpr std::array<std::string_view, 4> k_yes{"true", "t", "yes", "on"};
    constexpr std::array<std::string_view, 5> k_no{"false", "f", "no", "off", ""};
    if (std::ranges::count(k_yes, word) == 0 && word != "y" &&
        std::ranges::count(k_no, word) == 0 && word != "n") {
        throw Misuse("Invalid value for '" + std::string(patctl::parts_of(option.names)[0]) +
                     "': " + python::repr(value) + " is not a valid boolean.");
    }
    return std::ranges::count(k_yes, word) > 0 || word == "y" ? 1 : 0;
}

/// One run: global options, options of the file, the check's own options, and its work.
class CheckRun {
public:
    CheckRun(std::string_view name, patctl::Terminal& terminal) : terminal_(terminal) {
        help_ = {
            .name = name,
            .help = "Check a PostgreSQL cluster under Patroni as a plugin of Nagios or Icinga.",
            .options = k_options,
            .commands = {}};
        for (const auto checks : {cluster_checks(), node_checks()}) {
            for (const Check& check : checks) {
                help_.commands.push_back(&check);
            }
        }
    }

    int dispatch(const std::vector<std::string>& words) {
        std::vector<std::string> rest;
        auto program = parse(k_options, words, patctl::Arguments::end_options, &rest);
        if (program.kind == ParseOutcome::Kind::parsed && program.parsed.flag("version")) {
            terminal_.out("Version 2.2.0\n");  // The version of check_patroni that this replaces.
            return 0;
        }
        if (program.kind == ParseOutcome::Kind::parsed) {
            read_file(program.parsed.text("config").value_or("config.ini"));
            rest.clear();
            program = parse(k_options, with_defaults(k_options, program.parsed, "options", words),
                            patctl::Arguments::end_options, &rest);
        }
        if (program.kind != ParseOutcome::Kind::parsed) {
            return end(program, nullptr);
        }
        if (rest.empty()) {
            terminal_.err(help_.text(nullptr));
            return 2;
        }
        const Check* check = find(rest.front());
        if (check == nullptr) {
            throw Misuse("No such command " + python::repr(rest.front()) + ".");
        }
        command_ = check;
        rest.erase(rest.begin());
        auto own = parse(check->options, rest);
        if (own.kind == ParseOutcome::Kind::parsed) {
            own = parse(check->options, with_defaults(check->options, own.parsed,
                                                      "options." + std::string(check->name), rest));
        }
        if (own.kind != ParseOutcome::Kind::parsed) {
            return end(own, check);
        }
        return run(*check, program.parsed, own.parsed);
    }

    /// Prints the usage and the message on standard error.
    int misuse(const std::string& message) const {
        terminal_.err(help_.usage_error(command_, message));
        return 2;
    }

    /// "CLUSTERNODECOUNT " for cluster_node_count; empty before the check is known.
    std::string title() const {
        std::string title;
        for (const char c : command_ != nullptr ? command_->name : std::string_view()) {
            title += c == '_' ? "" : std::string(1, static_cast<char>(c - 32));
        }
        return title;
    }

private:
    static ParseOutcome parse(std::span<const OptionSpec> options,
                              const std::vector<std::string>& words,
                              patctl::Arguments mode = patctl::Arguments::mixed,
                              std::vector<std::string>* rest = nullptr) {
        return patronictl::parse_command_line(options, {}, words, mode, rest);
    }

    static const Check* find(std::string_view name) {
        for (const auto checks : {cluster_checks(), node_checks()}) {
            const auto found = std::ranges::find(checks, name, &Check::name);
            if (found != checks.end()) {
                return &*found;
            }
        }
        return nullptr;
    }

    /// A missing file is not an error.
    void read_file(const std::string& path) {
        if (access(path.c_str(), F_OK) != 0) {
            return;
        }
        const auto text = patroni::read_text_file(path);
        auto read =
            text ? parse_option_file(*text, path) : patroni::Result<OptionFile>(text.error());
        if (!read) {
            throw Unknown(to_line(read.error()));
        }
        file_ = *std::move(read);
    }

    /// With a mistyped option name the limit would be missing, and the check would always succeed.
    /// The warning is for users who run the check by hand.
    void warn_of_strangers(std::span<const OptionSpec> options, const std::string& section) const {
        std::vector<std::string_view> known;
        for (const OptionSpec& option : options) {
            known.push_back(option.key);
        }
        for (const auto& [name, values] : file_) {
            if (name != section &&
                patroni::closest(name, std::array{std::string_view(section)}) == section) {
                terminal_.err("[" + name +
                              "] of the file with options has no effect; did you mean [" + section +
                              "]?\n");
            }
        }
        const auto values = file_.find(section);
        for (const auto& [key, value] :
             values == file_.end() ? OptionFile::mapped_type() : values->second) {
            const auto meant = patroni::closest(key, known);
            if (std::ranges::count(known, key) == 0 && !meant.empty()) {
                terminal_.err(key + " in [" + section + "] has no effect; did you mean " +
                              std::string(meant) + "?\n");
            }
        }
    }

    /// Puts the file's options in front of the command line, unless they are given there. So both
    /// are parsed and checked in the same way.
    std::vector<std::string> with_defaults(std::span<const OptionSpec> options, const Parsed& given,
                                           const std::string& section,
                                           const std::vector<std::string>& words) const {
        std::vector<std::string> all;
        const auto values = file_.find(section);
        warn_of_strangers(options, section);
        for (const OptionSpec& option : options) {
            if (values == file_.end() || given.flag(option.key) ||
                !values->second.contains(std::string(option.key))) {
                continue;
            }
            const std::string& value = values->second.at(std::string(option.key));
            const std::string name(patctl::parts_of(option.names)[0]);
            if (option.takes_value()) {
                all.push_back(name + "=" + value);
            } else {
                all.resize(all.size() + static_cast<std::size_t>(times_given(option, value)), name);
            }
        }
        all.insert(all.end(), words.begin(), words.end());
        return all;
    }

    int end(const ParseOutcome& outcome, const Check* check) const {
        const bool is_help = outcome.kind == ParseOutcome::Kind::help;
        (is_help ? terminal_.out : terminal_.err)(help_.end(outcome, check));
        return is_help ? 0 : 2;
    }

    int run(const Check& check, const Parsed& program, const Parsed& own) {
        std::vector<std::string> endpoints;
        for (const std::string& list : program.texts("endpoints")) {
            for (const std::string_view endpoint : patroni::split(list, ',')) {
                endpoints.emplace_back(patroni::trim(endpoint));
            }
        }
        if (endpoints.empty()) {
            endpoints.emplace_back("http://127.0.0.1:8008");
        }
        patroni::MemberOptions how;
        const auto variable = [this](const char* name) { return terminal_.environment.set(name); };
        how.tls.ca_file = program.text("ca_file").value_or(
            variable("REQUESTS_CA_BUNDLE").value_or(variable("CURL_CA_BUNDLE").value_or("")));
        how.tls.certificate_file = program.text("cert_file").value_or("");
        how.tls.key_file = program.text("key_file").value_or("");
        if (program.count("verbose") >= 3) {
            how.log = patroni::trace_log(
                [this](std::string_view line) { terminal_.err(std::string(line) + "\n"); });
        }
        const int seconds = patronictl::integer_of(program, "timeout").value_or(2);
        const bool is_verbose = program.flag("verbose");
        MemberApi api(std::move(endpoints), std::move(how),
                      seconds > 0 ? std::chrono::seconds(seconds) : k_no_timeout);
        try {
            const auto output = plugin_output(title(), check.run(api, own), is_verbose);
            terminal_.out(output.text);
            return output.code;
        } catch (const NoAnswer& reason) {
            terminal_.out(title() + " UNKNOWN - " + reason.what() + "\n" +
                          (is_verbose ? "unknown: " + std::string(reason.what()) + "\n" : ""));
            return 3;
        }
    }

    patctl::Terminal& terminal_;
    patronictl::ProgramHelp help_;
    OptionFile file_;
    const Check* command_ = nullptr;
};

}  // namespace

int run(std::string_view name, const std::vector<std::string>& arguments,
        patctl::Terminal& unguarded) {
    patctl::Terminal terminal = unguarded.guarded();
    CheckRun check(name, terminal);
    try {
        return check.dispatch(arguments);
    } catch (const Misuse& mistake) {
        return check.misuse(mistake.what());
    } catch (const std::exception& reason) {
        const std::string title = check.title();
        std::string text = patroni::escape_untrusted(reason.what(), 1000);
        std::ranges::replace(text, '|', '/');  // A `|` would begin the performance data.
        terminal.out(title + (title.empty() ? "" : " ") + "UNKNOWN: " + text + "\n");
        return 3;
    }
}

patctl::FurtherCommand further_command() {
    return {
        "check", "run the checks of check_patroni, for Nagios and Icinga",
        [](const std::vector<std::string>& arguments, patctl::Terminal& terminal) {
            std::vector<std::string> words = arguments;
            words.erase(words.begin() + static_cast<std::ptrdiff_t>(patctl::command_index(words)));
            if (words == std::vector<std::string>{"-h"}) {
                words = {"--help"};  // As in patctl's own commands.
            }
            return run("patctl check", words, terminal);
        }};
}

}  // namespace check_patroni
