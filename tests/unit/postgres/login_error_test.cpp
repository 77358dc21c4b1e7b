#include "postgres/login_error.hpp"

#include <gtest/gtest.h>

#include <string>

namespace patroni::postgres {
namespace {

LoginError error_after(const std::string& reason) {
    return login_error_of("connection to server at \"db1\", port 5432 failed: " + reason + "\n");
}

TEST(LoginError, FollowsFromTheSqlstateAndTheLocation) {
    EXPECT_EQ(error_after("Connection refused\n\tIs the server running?"), LoginError::port_closed);
    EXPECT_EQ(error_after("FATAL:  57P03: the database system is starting up"),
              LoginError::not_ready);
    EXPECT_EQ(error_after("FATAL:  28000: LDAP failed\nLOCATION:  auth_failed, auth.c:326"),
              LoginError::wrong_password);
    EXPECT_EQ(error_after("FATAL:  53300: too many clients"), LoginError::no_free_connection);
    EXPECT_EQ(error_after("FATAL:  53300: too many connections for role \"app\"\n"
                          "LOCATION:  InitializeSessionUserId, miscinit.c:800"),
              LoginError::denied);
    for (const std::string method : {"password", "SASL", "\"trust\""}) {
        EXPECT_EQ(error_after("FATAL:  08P01: " + method + " authentication failed"),
                  LoginError::wrong_password);
    }
}

TEST(LoginError, DoesNotDependOnQuotedNames) {
    for (const std::string name : {"a:  28P01: b", "a:  53300: b", "a auth_failed, b",
                                   "password authentication failed", "a: Connection refused"}) {
        EXPECT_EQ(error_after("FATAL:  3D000: database \"" + name + "\" does not exist"),
                  LoginError::denied)
            << name;
        EXPECT_EQ(error_after("FATAL:  08P01: no such database: " + name), LoginError::other)
            << name;
    }
    EXPECT_EQ(login_error_of("could not translate host name \"Connection refused\" to address: "
                             "Name or service not known\n"),
              LoginError::other);
}

}  // namespace
}  // namespace patroni::postgres
