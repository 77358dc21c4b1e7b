#pragma once

#include "dcs/endpoint_turns.hpp"

#include <memory>

namespace patroni::dcs {

/// Runs a WriteDialogue. An endpoint that certainly did nothing is followed by the next one.
///
/// If the response to a write is lost, the DCS is read. The write is repeated, once, only if its
/// key still has the expected revision. An Error means that nothing was written.
///
/// With several endpoints, one that has not reported its cluster id yet (`access.identity`) is read
/// before the write, since a write to the wrong DCS cannot be undone.
Operation write_store(transport::HttpClient& http, StoreAccess access,
                      std::shared_ptr<const Dialogues> dialogues, StoreWrite write,
                      transport::SteadyTime deadline, Callback<void(Result<StoreOutcome>)> done);

}  // namespace patroni::dcs
