#pragma once

#include "observe/contacts.hpp"

#include <patroni/types/topology.hpp>

#include <optional>
#include <set>
#include <string>

namespace patroni::monitor {

/// Returns the error of a REST API, unless one has ever responded.
std::optional<Error> error_of_rest_apis(const Topology& cluster, const observe::Contacts& contacts);

/// Warns once of REST APIs that this client cannot use. Writes continue, so the program would
/// notice that only in a failover.
class RestApiWarnings {
public:
    /// Returns a new warning, or an empty text.
    std::string review(const Topology& cluster, const observe::Contacts& contacts, bool has_watch);

private:
    std::string review_certificates(const Topology& cluster, const observe::Contacts& contacts);

    bool has_warned_of_all_ = false;
    std::set<std::string> scopes_with_bad_certificate_;
};

}  // namespace patroni::monitor
