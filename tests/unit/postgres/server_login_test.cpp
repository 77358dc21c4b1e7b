#include "postgres/server_login.hpp"

#include "client_config/configured_login.hpp"
#include "client_config/load.hpp"
#include "support/test_with_folder.hpp"

#include <gmock/gmock.h>

namespace patroni::postgres {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Pair;
using ::testing::SizeIs;

ConfiguredLogin superuser_of_demo() {
    return {"demo", {{"user", Secret("postgres")}, {"password", Secret("secret")}}};
}

TEST(ServerLogin, IsTheSuperuserOnlyForItsOwnCluster) {
    for (const char* cluster : {"demo", "demo/1"}) {
        const ServerLogin login = choose_login({}, {}, superuser_of_demo(), cluster);
        EXPECT_TRUE(login.is_configured) << cluster;
        EXPECT_EQ(password_in(login.parameters), "secret") << cluster;
    }
    for (const char* cluster : {"other", "demo2", ""}) {
        EXPECT_FALSE(choose_login({}, {}, superuser_of_demo(), cluster).is_possible()) << cluster;
    }
}

TEST(ServerLogin, IsNotTheSuperuserForANamesakeElsewhere) {
    auto settings = client_config::load_text(
                        "{scope: demo, etcd3: {host: a}, postgresql: {authentication: {superuser: "
                        "{username: u}}}}",
                        "patroni.yml", client_config::Dialect::patctl)
                        .value();
    Seeds source = settings.store->seeds;
    EXPECT_THAT(parameters_of(superuser_for(settings, source)), ElementsAre(Pair("user", "u")));
    source.name_space = "staging";
    EXPECT_THAT(superuser_for(settings, source).parameters, IsEmpty());
}

TEST(ServerLogin, IsNotTheSuperuserInAReplacedDcs) {
    const client_config::Environment environment{.variable = [](const std::string& name) {
        return name == "PATRONI_SUPERUSER_USERNAME" ? std::optional<std::string>("u")
                                                    : std::nullopt;
    }};
    const auto settings = client_config::load({.dcs_url = "etcd3://127.0.0.1:2379"}, environment,
                                              client_config::Dialect::patctl)
                              .value();
    ASSERT_THAT(configured_login(settings.configuration, "superuser").parameters, SizeIs(1));
    EXPECT_THAT(superuser_for(settings, settings.store->seeds).parameters, IsEmpty());
}

TEST(ServerLogin, IsThatOfTheUserIfThereIsOne) {
    EXPECT_THAT(choose_login({.user = "ann"}, {}, superuser_of_demo(), "demo").parameters,
                ElementsAre(Pair("user", "ann")));
    for (const std::string variable : {"PGUSER", "PGSERVICE"}) {
        const client_config::Environment environment{.variable = [&](const std::string& name) {
            return name == variable ? std::optional<std::string>("ann") : std::nullopt;
        }};
        const ServerLogin login = choose_login({}, environment, superuser_of_demo(), "demo");
        EXPECT_TRUE(login.is_possible()) << variable;
        EXPECT_THAT(login.parameters, IsEmpty()) << variable;
    }
}

using OwnServer = ConfiguredLogin::OwnServer;

class LoginOfAMember : public testing::TestWithFolder {
protected:
    void start_postgres(const std::string& cluster) {
        write("postmaster.pid", "77\n/data\n1700000000\n5433\n/run/pg\n0.0.0.0\n");
        write("postmaster.opts", "postgres \"--cluster_name=" + cluster + "\"\n");
    }
    ServerLogin login_with(const std::string& keys) const {
        const auto settings =
            client_config::load_text(
                "{scope: demo, etcd3: {host: a}, postgresql: {data_dir: " + root_ +
                    ", authentication: {superuser: {username: u}}, " + keys + "}}",
                "patroni.yml", client_config::Dialect::patctl)
                .value();
        return choose_login({}, {}, superuser_for(settings, settings.store->seeds), "demo");
    }
};

TEST_F(LoginOfAMember, HasTheAddressThatItsPatroniUses) {
    start_postgres("demo");
    const ServerLogin login =
        login_with("connect_address: '127.0.0.2:6000', use_unix_socket: true");
    EXPECT_THAT(login.parameters, ElementsAre(Pair("user", "u")));
    const OwnServer socket = login.own_server.value_or(OwnServer());
    EXPECT_EQ(socket.published, (HostPort{"127.0.0.2", 6000}));
    EXPECT_EQ(socket.local, (HostPort{"/run/pg", 5433}));
    const OwnServer tcp = login_with("listen: '0.0.0.0:5433'").own_server.value_or(OwnServer());
    EXPECT_EQ(tcp.published, (HostPort{"localhost", 5433}));
    EXPECT_EQ(tcp.local, (HostPort{"localhost", 5433}));
}

TEST_F(LoginOfAMember, HasNoLocalAddressForACopyOfItsFile) {
    EXPECT_FALSE(login_with("use_unix_socket: true").own_server);
    start_postgres("demo2");
    EXPECT_FALSE(login_with("use_unix_socket: true").own_server);
}

}  // namespace
}  // namespace patroni::postgres
