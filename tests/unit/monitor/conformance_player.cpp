#include "unit/monitor/conformance_player.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/cluster_decoder.hpp"
#include "codec/member_decoder.hpp"
#include "entry_points/runtime_impl.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::testing {
namespace {

std::string sorted_texts(const Value& list) {
    std::vector<std::string> texts;
    if (const auto* items = list.if_array()) {
        for (const Value& item : *items) {
            texts.push_back(cluster_settings::scalar_text(item));
        }
    }
    std::ranges::sort(texts);
    return joined(texts);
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
                static_cast<std::uint64_t>(cluster_settings::number_in(value, "B").value_or(0));
        } else if (key == "max_lag_seconds") {
            selector.max_lag_seconds = cluster_settings::number_in(value, "s");
        } else if (key == "or_primary") {
            selector.or_primary = value == "true";
        } else {
            selector.tags.emplace_back(key, value);
        }
    }
    return selector;
}

std::string route_of(const Topology& topology) {
    return topology.writable                                ? "open " + *topology.writable
           : routing::may_match_later(topology, Selector{}) ? "hold"
                                                            : "refuse";
}

Error error_of_word(const Value& failure) {
    if (is_word(failure, "refused")) {
        return {.kind = ErrorKind::connect_refused};
    }
    if (is_word(failure, "closed")) {
        return {.kind = ErrorKind::reset, .delivery = Delivery::may_have_been_sent};
    }
    if (is_word(failure, "error")) {
        return {.kind = ErrorKind::http_status,
                .message = "HTTP status 500",
                .http_status = 500,
                .delivery = Delivery::answered};
    }
    const bool is_accepted = !is_word(failure, "timeout");
    return {.kind = ErrorKind::timeout,
            .delivery = is_accepted ? Delivery::may_have_been_sent : Delivery::not_sent};
}

}  // namespace

ConformancePlayer::ConformancePlayer(std::uint32_t seed)
    : world_(seed), http_(impl_of(client_.runtime).context) {
    world_.set_wall(Timestamp::parse("2030-01-01T00:00:00Z")->time.value());
}

ConformancePlayer::~ConformancePlayer() {
    if (watcher_) {
        watcher_->stop();
    }
}

std::vector<std::string> ConformancePlayer::play(const Value& file) {
    const Value* phases = file.find("phases");
    if (phases == nullptr || phases->if_array() == nullptr || phases->if_array()->empty()) {
        return {"the file has no phases"};
    }
    start_client(file, phases->if_array()->front());
    for (const Phase& phase : *phases->if_array()) {
        play_phase(phase);
    }
    return std::move(failures_);
}

void ConformancePlayer::start_client(const Value& file, const Phase& first) {
    const Value* store = file.find("store");
    has_store_ = store == nullptr || !is_word(*store, "none");
    members_.apply(first);
    Seeds seeds;
    seeds.kind = has_store_ ? Seeds::Kind::etcd3 : Seeds::Kind::api;
    if (store != nullptr && is_word(*store, "kubernetes")) {
        seeds.kind = Seeds::Kind::kubernetes;
    }
    seeds.scope = "demo";
    for (const auto& [name, answer] : members_.answers()) {
        seeds.endpoints.push_back(ScriptedMembers::api_of(name));
    }
    routing::LiveCluster::Options options;
    options.rules.early_hold = file.find("early_hold") != nullptr;
    watcher_ = std::make_shared<ClusterWatcher>(http_, seeds, has_store_ ? &dcs_ : nullptr, nullptr,
                                                Known(), options);
    client_.run([this] {
        watcher_->start();
        watcher_->add(ClusterWatcher::Observer{
            [this](const TopologyEvent& event) { new_events_.push_back(event); }});
    });
}

void ConformancePlayer::play_phase(const Phase& phase) {
    const Value* at = phase.find("at");
    phase_ = at != nullptr ? cluster_settings::scalar_text(*at) : "(no time)";
    world_.run_until(time_of(at != nullptr ? *at : Value()));
    check_words(phase);
    client_.run([&] { change_world(phase); });
    world_.run_until(world_.now());
    topology_ = watcher_->topology("demo", std::nullopt);
    if (!topology_) {
        return compare("the cluster", "known", "unknown");
    }
    collect_events();
    if (const Value* expected = phase.find("expect")) {
        expect(*expected);
    }
    earlier_events_ = events_.size();
    for (const TopologyMember& member : topology_->members) {
        generations_[member.name] = member.generation;
    }
}

void ConformancePlayer::check_words(const Phase& phase) {
    static const std::set<std::string, std::less<>> k_known{
        "at",       "initialize", "store",    "lock",    "config",      "sync",
        "keys",     "switchover", "position", "answers", "connections", "sessions",
        "overview", "expect",     "why",      "history", "pods"};
    for (const auto& [name, value] : fields(&phase)) {
        if (!k_known.contains(name)) {
            failures_.push_back(phase_ + ": unknown word " + name);
        }
    }
}

