// The writes and requests of destructive commands, under both names of the program.
#include "base/base64.hpp"
#include "codec/json.hpp"
#include "patronictl/patronictl_program.hpp"
#include "support/own_file.hpp"
#include "support/scripted_server.hpp"
#include "unit/patctl/command_line.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <deque>
#include <fstream>
#include <map>

namespace patroni::testing {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using Words = std::vector<std::string>;

struct Ended {
    int code = -1;
    std::string out, err;
};

class ChangingCommands : public ::testing::Test {
protected:
    /// The first member is the leader. All members use the REST API of this test.
    void add_cluster(const std::string& path, const Words& members) {
        keys_[path + "initialize"] = "7";
        keys_[path + "leader"] = members.front();
        for (const auto& name : members) {
            keys_[path + "members/" + name] =
                R"({"api_url":"http://)" + api_.text() + R"(/patroni","state":"running","role":")" +
                (name == members.front() ? "primary" : "replica") + R"("})";
        }
    }

    Ended run(const std::string& name, const Words& command, std::deque<std::string> typed = {},
              std::map<std::string, std::string> variables = {}) {
        Ended ended;
        auto streams = patronictl::Streams::of_process();
        streams.out = [&](std::string_view text) { ended.out += text; };
        streams.err = [&](std::string_view text) { ended.err += text; };
        streams.read_line = [&]() -> std::optional<std::string> {
            if (typed.empty()) {
                return std::nullopt;
            }
            auto line = typed.front();
            typed.pop_front();
            return line;
        };
        variables.emplace("HOME", "/nonexistent");
        streams.environment.etc = "/nonexistent";
        streams.environment.variable =
            [&](const std::string& variable) -> std::optional<std::string> {
            const auto found = variables.find(variable);
            return found == variables.end() ? std::nullopt : std::optional(found->second);
        };
        Words words{"-d", "etcd3://" + store_.text()};
        words.insert(words.end(), command.begin(), command.end());
        ended.code = patronictl::run(name, words, streams);
        return ended;
    }

    /// Requests to members, without GET requests.
    Words orders() const {
        Words found;
        for (const auto& request : api_.requests()) {
            if (request.method != "GET") {
                found.push_back(request.method + " " + request.target);
            }
        }
        return found;
    }
    /// Requests to the DCS, without reads.
    Words writes() const {
        Words found;
        for (const auto& target : store_.targets()) {
            if (!target.ends_with("/range") && target != "/version") {
                found.push_back(target);
            }
        }
        return found;
    }

    std::map<std::string, std::string> keys_;
    std::string answer_ = python_answer(503, "restart failed", "text/plain");
    ScriptedServer api_{[this](const SeenRequest&) { return answer_; }};
    ScriptedServer store_{[this](const SeenRequest& request) -> std::optional<std::string> {
        if (request.target == "/version") {
            return http_answer(200, R"({"etcdserver":"3.5.1","etcdcluster":"3.5.0"})");
        }
        const auto body = codec::parse_json(request.body).value();
        const auto text = [&](const char* key) {
            const Value* value = body.find(key);
            return value != nullptr ? decode_base64(*value->if_string()).value() : std::string();
        };
        std::string rows;
        for (auto key = keys_.lower_bound(text("key"));
             key != keys_.end() && key->first < text("range_end"); ++key) {
            rows += (rows.empty() ? "" : ",") + (R"({"key":")" + encode_base64(key->first)) +
                    R"(","value":")" + encode_base64(key->second) + R"(","mod_revision":"3"})";
        }
        return http_answer(200,
                           R"({"header":{"cluster_id":"1","revision":"5"},"kvs":[)" + rows + "]}");
    }};
};

TEST_F(ChangingCommands, ACitusClusterIsNotRemovedByTwoAnswers) {
    add_cluster("/service/shop/0/", {"pg1", "pg2"});
    add_cluster("/service/shop/1/", {"pg3", "pg4"});
    const auto ended = run("patronictl", {"remove", "shop"}, {"shop", "Yes I am aware"});
    EXPECT_EQ(ended.code, 1);
    EXPECT_THAT(ended.err, HasSubstr("--group"));
    const auto group =
        run("patronictl", {"remove", "shop", "--group", "1"}, {"shop", "Yes I am aware"});
    EXPECT_EQ(group.code, 1) << "its leader must be named";
    EXPECT_THAT(writes(), IsEmpty());
}

