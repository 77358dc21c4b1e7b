#include "dcs/kubernetes/joined_read.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "dcs/kubernetes/pod_status.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

using codec::ObjectFacts;

/// Connections of one client to the API server. A namespace has seven listings.
constexpr unsigned k_lanes = 7;
constexpr std::size_t k_max_questions = 7;
constexpr std::chrono::seconds k_details_interval{30};
/// The rest of the time is for the members.
constexpr std::chrono::seconds k_details_timeout{1};

/// One request. `use` returns why its response ends the read.
class ReadOne final : public ReadDialogue {
public:
    using Use = std::function<std::optional<Error>(const http_protocol::Response&)>;

    ReadOne(http_protocol::Request request, Use use)
        : request_(std::move(request)), use_(std::move(use)) {}

    http_protocol::Request start() override { return request_; }
    Step resume(const http_protocol::Response& response) override {
        auto error = use_(response);
        return error ? Step(Refusal{*std::move(error)}) : Step(Snapshot());
    }

private:
    http_protocol::Request request_;
    Use use_;
};

/// Facts are shared, so a change needs a copy.
ObjectFacts& own_facts(Entry& entry) {
    const auto copy = std::make_shared<ObjectFacts>(entry.object ? *entry.object : ObjectFacts());
    entry.object = copy;
    return *copy;
}

class ParallelReading : public std::enable_shared_from_this<ParallelReading> {
public:
    ParallelReading(transport::HttpClient& http, StoreAccess store, JoinedRead read,
                    transport::SteadyTime deadline, Callback<void(Result<Snapshot>)> done)
        : http_(http),
          store_(std::move(store)),
          read_(std::move(read)),
          deadline_(deadline),
          done_(std::move(done)) {}

    void start() { send(read_.start()); }
    void cancel() {
        is_cancelled_ = true;
        std::ranges::for_each(operations_, &Operation::cancel);
    }

private:
    void send(JoinedRead::Round round) {
        results_.assign(round.size(), Snapshot());
        pending_ = round.size();
        operations_.clear();
        if (read_.asks_for_details()) {
            deadline_ = std::min(deadline_, steady_now() + k_details_timeout);
        }
        for (std::size_t index = 0; index < round.size(); ++index) {
            store_.lane = static_cast<unsigned>(index % k_lanes);
            operations_.push_back(
                read_store(http_, store_, std::move(round[index]), deadline_,
                           [self = shared_from_this(), index](Result<Snapshot> result) {
                               self->on_result(index, std::move(result));
                           }));
        }
    }

    void on_result(std::size_t index, Result<Snapshot> result) {
        results_[index] = std::move(result);
        if (--pending_ > 0) {
            return;
        }
        if (is_cancelled_) {
            return done_(Error{.kind = ErrorKind::cancelled, .message = "cancelled"});
        }
        auto next = read_.resume(std::move(results_));
        if (auto* round = std::get_if<JoinedRead::Round>(&next)) {
            return send(std::move(*round));
        }
        auto* error = std::get_if<Error>(&next);
        error != nullptr ? done_(std::move(*error)) : done_(std::get<Snapshot>(std::move(next)));
    }

    transport::HttpClient& http_;
    StoreAccess store_;
    JoinedRead read_;
    transport::SteadyTime deadline_;
    Callback<void(Result<Snapshot>)> done_;
    std::vector<Result<Snapshot>> results_;
    std::size_t pending_ = 0;
    bool is_cancelled_ = false;
    std::vector<Operation> operations_;
};

}  // namespace

JoinedRead::JoinedRead(std::string prefix, const Access& access,
                       std::shared_ptr<RecentDetails> details)
    : prefix_(std::move(prefix)),
      access_(access),
      details_(std::move(details)),
      objects_(parse_key(prefix_), access) {}

JoinedRead::Round JoinedRead::start() {
    const KeyPath path = parse_key(prefix_);
    const auto found = access_.found_for(path.name_space, path.scope);
    return list([&](const Part& part) {
        return !found || part.listing.access.layout().scope_label == found->layout().scope_label;
    });
}

JoinedRead::Round JoinedRead::list(const std::function<bool(const Part&)>& is_wanted,
                                   std::uint64_t moment) {
    Round round;
    for (Part& part : objects_.parts()) {
        if (is_wanted(part)) {
            pending_.push_back(&part);
            round.push_back(std::make_unique<ReadObjects>(prefix_, part.listing, nullptr, moment));
        }
    }
    return round;
}

JoinedRead::Next JoinedRead::resume(std::vector<Result<Snapshot>> results) {
    const auto parts = std::exchange(pending_, {});
    for (std::size_t index = 0; index < results.size(); ++index) {
        Result<Snapshot>& result = results[index];
        if (parts.empty()) {
            // The keys are useful without details, but not without the check of the node.
            const bool is_node = questions_ == 0;
            if (!result && (is_node || result.error().kind == ErrorKind::cancelled)) {
                return std::move(result).error();
            }
            continue;
        }
        if (!result && result.error().http_status != 403) {
            return std::move(result).error();
        }
        Part& part = *parts[index];
        part.forbidden = result ? std::nullopt : std::optional(result.error());
        Snapshot& head = heads_[&part] = result ? *std::move(result) : Snapshot();
        part.entries.clear();
        for (Entry& entry : std::exchange(head.entries, {})) {
            std::string key = entry.key;
            part.entries.emplace(std::move(key), std::move(entry));
        }
    }
    return parts.empty() ? Next(std::move(snapshot_)) : after_listing();
}

