#include "unit/topology/conformance_player.hpp"

#include "base/text.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/cluster_decoder.hpp"
#include "codec/json.hpp"
#include "codec/member_decoder.hpp"
#include "topology/selection.hpp"
#include "topology/status_report.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;

/// "42.1s", "100ms", "2min" or a number of seconds.
milliseconds time_of(const Value& value) {
    const std::string text = settings::scalar_text(value);
    const auto in_milliseconds = settings::number_in(text, "ms");
    const bool has_unit = !text.empty() && is_letter(text.back());
    return milliseconds(
        static_cast<std::int64_t>(in_milliseconds.value_or(0) * (has_unit ? 1 : 1000)));
}

std::uint64_t number_in(const Value* value) {
    const auto* number = value != nullptr ? value->if_int() : nullptr;
    return number != nullptr ? static_cast<std::uint64_t>(*number) : 0;
}

bool is_word(const Value& value, std::string_view word) {
    return value.if_string() != nullptr && *value.if_string() == word;
}

std::string joined_texts(const Value& list) {
    std::vector<std::string> texts;
    if (const auto* items = list.if_array()) {
        for (const Value& item : *items) {
            texts.push_back(settings::scalar_text(item));
        }
    }
    return joined(texts);
}

const Value::Object& fields(const Value* value) {
    static const Value::Object k_none;
    const auto* object = value != nullptr ? value->if_object() : nullptr;
    return object != nullptr ? *object : k_none;
}

/// The JSON of the file, completed by what every response has.
std::string status_document(const Value& response, const std::string& name, WallTime now) {
    Value full = Value::object({{"state", "running"}});
    for (const auto& [key, value] : fields(&response)) {
        full.set(key, value);
    }
    if (const Value* silence = response.find("dcs_silence")) {
        const auto seen = std::chrono::floor<std::chrono::seconds>(now - time_of(*silence));
        full.set("dcs_last_seen", std::int64_t{seen.time_since_epoch().count()});
    }
    full.set("patroni", Value::object({{"version", "4.1.4"}, {"scope", "demo"}, {"name", name}}));
    return codec::to_json(full);
}

/// A response to `GET /cluster`. `overview` has the leader and its timeline.
Value overview_document(const Value& overview, const std::map<std::string, Value>& members) {
    Value rows = Value::array();
    for (const auto& [name, response] : members) {
        const Value* leader = overview.find("leader");
        const bool is_leader = leader != nullptr && is_word(*leader, name);
        Value row = Value::object({{"name", name},
                                   {"role", is_leader ? "leader" : "replica"},
                                   {"state", "running"},
                                   {"host", name},
                                   {"port", 5432},
                                   {"api_url", "http://" + name + ":8008/patroni"}});
        if (const Value* timeline = overview.find("timeline"); is_leader && timeline != nullptr) {
            row.set("timeline", *timeline);
        }
        rows.push_back(std::move(row));
    }
    return Value::object({{"members", rows}, {"scope", "demo"}});
}

/// "replica max_lag=16MB zone=a or_primary=false"
Selector parse_selector(const std::string& text) {
    using Target = Selector::Target;
    Selector selector;
    for (const Target target : {Target::primary, Target::replica, Target::sync, Target::async,
                                Target::standby_leader, Target::any}) {
        if (text.starts_with(to_string(target))) {
            selector.target = target;
        }
    }
    const auto words = split(text, ' ');
    for (std::size_t i = 1; i < words.size(); ++i) {
        const auto equals = words[i].find('=');
        const auto key = words[i].substr(0, equals);
        const auto value = words[i].substr(equals + 1);
        if (key == "max_lag") {
            selector.max_lag_bytes =
                static_cast<std::uint64_t>(settings::number_in(value, "B").value_or(0));
        } else if (key == "or_primary") {
            selector.or_primary = value == "true";
        } else {
            selector.tags.emplace_back(key, value);
        }
    }
    return selector;
}

std::string route_of(const Topology& topology) {
    return topology.writable                                 ? "open " + *topology.writable
           : topology::may_match_later(topology, Selector{}) ? "hold"
                                                             : "refuse";
}

}  // namespace

