#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/kubernetes/kubernetes_dialogues.hpp"
#include "dcs/kubernetes/object_table.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

constexpr int k_page_size = 500;
/// The clocks of the leader and the API server may differ by this.
constexpr std::chrono::seconds k_skew{5};

bool has_expired(const Lease& lease, const std::optional<WallTime>& now) {
    return lease.renewed && now && *now - *lease.renewed > lease.ttl + k_skew;
}

}  // namespace

std::vector<std::string> each_namespace(std::string_view text) {
    std::vector<std::string> all;
    for (const std::string_view item : patroni::split(text, ',')) {
        const std::string_view name = trim(item);
        if (name == "*") {
            return {""};
        }
        if (!name.empty() && std::ranges::count(all, name) == 0) {
            all.emplace_back(name);
        }
    }
    return all.empty() ? std::vector{std::string(text)} : all;
}

std::vector<Listing> listings_of(const KeyPath& path, const Access& access) {
    std::vector<Listing> all;
    for (const std::string& name_space : each_namespace(path.name_space)) {
        if (!path.scope.empty()) {
            for (const Kind kind : {Kind::state, Kind::pods}) {
                all.push_back({access.for_cluster(name_space, path.scope), kind, name_space});
            }
            continue;
        }
        std::vector<Listing> pods;
        for (const Access& each : access.each()) {
            all.push_back({each, Kind::state, name_space});
            const auto has_same_pods = [&](const Listing& other) {
                return other.access.selector("", std::nullopt) == each.selector("", std::nullopt);
            };
            if (std::ranges::none_of(pods, has_same_pods)) {
                pods.push_back({each, Kind::pods, name_space});
            }
        }
        std::ranges::move(pods, std::back_inserter(all));
    }
    return all;
}

void join(std::vector<Entry>& entries) {
    std::ranges::stable_sort(entries, {}, &Entry::key);
    const auto duplicates = std::ranges::unique(entries, {}, &Entry::key);
    entries.erase(duplicates.begin(), duplicates.end());
}

ReadClusters::ReadClusters(std::string prefix, const Access& access)
    : prefix_(std::move(prefix)), listings_(listings_of(parse_key(prefix_), access)) {}

protocol::Request ReadClusters::start() {
    index_ = 0;
    refused_.reset();
    has_state_ = has_pods_ = false;
    snapshot_ = {};
    return begin();
}

protocol::Request ReadClusters::begin() {
    reading_ =
        std::make_unique<ReadObjects>(prefix_, listings_[index_], nullptr, snapshot_.revision);
    return reading_->start();
}

Step ReadClusters::resume(const protocol::Response& response) {
    if (index_ == listings_.size()) {
        auto error = listings_.front().access.node_error(response);
        return error ? Step(Refusal{*std::move(error)}) : Step(std::move(snapshot_));
    }
    Step step = reading_->resume(response);
    const bool is_state = listings_[index_].kind == Kind::state;
    if (auto* refusal = std::get_if<Refusal>(&step)) {
        if (!is_state || refusal->error.http_status != 403) {
            return step;
        }
        if (!refused_) {
            refused_ = std::move(*refusal);
        }
    } else if (auto* found = std::get_if<Snapshot>(&step)) {
        (is_state ? has_state_ : has_pods_) |= !found->entries.empty();
        std::ranges::move(found->entries, std::back_inserter(snapshot_.entries));
        snapshot_.objects.merge(found->objects);
        if (!found->forbidden.empty()) {
            snapshot_.forbidden = std::move(found->forbidden);
        }
        snapshot_.revision = snapshot_.revision == 0 ? found->revision : snapshot_.revision;
    } else {
        return step;
    }
    ++index_;
    if (is_state && listings_[index_].kind == Kind::pods) {
        const auto refused = std::exchange(refused_, std::nullopt);
        if (!std::exchange(has_state_, false) && refused) {
            return *refused;
        }
    }
    return index_ < listings_.size() ? Step(begin()) : finish();
}

Step ReadClusters::finish() {
    join(snapshot_.entries);
    if (auto node = listings_.front().access.node_request(); node && !has_pods_) {
        return *std::move(node);
    }
    return std::move(snapshot_);
}

