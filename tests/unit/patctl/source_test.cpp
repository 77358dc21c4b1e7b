#include "base/base64.hpp"
#include "patctl/failure.hpp"
#include "support/scripted_server.hpp"
#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <unistd.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using Words = std::vector<std::string>;

constexpr const char* k_batman_in_db = "/v2/keys/db/batman?recursive=true&quorum=true";
constexpr const char* k_db = "/v2/keys/db?recursive=true&quorum=true";
constexpr const char* k_service = "/v2/keys/service?recursive=true&quorum=true";

class Source : public TestWithFolder {
protected:
    /// An etcd with the v2 API and without keys of Patroni.
    ScriptedServer store_{[](const SeenRequest&) {
        return http_answer(404, R"({"errorCode":100,"message":"Key not found"})");
    }};

    /// Returns the Authorization header of the first request.
    std::string credentials() {
        const auto requests = store_.requests();
        if (requests.empty()) {
            return "(not asked)";
        }
        const auto start = requests[0].head.find("Authorization: Basic ");
        if (start == std::string::npos) {
            return "";
        }
        const auto begin = start + 21;
        const auto end = requests[0].head.find("\r\n", begin);
        return decode_base64(requests[0].head.substr(begin, end - begin)).value_or("(bad)");
    }
};

TEST_F(Source, TwoSourcesConflict) {
    const Words all[] = {{"--registrator", "etcd://h/d"},
                         {"--etcd3", "h"},
                         {"--etcd", "h"},
                         {"--kubernetes", "db"},
                         {"--api", "h"},
                         {"--members", "h"},
                         {"-c", "f"}};
    for (const auto& one : all) {
        for (const auto& other : all) {
            if (&one >= &other) {
                continue;
            }
            const auto printed = patctl({"status", other[0], other[1], one[0], one[1]});
            EXPECT_EQ(printed.code, 2);
            EXPECT_THAT(printed.err, HasSubstr("two sources"));
        }
    }
}

TEST_F(Source, WithoutASourceThePlacesAreListed) {
    const auto printed =
        patctl({"discover"}, {.variables = {{"HOME", root_}}, .etc = root_ + "/etc"});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(
        printed.err,
        AllOf(HasSubstr("no source"), HasSubstr("--api"), HasSubstr("PATRONICTL_CONFIG_FILE"),
              HasSubstr(root_ + "/.config/patroni"), HasSubstr(root_ + "/etc/patroni.yml")));
}

TEST_F(Source, ASuggestedCommandHasTheOptionsForTheSameServers) {
    const auto ca = write("my ca.pem", "");
    const auto printed = patctl({"status", "--members", closed_port().text(), "--cacert", ca,
                                 "--insecure", "-f", "pretty"});
    EXPECT_THAT(printed.out, HasSubstr("patctl doctor --members")) << printed.err;
    EXPECT_THAT(printed.out, HasSubstr(" --cacert '" + ca + "' --insecure"));
}

TEST_F(Source, SeveralFilesAreListed) {
    write("etc/patroni/a.yml", "");
    write("etc/patroni/b.yml", "");
    const auto printed =
        patctl({"status"}, {.variables = {{"HOME", root_}}, .etc = root_ + "/etc"});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.err, AllOf(HasSubstr("a.yml"), HasSubstr("b.yml"), HasSubstr("-c")));
}

TEST_F(Source, AFileHasTheDcsTheScopeAndTheUser) {
    const auto file =
        write("p.yml", "scope: batman\nnamespace: db\netcd:\n  host: " + store_.text() +
                           "\n  username: u\n  password: pw\n");
    const auto printed = patctl({"discover", "-c", file});
    EXPECT_EQ(printed.code, 5) << printed.err;
    EXPECT_THAT(store_.targets(),
                ::testing::ElementsAre(k_batman_in_db, k_db, "/v3/auth/authenticate", k_db))
        << "what is there in its place is looked for, too";
    EXPECT_EQ(credentials(), "u:pw");
}

TEST_F(Source, OptionsOverrideTheFile) {
    const auto file = write("p.yml", "scope: batman\netcd: {host: '" + store_.text() + "'}\n");
    patctl({"discover", "-c", file, "--namespace", "/other/", "robin"});
    EXPECT_THAT(store_.targets(),
                ::testing::ElementsAre("/v2/keys/other/robin?recursive=true&quorum=true",
                                       "/v2/keys/other?recursive=true&quorum=true", "/v3/kv/range",
                                       "/v2/keys/other?recursive=true&quorum=true"));
}

