#include "client_config/kubernetes_login.hpp"

#include "base/base64.hpp"
#include "client_config/load.hpp"
#include "codec/json.hpp"
#include "support/test_with_folder.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>

namespace patroni::testing {
namespace {

namespace fs = std::filesystem;
using client_config::Dialect;
using client_config::KubernetesLogin;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Pair;

constexpr const char* k_pem = "-----BEGIN CERTIFICATE-----\nMTIz\n-----END CERTIFICATE-----\n";

/// A kubeconfig with one context `prod`, whose user has the given keys.
std::string kubeconfig(const std::string& user, const std::string& cluster = {}) {
    return "apiVersion: v1\nkind: Config\ncurrent-context: prod\n"
           "contexts: [{name: prod, context: {cluster: c, user: u, namespace: db}}]\n"
           "clusters: [{name: c, cluster: {server: 'https://10.0.0.1:6443'" +
           cluster + "}}]\nusers:\n- name: u\n  user: {" + user + "}\n";
}

class Kubernetes : public TestWithFolder {
protected:
    Kubernetes() {
        environment_.variable = [this](const std::string& name) -> std::optional<std::string> {
            const auto found = variables_.find(name);
            return found == variables_.end() ? std::nullopt : std::optional(found->second);
        };
        environment_.service_account = root_ + "/pod";
        variables_["HOME"] = root_;
    }

    void be_a_pod() {
        write("pod/token", "t0ken");
        write("pod/ca.crt", k_pem);
        write("pod/namespace", "apps\n");
        variables_["KUBERNETES_SERVICE_HOST"] = "fd00::1";
        variables_["KUBERNETES_SERVICE_PORT"] = "443";
    }

    Result<Seeds> try_login(const KubernetesLogin& login = {}) {
        Seeds seeds;
        seeds.name_space.clear();
        auto done = client_config::log_in_to_kubernetes(login, environment_, seeds);
        return done ? Result<Seeds>(std::move(seeds)) : std::move(done).error();
    }
    Seeds login(const KubernetesLogin& how = {}) {
        auto seeds = try_login(how);
        EXPECT_TRUE(seeds) << (seeds ? "" : to_line(seeds.error()));
        return seeds ? *std::move(seeds) : Seeds{};
    }
    /// Without the test's directory.
    std::string failure(const KubernetesLogin& how = {}) {
        const auto seeds = try_login(how);
        std::string line = seeds ? "(none)" : to_line(seeds.error());
        for (auto at = line.find(root_); at != line.npos; at = line.find(root_)) {
            line.replace(at, root_.size(), "~");
        }
        return line;
    }

    Result<client_config::StoreSettings> store(const std::string& text,
                                               Dialect dialect = Dialect::patctl) {
        auto settings =
            client_config::load({.path = write("patroni.yml", text)}, environment_, dialect);
        return settings ? std::move(settings->store) : std::move(settings).error();
    }

