// With both APIs of etcd.
#include "support/failure_of.hpp"

#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <optional>

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;
using EventKind = StoreEvent::Kind;
using ::testing::ElementsAre;

class WatchOfBothApis : public ::testing::TestWithParam<SimulatedStore> {
protected:
    WatchOfBothApis() { sim.add_cluster({.scope = "demo", .store = GetParam()}); }

    Seeds seeds() const {
        return GetParam() == SimulatedStore::etcd3 ? Seeds::etcd3(sim.etcd().text()).value()
                                                   : Seeds::etcd2(sim.etcd().text()).value();
    }
    /// Watches until `done` returns true, for at most ten seconds.
    template <class Done>
    std::vector<StoreEvent> watch_until(WatchOptions options, Done done) {
        Runtime runtime;
        Store store(runtime, seeds());
        std::vector<StoreEvent> events;
        auto watch = store.start_watch("demo", options, [&](const StoreEvent& event) {
            events.push_back(event);
            if (done(events)) {
                runtime.stop();
            }
        });
        runtime.run();
        return events;
    }
    void write(const std::string& key, const std::string& value) const {
        Store writer{seeds(), {.writable = true}};
        ASSERT_EQ(writer.write(StoreWrite::put(key, value)).kind, OutcomeKind::done);
    }

    Simulator sim;
};

TEST_P(WatchOfBothApis, SendsTheStateAndThenChanges) {
    bool written = false;
    const auto events = watch_until({}, [&](const std::vector<StoreEvent>& told) {
        if (told.back().kind == EventKind::current && !written) {
            written = true;
            write("/service/demo/mine", "1");
        }
        return !told.back().changes.empty() && told.back().changes[0].key == "/service/demo/mine";
    });
    ASSERT_GE(events.size(), 4U);
    EXPECT_EQ(events[0].kind, EventKind::connected);
    EXPECT_EQ(events[0].endpoint, "http://" + sim.etcd().text());
    EXPECT_EQ(events[1].kind, EventKind::cluster);
    EXPECT_EQ(events[1].scope, "demo");
    EXPECT_EQ(events[1].cluster->leader, "pg1");
    EXPECT_EQ(events[2].kind, EventKind::current);
    EXPECT_GT(events[2].revision, 0U);
    const auto& last = events.back();
    EXPECT_EQ(last.cluster->keys.at("mine").value, "1");
    EXPECT_EQ(last.cluster->keys.at("mine").revision, last.revision);
    EXPECT_EQ(last.changes[0].before, std::nullopt);
    EXPECT_EQ(last.changes[0].now->value, "1");
}

TEST_P(WatchOfBothApis, EndsAfterACancel) {
    Runtime runtime;
    Store store(runtime, seeds());
    std::vector<EventKind> kinds;
    Operation watch;
    watch = store.start_watch("demo", {}, [&](const StoreEvent& event) {
        kinds.push_back(event.kind);
        if (event.kind == EventKind::cluster) {
            watch.cancel();
        }
        if (event.kind == EventKind::ended) {
            EXPECT_EQ(event.error->kind, ErrorKind::cancelled);
            runtime.stop();
        }
    });
    runtime.run();
    EXPECT_THAT(kinds, ElementsAre(EventKind::connected, EventKind::cluster, EventKind::ended));
}

TEST_P(WatchOfBothApis, CanBeCancelledBeforeItStarts) {
    Runtime runtime;
    Store store(runtime, seeds());
    std::vector<EventKind> kinds;
    auto watch = store.start_watch("demo", {},
                                   [&](const StoreEvent& event) { kinds.push_back(event.kind); });
    watch.cancel();
    EXPECT_TRUE(kinds.empty()) << "not from within";
    runtime.run();
    EXPECT_THAT(kinds, ElementsAre(EventKind::ended));
}

TEST_P(WatchOfBothApis, CallbackMayDestroyTheStore) {
    for (const EventKind when : {EventKind::connected, EventKind::cluster, EventKind::current}) {
        Runtime runtime;
        auto store = std::make_unique<Store>(runtime, seeds());
        std::vector<EventKind> kinds;
        store->start_watch("demo", {}, [&](const StoreEvent& event) {
            kinds.push_back(event.kind);
            if (event.kind == when) {
                store.reset();
            }
        });
        runtime.run();  // Ends, because nothing is pending.
        EXPECT_EQ(kinds.back(), when);
    }
}

TEST_P(WatchOfBothApis, LosesNoEventWithItsConnection) {
    int count = 0;
    const auto events = watch_until({.raw = true}, [&](const std::vector<StoreEvent>& told) {
        const auto& last = told.back();
        const bool mine = !last.changes.empty() && last.changes.back().key == "/service/demo/n";
        if (last.kind == EventKind::current || (mine && count < 5)) {
            sim.cut_etcd_watches();
            write("/service/demo/n", std::to_string(++count));
        }
        return mine && last.changes.back().now->value == "5";
    });
    std::vector<std::string> values;
    for (const auto& event : events) {
        EXPECT_NE(event.kind, EventKind::gap);
        for (const auto& change : event.changes) {
            if (change.key == "/service/demo/n") {
                values.push_back(change.now->value);
            }
        }
    }
    EXPECT_THAT(values, ElementsAre("1", "2", "3", "4", "5"));
}

TEST_P(WatchOfBothApis, RejectsAnInvalidName) {
    Runtime runtime;
    Store store(runtime, seeds());
    Store own{seeds()};
    const auto refused = [](Store& one, std::string_view scope) {
        return failure_of([&] { one.start_watch(scope, {}, [](const StoreEvent&) {}); }).kind;
    };
    EXPECT_EQ(refused(store, "../other"), ErrorKind::config);
    EXPECT_EQ(refused(own, "demo"), ErrorKind::config) << "nobody runs its loop";
}

INSTANTIATE_TEST_SUITE_P(Store, WatchOfBothApis,
                         ::testing::Values(SimulatedStore::etcd3, SimulatedStore::etcd2),
                         [](const auto& suite) {
                             return suite.param == SimulatedStore::etcd3 ? "etcd3" : "etcd2";
                         });

}  // namespace
}  // namespace patroni::testing
