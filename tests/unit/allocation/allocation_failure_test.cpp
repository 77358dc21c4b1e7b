// Makes the n-th allocation of a call fail, for every n. A blocking call may throw std::bad_alloc.
// The client can be destroyed afterwards, and LeakSanitizer finds no leak.
#include "support/descriptors.hpp"

#include <patroni/client.hpp>
#include <patroni/member.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <new>
#include <string>
#include <unistd.h>
#include <utility>

namespace {

/// Allocations of this thread until one fails; negative: none fails. The simulator's thread is not
/// affected.
thread_local long t_allocations_left = -1;

void* allocate(std::size_t size, std::size_t alignment = 0) {
    if (t_allocations_left == 0) {
        t_allocations_left = -1;  // Only one allocation fails: error handling may allocate.
        throw std::bad_alloc();
    }
    if (t_allocations_left > 0) {
        --t_allocations_left;
    }
    const std::size_t some = size == 0 ? 1 : size;
    void* memory = alignment == 0 ? std::malloc(some)
                                  : std::aligned_alloc(
                                        alignment, (some + alignment - 1) / alignment * alignment);
    if (memory == nullptr) {
        throw std::bad_alloc();
    }
    return memory;
}

}  // namespace

void* operator new(std::size_t size) {
    return allocate(size);
}
void* operator new(std::size_t size, std::align_val_t alignment) {
    return allocate(size, static_cast<std::size_t>(alignment));
}
void* operator new(std::size_t size, const std::nothrow_t&) noexcept {
    try {
        return allocate(size);
    } catch (const std::bad_alloc&) {
        return nullptr;  // The caller continues without the memory.
    }
}
void operator delete(void* memory) noexcept {
    std::free(memory);
}
void operator delete(void* memory, std::size_t) noexcept {
    std::free(memory);
}
void operator delete(void* memory, std::align_val_t) noexcept {
    std::free(memory);
}
void operator delete(void* memory, std::size_t, std::align_val_t) noexcept {
    std::free(memory);
}

namespace patroni::testing {
namespace {

using std::chrono::milliseconds;

/// Runs the call with the n-th allocation failing. Returns false if the call makes fewer
/// allocations.
template <class Call>
bool fails_at(long n, Call call) {
    bool thrown = false;
    t_allocations_left = n;
    try {
        call();
    } catch (const std::bad_alloc&) {
        thrown = true;
    } catch (const Failure&) {
        thrown = false;  // The library converted it to an Error.
    }
    const bool was_reached = t_allocations_left == -1;
    t_allocations_left = -1;
    EXPECT_TRUE(!thrown || was_reached);
    return was_reached;
}

class AllocationFailure : public ::testing::TestWithParam<bool> {
protected:
    AllocationFailure()
        : ca_file_(::testing::TempDir() + "allocation-ca-" + std::to_string(::getpid())) {
        std::ofstream(ca_file_) << sim_.ca_certificate();
        if (with_tls()) {
            tls_.ca_file = ca_file_;
        }
    }
    ~AllocationFailure() override { std::filesystem::remove(ca_file_); }

    static bool with_tls() { return GetParam(); }
    void add_cluster(SimulatedStore store) {
        sim_.add_cluster({.scope = "batman", .members = {"pg1"}, .store = store});
        if (with_tls()) {
            sim_.tls_etcd(SimulatedTls::valid);
        }
    }
    /// Not for sources that list the member with an http URL.
    Origin member() {
        sim_.tls("pg1", with_tls() ? SimulatedTls::valid : SimulatedTls::off);
        return {with_tls(), sim_.api("pg1")};
    }
    Seeds members() {
        Seeds seeds;
        seeds.endpoints = {member()};
        return seeds;
    }
    Seeds of_store(Seeds::Kind kind) {
        Seeds seeds;
        seeds.kind = kind;
        seeds.scope = "batman";
        seeds.endpoints = {{with_tls(), sim_.etcd()}};
        seeds.tls = tls_;
        return seeds;
    }
    ClientOptions options() const {
        ClientOptions options;
        options.member_tls = tls_;
        return options;
    }
    void wait_for_the_end() {
        while (sim_.traffic("pg1").open + sim_.etcd_traffic().open != 0) {
        }
    }

