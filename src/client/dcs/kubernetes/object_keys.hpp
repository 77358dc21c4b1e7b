#pragma once

#include "dcs/kubernetes/kubernetes_requests.hpp"

#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::dcs::kubernetes {

// In Kubernetes, Patroni's values are annotations of objects. They are translated into the keys of
// the other DCSs: "/NAMESPACE/SCOPE/config", and "/NAMESPACE/SCOPE/GROUP/config" in a Citus
// cluster. For several namespaces it is "/*/SCOPE@NAMESPACE/config" or
// "/A,B/SCOPE@NAMESPACE/config".

/// The parts of a key, or of a prefix that ends with a slash.
struct KeyPath {
    std::string name_space;    ///< Empty: all. "a,b": these.
    std::string scope;         ///< Empty: all clusters.
    std::optional<int> group;  ///< Of Citus.
    std::string name;          ///< "config", "members/pg1"; empty: all keys.
};
KeyPath parse_key(std::string_view key);

/// The path of the cluster of a key: "/default/demo/".
std::string cluster_path(const std::string& key);

/// An entry with this name has the addresses of a Service. It is no key of Patroni, and
/// ListedObjects does not pass it on.
inline constexpr std::string_view k_service = "service";

/// The object with the value of a key. `name` is empty if Patroni does not have this key.
struct ObjectPath {
    Kind kind = Kind::state;
    std::string name;
};
ObjectPath object_of(const KeyPath& key, const Access& access);

/// The annotations for a value; missing ones are null. nullopt: the key cannot have this value.
std::optional<Value> annotations_of(const KeyPath& key, const std::optional<std::string>& value);

/// The keys in an object.
struct ObjectKeys {
    std::vector<Entry> entries;
    std::vector<std::string> missing;  ///< Keys that the object could have.
    std::string path;                  ///< Of its cluster: "/default/demo/".
    bool is_written = false;           ///< It has annotations of Patroni.
};
/// Empty if the object does not belong to Patroni.
ObjectKeys keys_of(const Value& object, Kind kind, const Access& access);

/// Finds the objects that Patroni has created. Other objects can have the labels of the cluster
/// too, such as those of operators and Services. Patroni's objects have its names and no data.
/// Without annotations, as `demo-failover` often is, an object must also have the same labels as
/// the others.
class PatronisObjects {
public:
    struct Found {
        std::string name;
        std::string version;  ///< The resourceVersion.
        std::string shown;    ///< "ConfigMap apps/demo-config".
        std::set<std::pair<std::string, std::string>> labels;
        bool is_written = false;
    };

    void add(const Value& object, const ObjectKeys& keys, const Access& access);
    /// By the path of the cluster. Call this once, after all objects were added.
    std::map<std::string, std::vector<Found>> finish();

private:
    std::map<std::string, std::vector<Found>> found_;
};

/// `metadata.resourceVersion`, or 0.
std::uint64_t revision_of(const Value& object);

/// The leader in an object. It is alive if `state` changes at least every `ttl`.
struct Lease {
    std::string key;    ///< "/default/demo/leader".
    std::string state;  ///< Everything that a renewal changes.
    std::chrono::seconds ttl{30};
    std::optional<WallTime> renewed = {};  ///< By the clock of the leader.
};
std::optional<Lease> lease_of(const Value& object, const Access& access);

}  // namespace patroni::dcs::kubernetes
