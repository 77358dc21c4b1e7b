#include "dcs/http_backend.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/random_engine.hpp"
#include "dcs/store_reader.hpp"
#include "dcs/store_writer.hpp"
#include "dcs/watch_runner.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs {

HttpBackend::HttpBackend(transport::HttpClient& http, const Seeds& seeds,
                         std::unique_ptr<Dialogues> dialogues)
    : http_(http), dialogues_(std::move(dialogues)), access_(access_of(http, seeds)) {
    if (!dialogues_->has_store_id()) {
        return;
    }
    access_.identity = std::make_shared<StoreIdentity>();
    if (!access_.search && !seeds.etcd_options.uses_proxies) {
        access_.nodes = std::make_shared<StoreNodes>(seeds.endpoints);
    }
}

// Reads and writes end on their own; while_alive() drops their callbacks.
HttpBackend::~HttpBackend() {
    for (const auto& watch : watches_) {
        if (const auto alive = watch.lock()) {
            alive->drop();
        }
    }
}

template <class T>
Callback<void(T)> HttpBackend::while_alive(Callback<void(T)> done) const {
    return [alive = std::weak_ptr(alive_), done = std::move(done)](T value) mutable {
        if (!alive.expired()) {
            done(std::move(value));
        }
    };
}

Operation HttpBackend::read(StoreAccess access, std::unique_ptr<ReadDialogue> dialogue,
                            transport::SteadyTime deadline, Callback<void(Result<Snapshot>)> done) {
    auto on_read = [this, done = std::move(done)](Result<Snapshot> snapshot) mutable {
        serving_endpoint_ = snapshot ? snapshot->endpoint : "";
        done(std::move(snapshot));
    };
    return read_store(http_, std::move(access), std::move(dialogue), deadline,
                      while_alive<Result<Snapshot>>(std::move(on_read)));
}

StoreAccess HttpBackend::serving_access() const {
    StoreAccess all = access_;
    if (all.endpoints.empty() && all.search) {
        all.endpoints = all.search->known();
    }
    if (all.nodes) {
        all.nodes->add_to(all.endpoints);
    }
    for (std::size_t index = 0; index < all.endpoints.size(); ++index) {
        if (all.endpoints[index].text() == serving_endpoint_) {
            StoreAccess one = all.only(index);
            one.search = nullptr;  // Its failure says nothing about the other endpoints.
            return one;
        }
    }
    return access_;
}

Operation HttpBackend::start_read(std::string prefix, transport::SteadyTime deadline,
                                  Callback<void(Result<Snapshot>)> done) {
    return read(access_, dialogues_->read(prefix), deadline, std::move(done));
}

Operation HttpBackend::start_read_alarm(transport::SteadyTime deadline,
                                        Callback<void(Result<StoreAlarm>)> done) {
    return read(serving_access(), dialogues_->alarm(), deadline,
                [done = std::move(done)](Result<Snapshot> snapshot) mutable {
                    snapshot ? done(snapshot->alarm) : done(std::move(snapshot).error());
                });
}

void HttpBackend::find_nodes() {
    constexpr std::chrono::minutes k_interval{5};
    constexpr std::chrono::seconds k_limit{5};
    const auto now = steady_now();
    auto dialogue = access_.nodes ? dialogues_->nodes() : nullptr;
    if (!dialogue || (nodes_requested_at_ && now - *nodes_requested_at_ < k_interval)) {
        return;
    }
    nodes_requested_at_ = now;
    read_store(http_, access_, std::move(dialogue), now + k_limit,
               while_alive<Result<Snapshot>>([this](Result<Snapshot> snapshot) {
                   if (snapshot) {
                       access_.nodes->set(snapshot->nodes);
                   }
               }));
}

void HttpBackend::choose_random_endpoint() {
    std::ranges::shuffle(access_.endpoints, random_engine());
}

KnownStore HttpBackend::known() const {
    return access_.nodes ? KnownStore{access_.identity->id(), access_.nodes->all()} : KnownStore();
}

void HttpBackend::set_known(const KnownStore& store) {
    if (!access_.nodes || store.id.empty()) {
        return;
    }
    // A node may belong to another DCS by now, and must report this id. A configured endpoint may
    // report a new one.
    for (const Origin& configured : access_.endpoints) {
        access_.identity->is_foreign(configured.text(), store.id);
    }
    access_.nodes->set(store.nodes);
}

Operation HttpBackend::start_read_pages(std::string prefix, transport::SteadyTime deadline,
                                        Callback<void(Page)> page,
                                        Callback<void(Result<std::uint64_t>)> done) {
    auto ended = [this, done = std::move(done)](Result<Snapshot> head) mutable {
        serving_endpoint_ = head ? head->endpoint : "";
        head ? done(head->revision) : done(std::move(head).error());
    };
    return read_store_pages(http_, access_, dialogues_->read(prefix), deadline,
                            while_alive(std::move(page)),
                            while_alive<Result<Snapshot>>(std::move(ended)));
}

Operation HttpBackend::start_write(StoreWrite write, transport::SteadyTime deadline,
                                   Callback<void(Result<StoreOutcome>)> done) {
    return write_store(http_, access_, dialogues_, std::move(write), deadline,
                       while_alive(std::move(done)));
}

Operation HttpBackend::start_watch(WatchRequest request, Callback<void(WatchEvent)> on_event) {
    std::erase_if(watches_, [](const auto& watch) { return watch.expired(); });
    auto with_nodes = [this, on_event = std::move(on_event)](WatchEvent event) mutable {
        if (std::holds_alternative<WatchConnected>(event)) {
            find_nodes();
        }
        on_event(std::move(event));
    };
    // The WatchDialogue checks the identity itself, because it must react to a change.
    StoreAccess access = access_;
    access.identity = nullptr;
    auto runner = std::make_shared<WatchRunner>(http_, std::move(access),
                                                dialogues_->watch(request, access_.identity),
                                                request.silence, std::move(with_nodes));
    watches_.push_back(runner);
    runner->start();
    return operation_of(runner);
}

}  // namespace patroni::dcs