TEST_F(ChangingCommands, AConfigurationThatCannotBeReadIsNotTakenForAnEmptyOne) {
    add_cluster("/service/demo/", {"pg1"});
    const std::string deep = R"({"a":)" + std::string(40, '[') + std::string(40, ']') + "}";
    for (const std::string& stored :
         {std::string(R"({"ttl":30,"maximum_lag_on_failover":Infinity})"),
          std::string(R"({"ttl":-Infinity})"), std::string(R"({"ttl":NaN})"), deep,
          std::string(R"({"a":"\ud800"})"), std::string(R"({"ttl":30)"), std::string("[1,2]"),
          std::string()}) {
        keys_["/service/demo/config"] = stored;
        for (const Words& command :
             {Words{"edit-config", "demo", "-s", "ttl=40", "--force"}, Words{"show-config", "demo"},
              Words{"pause", "demo"}, Words{"resume", "demo"}}) {
            const auto ended = run("patronictl", command);
            EXPECT_EQ(ended.code, 1) << stored << command.front();
            EXPECT_EQ(ended.out, "") << stored;
            EXPECT_THAT(ended.err, HasSubstr("/service/demo/config cannot be read: "));
            EXPECT_THAT(ended.err, HasSubstr("edit-config --replace FILE"));
        }
    }
    EXPECT_THAT(writes(), IsEmpty());
    EXPECT_THAT(orders(), IsEmpty());
}

TEST_F(ChangingCommands, AConfigurationThatCannotBeReadCanBeReplaced) {
    add_cluster("/service/demo/", {"pg1"});
    keys_["/service/demo/config"] = R"({"ttl":30)";
    const std::string file = own_file("config.yml");
    std::ofstream(file) << "ttl: 40\n";
    const auto ended = run("patronictl", {"edit-config", "demo", "--replace", file, "--force"});
    EXPECT_THAT(ended.out, HasSubstr("-{\"ttl\":30\n+ttl: 40\n")) << ended.err;
    EXPECT_THAT(writes(), ElementsAre("/v3/kv/txn"));
}

TEST_F(ChangingCommands, PatctlNamesTheFaultAndTheWayOut) {
    add_cluster("/service/demo/", {"pg1"});
    const std::string file = own_file("config.yml");
    std::ofstream(file) << "ttl: 40\n";
    const Words source{"etcd3://" + store_.text(), "demo", "--yes", "-fpretty", "--no-wait"};
    const auto patctl_with = [&](Words words) {
        words.insert(words.end(), source.begin(), source.end());
        return patctl(words);
    };
    for (const char* stored : {R"({"ttl":30)", "[1,2]"}) {
        keys_["/service/demo/config"] = stored;
        for (const Words& words : {Words{"edit-config", "-s", "ttl=40"}, Words{"resume"}}) {
            const auto refused = patctl_with(words);
            EXPECT_EQ(refused.code, 1) << refused.out << refused.err;
            EXPECT_THAT(refused.out, HasSubstr("/service/demo/config cannot be read: "));
            EXPECT_THAT(refused.err, HasSubstr(" demo --replace FILE"));
        }
    }
    EXPECT_THAT(orders(), IsEmpty());
    answer_ = python_answer(200, R"({"ttl":40})", "application/json");
    const auto done = patctl_with({"edit-config", "--replace", file});
    EXPECT_EQ(done.code, 0) << done.out << done.err;
    EXPECT_THAT(orders(), ElementsAre("PUT /config"));
}