    /// `after_each` runs after every call, while no allocation fails.
    void fail_at_every_index(
        const char* name, const std::function<void()>& call,
        const std::function<void()>& after_each = [] {}) {
        call();
        after_each();
        wait_for_the_end();
        const std::size_t descriptors = open_descriptors();
        constexpr long k_many = 1'000'000;
        t_allocations_left = k_many;
        call();
        const long needed = k_many - std::exchange(t_allocations_left, -1);
        after_each();
        long n = 0;
        while (fails_at(n, call)) {
            after_each();
            ++n;
        }
        // The number varies a little with the sizes of the received pieces.
        EXPECT_GT(n, needed * 9 / 10);
        wait_for_the_end();
        EXPECT_EQ(open_descriptors(), descriptors);
        std::printf("allocation failure, %s: %ld indexes, a call needs %ld\n", name, n, needed);
    }

    Simulator sim_;
    std::string ca_file_;
    TlsSettings tls_;
};

constexpr milliseconds k_ample(10'000);

TEST_P(AllocationFailure, AtEveryIndexOfAStatusCall) {
    add_cluster(SimulatedStore::etcd3);
    const Seeds seeds = members();
    fail_at_every_index("status", [&] { Client(seeds, options()).status(k_ample); });
}

TEST_P(AllocationFailure, AtEveryIndexOfAStatusCallByEtcd2) {
    add_cluster(SimulatedStore::etcd2);
    const Seeds seeds = of_store(Seeds::Kind::etcd2);
    fail_at_every_index("status by etcd2", [&] { Client(seeds, options()).status(k_ample); });
}

TEST_P(AllocationFailure, AtEveryIndexOfAStatusCallByEtcd3) {
    add_cluster(SimulatedStore::etcd3);
    const Seeds seeds = of_store(Seeds::Kind::etcd3);
    fail_at_every_index("status by etcd3", [&] { Client(seeds, options()).status(k_ample); });
}

/// A lookup starts a thread.
TEST_P(AllocationFailure, AtEveryIndexOfACallByName) {
    add_cluster(SimulatedStore::etcd3);
    Seeds seeds = members();
    seeds.endpoints[0].address.host = "localhost";
    fail_at_every_index("status by name", [&] { Client(seeds, options()).status(k_ample); });
}

/// Either the key has the value or the write failed. No write is repeated.
TEST_P(AllocationFailure, AtEveryIndexOfAWriteToTheStore) {
    add_cluster(SimulatedStore::etcd3);
    const Seeds seeds = of_store(Seeds::Kind::etcd3);
    int value = 0;
    fail_at_every_index("write to etcd3", [&] {
        Store store(seeds, {.writable = true});
        store.write(StoreWrite::put("/service/batman/mine", std::to_string(++value)), k_ample);
    });
}

/// The version is queried first. The write is sent at most once.
TEST_P(AllocationFailure, AtEveryIndexOfAWrite) {
    add_cluster(SimulatedStore::etcd3);
    const Origin origin = member();
    MemberOptions with;
    with.tls = tls_;
    with.user = "admin";
    with.password = Secret("secret");
    const Reinitialize request{.force = true};  // The leader rejects it, so nothing changes.
    const auto write = [&] {
        Member member(origin.text(), with);
        EXPECT_EQ(member.call(request, {.timeout = k_ample}).data.reason, Reason::is_leader);
    };
    std::size_t before = 0;
    std::size_t most = 0;
    const auto count_requests = [&] {
        // The simulator may read a request after its call has thrown. It accepts connections in
        // order, so it has accepted all earlier ones when it responds to this query.
        Member(origin.text(), with).call(GetStatus{}, {.timeout = k_ample});
        wait_for_the_end();
        const std::size_t requests = sim_.traffic("pg1").requests;
        most = std::max(most, requests - std::exchange(before, requests) - 1);
    };
    fail_at_every_index("write", write, count_requests);
    EXPECT_EQ(most, 2U);  // GET /patroni and the write.
}

INSTANTIATE_TEST_SUITE_P(Transport, AllocationFailure, ::testing::Bool(),
                         [](const auto& test) { return test.param ? "tls" : "plain"; });

/// An exception must not leave operations behind for the next call of the client.
TEST(AllocationFailureBefore, ALaterCallIsNotDisturbed) {
    Simulator sim;
    sim.add_cluster({.scope = "batman", .members = {"pg1"}});
    const Seeds seeds = Seeds::members(sim.api("pg1").text()).value();
    long n = 0;
    for (bool reached = true; reached; n += 16) {
        Client client(seeds);
        reached = fails_at(n, [&] { client.status(milliseconds(10'000)); });
        const StatusReport report = client.status(milliseconds(10'000));
        ASSERT_EQ(report.clusters.size(), 1U) << n;
        EXPECT_EQ(report.clusters[0].members.size(), 1U) << n;
    }
    EXPECT_GT(n, 100);
}

}  // namespace
}  // namespace patroni::testing
