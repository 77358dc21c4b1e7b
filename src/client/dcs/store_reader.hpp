#pragma once

#include "dcs/endpoint_turns.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>

#include <memory>
#include <variant>

namespace patroni::dcs {

using ReadResult = std::variant<Snapshot, Refusal>;

/// Runs a ReadDialogue. An endpoint that fails is followed by the next one. If all fail, the
/// Refusal is that of the last one, and its message names the others. `limit`: the result is too
/// large (transport::Budget).
Operation try_read_store(transport::HttpClient& http, StoreAccess access,
                         std::unique_ptr<ReadDialogue> dialogue, transport::SteadyTime deadline,
                         Callback<void(ReadResult)> done);

/// The same for callers that need only the Error.
Operation read_store(transport::HttpClient& http, StoreAccess access,
                     std::unique_ptr<ReadDialogue> dialogue, transport::SteadyTime deadline,
                     Callback<void(Result<Snapshot>)> done);

/// Passes each page on as it arrives. `done` gets a Snapshot without entries.
Operation read_store_pages(transport::HttpClient& http, StoreAccess access,
                           std::unique_ptr<ReadDialogue> dialogue, transport::SteadyTime deadline,
                           Callback<void(Page)> page, Callback<void(Result<Snapshot>)> done);

}  // namespace patroni::dcs
