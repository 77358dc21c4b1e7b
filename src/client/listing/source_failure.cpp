#include "listing/source_failure.hpp"

#include "base/wall_now.hpp"
#include "discovery/discover.hpp"
#include "discovery/registrator.hpp"
#include "roster/listing.hpp"

#include <utility>

namespace patroni {

std::optional<Census> members_after_failure(const Seeds& source, const Error& error,
                                            RosterState known, bool has_worked) {
    if (!known.expects_members()) {
        return std::nullopt;
    }
    Census members;
    if (source.kind == Seeds::Kind::registrator && error.kind == ErrorKind::not_found) {
        // In Consul, a directory ends with its last key.
        members = roster::make_census(
            discovery::members_of_registrator(source.registrator_options.directory, {}, {}),
            std::move(known), source.kind, wall_now());
    } else if (discovery::is_temporary(error.kind) || has_worked) {
        members = roster::recall(std::move(known));
    } else {
        return std::nullopt;
    }
    members.source = to_string(source.kind);
    return members;
}

}  // namespace patroni
