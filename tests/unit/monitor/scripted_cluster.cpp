#include "unit/monitor/scripted_cluster.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "support/scripted_server.hpp"

#include <algorithm>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;

std::uint64_t number_in(const Value* value) {
    const auto* number = value != nullptr ? value->if_int() : nullptr;
    return number != nullptr ? static_cast<std::uint64_t>(*number) : 0;
}

}  // namespace

milliseconds time_of(const Value& value) {
    const std::string text = cluster_settings::scalar_text(value);
    const auto in_milliseconds = cluster_settings::number_in(text, "ms");
    const bool has_unit = !text.empty() && is_letter(text.back());
    return milliseconds(
        static_cast<std::int64_t>(in_milliseconds.value_or(0) * (has_unit ? 1 : 1000)));
}

bool is_word(const Value& value, std::string_view word) {
    return value.if_string() != nullptr && *value.if_string() == word;
}

const Value::Object& fields(const Value* value) {
    static const Value::Object k_none;
    const auto* object = value != nullptr ? value->if_object() : nullptr;
    return object != nullptr ? *object : k_none;
}

// The DCS

void ScriptedDcs::apply(const Value& phase) {
    write_keys(phase);
    for (const auto& [name, value] : fields(phase.find("answers"))) {
        if (!keys_.contains("members/" + name) && !removed_.contains(name)) {
            write("members/" + name, Value::object({{"state", "running"}}), 0);
        }
    }
    write_pods(phase);
    const Value* store = phase.find("store");
    if (store != nullptr) {
        responds_ = !is_word(*store, "lost");
        on_event_(responds_ ? dcs::WatchEvent(dcs::WatchConnected{"dcs"})
                            : dcs::WatchLost{Error{.kind = ErrorKind::timeout}});
    }
    if (responds_) {
        dcs::WatchSnapshot snapshot{{.revision = revision_},
                                    store != nullptr && is_word(*store, "gap")};
        for (const auto& [key, entry] : keys_) {
            snapshot.now.entries.push_back(entry);
        }
        on_event_(std::move(snapshot));
    }
}

void ScriptedDcs::write_keys(const Value& phase) {
    if (const Value* lock = phase.find("lock")) {
        const Value* holder = lock->find("holder");
        if (holder == nullptr) {
            keys_.erase("leader");
        } else {
            write("leader", *holder, number_in(lock->find("revision")));
        }
    }
    for (const char* name : {"config", "failover", "initialize", "history"}) {
        const Value* value = phase.find(std::string_view(name) == "failover" ? "switchover" : name);
        if (value != nullptr) {
            write(name, *value, 0);
        }
    }
    if (const Value* sync = phase.find("sync")) {
        write("sync", *sync, 0);
    }
    if (const Value* position = phase.find("position")) {
        write("status", Value::object({{"optime", *position}}), 0);
    }
    for (const auto& [name, value] : fields(phase.find("keys"))) {
        if (value.if_object() == nullptr) {
            keys_.erase("members/" + name);
            removed_.insert(name);
            continue;
        }
        Value member = value;
        member.set("revision", Value());
        write("members/" + name, member, number_in(value.find("revision")));
    }
}

/// A member key is an annotation, so it has the revision of its pod.
void ScriptedDcs::write_pods(const Value& phase) {
    for (const auto& [name, value] : fields(phase.find("pods"))) {
        Pod& pod = pods_["members/" + name];
        pod.ip = codec::text_field(value, "ip");
        pod.fault = codec::text_field(value, "fault");
        pod.is_running = !codec::flag_field(value, "stopped");
        keys_.at("members/" + name).revision = ++revision_;
    }
    for (auto& [key, entry] : keys_) {
        if (const auto pod = pods_.find(key); pod != pods_.end()) {
            entry.object =
                std::make_shared<const codec::ObjectFacts>(codec::ObjectFacts{.pod = pod->second});
        }
    }
}

/// A `revision` of 0 means the next one.
void ScriptedDcs::write(const std::string& key, const Value& value, std::uint64_t revision) {
    revision_ = std::max(revision_ + 1, revision);
    Value stored = value;
    if (key.starts_with("members/") && stored.find("conn_url") == nullptr) {
        const std::string name = key.substr(key.find('/') + 1);
        const std::string host = codec::string_field(stored, "host").value_or(name);
        stored.set("conn_url", "postgres://" + host + ":5432/postgres");
        stored.set("api_url", "http://" + name + ":8008/patroni");
    }
    const std::string* plain = stored.if_string();
    keys_[key] = {"/service/demo/" + key, plain != nullptr ? *plain : codec::to_json(stored),
                  revision != 0 ? revision : revision_};
}

// The members

