#include "follow/client_request.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <utility>

namespace follow {
namespace {

using patroni::Result;
using patroni::Selector;
using patroni::Value;

constexpr std::array k_targets{Selector::Target::primary,        Selector::Target::replica,
                               Selector::Target::sync,           Selector::Target::async,
                               Selector::Target::standby_leader, Selector::Target::any};
constexpr double k_max_wait_seconds = 86'400;

/// Negative if the value is no number.
double number_of(const Value& value) {
    if (value.if_int() != nullptr) {
        return static_cast<double>(*value.if_int());
    }
    return value.if_number() != nullptr ? value.if_number()->as_double() : -1;
}

/// Reads the fields of an object one after the other, and keeps the first error. A field that is
/// left over is an error, too.
class Fields {
public:
    explicit Fields(Value::Object fields) : fields_(std::move(fields)) {}

    Value id() {
        Value id = pop("id");
        expect(id.if_string() != nullptr || id.if_int() != nullptr, "id",
               "a whole number or a string");
        return id;
    }
    std::string text(std::string_view name, bool is_needed = false) {
        const Value value = pop(name);
        if (value.if_string() != nullptr) {
            return *value.if_string();
        }
        expect(value.is_null() && !is_needed, name, "a string");
        return {};
    }
    std::string nonempty_text(std::string_view name) {
        std::string value = text(name);
        expect(!value.empty(), name, "a string that is not empty");
        return value;
    }
    std::optional<std::int64_t> natural(std::string_view name) {
        const Value value = pop(name);
        if (value.if_int() != nullptr && *value.if_int() >= 0) {
            return *value.if_int();
        }
        expect(value.is_null(), name, "a whole number");
        return std::nullopt;
    }
    /// JSON has no infinity.
    std::optional<double> seconds_or_off(std::string_view name) {
        const Value value = pop(name);
        if (value.is_null()) {
            return std::nullopt;
        }
        const double number = value == Value("off") ? INFINITY : number_of(value);
        expect(number >= 0, name, R"(seconds, or "off")");
        return number;
    }
    std::chrono::milliseconds seconds(std::string_view name, double fallback) {
        const Value value = pop(name);
        const double number = value.is_null() ? fallback : number_of(value);
        expect(number >= 0 && number <= k_max_wait_seconds, name, "seconds, 86400 at most");
        return std::chrono::milliseconds(
            std::llround(std::clamp(number, 0.0, k_max_wait_seconds) * 1000));
    }
    bool boolean(std::string_view name, bool fallback) {
        const Value value = pop(name);
        expect(value.is_null() || value.if_bool() != nullptr, name, "true or false");
        return value.if_bool() != nullptr ? *value.if_bool() : fallback;
    }
    std::optional<int> group() {
        const auto number = natural("group");
        expect(number.value_or(0) <= std::numeric_limits<int>::max(), "group",
               "a whole number up to 2147483647");
        return number ? std::optional(static_cast<int>(*number)) : std::nullopt;
    }
    std::vector<std::string> texts(std::string_view name) {
        const Value value = pop(name);
        std::vector<std::string> texts;
        for (const Value& one : value.if_array() ? *value.if_array() : Value::Array()) {
            expect(one.if_string() != nullptr, name, "a list of strings");
            texts.push_back(one.if_string() != nullptr ? *one.if_string() : "");
        }
        expect(value.is_null() || value.if_array() != nullptr, name, "a list of strings");
        return texts;
    }
    /// Numbers and booleans are compared as text.
    std::vector<std::pair<std::string, std::string>> tags(std::string_view name) {
        const Value value = pop(name);
        std::vector<std::pair<std::string, std::string>> tags;
        for (const auto& [tag, one] : value.if_object() ? *value.if_object() : Value::Object()) {
            tags.emplace_back(tag, patroni::codec::plain_text(one));
        }
        expect(value.is_null() || value.if_object() != nullptr, name, "an object");
        return tags;
    }
    patroni::HostPort address(std::string_view name) {
        const Value value = pop(name);
        const Value* host = value.find("host");
        const Value* port = value.find("port");
        const bool is_valid = host != nullptr && host->if_string() != nullptr && port != nullptr &&
                              port->if_int() != nullptr && *port->if_int() > 0 &&
                              *port->if_int() <= 65'535;
        expect(is_valid, name, "an object with host and port, as in the answer to select");
        return is_valid ? patroni::HostPort{*host->if_string(),
                                            static_cast<std::uint16_t>(*port->if_int()),
                                            patroni::codec::text_field(value, "ip")}
                        : patroni::HostPort{};
    }
    void expect(bool is_valid, std::string_view name, std::string_view what) {
        if (!is_valid && error_.empty()) {
            error_ = std::string(name) + ": expected " + std::string(what);
        }
    }

    std::string error() const {
        if (!error_.empty() || fields_.empty()) {
            return error_;
        }
        return patroni::in_quotes(fields_.front().first) + " is not a field here: expected " +
               patroni::joined(known_);
    }

private:
    Value pop(std::string_view name) {
        known_.emplace_back(name);
        const auto found = std::ranges::find(fields_, name, &Value::Field::first);
        if (found == fields_.end()) {
            return {};
        }
        Value value = std::move(found->second);
        fields_.erase(found);
        return value;
    }

