#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;

class PatchFiles : public TestWithFolder {
protected:
    PatchFiles() { sim_.add_cluster({.scope = "demo"}); }

    Printed edit_with(const std::string& text, const char* option = "--dry-run") const {
        return patctl({"edit-config", "etcd3://" + sim_.etcd().text(), "demo", "--apply",
                       write("patch.yml", text), "-fpretty", "--no-wait", option});
    }

    Simulator sim_;
};

TEST_F(PatchFiles, RemoveASectionOnlyWithNull) {
    ASSERT_EQ(edit_with("postgresql.parameters.work_mem: 8MB\n", "--yes").code, 0);
    for (const char* text : {"postgresql:\n  parameters:\n  # work_mem: 9MB\n",
                             "postgresql:\r\n  parameters:  # none\r\n"}) {
        const Printed printed = edit_with(text);
        EXPECT_EQ(printed.code, 2) << text;
        EXPECT_THAT(printed.err,
                    HasSubstr("patch.yml:2: the section postgresql.parameters is empty"));
    }
    EXPECT_THAT(edit_with("postgresql:\n  parameters: null\n").out,
                HasSubstr("postgresql.parameters.work_mem 8MB -> (not set)"));
}

}  // namespace
}  // namespace patroni::testing