void ScriptedMembers::apply(const Value& phase) {
    if (const Value* overview = phase.find("overview")) {
        overview_ = *overview;
    }
    if (const Value* config = phase.find("config")) {
        config_ = *config;
    }
    for (const auto& [name, key] : fields(phase.find("keys"))) {
        add_member(name);
        if (is_word(key, "gone")) {
            without_key_.insert(name);
        } else {
            without_key_.erase(name);
        }
    }
    for (const auto& [name, answer] : fields(phase.find("answers"))) {
        add_member(name);
        set_answer(name, answer);
    }
    for (const auto& [name, value] : fields(phase.find("connections"))) {
        set_postgres(name, !is_word(value, "refused"));
        world_.port(postgres_of(name)).set_accepting(!is_word(value, "silent"));
    }
}

void ScriptedMembers::add_member(const std::string& member) {
    if (!answers_.contains(member)) {
        set_answer(member, "timeout");
        set_postgres(member, true);
    }
}

void ScriptedMembers::set_answer(const std::string& member, const Value& answer) {
    answers_[member] = answer;
    VirtualPort& port = world_.port(api_of(member).address);
    port.firewall = [drops = is_word(answer, "timeout")](int) {
        return drops ? VirtualPort::Packets::drop : VirtualPort::Packets::pass;
    };
    if (is_word(answer, "refused")) {
        return port.close();
    }
    listen(port, member);
    port.backlog = is_word(answer, "queue_full") ? 0 : 1000;
    port.set_accepting(!is_word(answer, "silent") && !is_word(answer, "queue_full") &&
                       !is_word(answer, "timeout"));
}

void ScriptedMembers::listen(VirtualPort& port, const std::string& member) {
    port.listen([this, member](const std::shared_ptr<VirtualSocket>& socket) {
        socket->on_change = [this, member, socket] { serve(member, *socket); };
    });
}

void ScriptedMembers::set_postgres(const std::string& member, bool accepts) {
    VirtualPort& port = world_.port(postgres_of(member));
    if (!accepts) {
        return port.close();
    }
    port.listen([](const std::shared_ptr<VirtualSocket>& socket) {
        socket->on_change = [socket] {
            if (socket->has_ended) {
                socket->send("N");
                socket->close();
            }
        };
    });
}

void ScriptedMembers::serve(const std::string& member, VirtualSocket& socket) {
    if (!socket.received.ends_with("\r\n\r\n")) {
        return;
    }
    const std::string path(split(socket.received, ' ').at(1));
    requests.push_back(member + " " + path);
    if (is_word(answers_.at(member), "closed")) {
        return socket.close();
    }
    if (is_word(answers_.at(member), "error")) {
        socket.send(python_answer(500, ""));
    } else if (path == "/patroni") {
        socket.send(python_answer(200, status_document(member)));
    } else if (overview_.is_null()) {
        socket.send(python_answer(404, ""));
    } else {
        socket.send(
            python_answer(200, path == "/config" ? codec::to_json(config_) : overview_document()));
    }
    socket.close();
}

/// The JSON of the file, completed by what every response has.
std::string ScriptedMembers::status_document(const std::string& member) const {
    const Value& answer = answers_.at(member);
    Value full = Value::object({{"state", "running"}});
    if (!overview_.is_null() && overview_.find("leader") == nullptr) {
        full.set("cluster_unlocked", true);
    }
    for (const auto& [key, value] : fields(&answer)) {
        full.set(key, value);
    }
    if (const Value* silence = answer.find("dcs_silence")) {
        const auto seen = std::chrono::floor<std::chrono::seconds>(wall_now() - time_of(*silence));
        full.set("dcs_last_seen", std::int64_t{seen.time_since_epoch().count()});
    }
    const std::string name = is_word(answer, "stranger") ? "stranger" : member;
    if (answer.find("patroni") == nullptr) {
        full.set("patroni",
                 Value::object({{"version", "4.1.4"}, {"scope", "demo"}, {"name", name}}));
    }
    return codec::to_json(full);
}

std::string ScriptedMembers::overview_document() const {
    Value rows = Value::array();
    for (const auto& [name, response] : answers_) {
        if (without_key_.contains(name)) {
            continue;
        }
        const Value* leader = overview_.find("leader");
        const bool is_leader = leader != nullptr && is_word(*leader, name);
        Value row = Value::object({{"name", name},
                                   {"role", is_leader ? "leader" : "replica"},
                                   {"state", "running"},
                                   {"host", name},
                                   {"port", 5432},
                                   {"api_url", "http://" + name + ":8008/patroni"}});
        if (const Value* timeline = overview_.find("timeline"); is_leader && timeline != nullptr) {
            row.set("timeline", *timeline);
        }
        rows.push_back(std::move(row));
    }
    return codec::to_json(Value::object({{"members", rows}, {"scope", "demo"}}));
}

}  // namespace patroni::testing