JoinedRead::Next JoinedRead::after_listing() {
    Round round =
        list([&](const Part& part) { return !heads_.contains(&part) && objects_.is_needed(part); });
    if (!round.empty()) {
        return round;
    }
    if (auto refusal = objects_.refusal()) {
        return *std::move(refusal);
    }
    if (!std::exchange(is_at_one_moment_, true)) {
        for (const auto& [part, head] : heads_) {
            if (head.revision > 0 &&
                (snapshot_.revision == 0 || head.revision < snapshot_.revision)) {
                snapshot_ = {.revision = head.revision,
                             .endpoint = head.endpoint,
                             .certificate = head.certificate};
            }
        }
        const auto is_newer = [&](const auto& entry) {
            return entry.second.revision > snapshot_.revision;
        };
        round = list([&](const Part& part) { return std::ranges::any_of(part.entries, is_newer); },
                     snapshot_.revision);
    }
    if (round.empty()) {
        join();
        round = ask_for_details();
    }
    return round.empty() ? Next(std::move(snapshot_)) : Next(std::move(round));
}

void JoinedRead::join() {
    for (const std::string& path : objects_.paths()) {
        const Part* state = objects_.state_of(path);
        for (Entry& key : objects_.keys_of(path)) {
            if (key.key == path + "leader" && state->entries.at(key.key).object) {
                own_facts(key).lock_renewed_at = state->entries.at(key.key).object->lock_renewed_at;
            }
            snapshot_.entries.push_back(std::move(key));
        }
        snapshot_.objects[path] =
            state != nullptr ? heads_[state].objects[path] : std::vector<std::string>();
    }
    std::ranges::sort(snapshot_.entries, {}, &Entry::key);
    for (const Part& part : objects_.parts()) {
        if (part.forbidden && part.listing.access.layout().has_state) {
            snapshot_.forbidden =
                part.listing.access.describe("list", Kind::state, part.listing.name_space);
        }
    }
}

JoinedRead::Round JoinedRead::ask_for_details() {
    Round round;
    if (auto node = access_.node_request()) {
        if (std::ranges::none_of(snapshot_.entries,
                                 [](const Entry& key) { return key.object && key.object->pod; })) {
            round.push_back(std::make_unique<ReadOne>(
                *std::move(node), std::bind_front(&Access::node_error, access_)));
        }
        return round;
    }
    if (const auto now = steady_now(); now > details_->since + k_details_interval) {
        *details_ = {.since = now};
    }
    for (Entry& entry : snapshot_.entries) {
        if (entry.object && entry.object->pod) {
            explain_pod(entry, round);
        } else if (entry.object && entry.object->service_addresses) {
            explain_service(entry, round);
        }
    }
    return round;
}

void JoinedRead::ask(http_protocol::Request request, std::function<void(const Value&)> use,
                     Round& round) {
    if (questions_++ >= k_max_questions) {
        return;
    }
    request.headers.front().second = "application/json";
    ReadOne::Use on_response = [details = details_, target = request.target,
                                use = std::move(use)](const http_protocol::Response& response) {
        details->responses.insert_or_assign(target, response);
        if (const auto document = codec::parse_json(response.body);
            document && response.status == 200) {
            use(*document);
        }
        return std::nullopt;
    };
    if (const auto known = details_->responses.find(request.target);
        known != details_->responses.end()) {
        on_response(http_protocol::Response(known->second));
    } else {
        details_->responses[request.target] = {};  // Without a response, it is not repeated either.
        round.push_back(std::make_unique<ReadOne>(std::move(request), std::move(on_response)));
    }
}

void JoinedRead::explain_pod(Entry& member, Round& round) {
    if (!needs_events(*member.object->pod)) {
        return;
    }
    const KeyPath key = parse_key(member.key);
    const std::string fields = "type=Warning,involvedObject.uid=" + member.object->uid;
    ask(
        access_.request("GET",
                        access_.path_of(key.name_space, "events") +
                            "?fieldSelector=" + percent_encode_query(fields),
                        Access::Form::list),
        [&member](const Value& events) { own_facts(member).pod->detail = latest_event(events); },
        round);
}

void JoinedRead::explain_service(Entry& leader, Round& round) {
    const std::string path = cluster_path(leader.key);
    const std::string member = path + "members/" + leader.value;
    const auto found = std::ranges::lower_bound(snapshot_.entries, member, {}, &Entry::key);
    const Access& access = objects_.state_of(path)->listing.access;
    if (access.layout().uses_endpoints || found == snapshot_.entries.end() ||
        found->key != member ||
        std::ranges::count(*leader.object->service_addresses, found->object->pod->ip) > 0) {
        return;
    }
    const KeyPath key = parse_key(path);
    const std::string name = key.scope + (key.group ? "-" + std::to_string(*key.group) : "");
    ask(
        access.request("GET", access.path_of(key.name_space, "services", name),
                       Access::Form::single),
        [&leader, pod = found->object](const Value& service) {
            const Value selector =
                codec::object_field(codec::object_field(service, "spec"), "selector");
            if (selector.is_null()) {
                return;
            }
            auto& missing = own_facts(leader).missing_labels.emplace();
            for (const auto& [label, value] : *selector.if_object()) {
                const std::string wanted = codec::text_field(selector, label);
                if (const auto own = pod->labels.find(label);
                    own == pod->labels.end() || own->second != wanted) {
                    missing.push_back(label + "=" + wanted);
                }
            }
        },
        round);
}

Operation read_joined(transport::HttpClient& http, StoreAccess store, JoinedRead read,
                      transport::SteadyTime deadline, Callback<void(Result<Snapshot>)> done) {
    const auto reading = std::make_shared<ParallelReading>(http, std::move(store), std::move(read),
                                                           deadline, std::move(done));
    reading->start();
    return operation_of(reading);
}

}  // namespace patroni::dcs::kubernetes