std::vector<std::string> ConformancePlayer::play(const Value& file) {
    const Value* store = file.find("store");
    has_store_ = store == nullptr || !is_word(*store, "none");
    if (!has_store_) {
        cluster_.set_source(topology::RouteRules::Source::members, now_);
    }
    if (file.find("early_hold") != nullptr) {
        cluster_ = topology::LiveCluster("demo", std::nullopt,
                                         {.rules = {.early_hold = true}, .stops = {}});
    }
    const Value* phases = file.find("phases");
    if (phases == nullptr || phases->if_array() == nullptr || phases->if_array()->empty()) {
        return {"the file has no phases"};
    }
    cluster_.set_clock(wall_time(), now_);
    for (const Phase& phase : *phases->if_array()) {
        play_phase(phase);
    }
    return std::move(failures_);
}

WallTime ConformancePlayer::wall_time() const {
    return Timestamp::parse("2030-01-01T00:00:00Z")->time.value() +
           std::chrono::duration_cast<milliseconds>(now_ - start_);
}

void ConformancePlayer::play_phase(const Phase& phase) {
    const Value* at = phase.find("at");
    phase_ = at != nullptr ? settings::scalar_text(*at) : "(no time)";
    advance(start_ + time_of(at != nullptr ? *at : Value()));
    check_words(phase);
    change_world(phase);
    if (!cluster_.has_events()) {
        cluster_.start_events();
    }
    collect_events();
    if (const Value* expected = phase.find("expect")) {
        expect(*expected);
    }
    earlier_events_ = events_.size();
    for (const TopologyMember& member : cluster_.topology()->members) {
        generations_[member.name] = member.generation;
    }
}

void ConformancePlayer::check_words(const Phase& phase) {
    static const std::set<std::string, std::less<>> k_known{
        "at",          "initialize", "store",      "lock",     "config",
        "sync",        "keys",       "switchover", "position", "answers",
        "connections", "sessions",   "overview",   "expect",   "why"};
    for (const auto& [name, value] : fields(&phase)) {
        if (!k_known.contains(name)) {
            failures_.push_back(phase_ + ": unknown word " + name);
        }
    }
}

void ConformancePlayer::change_world(const Phase& phase) {
    if (const Value* store = phase.find("store")) {
        store_responds_ = !is_word(*store, "lost");
        if (is_word(*store, "gap")) {
            cluster_.on_watch_gap();
        }
        cluster_.set_source(store_responds_ ? topology::RouteRules::Source::store
                                            : topology::RouteRules::Source::store_lost,
                            now_);
    }
    write_keys(phase);
    for (const auto& [name, value] : fields(phase.find("answers"))) {
        responses_[name] = value;
        if (!keys_.contains("members/" + name) && !removed_.contains(name)) {
            write("members/" + name, Value::object({{"state", "running"}}), 0);
        }
    }
    if (const Value* overview = phase.find("overview")) {
        overview_ = *overview;
    }
    if (const Value* config = phase.find("config")) {
        config_ = *config;
    }
    if (has_store_ && store_responds_) {
        send_cluster();
    }
    for (const auto& [name, value] : fields(phase.find("connections"))) {
        cluster_.on_connect(
            name,
            is_word(value, "accepted") ? std::nullopt : std::optional(ErrorKind::connect_refused),
            now_, now_);
    }
    for (const auto& [name, value] : fields(phase.find("sessions"))) {
        cluster_.on_session_lost(name, now_);
    }
    if (!has_store_ || !store_responds_) {
        send_status();
    }
    for (const auto& [name, value] : fields(phase.find("answers"))) {
        respond(name);
    }
}

