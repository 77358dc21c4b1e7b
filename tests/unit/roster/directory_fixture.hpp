#pragma once

#include "support/test_with_folder.hpp"
#include "unit/patctl/command_line.hpp"

#include <patroni/client.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

namespace patroni::testing {

/// The clusters "a" and "b" under one key. Each member is on a host of its own, which has its name.
/// The temporary directory is the cache of patctl.
class TwoClustersUnderOneKey : public TestWithFolder {
protected:
    static constexpr std::chrono::seconds k_limit{60};

    TwoClustersUnderOneKey() {
        around_.variables["XDG_CACHE_HOME"] = root_;
        sim_.add_cluster({.scope = "a", .members = {"a1", "a2", "a3"}});
        sim_.add_cluster({.scope = "b", .members = {"b1", "b2"}});
        for (const char* member : {"a1", "a2", "a3", "b1", "b2"}) {
            list(member);
        }
    }

    void put(const std::string& id, const Simulator& owner, const std::string& member) {
        sim_.put(SimulatedStore::etcd2, "/pg-8008/" + id + ":8008", owner.api(member).text());
        sim_.put(SimulatedStore::etcd2, "/pg-5432/" + id + ":5432", owner.postgres(member).text());
    }
    void list(const std::string& member, const std::string& container = "patroni") {
        put(member + ":" + container, sim_, member);
    }
    void unlist(const std::string& member) {
        sim_.remove(SimulatedStore::etcd2, "/pg-8008/" + member + ":patroni:8008");
        sim_.remove(SimulatedStore::etcd2, "/pg-5432/" + member + ":patroni:5432");
    }
    /// Starts another cluster with the scope "a" and the same names of members.
    void add_twin() {
        twin_.add_cluster({.scope = "a", .members = {"a1", "a2"}, .system_identifier = "9"});
        put("twin1:patroni", twin_, "a1");
        put("twin2:patroni", twin_, "a2");
    }
    Seeds seeds(const std::string& scope = "") const {
        Seeds source = Seeds::registrator(url_).value();
        source.scope = scope;
        return source;
    }
    Printed run(std::vector<std::string> words) const {
        words.insert(words.begin() + 1, {"--registrator", url_, "--timeout=60"});
        return patctl(words, around_);
    }

    Simulator sim_;
    Simulator twin_;
    std::string url_ = "etcd://" + sim_.etcd().text() + "/pg-8008";
    Surroundings around_;
};

}  // namespace patroni::testing
