#include "base/start_program.hpp"

#include "base/system.hpp"

#include <cerrno>
#include <csignal>
#include <cstring>
#include <spawn.h>
#include <unistd.h>
#include <utility>

namespace patroni {
namespace {

std::vector<char*> pointers_to(std::vector<std::string>& words) {
    std::vector<char*> pointers;
    for (std::string& word : words) {
        pointers.push_back(word.data());
    }
    pointers.push_back(nullptr);
    return pointers;
}

Error cannot_run(const std::string& program, int error) {
    return {.kind = ErrorKind::internal,
            .message = "cannot run " + program + ": " + std::strerror(error)};
}

}  // namespace

std::vector<std::string> own_environment() {
    std::vector<std::string> variables;
    for (char** one = environment_of_process(); *one != nullptr; ++one) {
        variables.emplace_back(*one);
    }
    return variables;
}

Result<pid_t> start_program(std::vector<std::string> words, std::vector<std::string> environment,
                            int output, int errors, bool is_apart, int input) {
    posix_spawn_file_actions_t files;
    posix_spawn_file_actions_init(&files);
    if (input >= 0) {
        posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
    } else {
        posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", 0, 0);
    }
    if (output >= 0) {
        posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
    }
    if (errors >= 0) {
        posix_spawn_file_actions_adddup2(&files, errors, STDERR_FILENO);
    }
    close_other_descriptors(files);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t none;
    sigemptyset(&none);
    posix_spawnattr_setsigmask(&attributes, &none);
    sigset_t ignored;  // Services ignore SIGPIPE, and children would inherit that.
    sigemptyset(&ignored);
    sigaddset(&ignored, SIGPIPE);
    posix_spawnattr_setsigdefault(&attributes, &ignored);
    posix_spawnattr_setpgroup(&attributes, 0);
    const int group = is_apart ? POSIX_SPAWN_SETPGROUP : 0;
    posix_spawnattr_setflags(
        &attributes, static_cast<short>(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | group));
    pid_t process = 0;
    const int error = ::posix_spawnp(&process, words.front().c_str(), &files, &attributes,
                                     pointers_to(words).data(), pointers_to(environment).data());
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&files);
    if (error != 0) {
        return cannot_run(words.front(), error);
    }
    return process;
}

Error replace_program(std::vector<std::string> words, std::vector<std::string> environment) {
    static_cast<void>(std::signal(SIGPIPE, SIG_DFL));
    auto variables = pointers_to(environment);
    char** const own = std::exchange(environment_of_process(), variables.data());
    ::execvp(words.front().c_str(), pointers_to(words).data());
    const int error = errno;
    environment_of_process() = own;
    return cannot_run(words.front(), error);
}

std::vector<std::string> environment_with(const std::vector<std::string>& variables) {
    std::vector<std::string> all = own_environment();
    for (const std::string& variable : variables) {
        const std::string name = variable.substr(0, variable.find('=') + 1);
        std::erase_if(all, [&](const std::string& one) { return one.starts_with(name); });
        all.push_back(variable);
    }
    return all;
}

}  // namespace patroni