void ConformancePlayer::write_keys(const Phase& phase) {
    if (const Value* lock = phase.find("lock")) {
        const Value* holder = lock->find("holder");
        if (holder == nullptr) {
            keys_.erase("leader");
        } else {
            write("leader", *holder, number_in(lock->find("revision")));
        }
    }
    for (const char* name : {"config", "failover", "initialize"}) {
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

/// A `revision` of 0 means the next one.
void ConformancePlayer::write(const std::string& key, const Value& value, std::uint64_t revision) {
    revision_ = std::max(revision_ + 1, revision);
    Value stored = value;
    if (key.starts_with("members/") && stored.find("conn_url") == nullptr) {
        const std::string name = key.substr(key.find('/') + 1);
        stored.set("conn_url", "postgres://" + name + ":5432/postgres");
        stored.set("api_url", "http://" + name + ":8008/patroni");
    }
    const std::string* plain = stored.if_string();
    keys_[key] = {plain != nullptr ? *plain : codec::to_json(stored),
                  revision != 0 ? revision : revision_};
}

void ConformancePlayer::send_cluster() {
    if (keys_.empty()) {
        return cluster_.on_cluster_changed(nullptr, now_);
    }
    std::vector<codec::Entry> keys;
    for (const auto& [name, stored] : keys_) {
        keys.push_back({name, stored.text, stored.revision});
    }
    const Cluster cluster =
        codec::decode_cluster("demo", "/service/demo/", std::move(keys), codec::RawKeys::kept);
    cluster_.on_cluster_changed(&cluster, now_);
}

/// What a poll of all members returns.
void ConformancePlayer::send_status() {
    polled_at_ = now_;
    Discovery discovery;
    std::vector<topology::Observation> observations;
    for (const auto& [name, response] : responses_) {
        discovery.members.push_back({.name = name,
                                     .scope = "demo",
                                     .api = Origin{false, {name, 8008}},
                                     .postgres = HostPort{name, 5432},
                                     .registrator = {}});
        Result<MemberStatus> status = Error{.kind = ErrorKind::timeout};
        if (response.if_object() != nullptr) {
            status = codec::decode_member_status(status_document(response, name, wall_time()));
        }
        observations.push_back({std::move(status), wall_time()});
    }
    std::vector<topology::OverviewAnswer> overviews;
    if (!overview_.is_null()) {
        overviews.push_back({0, codec::decode_cluster_overview(
                                    codec::to_json(overview_document(overview_, responses_)))});
    }
    topology::LiveCluster::Overview last;
    if (!overviews.empty()) {
        last = {config_, now_};
        overviews.front().overview->config = config_;
    }
    const auto report = topology::assemble_report(discovery, observations, overviews);
    if (!report.clusters.empty()) {
        cluster_.on_status(report.clusters.front(), last, now_, now_);
    }
}

void ConformancePlayer::respond(const std::string& member) {
    const auto found = responses_.find(member);
    Result<MemberStatus> status = Error{.kind = ErrorKind::timeout};
    if (found != responses_.end() && found->second.if_object() != nullptr) {
        status = codec::decode_member_status(status_document(found->second, member, wall_time()));
    } else if (found != responses_.end() && is_word(found->second, "stranger")) {
        status = Error{.kind = ErrorKind::conflict, .message = "another member"};
    } else if (found != responses_.end() && is_word(found->second, "refused")) {
        status = Error{.kind = ErrorKind::connect_refused};
    } else if (found != responses_.end() && is_word(found->second, "silent")) {
        status = Error{.kind = ErrorKind::timeout, .delivery = Delivery::may_have_been_sent};
    }
    cluster_.on_probe(member, status, now_, now_);
    if (found != responses_.end() && is_word(found->second, "queue_full")) {
        cluster_.on_patroni_hung(member, now_);
    }
}

/// Advances the clock, with the probes, timers and polls of a Monitor.
void ConformancePlayer::advance(Time until) {
    while (true) {
        Time next = until;
        const auto probe = next_probe();
        const auto due = cluster_.due();
        const bool polls = cluster_.has_events() && (!has_store_ || !store_responds_);
        const Time poll = polled_at_ + milliseconds(2000);
        if (probe) {
            next = std::min(next, *probe);
        }
        if (due) {
            next = std::min(next, std::max(*due, now_));
        }
        if (polls) {
            next = std::min(next, std::max(poll, now_));
        }
        if (next >= until) {
            now_ = until;
            return cluster_.on_timer(now_);
        }
        now_ = next;
        if (polls && poll <= now_) {
            send_status();
        }
        if (probe && *probe <= now_) {
            probed_at_ = now_;
            ++attempts_;
            respond(probe_->member);
        }
        cluster_.on_timer(now_);
    }
}

std::optional<topology::LiveCluster::Time> ConformancePlayer::next_probe() {
    const auto probe = cluster_.probe();
    if (!probe) {
        probe_.reset();
        return std::nullopt;
    }
    if (!probe_ || probe_->member != probe->member || probe_->reason != probe->reason) {
        attempts_ = 0;
        probed_at_ = now_;
    }
    probe_ = probe;
    const Time usual =
        probed_at_ + std::max(milliseconds(1), probe_delay(probe->reason, attempts_, 0.5));
    return probe->due > probed_at_ ? std::min(usual, std::max(*probe->due, now_)) : usual;
}

void ConformancePlayer::collect_events() {
    const auto events = cluster_.take_events();
    if (on_phase) {
        on_phase(events, *cluster_.topology());
    }
    events_.insert(events_.end(), events.begin(), events.end());
}

void ConformancePlayer::compare(const std::string& what, const std::string& expected,
                                const std::string& found) {
    if (expected != found) {
        failures_.push_back("at " + phase_ + ": " + what + " is " + found + ", expected " +
                            expected);
    }
}

void ConformancePlayer::expect(const Value& expected) {
    const Topology& topology = *cluster_.topology();
    for (const auto& [name, value] : fields(&expected)) {
        if (name == "route") {
            compare(name, settings::scalar_text(value), route_of(topology));
        } else if (name == "generation") {
            for (const auto& [member, generation] : fields(&value)) {
                const auto* found = topology.find(member);
                compare("generation of " + member, settings::scalar_text(generation),
                        std::to_string(found != nullptr ? found->generation : 0));
            }
        } else if (name == "cut") {
            expect_cut(value);
        } else if (name == "events") {
            expect_events(value);
        } else if (name == "select") {
            expect_selections(value);
        } else if (name == "kind") {
            compare(name, settings::scalar_text(value), std::string(to_string(topology.kind)));
        } else if (name == "ask") {
            const auto probe = cluster_.probe();
            compare(name, settings::scalar_text(value), probe ? probe->member : "nobody");
        } else if (name == "why") {
            const std::string part = settings::scalar_text(value);
            if (topology.why_not_writable.find(part) == std::string::npos) {
                compare(name, part, "'" + topology.why_not_writable + "'");
            }
        } else {
            failures_.push_back("at " + phase_ + ": unknown expectation " + name);
        }
    }
}

void ConformancePlayer::expect_cut(const Value& expected) {
    std::vector<std::string> cut;
    for (const TopologyMember& member : cluster_.topology()->members) {
        const auto before = generations_.find(member.name);
        if (before != generations_.end() && before->second < member.generation) {
            cut.push_back(member.name);
        }
    }
    compare("cut", joined_texts(expected), joined(cut));
}

void ConformancePlayer::expect_events(const Value& expected) {
    std::vector<std::string> kinds;
    if (expected.if_array()->empty()) {
        events_.erase(events_.begin(),
                      events_.begin() + static_cast<std::ptrdiff_t>(earlier_events_));
    }
    for (const TopologyEvent& event : std::exchange(events_, {})) {
        kinds.emplace_back(to_string(event.kind));
    }
    auto from = kinds.begin();
    for (const Value& event : *expected.if_array()) {
        from = std::find(from, kinds.end(), settings::scalar_text(event));
        if (from == kinds.end()) {
            return compare("events", joined_texts(expected), joined(kinds));
        }
        ++from;
    }
    if (expected.if_array()->empty()) {
        compare("events", "", joined(kinds));
    }
}

void ConformancePlayer::expect_selections(const Value& expected) {
    for (const auto& [selector, members] : fields(&expected)) {
        std::vector<std::string> matching;
        for (const auto* member :
             topology::matching_members(*cluster_.topology(), parse_selector(selector))) {
            matching.push_back(member->name);
        }
        compare("selection of " + selector, joined_texts(members), joined(matching));
    }
}

}  // namespace patroni::testing
