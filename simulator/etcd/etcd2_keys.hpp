#pragma once

#include "simulator/etcd/etcd2_form.hpp"
#include "simulator/etcd/etcd_store.hpp"

#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace patroni::simulation {

/// The context of the v2 calls. `Etcd2Api` has already parsed the request, checked access and
/// waited for a quorum.
struct Etcd2 {
    EtcdStore& store;
    WallTime now{};  ///< The date that corresponds to the store's `time`.
    std::int64_t term = 2;
};

EtcdAnswer etcd2_read(const Etcd2& etcd, const Etcd2Form& form);
EtcdAnswer etcd2_put(const Etcd2& etcd, const Etcd2Form& form);
EtcdAnswer etcd2_delete(const Etcd2& etcd, const Etcd2Form& form);

/// One time as a date and as the store's time. Keys expire at a date.
struct Etcd2Moment {
    WallTime wall{};
    EtcdStore::Time time{0};
};

std::string etcd2_headers(const Etcd2& etcd);
inline Etcd2Moment etcd2_now(const Etcd2& etcd) {
    return {.wall = etcd.now, .time = etcd.store.time()};
}
Value etcd2_event(const EtcdChange& change, const Etcd2Moment& now);
Value etcd2_key(const std::string& key, const EtcdEntry& entry, const Etcd2Moment& moment);
Value etcd2_directory(const std::string& path, const EtcdEntry& entry);
/// Returns the error for a missing path: 104 if a parent is a key, else 100 for the first missing
/// parent.
Etcd2Error etcd2_missing(const EtcdStore& store, const std::string& path);
/// Returns the parent of the path that is a key, or an empty string.
std::string etcd2_key_in_the_way(const EtcdStore& store, std::string_view path);

}  // namespace patroni::simulation
