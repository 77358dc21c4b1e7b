// The names that are shown for containers. Within a cluster, each is unique.
#pragma once

#include "observe/grouping.hpp"
#include "roster/merge.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::roster {

/// Sets each `name` to that of the container. Equal names get their host: "patroni@host1".
void name_containers(std::vector<DiscoveredMember>& members);

/// Does the same within each cluster.
class ContainerNames {
public:
    /// `lasting`: a container keeps its name when a namesake comes or goes. For the users of a
    /// Monitor, a new name of the primary would look like a leader change.
    enum class Lifetime { one_round, lasting };

    explicit ContainerNames(Lifetime lifetime = Lifetime::one_round) : lifetime_(lifetime) {}

    void assign(Members& members, const std::vector<observe::Group>& clusters);

private:
    struct Given {
        std::string name;
        std::string container;
        std::optional<Origin> api;
    };

    static bool is_name_of(const RosterEntry& member, const Given& given);

    Lifetime lifetime_;
    std::map<std::string, Given> given_;  ///< By key.
};

/// Replaces those names by Patroni's, as far as they are known. The former name becomes the alias.
void use_patroni_names(Members& members, const std::vector<observe::Group>& clusters);

}  // namespace patroni::roster
