#pragma once

#include "codec/cluster_decoder.hpp"
#include "codec/member_decoder.hpp"
#include "console/watch/watched_cluster.hpp"

#include <chrono>
#include <map>
#include <string>
#include <vector>

namespace console {

/// The keys and responses of one cluster, with a manual clock.
class ClusterScript {
public:
    explicit ClusterScript(const std::string& scope = "demo")
        : cluster(scope, std::nullopt), scope_(scope) {}

    void key(const std::string& name, const std::string& value) { keys_[name] = value; }
    void remove(const std::string& name) { keys_.erase(name); }
    void member(const std::string& name, const std::string& role) {
        key("members/" + name, R"({"conn_url":"postgres://)" + name +
                                   R"(:5432/p","api_url":"http://)" + name +
                                   R"(:8008/patroni","state":"running","role":")" + role + R"("})");
        respond(name, role);
    }
    /// Sets the role in responses of the member, independent of its key. Empty: it does not
    /// respond. "expired certificate": TLS fails. "hung": its PostgreSQL is. "stopped": it
    /// refuses all connections. "without Patroni": only its PostgreSQL accepts them. "full disk":
    /// a primary at which each login fails. "demoted": a replica that streams from no server.
    void respond(const std::string& name, const std::string& role) { roles_[name] = role; }

    void set_delay(const std::string& name, std::chrono::seconds delay) { delays_[name] = delay; }

    void remove_keys() { keys_.clear(); }
    /// Another cluster responds at the addresses of the members.
    void set_scope(const std::string& scope) { scope_ = scope; }

    void set_lag(const std::string& name, std::uint64_t bytes) { lags_[name] = bytes; }
    /// The standbys report this time of their last commit.
    void commit(patroni::WallTime at) {
        commit_ = R"(,"replayed_timestamp":")" + patroni::to_iso(at) + '"';
    }
    /// The PostgreSQL of the primary has started now. The standbys report the same time.
    void start_primary() {
        started_ = R"(,"postmaster_start_time":")" + patroni::to_iso(now_) + '"';
    }
    /// The members report that they have last reached the DCS now.
    void stop_store_contact() {
        const auto time = std::chrono::floor<std::chrono::seconds>(now_.time_since_epoch());
        store_contact_ = R"(,"dcs_last_seen":)" + std::to_string(time.count());
    }
    void resume_store_contact() { store_contact_.clear(); }
    /// Without the version of PostgreSQL, a missing replication state would mean nothing.
    void stop_streaming() { replication_ = R"(,"server_version":150000)"; }
    void write(std::uint64_t bytes) { written_ += bytes; }

    bool advance(std::chrono::seconds later = std::chrono::seconds(5)) {
        now_ += later;
        std::vector<patroni::codec::Entry> keys;
        for (const auto& [name, value] : keys_) {
            keys.push_back({name, value, ++revision_});
        }
        bool is_relevant = false;
        if (keys.empty()) {
            cluster.on_keys_lost(now_);
        } else if (!is_store_down || !cluster.is_remembered()) {  // A new run gets no keys then.
            is_relevant = cluster.on_published(
                std::make_shared<const patroni::Cluster>(patroni::codec::decode_cluster(
                    cluster.scope(), "/service/" + cluster.scope() + "/", std::move(keys),
                    patroni::codec::RawKeys::kept)),
                now_);
        }
        patroni::Census polled = cluster.census(is_store_down);
        polled.source = "etcd3";
        std::vector<patroni::observe::Observation> responses;
        for (const auto& one : polled.members) {
            responses.push_back({answer(*one.name), now_ + delays_[*one.name], {}});
            responses.back().notes.is_postgres_hung = roles_[*one.name] == "hung";
            if (roles_[*one.name] == "stopped") {
                responses.back().postgres_listens = false;
            }
            if (roles_[*one.name] == "expired certificate" || roles_[*one.name] == "full disk" ||
                roles_[*one.name] == "without Patroni") {
                responses.back().postgres_listens = true;
            }
        }
        if (!cluster.has_lost_keys() || cluster.is_running(polled, responses, now_)) {
            cluster.on_poll(std::move(polled), responses, now_, is_store_down, compare);
        }
        is_removed = cluster.is_removed(now_);
        return is_relevant;
    }

    patroni::WallTime now() const { return now_; }

    std::vector<std::string> open() const {
        std::vector<std::string> kinds;
        for (const auto& problem : cluster.problems()) {
            if (problem.is_open()) {
                kinds.push_back(problem.what.kind);
            }
        }
        return kinds;
    }

    WatchedCluster cluster;
    WatchedCluster::Compare compare;
    bool is_store_down = false;
    bool is_removed = false;

