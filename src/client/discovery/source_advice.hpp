#pragma once

#include "discovery/port_identity.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/discovery.hpp>

#include <set>
#include <string>
#include <vector>

namespace patroni::discovery {

/// What to do about a source that has never worked. The functions of this file need no I/O.
struct Advice {
    enum class Cure {
        time,    ///< A server or cluster may still appear, or nothing is known.
        change,  ///< There is evidence of a mistake, so waiting is useless.
    };
    Cure cure = Cure::time;
    std::string remedy = {};            ///< Empty if the error says all.
    std::string cause = {};             ///< What further requests have shown; empty if nothing.
    std::set<std::string> scopes = {};  ///< The clusters that it is about; empty: all.

    Error added_to(Error error) const;
};

/// Which kind of server has failed.
enum class Peer {
    store,      ///< A DCS, with the keys of Patroni or registrator.
    member,     ///< The source names its REST API.
    container,  ///< Registrator lists it.
};

/// Of the endpoints of the source.
Peer peer_of(const Seeds& source);

/// True if another program or protocol on the port could have caused this error.
bool doubts_port(const Error& error);

Advice advice_for_error(const Seeds& source, Peer peer, const Error& error);
Advice advice_for_port(const Seeds& source, Peer peer, const Origin& origin, PortIdentity identity);

/// What a user may have meant by a DCS that has no such cluster, the most probable source first.
std::vector<Seeds> similar_sources(const Seeds& source);
/// `found` has the members of one of them.
Advice advice_for_similar(const Seeds& similar, const Discovery& found);

}  // namespace patroni::discovery
