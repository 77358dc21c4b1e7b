#pragma once

#include "dcs/backend.hpp"
#include "support/virtual_world.hpp"

#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

namespace patroni::testing {

// The values of a conformance file.
/// "42.1s", "100ms", "2min" or a number of seconds.
std::chrono::milliseconds time_of(const Value& value);
bool is_word(const Value& value, std::string_view word);
const Value::Object& fields(const Value* value);

/// The DCS of a conformance file. Unlike a real one, it can have any revisions.
class ScriptedDcs final : public dcs::Backend {
public:
    /// Changes the keys, and sends the events of the watch.
    void apply(const Value& phase);

    Operation start_watch(dcs::WatchRequest, Callback<void(dcs::WatchEvent)> on_event) override {
        on_event_ = std::move(on_event);
        return {};
    }
    Operation start_read(std::string, transport::SteadyTime,
                         Callback<void(Result<dcs::Snapshot>)>) override {
        return {};  // Only the text of an error depends on it.
    }
    Operation start_write(StoreWrite, transport::SteadyTime,
                          Callback<void(Result<StoreOutcome>)>) override {
        throw std::logic_error("a Monitor has written to the DCS");
    }

private:
    void write_keys(const Value& phase);
    void write_pods(const Value& phase);
    void write(const std::string& key, const Value& value, std::uint64_t revision);

    Callback<void(dcs::WatchEvent)> on_event_;
    bool responds_ = true;
    std::uint64_t revision_ = 0;
    std::map<std::string, dcs::Entry> keys_;
    std::map<std::string, Pod> pods_;  ///< By member key.
    std::set<std::string> removed_;    ///< Members that get no key by a response.
};

/// The REST APIs and PostgreSQL ports of a conformance file.
class ScriptedMembers {
public:
    explicit ScriptedMembers(VirtualWorld& world) : world_(world) {}

    void apply(const Value& phase);
    /// Serves the member's REST API on this port too.
    void listen(VirtualPort& port, const std::string& member);

    static Origin api_of(const std::string& member) { return {false, {member, 8008}}; }
    static HostPort postgres_of(const std::string& member) { return {member, 5432}; }

    /// Its JSON object, or the word for a failure.
    const std::map<std::string, Value>& answers() const noexcept { return answers_; }
    std::string status_document(const std::string& member) const;
    std::string overview_document() const;
    /// "pg1 /patroni" for each request that has arrived.
    std::vector<std::string> requests;

private:
    void add_member(const std::string& member);
    void set_answer(const std::string& member, const Value& answer);
    void set_postgres(const std::string& member, bool accepts);
    void serve(const std::string& member, VirtualSocket& socket);

    VirtualWorld& world_;
    std::map<std::string, Value> answers_;
    std::set<std::string> without_key_;
    Value overview_;  ///< The leader in `GET /cluster`.
    Value config_ = Value::object();
};

}  // namespace patroni::testing