TEST_F(ChangingCommands, AValueThatJsonDoesNotHaveIsNotWritten) {
    add_cluster("/service/demo/", {"pg1"});
    keys_["/service/demo/config"] = R"({"ttl":30})";
    for (const std::string value : {".inf", "-.inf", ".nan", "[1, {a: .inf}]"}) {
        const auto ended = run("patronictl", {"edit-config", "demo", "--force", "-s",
                                              "postgresql.parameters.a.b=" + value});
        EXPECT_EQ(ended.code, 1);
        EXPECT_THAT(ended.err, HasSubstr("postgresql.parameters.a.b")) << value;
        EXPECT_THAT(ended.err, HasSubstr("JSON does not support "));
    }
    const auto deep = run("patronictl", {"edit-config", "demo", "--force", "-s",
                                         "a=" + std::string(40, '[') + std::string(40, ']')});
    EXPECT_EQ(deep.code, 1);
    EXPECT_THAT(deep.err, HasSubstr("more than 32 levels"));
    EXPECT_THAT(writes(), IsEmpty());
}

TEST_F(ChangingCommands, ANameInSeveralGroupsIsNotReinitialized) {
    add_cluster("/service/shop/0/", {"pg1", "pg2", "pg5"});
    add_cluster("/service/shop/1/", {"pg1", "pg2"});
    const std::map<std::string, std::string> citus{{"PATRONI_CITUS_GROUP", "0"},
                                                   {"PATRONI_CITUS_DATABASE", "shop"}};
    const auto ended = run("patronictl", {"reinit", "shop", "pg2", "--force"}, {}, citus);
    EXPECT_EQ(ended.code, 1);
    EXPECT_THAT(ended.err, HasSubstr("--group"));
    EXPECT_EQ(run("patronictl", {"reinit", "shop"}, {"pg2", "y"}, citus).code, 1) << "typed";
    EXPECT_THAT(orders(), IsEmpty());
    run("patronictl", {"reinit", "shop", "pg2", "--force", "--group", "1"}, {}, citus);
    EXPECT_EQ(orders().size(), 1U);
    run("patronictl", {"reinit", "shop", "pg5", "--force"}, {}, citus);
    EXPECT_EQ(orders().size(), 2U) << "one group alone has this name";
}

TEST_F(ChangingCommands, AGroupBeyond32BitsIsNone) {
    add_cluster("/service/shop/1/", {"pg1"});
    for (const std::string group : {"4294967297", "-4294967295", "18446744073709551617"}) {
        EXPECT_EQ(run("patronictl", {"restart", "shop", "--group", group, "--force"}).code, 2);
        EXPECT_EQ(run("patronictl", {"restart", "shop", "--force"}, {},
                      {{"PATRONI_CITUS_GROUP", group}, {"PATRONI_CITUS_DATABASE", "shop"}})
                      .code,
                  1);
    }
    EXPECT_THAT(orders(), IsEmpty());
}

TEST_F(ChangingCommands, ALimitIsOneForTheWholeRun) {
    using std::chrono::milliseconds;
    using std::chrono::steady_clock;
    add_cluster("/service/demo/", {"pg1", "pg2", "pg3"});
    ScriptedServer silent([](const SeenRequest&) { return std::nullopt; });
    for (const auto* name : {"pg1", "pg2", "pg3"}) {
        keys_["/service/demo/members/" + std::string(name)] =
            R"({"api_url":"http://)" + silent.text() + R"(/patroni","state":"running"})";
    }
    const std::map<std::string, std::string> one_second{{"PATRONICTL_TIMEOUT", "1"}};
    const Words commands[] = {
        {"switchover", "demo", "--force"}, {"restart", "demo", "--force"}, {"pause", "demo"}};
    for (const auto& command : commands) {
        const auto begin = steady_clock::now();
        run("patronictl", command, {}, one_second);
        EXPECT_LT(steady_clock::now() - begin, milliseconds(2500)) << command.front();
    }
}

TEST_F(ChangingCommands, AStoreThatIsSilentHasTheSameLimit) {
    ScriptedServer silent([](const SeenRequest&) { return std::nullopt; });
    const auto begin = std::chrono::steady_clock::now();
    const auto ended = run("patronictl", {"-d", "etcd3://" + silent.text(), "list", "demo"}, {},
                           {{"PATRONICTL_TIMEOUT", "1"}});
    EXPECT_EQ(ended.code, 1);
    EXPECT_THAT(ended.err, HasSubstr("did not answer in time"));
    EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::milliseconds(2500));
}

}  // namespace
}  // namespace patroni::testing
