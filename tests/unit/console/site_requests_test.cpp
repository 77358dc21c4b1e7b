// Requests that the console refuses, and what it records of them.
#include "base/wall_now.hpp"
#include "unit/console/console_fleet.hpp"

namespace console {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

class SiteRequests : public ConsoleFleet {
protected:
    void SetUp() override {
        ConsoleFleet::SetUp();
        sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
        watch();
    }
    std::ptrdiff_t audited() const {
        return std::ranges::count_if(fleet_.events().all(), is_audited);
    }
};

TEST_F(SiteRequests, OnlyTheLinkMakesAnOperator) {
    Access access;
    const std::string token = access.require_link();
    Site site(runtime_, fleet_, std::move(access));
    const auto role = [&](const std::string& header) { return get(site, "/", header + "\r\n"); };

    EXPECT_THAT(get(site, "/?token=" + token),
                AllOf(HasSubstr(" 303 "), HasSubstr("patctl-=" + token + "; Path=/; HttpOnly")));
    EXPECT_THAT(role("Cookie: a=b; patctl-=" + token), HasSubstr(">operator<"));
    EXPECT_THAT(role("Authorization: Bearer " + token), HasSubstr(">operator<"));
    EXPECT_THAT(get(site, "/"), AllOf(HasSubstr(">viewer<"), Not(HasSubstr("was restarted"))));
    EXPECT_THAT(role("Cookie: patctl-=old"),
                AllOf(HasSubstr(">viewer<"), HasSubstr("was restarted")));
    EXPECT_THAT(get(site, "/?token=old"), AllOf(HasSubstr(" 403 "), Not(HasSubstr("Set-Cookie"))));
    EXPECT_THAT(get(site, "/metrics"), HasSubstr(" 200 "));
    EXPECT_THAT(
        post(site, "/api/v1/plans", "", R"({"store":"eu1","scope":"one","action":"pause"})"),
        HasSubstr(" 403 "));
    EXPECT_THAT(get(site, "/audit"), AllOf(HasSubstr("pause; refused"), Not(HasSubstr(token))));
}

TEST_F(SiteRequests, ASilenceWithAMistakeChangesNothing) {
    Site site(runtime_, fleet_, Access());
    for (const std::string fields :
         {R"("membr":"a2")", R"("member":["a2"])", R"("until_recovered":1)",
          R"("member":"a2","required_members":["a2","a9"])"}) {
        EXPECT_THAT(
            post(site, "/api/v1/silences", "", R"({"scope":"one","seconds":60,)" + fields + "}"),
            HasSubstr(" 400 "))
            << fields;
    }
    EXPECT_THAT(post(site, "/api/v1/silences/end", "", R"({"scope":"one"})"), HasSubstr(" 404 "));
    EXPECT_THAT(post(site, "/api/v1/silences", "", R"({"scope":"one","seconds":1})"),
                HasSubstr(" 200 "));
    EXPECT_THAT(
        post(site, "/api/v1/clusters/eu1/one/forget", "", R"({"member":"a2","partnr":"b"})"),
        HasSubstr("is not a valid field"));
    EXPECT_EQ(audited(), 0);
}

TEST_F(SiteRequests, TheCommandForASilenceNamesTheConsole) {
    Site site(runtime_, fleet_, Access());
    site.set_url("https://db.example/patroni");
    EXPECT_THAT(get(site, "/silences"),
                HasSubstr(" --server https://db.example:443/patroni</code>"));
    site.set_url("http://0.0.0.0:8010");
    EXPECT_THAT(get(site, "/silences"), HasSubstr(" --server http://localhost:80</code>"));
}

TEST_F(SiteRequests, AViewerSeesNoPathInAudit) {
    Site site(runtime_, fleet_, with_operator_anna());
    fleet_.events().note({.at = patroni::wall_now(),
                          .store = "eu1",
                          .cluster = "one",
                          .kind = std::string(k_change),
                          .text = "anna: pause; failed: cannot read /etc/secret.pem"});
    for (const char* path : {"/audit", "/events", "/api/v1/events"}) {
        EXPECT_THAT(get(site, path, "User: ben\r\n"), HasSubstr("cannot read PATH")) << path;
        EXPECT_THAT(get(site, path, "User: anna\r\n"), HasSubstr("/etc/secret.pem")) << path;
    }
}

}  // namespace
}  // namespace console