    Value::Object fields_;
    std::vector<std::string> known_;
    std::string error_;
};

Selector parse_selector(Fields& fields) {
    Selector selector{.scope = fields.text("scope"), .group = fields.group()};
    const std::string target = fields.text("target");
    const auto* const found =
        std::ranges::find(k_targets, target, [](Selector::Target one) { return to_string(one); });
    if (found != k_targets.end()) {
        selector.target = *found;
    }
    fields.expect(target.empty() || found != k_targets.end(), "target",
                  patroni::joined(k_targets, " or ", [](auto one) { return to_string(one); }));
    return selector;
}

Select parse_select(Fields& fields) {
    Select select{.selector = parse_selector(fields)};
    if (const auto most = fields.natural("max_lag_bytes")) {
        select.selector.max_lag_bytes = static_cast<std::uint64_t>(*most);
    }
    select.selector.max_lag_seconds = fields.seconds_or_off("max_lag_seconds");
    select.selector.tags = fields.tags("tags");
    select.selector.names = fields.texts("names");
    select.selector.or_primary = fields.boolean("or_primary", true);
    select.selector.pooler = fields.boolean("pooler", false);
    if (const auto port = fields.natural("backend_port")) {
        fields.expect(*port >= 1 && *port <= 65'535, "backend_port", "a port from 1 to 65535");
        select.selector.backend_port = static_cast<std::uint16_t>(*port);
    }
    select.wait = fields.seconds("wait", 30);
    select.reuse = fields.boolean("reuse", false);
    return select;
}

Report parse_report(Fields& fields) {
    Report report;
    report.pool = parse_selector(fields);
    report.postgres = fields.address("postgres");
    report.generation = static_cast<std::uint64_t>(fields.natural("generation").value_or(0));
    report.sqlstate = fields.text("sqlstate");
    return report;
}

Change parse_change(Fields& fields, bool execute) {
    Change change{
        .scope = fields.text("scope"), .group = fields.group(), .command = fields.texts("command")};
    change.execute = execute;
    fields.expect(!change.command.empty(), "command",
                  R"(a list of strings, such as ["switchover"])");
    return change;
}

ClientRequest parse_question(Fields& fields) {
    const std::string ask = fields.text("ask", true);
    if (ask == "select") {
        return parse_select(fields);
    }
    if (ask == "report") {
        return parse_report(fields);
    }
    if (ask == "check_identity") {
        return CheckIdentity{.pool = parse_selector(fields),
                             .postgres = fields.address("postgres"),
                             .system_identifier = fields.text("system_identifier")};
    }
    if (ask == "prepare" || ask == "execute") {
        return parse_change(fields, ask == "execute");
    }
    if (ask == "history" || ask == "config") {
        return Record{.kind = ask == "history" ? Record::Kind::history : Record::Kind::config,
                      .scope = fields.text("scope"),
                      .group = fields.group()};
    }
    if (ask == "discover") {
        return Discover{fields.text("scope")};
    }
    if (ask == "get") {
        return Get{.member = fields.nonempty_text("member"),
                   .path = fields.nonempty_text("path"),
                   .scope = fields.text("scope"),
                   .group = fields.group()};
    }
    if (ask == "wait") {
        return Wait{
            .min_members = static_cast<std::size_t>(fields.natural("min_members").value_or(0)),
            .wait = fields.seconds("wait", 300),
            .scope = fields.text("scope"),
            .group = fields.group()};
    }
    if (ask == "known") {
        return Known{};
    }
    if (ask == "forget") {
        return ForgetMember{.member = fields.text("member", true),
                            .scope = fields.text("scope"),
                            .group = fields.group()};
    }
    if (ask == "forget_cluster") {
        return ForgetCluster{fields.nonempty_text("scope")};
    }
    if (ask == "observe") {
        return Observe{fields.boolean("replicas", true)};
    }
    if (ask == "cancel") {
        return Cancel{};
    }
    fields.expect(ask == "status", "ask",
                  "select, report, check_identity, cancel, observe, status, discover, get, wait, "
                  "known, forget, forget_cluster, history, config, prepare or execute");
    return Status{};
}

std::optional<patctl::Credentials::Login> parse_login(Fields& fields, const std::string& prefix) {
    patctl::Credentials::Login login{
        .user = fields.text(prefix + "_user"),
        .password = patroni::Secret(fields.text(prefix + "_password"))};
    if (login.user.empty() && login.password.empty()) {
        return std::nullopt;
    }
    fields.expect(!login.user.empty(), prefix + "_user", "the name that belongs to the password");
    fields.expect(!login.password.empty(), prefix + "_password", "the password of the user");
    return login;
}

}  // namespace

Result<patctl::Credentials> parse_credentials(std::string_view line) {
    auto document = patroni::codec::parse_json(line);
    if (!document ||
        document->if_object() == nullptr) {  // The parser's error could quote a secret.
        return patctl::misuse(
            R"(expected a JSON object, such as {"api_user": "admin", "api_password": "..."})");
    }
    Fields fields(std::move(*document->if_object()));
    patctl::Credentials credentials{.api = parse_login(fields, "api"),
                                    .dcs = parse_login(fields, "dcs"),
                                    .consul_token = patroni::Secret(fields.text("consul_token"))};
    if (std::string error = fields.error(); !error.empty()) {
        return patctl::misuse(std::move(error));
    }
    return credentials;
}

Result<ClientRequest> parse_request(std::string_view line, Value& id) {
    auto document = patroni::codec::parse_json(line);
    if (!document) {
        return document.error();
    }
    if (document->if_object() == nullptr) {
        return patctl::misuse(R"(a question must be a JSON object: {"id": 1, "ask": "select"})");
    }
    Fields fields(std::move(*document->if_object()));
    id = fields.id();
    ClientRequest request = parse_question(fields);
    if (std::string error = fields.error(); !error.empty()) {
        return patctl::misuse(std::move(error));
    }
    return request;
}

}  // namespace follow
