#include "client_config/config_file.hpp"

#include "support/test_with_folder.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <map>

namespace patroni::testing {
namespace {

namespace fs = std::filesystem;
using client_config::config_files;
using client_config::find_config_file;
using ::testing::AllOf;
using ::testing::HasSubstr;

/// The directory replaces /etc and the home directory.
class ConfigFile : public TestWithFolder {
protected:
    ConfigFile() {
        environment_.etc = root_ + "/etc";
        environment_.variable = [this](const std::string& name) -> std::optional<std::string> {
            const auto found = variables_.find(name);
            return found == variables_.end() ? std::nullopt : std::optional(found->second);
        };
        variables_["HOME"] = root_ + "/home";
    }

    Result<std::optional<std::string>> find() {
        looked_for_.clear();
        return find_config_file(environment_, looked_for_);
    }

    client_config::Environment environment_;
    std::map<std::string, std::string> variables_;
    std::vector<std::string> looked_for_;
};

TEST_F(ConfigFile, MissingFileListsThePlaces) {
    const auto found = find();
    ASSERT_TRUE(found);
    EXPECT_EQ(*found, std::nullopt);
    EXPECT_THAT(looked_for_,
                ::testing::ElementsAre(HasSubstr("PATRONICTL_CONFIG_FILE"),
                                       root_ + "/home/.config/patroni/patronictl.yaml",
                                       root_ + "/etc/patroni/*.yml", root_ + "/etc/patroni.yml"));
}

TEST_F(ConfigFile, APieceWithoutAScopeIsNoCluster) {
    write("etc/patroni/dcs.yml", "etcd3: {host: a}\n");
    const auto cluster = write("etc/patroni/16-main.yml", "scope: demo\n");
    EXPECT_EQ(find().value(), cluster);
}

TEST_F(ConfigFile, EarlierPlacesTakePrecedence) {
    const auto single = write("etc/patroni.yml");
    EXPECT_EQ(find().value(), single);
    const auto in_folder = write("etc/patroni/batman.yaml");
    EXPECT_EQ(find().value(), in_folder);
    const auto personal = write("home/.config/patroni/patronictl.yaml");
    EXPECT_EQ(find().value(), personal);
    variables_["XDG_CONFIG_HOME"] = root_ + "/xdg";
    EXPECT_EQ(find().value(), in_folder) << "XDG_CONFIG_HOME replaces ~/.config";
    const auto xdg = write("xdg/patroni/patronictl.yaml");
    EXPECT_EQ(find().value(), xdg);
    variables_["PATRONICTL_CONFIG_FILE"] = "/somewhere/else.yml";
    EXPECT_EQ(find().value(), "/somewhere/else.yml") << "a wrong name must be seen";
    variables_["PATRONICTL_CONFIG_FILE"] = "";
    EXPECT_EQ(find().value(), xdg) << "an empty variable is none";
}

TEST_F(ConfigFile, SeveralFilesAreAnError) {
    const auto b = write("etc/patroni/b.yml");
    const auto a = write("etc/patroni/a.yaml");
    write("etc/patroni/notes.txt");
    const auto found = find();
    ASSERT_FALSE(found);
    EXPECT_EQ(found.error().kind, ErrorKind::config);
    EXPECT_THAT(found.error().message, AllOf(HasSubstr("-c " + a), HasSubstr("-c " + b)));
    EXPECT_LT(found.error().message.find(a), found.error().message.find(b));
    EXPECT_THAT(found.error().message, ::testing::Not(HasSubstr("notes.txt")));
}

TEST_F(ConfigFile, DirectoryFilesAreSortedByBytes) {
    const auto b = write("d/b.yml");
    const auto upper = write("d/B.yaml");
    const auto hidden = write("d/.yml");
    const auto ten = write("d/10.yml");
    write("d/readme.md");
    write("d/b.yml.bak");
    write("d/folder.yml/inner.yml");
    EXPECT_EQ(config_files(root_ + "/d"), (std::vector{hidden, ten, upper, b}));
    EXPECT_EQ(config_files(b), std::vector{b});
    fs::create_directories(root_ + "/empty");
    EXPECT_TRUE(config_files(root_ + "/empty").empty());
}

}  // namespace
}  // namespace patroni::testing
