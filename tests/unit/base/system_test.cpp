#include "base/system.hpp"

#include "base/run_program.hpp"

#include <gtest/gtest.h>

#include <fcntl.h>
#include <fstream>
#include <netinet/in.h>
#include <sys/wait.h>

namespace patroni {
namespace {

TEST(System, NewDescriptorsAreClosedOnExec) {
    const Pipe pipe = open_pipe();
    const Descriptor socket = open_stream_socket(AF_INET);
    const Descriptor file = open_private_file();
    for (const Descriptor* one : {&pipe.read_end, &pipe.write_end, &socket, &file}) {
        EXPECT_EQ(::fcntl(one->number(), F_GETFD), FD_CLOEXEC);
    }
}

TEST(System, APrivateFileCanBeOpenedByItsPath) {
    const Descriptor file = open_private_file();
    ASSERT_EQ(::pwrite(file.number(), "key", 3, 0), 3);
    std::string text;
    std::ifstream(path_of(file)) >> text;
    EXPECT_EQ(text, "key");
}

TEST(System, AProgramInheritsNoOtherDescriptor) {
    const Descriptor inheritable(::fcntl(STDERR_FILENO, F_DUPFD, 100));
    const std::atomic<bool> is_cancelled = false;
    const std::string script =
        "test -e /dev/fd/" + std::to_string(inheritable.number()) + " && echo open || echo closed";
    const auto result = run_program({"sh", "-c", script}, {}, std::chrono::minutes(1), is_cancelled,
                                    ProgramErrors::returned);
    EXPECT_EQ(result.value().output, "closed\n");
}

TEST(System, AChildProcessHasItsOwnId) {
    EXPECT_EQ(process_id(), ::getpid());
    EXPECT_EQ(process_id(), ::getpid()) << "from the cache";
    const pid_t child = ::fork();
    if (child == 0) {
        ::_exit(process_id() == ::getpid() ? 0 : 1);
    }
    int status = -1;
    ASSERT_EQ(::waitpid(child, &status, 0), child);
    EXPECT_EQ(status, 0);
}

TEST(System, WipesMemory) {
    std::string text = "secret";
    wipe_memory(text.data(), text.size());
    EXPECT_EQ(text, std::string(6, '\0'));
}

}  // namespace
}  // namespace patroni
