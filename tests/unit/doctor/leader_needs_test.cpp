#include "doctor/leader_needs.hpp"

#include "base/text.hpp"

#include <gtest/gtest.h>

namespace patroni::doctor {
namespace {

std::string needs_of(std::string_view command) {
    return joined(files_in_command("", command), " ", &NeededFile::path);
}

TEST(NeededFiles, AreProgramsScriptsAndTheArchive) {
    EXPECT_EQ(needs_of("test ! -f /wal/%f && cp %p /wal/%f"), "test cp /wal");
    EXPECT_EQ(needs_of("KEY=tiger /usr/bin/wal-g wal-push %p"), "/usr/bin/wal-g");
    EXPECT_EQ(needs_of("/bin/bash /etc/vip.sh eth0"), "/bin/bash /etc/vip.sh");
    EXPECT_EQ(needs_of(R"(envdir "/run/env" wal-g wal-push "%p")"), "envdir /run/env wal-g");
    EXPECT_EQ(needs_of("mkdir -p /wal && cp %p /wal/%f"), "mkdir cp");
}

TEST(NeededFiles, LeaveOutWhatOnlyAShellKnows) {
    EXPECT_EQ(needs_of("ssh backup 'cat | store'"), "ssh");
    EXPECT_EQ(needs_of("KEY='a b' push %p"), "");
    EXPECT_EQ(needs_of(". /etc/profile && push %p"), "");
    EXPECT_EQ(needs_of("bin/push %p"), "");
    EXPECT_EQ(needs_of(""), "");
}

}  // namespace
}  // namespace patroni::doctor