    std::map<std::string, std::string> variables_;
    client_config::Environment environment_;
};

TEST_F(Kubernetes, AToken) {
    write(".kube/config", kubeconfig("token: s3cret"));
    const Seeds seeds = login();
    EXPECT_THAT(seeds.endpoints, ElementsAre(Origin{true, {"10.0.0.1", 6443}}));
    EXPECT_EQ(seeds.token.reveal(), "s3cret");
    EXPECT_EQ(seeds.name_space, "db");
    EXPECT_TRUE(seeds.tls.verify);
    EXPECT_THAT(seeds.kubernetes.token_command, IsEmpty());
}

TEST_F(Kubernetes, AContextNeedsNoUser) {
    write(".kube/config",
          "current-context: a\ncontexts: [{name: a, context: {cluster: c}}]\nclusters: [{name: c, "
          "cluster: {server: 'http://127.0.0.1:8001'}}]");
    EXPECT_EQ(login().kubernetes.login, "context a, no user");
}

TEST_F(Kubernetes, KubectlRenewsAnExpiredTokenOfOidc) {
    const auto with = [&](const std::string& claims, const std::string& more) {
        write(".kube/config", kubeconfig("auth-provider: {name: oidc, config: {id-token: a." +
                                         claims + ".c" + more + "}}"));
        return login();
    };
    const std::string expired = "eyJleHAiOjF9";              // {"exp":1}
    const std::string valid = "eyJleHAiOjk5OTk5OTk5OTk5fQ";  // {"exp":99999999999}
    EXPECT_THAT(with(expired, "").kubernetes.token_command, IsEmpty());
    EXPECT_EQ(with(valid, ", refresh-token: r").token.reveal(), "a." + valid + ".c");
    const Seeds renewed = with(expired, ", refresh-token: r");
    EXPECT_TRUE(renewed.token.empty());
    EXPECT_THAT(renewed.kubernetes.token_command,
                ElementsAre("sh", "-c", HasSubstr("kubectl"), "sh", "prod"));
}

TEST_F(Kubernetes, Impersonation) {
    write(".kube/config",
          kubeconfig("token: t, as: anna, as-groups: [dba], as-user-extra: {a/b: [c]}"));
    EXPECT_THAT(login().kubernetes.impersonation,
                ElementsAre(Pair("Impersonate-User", "anna"), Pair("Impersonate-Group", "dba"),
                            Pair("Impersonate-Extra-a%2Fb", "c")));
}

TEST_F(Kubernetes, FilesAreBesideTheKubeconfig) {
    for (const char* file : {".kube/t", "c.pem", ".kube/ca.pem"}) {
        write(file, "");
    }
    write(".kube/config",
          kubeconfig("tokenFile: t, client-certificate: ../c.pem, client-key: /dev/null",
                     ", certificate-authority: ca.pem, tls-server-name: kube"));
    const Seeds seeds = login();
    EXPECT_EQ(seeds.kubernetes.token_file, root_ + "/.kube/t");
    EXPECT_EQ(seeds.tls.certificate_file, root_ + "/c.pem");
    EXPECT_EQ(seeds.tls.key_file, "/dev/null");
    EXPECT_EQ(seeds.tls.ca_file, root_ + "/.kube/ca.pem");
    EXPECT_EQ(seeds.tls.server_name, "kube");
}

TEST_F(Kubernetes, ErrorNamesTheMissingFile) {
    for (const char* key : {"tokenFile", "client-certificate", "client-key"}) {
        write(".kube/config", kubeconfig(std::string(key) + ": gone"));
        Seeds seeds;
        const auto done = client_config::log_in_to_kubernetes({}, environment_, seeds);
        ASSERT_FALSE(done) << key;
        EXPECT_THAT(to_line(done.error()), AllOf(HasSubstr(key), HasSubstr("/.kube/gone")));
    }
}

TEST_F(Kubernetes, CertificatesInTheKubeconfig) {
    const std::string data = encode_base64(k_pem);
    write(".kube/config",
          kubeconfig("client-certificate-data: " + data + ", client-key-data: " + data,
                     ", certificate-authority-data: " + data));
    const Seeds seeds = login();
    for (const auto* field :
         {&seeds.tls.certificate_file, &seeds.tls.key_file, &seeds.tls.ca_file}) {
        EXPECT_EQ(*field, k_pem);
    }
}

/// Certificate and key can be in one file.
TEST_F(Kubernetes, ACertificateNeedsItsKey) {
    write(".kube/both.pem", k_pem);
    write(".kube/config", kubeconfig("client-certificate: both.pem"));
    EXPECT_THAT(login().tls.certificate_file, HasSubstr("/.kube/both.pem"));

    write(".kube/config", kubeconfig("client-certificate-data: " + encode_base64(k_pem)));
    Seeds seeds;
    const auto done = client_config::log_in_to_kubernetes({}, environment_, seeds);
    ASSERT_FALSE(done);
    EXPECT_THAT(to_line(done.error()), AllOf(HasSubstr("client-certificate-data"),
                                             HasSubstr("the private key is missing")));
}

TEST_F(Kubernetes, PasswordsAndServersThatAreNotVerified) {
    write(".kube/config",
          kubeconfig("username: anna, password: pw", ", insecure-skip-tls-verify: true"));
    const Seeds seeds = login();
    EXPECT_EQ(seeds.user, "anna");
    EXPECT_EQ(seeds.password.reveal(), "pw");
    EXPECT_FALSE(seeds.tls.verify);
}

TEST_F(Kubernetes, PluginBecomesACommand) {
    write(".kube/bin/get-token", "#!/bin/sh\n");
    fs::permissions(root_ + "/.kube/bin/get-token", fs::perms::owner_all);
    const std::string plugin =
        "exec: {apiVersion: client.authentication.k8s.io/v1, command: COMMAND, "
        "args: [get, '--id=a b', ''], env: [{name: PROFILE, value: x}]MORE}";
    const auto with = [&](const std::string& command, const std::string& more) {
        std::string text = plugin;
        text.replace(text.find("COMMAND"), 7, command);
        return text.replace(text.find("MORE"), 4, more);
    };
    const std::string begin =
        R"(KUBERNETES_EXEC_INFO={"apiVersion":"client.authentication.k8s.io/v1",)"
        R"("kind":"ExecCredential","spec":{"interactive":false)";
    write(".kube/config", kubeconfig(with("bin/get-token", "")));
    Seeds::KubernetesAccess found = login().kubernetes;
    EXPECT_THAT(found.token_command,
                ElementsAre(root_ + "/.kube/bin/get-token", "get", "--id=a b", ""));
    EXPECT_THAT(found.token_environment, ElementsAre("PROFILE=x", begin + "}}"));
    // A static token takes precedence.
    write(".kube/config", kubeconfig("token: t, " + with("no-such", "")));
    EXPECT_THAT(login().kubernetes.token_command, IsEmpty());
    // The plugin is in PATH, and requests the cluster.
    variables_["PATH"] = "/nowhere:" + root_ + "/.kube/bin";
    write(".kube/ca.pem", "ca");
    write(".kube/config", kubeconfig(with("get-token", ", provideClusterInfo: true"),
                                     ", certificate-authority: ca.pem"));
    found = login().kubernetes;
    EXPECT_EQ(found.token_command.front(), "get-token");
    EXPECT_EQ(found.token_environment.back(), begin +
                                                  R"(,"cluster":{"server":"https://10.0.0.1:6443",)"
                                                  R"("certificate-authority-data":"Y2E="}}})");
}

TEST_F(Kubernetes, ProxyUrlTakesPrecedenceOverVariables) {
    const auto way = [&] {
        const Seeds seeds = login();
        const auto& proxy = seeds.endpoints.front().way;
        EXPECT_EQ(seeds.kubernetes.login,
                  "context prod, user u" + (proxy ? ", through the proxy " + proxy->text() : ""));
        return proxy ? proxy->text() + " " + proxy->user + " " + proxy->password.reveal() : "none";
    };
    write(".kube/config", kubeconfig("token: t"));
    EXPECT_EQ(way(), "none");
    variables_["HTTPS_PROXY"] = "anna:pw@proxy:3128";
    EXPECT_EQ(way(), "http://proxy:3128 anna pw");
    write(".kube/config", kubeconfig("token: t", ", proxy-url: 'socks5://127.0.0.1'"));
    variables_["NO_PROXY"] = "*";
    EXPECT_EQ(way(), "socks5://127.0.0.1:1080  ");
    be_a_pod();
    EXPECT_EQ(login().endpoints.front().way, nullptr) << "a pod reaches its API server";
}

TEST_F(Kubernetes, FirstOfSeveralFilesTakesPrecedence) {
    const std::string a = write("a", "users: [{name: u, user: {token: a}}]\n");
    const std::string b = write("b", kubeconfig("token: b"));
    const std::string empty = write("empty", "");
    variables_["KUBECONFIG"] = root_ + "/missing:" + empty + ":" + a + ":" + b;
    EXPECT_EQ(login().token.reveal(), "a");
    variables_["KUBECONFIG"] = b + "::" + a;
    EXPECT_EQ(login().token.reveal(), "b");
}

TEST_F(Kubernetes, JsonKubeconfig) {
    write(".kube/config",
          R"({"current-context":"x","contexts":[{"name":"x","context":{"cluster":"c","user":"u"}}],
              "clusters":[{"name":"c","cluster":{"server":"10.0.0.1"}}],
              "users":[{"name":"u","user":{"token":"t"}}]})");
    const Seeds seeds = login();
    EXPECT_THAT(seeds.endpoints, ElementsAre(Origin{true, {"10.0.0.1", 443}}));
    EXPECT_EQ(seeds.name_space, "default");
}

TEST_F(Kubernetes, PodUsesItsServiceAccount) {
    be_a_pod();
    write(".kube/config", kubeconfig("token: s3cret"));
    const Seeds seeds = login();
    EXPECT_THAT(seeds.endpoints, ElementsAre(Origin{true, {"fd00::1", 443}}));
    EXPECT_EQ(seeds.kubernetes.token_file, root_ + "/pod/token");
    EXPECT_EQ(seeds.tls.ca_file, root_ + "/pod/ca.crt");
    EXPECT_EQ(seeds.name_space, "apps");
    EXPECT_TRUE(seeds.token.empty());
    EXPECT_EQ(login({.prefers_pod = false}).token.reveal(), "s3cret");
    fs::remove(root_ + "/pod/token");
    EXPECT_EQ(login().token.reveal(), "s3cret") << "not every pod gets a token";
}

struct BadKubeconfig {
    const char* what;
    std::string text;
    const char* message;
};

class BadKubeconfigs : public Kubernetes, public ::testing::WithParamInterface<BadKubeconfig> {};

TEST_P(BadKubeconfigs, ErrorsHaveFileContextAndAdvice) {
    write(".kube/config", GetParam().text);
    EXPECT_EQ(failure(), GetParam().message);
}

const std::string k_exec = "exec: {apiVersion: client.authentication.k8s.io/v1";

INSTANTIATE_TEST_SUITE_P(
    Table, BadKubeconfigs,
    ::testing::Values(
        BadKubeconfig{"no_yaml", "a: [",
                      "~/.kube/config: line 2, column 1: did not find expected node content"},
        BadKubeconfig{"no_map", "[a]",
                      "~/.kube/config: not a kubeconfig: expected clusters, users and contexts"},
        BadKubeconfig{"nothing_chosen", "contexts: [{name: a}, {name: b}]",
                      "~/.kube/config: no context is selected (--context). Choose one of: a, b"},
        BadKubeconfig{"no_context", "",
                      "~/.kube/config: no context is selected (--context). Create one with kubectl "
                      "config set-context NAME"},
        BadKubeconfig{"no_cluster",
                      "current-context: a\ncontexts:\n- name: a\n  context: {user: u}",
                      "~/.kube/config:4: context \"a\": the context has no cluster. Set it with "
                      "kubectl config set-context NAME --cluster=..."},
        BadKubeconfig{"no_such_cluster",
                      "current-context: a\ncontexts:\n- {name: a, context: {cluster: c, user: u}}",
                      "~/.kube/config:3: context \"a\": cluster: there is no cluster \"c\". List "
                      "them with kubectl config get-clusters"},
        BadKubeconfig{"no_server",
                      "current-context: a\ncontexts:\n- {name: a, context: {cluster: c, user: u}}\n"
                      "clusters: [{name: c}]\nusers: [{name: u}]",
                      "~/.kube/config:4: context \"a\": the cluster has no 'server', such as "
                      "https://10.0.0.1:6443"},
        BadKubeconfig{"broken_base64", kubeconfig("client-key-data: 'c2Vj*'"),
                      "~/.kube/config:8: context \"prod\": client-key-data: expected a "
                      "base64-encoded PEM text. Create it again, or name a file with 'client-key'"},
        BadKubeconfig{"base64_of_something_else", kubeconfig("client-key-data: c2VjcmV0"),
                      "~/.kube/config:8: context \"prod\": client-key-data: expected a "
                      "base64-encoded PEM text. Create it again, or name a file with 'client-key'"},
        BadKubeconfig{"proxy", kubeconfig("token: t", ", proxy-url: 'ftp://anna:s3cret@p'"),
                      "~/.kube/config:5: context \"prod\": proxy-url: expected http://HOST:PORT, "
                      "https:// or socks5://"},
        BadKubeconfig{
            "provider", kubeconfig("auth-provider: {name: gcp}"),
            "~/.kube/config:8: context \"prod\": auth-provider: kubectl does not support this "
            "since 1.26. Log in again with gke-gcloud-auth-plugin, which writes 'exec' instead"},
        BadKubeconfig{"exec_without_command", kubeconfig(k_exec + "}"),
                      "~/.kube/config:8: context \"prod\": exec: expected 'command', the program "
                      "that prints the token"},
        BadKubeconfig{"exec_of_old",
                      kubeconfig("exec: {command: env, apiVersion: "
                                 "client.authentication.k8s.io/v1alpha1}"),
                      "~/.kube/config:8: context \"prod\": exec.apiVersion: expected "
                      "client.authentication.k8s.io/v1 or v1beta1. Create this entry again with "
                      "its tool, such as aws eks update-kubeconfig"},
        BadKubeconfig{"exec_not_installed",
                      kubeconfig(k_exec + ", command: no-such, installHint: \"Get it:\\nnow\"}"),
                      "~/.kube/config:8: context \"prod\": exec.command: the program \"no-such\" "
                      "is not installed. Get it: now"}),
    [](const auto& row) { return std::string(row.param.what); });

TEST_F(Kubernetes, ErrorNamesTheMissingEntry) {
    EXPECT_EQ(failure(), "~/.kube/config: there is no kubeconfig. Name one with KUBECONFIG=FILE");
    variables_["KUBECONFIG"] = root_ + "/a:" + root_ + "/b";
    EXPECT_EQ(failure(), "~/a:~/b: there is no kubeconfig. Name one with KUBECONFIG=FILE");
    write("a", kubeconfig("token: t"));
    EXPECT_EQ(failure({.context = "dev"}), "~/a: there is no context \"dev\". Choose one of: prod");
    be_a_pod();
    variables_["KUBERNETES_SERVICE_PORT"] = "tcp://10.0.0.1:443";
    EXPECT_EQ(failure(), "KUBERNETES_SERVICE_PORT: expected a port from 1 to 65535");
}

TEST_F(Kubernetes, TheSectionOfPatroni) {
    write(".kube/config", kubeconfig("token: t"));
    const auto read = store(
        "scope: demo\nkubernetes:\n"
        "  labels: {application: spilo, team: 7}\n  scope_label: cluster\n  use_endpoints: true\n"
        "  cacert: /ca.pem\n  pod_ip: 10.0.0.1\n  role_lable: role\n");
    ASSERT_TRUE(read) << to_line(read.error());
    const Seeds& seeds = read->seeds;
    EXPECT_EQ(seeds.kind, Seeds::Kind::kubernetes);
    EXPECT_EQ(seeds.scope, "demo");
    EXPECT_THAT(seeds.kubernetes.labels,
                ElementsAre(Pair("application", "spilo"), Pair("team", "7")));
    EXPECT_EQ(seeds.kubernetes.scope_label, "cluster");
    EXPECT_TRUE(seeds.kubernetes.uses_endpoints);
    EXPECT_EQ(seeds.tls.ca_file, "") << "that of the section is for pods";
    EXPECT_EQ(seeds.token.reveal(), "t");
    EXPECT_THAT(read->warnings, ElementsAre(HasSubstr("did you mean role_label?")));
    EXPECT_EQ(store("kubernetes: {labels: {a: b}}\n")->seeds.kubernetes.scope_label,
              "cluster-name");
    EXPECT_THAT(store("kubernetes: {use_endpoints: true}\n").error().message,
                AllOf(HasSubstr("kubernetes"), HasSubstr("expected 'labels'")));
}

TEST_F(Kubernetes, VariablesAloneAreASection) {
    write(".kube/config", kubeconfig("token: t"));
    variables_["PATRONI_SCOPE"] = "demo";
    variables_["PATRONI_KUBERNETES_LABELS"] = "{application: spilo, team: db}";
    variables_["PATRONI_KUBERNETES_NAMESPACE"] = "apps";
    variables_["PATRONI_KUBERNETES_USE_ENDPOINTS"] = "true";
    variables_["PATRONI_KUBERNETES_CONTEXT"] = "prod";
    variables_["PATRONI_KUBERNETES_CACERT"] = "/ca.pem";
    const auto settings = client_config::load({}, environment_, Dialect::patctl);
    ASSERT_TRUE(settings && settings->store);
    const Seeds& seeds = settings->store->seeds;
    EXPECT_THAT(seeds.kubernetes.labels,
                ElementsAre(Pair("application", "spilo"), Pair("team", "db")));
    EXPECT_EQ(seeds.name_space, "apps");
    EXPECT_TRUE(seeds.kubernetes.uses_endpoints);
    EXPECT_EQ(seeds.tls.ca_file, "");
    be_a_pod();
    variables_["PATRONI_KUBERNETES_CONTEXT"] = "";
    EXPECT_EQ(client_config::load({}, environment_, Dialect::patctl)->store->seeds.tls.ca_file,
              "/ca.pem");
}

TEST_F(Kubernetes, TheContextOfASection) {
    const auto user_of = [&](const std::string& more, Dialect dialect = Dialect::patctl) {
        const auto read = store("kubernetes: {labels: {a: b}" + more + "}\n", dialect);
        return !read                                       ? to_line(read.error())
               : read->seeds.kubernetes.token_file.empty() ? read->seeds.token.reveal()
                                                           : "pod";
    };
    const std::string both =
        "current-context: prod\nclusters: [{name: c, cluster: {server: h}}]\ncontexts:\n"
        "- {name: prod, context: {cluster: c, user: prod}}\n"
        "- {name: KIND, context: {cluster: c, user: kind}}\n"
        "users: [{name: prod, user: {token: prod}}, {name: kind, user: {token: kind}}]\n";
    write(".kube/config", both);
    EXPECT_EQ(user_of(""), "prod");
    write(".kube/config", std::string(both).replace(both.find("KIND"), 4, "kind-kind"));
    EXPECT_EQ(user_of(""), "kind") << "Patroni's default";
    EXPECT_EQ(user_of(", context: prod"), "prod");
    EXPECT_THAT(user_of(", context: dev"),
                AllOf(HasSubstr("patroni.yml:1: kubernetes.context: "), HasSubstr("/.kube/config"),
                      HasSubstr("Choose one of: prod, kind-kind")));
    be_a_pod();
    EXPECT_EQ(user_of(""), "pod");
    EXPECT_EQ(user_of(", context: prod"), "prod");
    EXPECT_EQ(user_of(", context: prod", Dialect::patronictl), "pod") << "as the original";
}

/// Recorded with Patroni: tests/data/patroni_settings.
std::vector<Value> cases_with(std::string_view key) {
    std::vector<Value> cases;
    std::ifstream file(PATRONI_TEST_DATA "/patroni_settings/cases.jsonl");
    for (std::string line; std::getline(file, line);) {
        if (auto one = codec::parse_json(line); one && one->find(key) != nullptr) {
            cases.push_back(*std::move(one));
        }
    }
    return cases;
}

TEST_F(Kubernetes, NamespaceMatchesPatroni) {
    write(".kube/config", kubeconfig("token: t"));
    const auto cases = cases_with("namespace");
    ASSERT_GT(cases.size(), 20U);
    for (const Value& one : cases) {
        for (const auto& [name, text] : *one.find("environment")->if_object()) {
            variables_[name] = *text.if_string();
        }
        for (const auto dialect : {Dialect::patctl, Dialect::patronictl}) {
            const auto read = store(*one.find("file")->if_string(), dialect);
            const std::string& expected = *one.find("namespace")->if_string();
            if (expected.find('/') != expected.npos) {
                ASSERT_FALSE(read) << "Patroni finds nothing there";
                EXPECT_THAT(to_line(read.error()),
                            HasSubstr("patroni.yml:1: kubernetes.namespace"));
                continue;
            }
            ASSERT_TRUE(read) << codec::to_json(one) << to_line(read.error());
            EXPECT_EQ(read->seeds.name_space, expected) << codec::to_json(one);
        }
        variables_ = {{"HOME", root_}};
    }
}

TEST_F(Kubernetes, PatronictlVerifiesLikePatroni) {
    const auto cases = cases_with("chain");
    ASSERT_GT(cases.size(), 30U);
    for (const Value& one : cases) {
        const std::string& text = *one.find("file")->if_string();
        std::string cluster;
        const auto* of_kubeconfig = one.find("kubeconfig")->if_object();
        if (of_kubeconfig != nullptr) {
            for (const auto& [key, value] : *of_kubeconfig) {
                cluster += ", " + key + ": " + (value.if_bool() != nullptr ? "true" : "ca.pem");
            }
        }
        write(".kube/ca.pem", k_pem);
        write(".kube/config", kubeconfig("token: t", cluster));
        const auto settings = client_config::load({.path = write("patroni.yml", text)},
                                                  environment_, Dialect::patronictl);
        ASSERT_TRUE(settings && settings->store && settings->members) << text;
        const bool is_store = of_kubeconfig != nullptr || text.find("2379") != text.npos;
        const TlsSettings& tls = is_store ? settings->store->seeds.tls : settings->members->tls;
        EXPECT_EQ(tls.verify, *one.find("chain")->if_bool()) << text << cluster;
        EXPECT_EQ(tls.verify && tls.verify_name, *one.find("name")->if_bool()) << text << cluster;
    }
}

}  // namespace
}  // namespace patroni::testing
