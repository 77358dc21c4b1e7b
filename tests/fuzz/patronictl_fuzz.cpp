#include "check.hpp"
#include "parts.hpp"
#include "patronictl/click.hpp"
#include "patronictl/click_help.hpp"
#include "patronictl/patronictl_commands.hpp"

#include <string>
#include <vector>

using patronictl::ParseOutcome;

namespace {

/// Returns the simplest equivalent command line.
std::vector<std::string> written(const patronictl::CommandSpec& command,
                                 const patronictl::Parsed& parsed) {
    std::vector<std::string> words;
    for (const auto& option : command.options) {
        const std::string name(patctl::parts_of(option.names).front());
        for (const auto& text : parsed.texts(option.key)) {
            words.push_back(name);
            if (option.takes_value()) {
                words.push_back(text);
            }
        }
    }
    words.emplace_back("--");
    for (const auto& argument : command.arguments) {
        for (const auto& text : parsed.texts(argument.key)) {
            words.push_back(text);
        }
    }
    return words;
}

}  // namespace

/// One byte selects the command. Its arguments follow, one per line.
int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    using patroni::fuzz::check;
    if (size == 0) {
        return 0;
    }
    const auto table = patronictl::command_table();
    const auto& command = *table[data[0] % table.size()];
    std::vector<std::string> words;
    for (const auto part : patroni::fuzz::parts(patroni::fuzz::text(data + 1, size - 1), '\n')) {
        words.emplace_back(part);
    }
    const auto outcome = patronictl::parse_command_line(command.options, command.arguments, words);
    if (outcome.kind == ParseOutcome::Kind::help) {
        const patronictl::ProgramHelp help{
            .name = "patronictl", .help = {}, .options = {}, .commands = {}};
        check(!help.text(&command).empty(), "there is help");
        return 0;
    }
    if (outcome.kind != ParseOutcome::Kind::parsed) {
        check(!outcome.message.empty(), "it says what is wrong");
        return 0;
    }
    const auto plain = written(command, outcome.parsed);
    const auto again = patronictl::parse_command_line(command.options, command.arguments, plain);
    check(again.kind == ParseOutcome::Kind::parsed, "what was written can be read");
    check(written(command, again.parsed) == plain, "it reads back");
    return 0;
}
