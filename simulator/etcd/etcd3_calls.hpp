#pragma once

#include "simulator/etcd/etcd3_fields.hpp"
#include "simulator/etcd/etcd_auth.hpp"
#include "simulator/etcd/etcd_leases.hpp"
#include "simulator/etcd/etcd_store.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace patroni::simulation {

/// The context of the v3 calls. `Etcd3Gateway` parses the requests and writes the HTTP responses.
struct Etcd3 {
    EtcdStore& store;
    EtcdLeases& leases;
    EtcdAuth& auth;
    bool quorum = true;
    std::int64_t term = 2;
    std::string client_url = {};  ///< Shown in the member list.
};

using Etcd3Answer = std::variant<Value, GrpcError>;

// Each call has its name in etcd's API. `etcd3_judge` has already checked access.
Etcd3Answer etcd3_range(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_put(Etcd3& etcd, const GatewayFields& fields);
std::optional<GrpcError> etcd3_put_fault(const Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_delete_range(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_txn(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_compact(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_lease_grant(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_lease_revoke(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_lease_keep_alive(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_lease_time_to_live(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_member_list(Etcd3& etcd, const GatewayFields& fields);
Etcd3Answer etcd3_authenticate(Etcd3& etcd, const GatewayFields& fields);

// Integers are written as text, and default values are omitted.
/// Revision 0 is omitted.
Value etcd3_header(const Etcd3& etcd, std::int64_t revision);
inline Value etcd3_header(const Etcd3& etcd) {
    return etcd3_header(etcd, etcd.store.index());
}
Value etcd3_key_value(std::string_view key, const EtcdEntry& entry);

/// An end of "\0" means all keys from `from` on. An empty end means this key only.
bool etcd3_in_range(std::string_view key, std::string_view from, std::string_view to);

}  // namespace patroni::simulation