TEST_F(Source, AnUnsupportedDcsSuggestsApi) {
    const auto file = write("p.yml", "scope: x\nraft: {self_addr: 'a:2222'}\n");
    const auto printed = patctl({"status", "-c", file});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.err, AllOf(HasSubstr(file + ":2"), HasSubstr("raft"),
                                   HasSubstr("source: http://a:8008")));
}

TEST_F(Source, TheKubeconfigSelectsKubernetes) {
    const auto told = [&](Words words) {
        words.insert(words.begin(), "discover");
        const auto printed = patctl(words, {.variables = {{"HOME", root_}}});
        EXPECT_EQ(printed.code, 2);
        return printed.err;
    };
    EXPECT_THAT(told({"--kubernetes", "db"}),
                HasSubstr(root_ + "/.kube/config: there is no kubeconfig"));
    write(".kube/config",
          "current-context: a\ncontexts: [{name: a, context: {cluster: c, user: u}}]\n"
          "clusters: [{name: c, cluster: {server: 'https://127.0.0.1:1'}}]\n"
          "users: [{name: u, user: {token: s3cret}}]\n");
    EXPECT_THAT(told({"--kubernetes", "db", "--context", "x/y"}), HasSubstr("no context \"x/y\""));
    EXPECT_THAT(told({"kubernetes://x/y/db"}), HasSubstr("no context \"x/y\""));
    EXPECT_THAT(told({"-n", "db", "--context", "x/y"}), HasSubstr("no context \"x/y\""));
    EXPECT_THAT(told({"-A", "--etcd3", "h"}), HasSubstr("is for Kubernetes"));
    EXPECT_THAT(told({"kubernetes://db"}), HasSubstr("kubernetes://[CONTEXT]/NAMESPACE"));
    EXPECT_THAT(told({"--kubernetes", "db", "--namespace", "x"}), HasSubstr("leave out"));
    EXPECT_THAT(told({"--etcd", "h", "--context", "a"}), HasSubstr("--context is for"));
    EXPECT_THAT(told({"kubernetes:///db", "--user", "anna"}), HasSubstr("with --context"));
}

TEST_F(Source, AClusterOfKubernetesIsFoundByItsNameWithANamespace) {
    write(".kube/config",
          "current-context: a\n"
          "contexts: [{name: a, context: {cluster: c, user: u, namespace: other}}]\n"
          "clusters: [{name: c, cluster: {server: 'http://" +
              store_.text() + "'}}]\nusers: [{name: u, user: {token: s3cret}}]\n");
    for (const Words& source :
         {Words{}, Words{"-n", "apps"}, Words{"-n", "a,b"}, Words{"--kubernetes", "apps"}}) {
        Words words{"discover", "demo@apps"};
        words.insert(words.end(), source.begin(), source.end());
        patctl(words, {.variables = {{"HOME", root_}}});
    }
    for (const char* command : {"discover", "history"}) {
        patctl({command, "kubernetes:///other", "demo@apps"}, {.variables = {{"HOME", root_}}});
    }
    const auto targets = store_.targets();
    EXPECT_EQ(targets.size(), 6U * 7) << "each command asks for all layouts";
    for (const std::string& target : targets) {
        EXPECT_THAT(target, AllOf(::testing::StartsWith("/api/v1/namespaces/apps/"),
                                  HasSubstr("%3Ddemo&")));
    }
}

TEST_F(Source, AKeyAsAnArgumentIsRefused) {
    const auto printed = patctl({"status", "--api", "h", "--key", "-----BEGIN PRIVATE KEY-----x"});
    EXPECT_EQ(printed.code, 2);
    EXPECT_THAT(printed.err, AllOf(HasSubstr("--key: expected the name"), Not(HasSubstr("BEGIN"))));
}

TEST_F(Source, TheEnvironmentOverridesADirectory) {
    write("d/a.yml", "scope: batman\nnamespace: db\netcd:\n  host: nowhere:1\n");
    write("d/b.yaml", "namespace:\n");
    const auto printed = patctl({"discover", "-c", root_ + "/d"},
                                {.variables = {{"PATRONI_ETCD_HOST", store_.text()}}});
    EXPECT_EQ(printed.code, 5) << printed.err;
    EXPECT_THAT(store_.targets(),
                ::testing::ElementsAre("/v2/keys/service/batman?recursive=true&quorum=true",
                                       k_service, "/v3/kv/range"));
}

