// Why a DCS that can be read rejects writes. All programs report it in these words.
#pragma once

#include <string>

namespace patroni {

/// An alarm of etcd. Until it is disarmed, the v3 API renews leases but accepts no key, so the
/// leader keeps its lock and no other member can take it. The v2 API still accepts writes.
enum class StoreAlarm { none, no_space, corrupt };

/// `alarm` is not `none`.
inline std::string alarm_cause(StoreAlarm alarm) {
    return alarm == StoreAlarm::no_space ? "etcd is full (alarm NOSPACE)"
                                         : "etcd has found corrupt data (alarm CORRUPT)";
}

/// `alarm` is not `none`.
inline std::string alarm_remedy(StoreAlarm alarm) {
    return alarm == StoreAlarm::no_space
               ? "Run etcdctl compact REVISION, etcdctl defrag --cluster, and etcdctl alarm disarm"
               : "Replace the node that etcdctl alarm list shows, then run etcdctl alarm disarm";
}

}  // namespace patroni