void ConformancePlayer::change_world(const Phase& phase) {
    members_.apply(phase);
    if (const Value* expected = phase.find("expect")) {
        for (const auto& [selector, members] : fields(expected->find("select"))) {
            watcher_->add_interest("demo", requests::interest_of(parse_selector(selector)));
        }
    }
    if (has_store_) {
        dcs_.apply(phase);
    }
    for (const auto& [name, value] : fields(phase.find("connections"))) {
        const HostPort postgres = ScriptedMembers::postgres_of(name);
        if (is_word(value, "accepted")) {
            deliver({false, postgres}, requests::Query::connect, requests::Connected{});
        } else if (is_word(value, "refused")) {
            watcher_->report_refused({}, postgres, ErrorKind::connect_refused);
        }
    }
    for (const auto& [name, value] : fields(phase.find("sessions"))) {
        watcher_->report_lost_session({}, ScriptedMembers::postgres_of(name));
    }
    deliver_answers(phase);
}

/// The client has the responses of a phase immediately, as if it had just asked for them.
void ConformancePlayer::deliver_answers(const Phase& phase) {
    observe::Contacts& contacts = watcher_->dispatcher().contacts();
    for (const auto& [name, answer] : fields(phase.find("answers"))) {
        const Origin api = ScriptedMembers::api_of(name);
        const auto open_since = contacts.at(api).open_since;
        contacts.on_sent(api, steady_now());
        if (answer.if_object() != nullptr || is_word(answer, "stranger")) {
            contacts.on_result(
                api, {codec::decode_member_status(members_.status_document(name)), wall_now()},
                observe::LifeSign::none, steady_now());
        } else {
            const Error error = error_of_word(answer);
            contacts.on_result(api, {error, wall_now()}, observe::life_sign(error), steady_now());
        }
        if (open_since) {
            contacts.on_sent(api, *open_since);
        }
    }
    const auto sender = std::ranges::find_if(members_.answers(), [](const auto& member) {
        return member.second.if_object() != nullptr;
    });
    if (phase.find("overview") != nullptr && !has_store_ && sender != members_.answers().end()) {
        deliver(ScriptedMembers::api_of(sender->first), requests::Query::overview,
                codec::decode_cluster_overview(members_.overview_document()));
    }
    for (const auto& [name, answer] : fields(phase.find("answers"))) {
        deliver(ScriptedMembers::api_of(name), requests::Query::status, requests::NewContact{});
    }
}

void ConformancePlayer::deliver(const Origin& server, requests::Query query,
                                const requests::Answer& answer) {
    watcher_->on_answer({"demo", std::nullopt},
                        {.need = {.server = server, .query = query}, .sent_at = steady_now()},
                        answer);
}

void ConformancePlayer::collect_events() {
    const auto events = std::exchange(new_events_, {});
    if (on_phase) {
        on_phase(events, *topology_);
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
    const Topology& topology = *topology_;
    for (const auto& [name, value] : fields(&expected)) {
        if (name == "route") {
            compare(name, cluster_settings::scalar_text(value), route_of(topology));
        } else if (name == "generation") {
            for (const auto& [member, generation] : fields(&value)) {
                const auto* found = topology.find(member);
                compare("generation of " + member, cluster_settings::scalar_text(generation),
                        std::to_string(found != nullptr ? found->generation : 0));
            }
        } else if (name == "cut") {
            expect_cut(value);
        } else if (name == "events") {
            expect_events(value);
        } else if (name == "select") {
            expect_selections(value);
        } else if (name == "kind") {
            compare(name, cluster_settings::scalar_text(value),
                    std::string(to_string(topology.kind)));
        } else if (name == "ask") {
            const auto probe = watcher_->find_cluster({}).value()->live.probe();
            compare(name, cluster_settings::scalar_text(value), probe ? probe->member : "nobody");
        } else if (name == "why") {
            const std::string part = cluster_settings::scalar_text(value);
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
    for (const TopologyMember& member : topology_->members) {
        const auto before = generations_.find(member.name);
        if (before != generations_.end() && before->second < member.generation) {
            cut.push_back(member.name);
        }
    }
    compare("cut", sorted_texts(expected), joined(cut));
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
        from = std::find(from, kinds.end(), cluster_settings::scalar_text(event));
        if (from == kinds.end()) {
            return compare("events",
                           joined(*expected.if_array(), ", ", cluster_settings::scalar_text),
                           joined(kinds));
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
        for (const auto* member : routing::matching_members(*topology_, parse_selector(selector))) {
            matching.push_back(member->name);
        }
        compare("selection of " + selector, sorted_texts(members), joined(matching));
    }
}

}  // namespace patroni::testing
