#include "console/actions/hidden_paths.hpp"

#include <gtest/gtest.h>

#include <map>

namespace console {
namespace {

TEST(HiddenPaths, AreReplacedInMessages) {
    for (const auto& [text, expected] : std::map<std::string, std::string>{
             {"run: chmod 700 /data/pg1", "run: chmod 700 PATH"},
             {"Correct /etc/patroni.yml. Then restart", "Correct PATH. Then restart"},
             {"/a.yml: no such file", "PATH: no such file"},
             {"archive_command fails (/usr/bin/copy)", "archive_command fails (PATH)"},
             {"certificate file \"/a b/c.pem\" does", "certificate file \"PATH\" does"}}) {
        EXPECT_EQ(without_paths(text), expected);
    }
    for (const std::string text :
         {"host replication rep 10.0.0.2/32 md5", "Correct DNS or /etc/hosts on the host",
          "http://10.0.0.1:8008/patroni", "a / b", "/", ""}) {
        EXPECT_EQ(without_paths(text), text);
    }
}

TEST(HiddenPaths, AreRemovedFromCommands) {
    for (const auto& [command, expected] : std::map<std::string, std::string>{
             {"patctl wait -c '/my files/a.yml' --cacert ca.pem one", "patctl wait one"},
             {"patctl doctor --etcd3 HOST --key key.pem", "patctl doctor --etcd3 HOST"},
             {"patctl doctor -c 'a b'", "patctl doctor"},
             {"patctl doctor --api-user a --api-password-file b one", "patctl doctor one"},
             {"psql -h pg1 -c 'SELECT 1'", "psql -h pg1 -c 'SELECT 1'"}}) {
        EXPECT_EQ(without_file_options(command), expected);
    }
}

}  // namespace
}  // namespace console