TEST_F(Source, VariablesAloneAreASource) {
    patctl({"discover"}, {.variables = {{"HOME", root_},
                                        {"PATRONI_SCOPE", "batman"},
                                        {"PATRONI_ETCD_HOST", store_.text()}}});
    EXPECT_THAT(store_.targets(),
                ::testing::ElementsAre("/v2/keys/service/batman?recursive=true&quorum=true",
                                       k_service, "/v3/kv/range"));
}

TEST_F(Source, ADcsUrlReplacesTheDcsOfTheFile) {
    const auto file = write("p.yml", "scope: batman\netcd3: {host: 'nowhere:1'}\n");
    patctl({"discover", "-c", file, "-d", "etcd://" + store_.text() + "/db"});
    patctl({"discover", "--dcs-url", "etcd://u:pw@" + store_.text(), "robin"},
           {.variables = {{"HOME", root_}}});
    EXPECT_THAT(store_.targets(),
                ::testing::ElementsAre(k_batman_in_db, k_db, "/v3/kv/range", k_db,
                                       "/v2/keys/service/robin?recursive=true&quorum=true",
                                       k_service, "/v3/auth/authenticate"));
    const auto both = patctl({"discover", "--etcd3", "h", "-d", "etcd3://h"});
    EXPECT_EQ(both.code, 2);
    EXPECT_THAT(both.err, HasSubstr("two sources"));
}

TEST_F(Source, AnUnresolvedDcsIsNamed) {
    const auto file = write("p.yml", "scope: x\netcd3: {srv: nosuch.onion}\n");
    for (const auto* command : {"discover", "status", "doctor"}) {
        const auto printed = patctl({command, "-c", file, "--timeout", "1", "-f", "pretty"},
                                    {.err_is_terminal = true});
        EXPECT_EQ(printed.code, 5) << command;
        EXPECT_THAT(printed.out + printed.err, HasSubstr("SRV")) << command;
    }
}

TEST(ReportedFailure, HasAdviceForAnUnknownCaOnly) {
    const struct {
        ErrorKind kind;
        TlsCause cause;
        const char* advice;
    } table[] = {
        {ErrorKind::tls, TlsCause::untrusted, "patctl: p.yml:2: add 'verify: false'\n"},
        {ErrorKind::tls, TlsCause::expired, ""},
        {ErrorKind::tls, TlsCause::not_tls, ""},
        {ErrorKind::timeout, TlsCause::none, ""},
    };
    for (const auto& row : table) {
        std::string told;
        ::patctl::Terminal terminal;
        terminal.err = [&](std::string_view text) { told += text; };
        const Error error{.kind = row.kind, .message = "any words", .tls_cause = row.cause};
        EXPECT_EQ(::patctl::report_failure(error, terminal,
                                           {.unknown_ca = "p.yml:2: add 'verify: false'"}),
                  5);
        EXPECT_EQ(told,
                  "patctl: " + std::string(to_string(row.kind)) + ": any words\n" + row.advice);
    }
}

TEST_F(Source, NamespaceIsForStores) {
    for (const auto& words : {Words{"status", "--api", "h", "--namespace", "n"},
                              Words{"status", "--members", "h", "--namespace", "n"},
                              Words{"status", "--registrator", "etcd://h/d", "--namespace", "n"}}) {
        const auto printed = patctl(words);
        EXPECT_EQ(printed.code, 2);
        EXPECT_THAT(printed.err, HasSubstr("--namespace"));
    }
}

TEST_F(Source, ThePasswordIsTheFirstLine) {
    for (const auto* text : {"p:w", "p:w\n", "p:w\r\n", "p:w\nsecond line\n"}) {
        ScriptedServer fresh([](const SeenRequest&) { return http_answer(404, "{}"); });
        const auto file = write("secret", text);
        patctl({"discover", "--etcd", fresh.text(), "--user", "u", "--password-file", file});
        ASSERT_EQ(fresh.requests().size(), 2U) << "one for each API of etcd";
        EXPECT_THAT(fresh.requests()[0].head + "\r\n",
                    HasSubstr("Basic " + encode_base64("u:p:w") + "\r\n"));
    }
}

