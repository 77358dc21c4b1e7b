#pragma once

#include "dcs/kubernetes/object_keys.hpp"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::dcs::kubernetes {

/// The namespaces in "a,b"; an empty one means all.
std::vector<std::string> each_namespace(std::string_view text);

/// The objects that one request can list: of one kind, in one layout.
struct Listing {
    Access access;
    Kind kind = Kind::state;
    std::string name_space = {};  ///< Empty: that of the prefix.
};

/// The objects below a prefix in all layouts, and the keys that they stand for.
///
/// A cluster can have objects in two layouts: those of Patroni's former setting are not deleted.
/// The layout whose leader lock expires last counts.
class ListedObjects {
public:
    struct Part {
        Listing listing;
        std::map<std::string, Entry> entries = {};
        std::optional<Error> forbidden = {};  ///< Other kinds of objects may be permitted.
    };

    ListedObjects(KeyPath path, const Access& access);

    std::vector<Part>& parts() { return parts_; }
    const std::vector<Part>& parts() const { return parts_; }

    /// False if the prefix is that of one cluster, and that was found with other labels.
    bool is_needed(const Part& part) const;
    /// Why the result would be misleading, because some objects may not be listed.
    std::optional<Error> refusal() const;
    /// The paths of all clusters.
    std::set<std::string> paths() const;
    /// The part with the state of a cluster; nullptr if it has only pods.
    const Part* state_of(const std::string& path) const;
    /// The keys of a cluster, sorted. Later writes use its layout.
    std::vector<Entry> keys_of(const std::string& path) const;

private:
    std::shared_ptr<const codec::ObjectFacts> service_of(const std::string& path,
                                                         const Part& state) const;

    KeyPath path_;
    std::vector<Part> parts_;
};

}  // namespace patroni::dcs::kubernetes