ReadObjects::ReadObjects(std::string prefix, Listing listing, std::shared_ptr<LeaderClock> clock,
                         std::uint64_t moment)
    : prefix_(std::move(prefix)),
      path_(parse_key(prefix_)),
      access_(std::move(listing.access)),
      kind_(listing.kind),
      clock_(std::move(clock)),
      moment_(moment) {
    if (!listing.name_space.empty()) {
        path_.name_space = std::move(listing.name_space);
    }
    access_.layouts().begin();
}

protocol::Request ReadObjects::start() {
    continue_.clear();
    snapshot_ = {.forbidden = std::move(snapshot_.forbidden)};
    objects_ = {};
    return next_page();
}

protocol::Request ReadObjects::next_page() {
    std::string query =
        access_.selector(path_.scope, path_.group, kind_) + "&limit=" + std::to_string(k_page_size);
    if (!continue_.empty()) {
        query += "&continue=" + percent_encode_query(continue_);
    } else if (moment_ > 0 && !is_expired_) {
        query += "&resourceVersion=" + std::to_string(moment_) + "&resourceVersionMatch=Exact";
    }
    return access_.read(kind_, access_.path(path_.name_space, kind_) + query, Access::Form::list);
}

Step ReadObjects::resume(const protocol::Response& response) {
    if (response.status == 200) {
        return on_list(response);
    }
    // Without the requested revision, the current one is read.
    if (response.status == 410 && !std::exchange(is_expired_, true)) {
        return start();
    }
    Refusal refusal = access_.explain(response, "list", kind_, path_.name_space);
    if (response.status == 403 && kind_ == Kind::state) {
        if (!refused_) {
            refused_ = std::move(refusal);
            snapshot_.forbidden = access_.describe("list", kind_, path_.name_space);
        }
        if (auto other = try_layout()) {
            return *std::move(other);
        }
        return has_listed_ ? finish() : Step(*std::move(refused_));
    }
    return refusal;
}

std::optional<Step> ReadObjects::try_layout() {
    if (!snapshot_.entries.empty()) {
        access_.layouts().keep();
        return std::nullopt;
    }
    if (access_.layouts().try_next()) {
        return start();
    }
    // With permission for one kind of objects, there is no cluster of that kind.
    return refused_ && !has_listed_ ? std::optional<Step>(*std::move(refused_)) : std::nullopt;
}

Step ReadObjects::on_list(const protocol::Response& response) {
    const auto document = codec::parse_json(response.body);
    const Value metadata = document ? codec::object_field(*document, "metadata") : Value();
    if (metadata.is_null() || codec::text_field(*document, "kind") == "Status") {
        return Refusal{
            answered_error(ErrorKind::decode, response, "not a Kubernetes list", response.body),
            true};
    }
    const auto now = date_of(response);
    for (const Value& object : ObjectTable().objects_in(*document)) {
        add_object(object, now);
    }
    snapshot_.revision = std::max(snapshot_.revision, revision_of(*document));
    continue_ = codec::text_field(metadata, "continue");
    if (!continue_.empty()) {
        return next_page();
    }
    if (kind_ == Kind::state) {
        has_listed_ = true;
        if (auto other = try_layout()) {
            return *std::move(other);
        }
    }
    return finish();
}

void ReadObjects::add_object(const Value& object, const std::optional<WallTime>& now) {
    const auto lease = lease_of(object, access_);
    if (lease && clock_) {
        clock_->on_lease(*lease, std::chrono::steady_clock::now());
    }
    ObjectKeys keys = keys_of(object, kind_, access_);
    snapshot_.objects[keys.path];
    if (kind_ == Kind::state) {
        objects_.add(object, keys, access_);
    }
    for (Entry& entry : keys.entries) {
        const bool is_dead = lease && entry.key == lease->key && has_expired(*lease, now);
        if (entry.key.starts_with(prefix_) && !is_dead) {
            snapshot_.entries.push_back(std::move(entry));
        }
    }
}

Step ReadObjects::finish() {
    for (const auto& [path, objects] : objects_.finish()) {
        for (const auto& object : objects) {
            snapshot_.objects[path].push_back(object.shown);
        }
    }
    std::ranges::sort(snapshot_.entries, {}, &Entry::key);
    return std::move(snapshot_);
}

}  // namespace patroni::dcs::kubernetes