TEST_F(Source, APasswordFileMayBeStandardInput) {
    int ends[2];
    ASSERT_EQ(pipe(ends), 0);
    ASSERT_EQ(::write(ends[1], "from-stdin\n", 11), 11);
    close(ends[1]);
    const int saved = dup(STDIN_FILENO);
    dup2(ends[0], STDIN_FILENO);
    patctl({"discover", "--etcd", store_.text(), "--user", "u", "--password-file", "-"});
    dup2(saved, STDIN_FILENO);
    close(saved);
    close(ends[0]);
    EXPECT_EQ(credentials(), "u:from-stdin");
}

TEST_F(Source, APasswordCanBeTyped) {
    patctl({"discover", "--etcd", store_.text(), "--user", "u"}, {.typed_password = "typed"});
    EXPECT_EQ(credentials(), "u:typed");
}

TEST_F(Source, CredentialsThatDoNotFitTogetherAreRefused) {
    const auto empty = write("empty", "");
    const struct {
        Words more;
        const char* message;
    } table[] = {
        {{"--user", "u"}, "--password-file"},
        {{"--password-file", empty}, "--user"},
        {{"--user", "u", "--password-file", empty}, "first line is empty"},
        {{"--user", "u", "--password-file", root_}, "it is a directory"},
        {{"--user", "u", "--password-file", root_ + "/nosuch"}, "No such file"},
        {{"--key", empty}, "--cert"},
        {{"--cacert", root_ + "/nosuch"}, "--cacert"},
        {{"--cert", root_}, "it is a directory"},
        {{"--cert", empty, "--key", root_}, "it is a directory"},
    };
    for (const auto& row : table) {
        Words words = {"discover", "--etcd", store_.text()};
        words.insert(words.end(), row.more.begin(), row.more.end());
        const auto printed = patctl(words);
        EXPECT_EQ(printed.code, 2) << printed.err;
        EXPECT_THAT(printed.err, HasSubstr(row.message));
    }
    EXPECT_EQ(store_.requests().size(), 0U) << "nobody is asked with wrong credentials";
}

TEST_F(Source, CredentialsInAUrlCauseAWarning) {
    const auto at = "@" + store_.text();
    const Words sources[] = {{"--etcd", "http://user:hush-hush" + at},
                             {"--etcd", "user:hush-hush" + at},
                             {"--etcd", "http://:hush-hush" + at},
                             {"--registrator", "etcd://user:hush-hush" + at + "/d-8008"},
                             {"--api", "http://user:hush-hush" + at},
                             {"--members", "http://user:hush-hush" + at}};
    for (const auto& source : sources) {
        for (const auto* command : {"discover", "status"}) {
            for (const auto* format : {"pretty", "tsv", "json", "yaml"}) {
                const auto printed = patctl({command, source[0], source[1], "-vv", "-f", format});
                EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("hush"))) << source[1];
                EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("aHVzaC1odXNo")));
                EXPECT_THAT(printed.err, HasSubstr("warning: a password in an argument"));
            }
            const auto hint = patctl({command, source[0], source[1], "-f", "pretty"});
            EXPECT_THAT(hint.out + hint.err, Not(HasSubstr("hush"))) << source[1];
        }
    }
    EXPECT_EQ(credentials(), "user:hush-hush");
}

TEST_F(Source, CredentialsInAWrongUrlAreNotPrinted) {
    for (const auto* text : {"http://u:hush-hush@h:99999", "u:hush-hush/x@h",
                             "etcd://u:hush-hush@h", "http://u:hush-hush@", "http://u:hush%zz@h"}) {
        for (const auto* option : {"--etcd", "--etcd3", "--api", "--members", "--registrator"}) {
            const auto printed = patctl({"status", option, text, "-vv"});
            EXPECT_EQ(printed.code, 2) << option << " " << text;
            EXPECT_THAT(printed.out + printed.err, Not(HasSubstr("hush"))) << option << " " << text;
        }
    }
}

TEST_F(Source, TheTraceIsForTwoV) {
    const Words once = {"discover", "--etcd", store_.text(), "-v"};
    EXPECT_THAT(patctl(once).err, Not(HasSubstr("trace: ")));
    auto twice = once;
    twice.push_back("-v");
    EXPECT_THAT(patctl(twice).err, AllOf(HasSubstr("trace: "), HasSubstr("/v2/keys/service")));
}

}  // namespace
}  // namespace patroni::testing
