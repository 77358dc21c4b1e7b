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

TEST_F(SiteRequests, TheCookieOfTheLinkChangesNothing) {
    Access access;
    const std::string token = access.require_link();
    Site site(runtime_, fleet_, std::move(access));
    const std::string opened = get(site, "/?token=" + token);
    ASSERT_THAT(opened, AllOf(HasSubstr("; Path=/; HttpOnly"), Not(HasSubstr(token))));
    const auto begin = opened.find("patctl-=") + std::string_view("patctl-=").size();
    const std::string secret = opened.substr(begin, opened.find(';', begin) - begin);
    const std::string cookie = "Cookie: a=b; patctl-=" + secret;
    const auto silence = [&](const std::string& headers) {
        return post(site, "/api/v1/silences", "\r\n" + headers, R"({"scope":"one","seconds":60})");
    };

    EXPECT_THAT(get(site, "/", cookie + "\r\n"), HasSubstr(">operator<"));
    EXPECT_THAT(get(site, "/?token=" + secret), HasSubstr(" 403 "));
    for (const std::string& headers :
         {cookie, cookie + "\r\nX-Patctl-Token: " + secret, "Authorization: Bearer " + secret}) {
        EXPECT_THAT(silence(headers), AllOf(HasSubstr(" 403 "), HasSubstr("Use the link")));
    }
    EXPECT_THAT(silence(cookie + "\r\nX-Patctl-Token: " + token), HasSubstr(" 201 "));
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

TEST_F(SiteRequests, APlanWithAMistakeIsRefused) {
    Site site(runtime_, fleet_, Access());
    for (const auto& [field, error] : std::map<std::string, std::string>{
             {R"("candidate":"a2")", R"("candidate" is not a valid field; use store, )"},
             {R"("member":["a2"])", "member: expected a name"},
             {R"("member":"")", "member: expected a name"},
             {R"("group":"1")", "group: expected a whole number or null"},
             {R"("announce":1)", "announce: expected true or false"}}) {
        EXPECT_THAT(post(site, "/api/v1/plans", "",
                         R"({"store":"eu1","scope":"one","action":"restart",)" + field + "}"),
                    AllOf(HasSubstr(" 400 "), HasSubstr(error)));
    }
    EXPECT_THAT(post(site, "/api/v1/plans", "",
                     R"({"store":"eu2","scope":"one","action":"pause","group":null})"),
                HasSubstr(" 404 "));
}

TEST_F(SiteRequests, AMemberIsForgottenOnce) {
    sim_.kill("a2");
    sim_.expire();
    ASSERT_TRUE(run_until([&] { return fleet_.find("eu1", "one")->cluster->can_forget("a2"); }));
    const Row row = fleet_.find("eu1", "one").value();
    EXPECT_TRUE(fleet_.forget(row, "a2"));
    EXPECT_FALSE(fleet_.forget(row, "a2")) << "even before the next poll";
}

TEST_F(SiteRequests, ForAnUnknownClusterGetTheNamesOfTheDcs) {
    Site site(runtime_, fleet_, Access());
    for (const std::string& response :
         {get(site, "/api/v1/clusters/etcd/one"),
          post(site, "/api/v1/clusters/etcd/one/forget", "", R"({"member":"a2"})"),
          post(site, "/api/v1/clusters/etcd/one/doctor", "", "{}"),
          post(site, "/api/v1/plans", "", R"({"store":"etcd","scope":"one","action":"pause"})")}) {
        EXPECT_THAT(response, AllOf(HasSubstr(" 404 "),
                                    HasSubstr("no such cluster; this console watches eu1")));
    }
    EXPECT_THAT(post(site, "/api/v1/clusters/eu1/one", "", "{}"), HasSubstr(" 405 "));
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