private:
    /// The connections of the running members that the key `sync` names.
    std::string synchronous_standbys() const {
        const auto sync = keys_.find("sync");
        std::string list;
        for (const auto& [name, role] : roles_) {
            if ((role == "replica" || role == "hung") && sync != keys_.end() &&
                sync->second.find(name) != std::string::npos) {
                list += std::string(list.empty() ? "" : ",") + R"({"application_name":")" + name +
                        R"(","state":"streaming","sync_state":"sync"})";
            }
        }
        return list.empty() ? "" : R"(,"replication":[)" + list + "]";
    }

    patroni::Result<patroni::MemberStatus> answer(const std::string& name) {
        const std::string& role = roles_[name];
        if (role.empty() || role == "hung") {
            return patroni::Error{.kind = patroni::ErrorKind::timeout, .message = "no answer"};
        }
        if (role == "stopped" || role == "without Patroni") {
            return patroni::Error{.kind = patroni::ErrorKind::connect_refused, .message = role};
        }
        if (role == "expired certificate") {
            return patroni::Error{.kind = patroni::ErrorKind::tls, .message = role};
        }
        if (role == "full disk") {
            return patroni::codec::decode_member_status(R"({"state":"unknown","role":"primary"})");
        }
        if (role == "demoted") {
            return describe(name, "replica", "");
        }
        return describe(name, role, replication_);
    }

    patroni::Result<patroni::MemberStatus> describe(const std::string& name,
                                                    const std::string& role,
                                                    const std::string& replication) {
        const std::string end = std::to_string(written_);
        const std::string xlog =
            role == "primary" ? R"({"location":)" + end + "}" + synchronous_standbys()
                              : R"({"received_location":)" + end + R"(,"replayed_location":)" +
                                    std::to_string(written_ - lags_[name]) + commit_ + "}";
        return patroni::codec::decode_member_status(
            R"({"state":"running","role":")" + role + R"(","timeline":1,"xlog":)" + xlog +
            started_ + store_contact_ + replication + R"(,"database_system_identifier":"7",)" +
            R"("patroni":{"version":"4.1.4","scope":")" + scope_ + R"(","name":")" + name +
            R"("}})");
    }

    std::map<std::string, std::string> keys_{{"initialize", "7"}, {"config", R"({"ttl":30})"}};
    std::map<std::string, std::string> roles_;
    std::string scope_;
    std::string commit_;
    std::string started_;
    std::string store_contact_;
    std::string replication_ = R"(,"replication_state":"streaming")";
    std::map<std::string, std::uint64_t> lags_;
    std::map<std::string, std::chrono::seconds> delays_;
    std::uint64_t revision_ = 0;
    std::uint64_t written_ = 1'000'000'000;
    patroni::WallTime now_{std::chrono::hours(400'000)};
};

inline ClusterScript healthy_cluster(const std::string& scope = "demo") {
    ClusterScript script(scope);
    script.key("leader", "pg1");
    script.member("pg1", "primary");
    script.member("pg2", "replica");
    script.member("pg3", "replica");
    script.advance();
    return script;
}

}  // namespace console
