#include "patctl/source/passwords.hpp"

#include "base/named_file.hpp"
#include "patctl/failure.hpp"

#include <patroni/diagnosis.hpp>

#include <utility>

namespace patctl {

using patroni::Result;
using patroni::Secret;
using patroni::Seeds;

Result<Secret> read_password(const PasswordOption& option, Terminal& terminal) {
    if (!option.file) {
        auto typed = terminal.ask_secret("Password for user " + option.user + ": ");
        if (!typed) {
            return misuse(std::string(option.user_option) + " needs " + option.file_option +
                          " FILE, because there is no terminal to ask for the password");
        }
        return Secret(*std::move(typed));
    }
    auto line = patroni::read_first_line(*option.file);
    if (!line) {
        return misuse(std::string(option.file_option) + " " + to_line(line.error()));
    }
    if (line->ends_with('\r')) {
        line->pop_back();
    }
    if (line->empty()) {
        return misuse(std::string(option.file_option) + " " + *option.file +
                      ": the first line is empty");
    }
    return Secret(*std::move(line));
}

Result<void> read_dcs_credentials(const Options& options, Terminal& terminal, Seeds& seeds) {
    if (options.user || options.password_file) {
        seeds.user = options.user.value_or(seeds.user);
        auto password = read_password(
            {"--user", "--password-file", seeds.user, options.password_file}, terminal);
        if (!password) {
            return std::move(password).error();
        }
        seeds.password = *std::move(password);
    }
    if (options.token_file && is_consul(seeds)) {
        auto token = read_password({"", "--token-file", "", options.token_file}, terminal);
        if (!token) {
            return std::move(token).error();
        }
        seeds.token = *std::move(token);
    }
    return {};
}

}  // namespace patctl
