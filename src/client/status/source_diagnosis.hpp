#pragma once

#include "discovery/discover.hpp"
#include "discovery/source_advice.hpp"
#include "requests/dispatcher.hpp"

namespace patroni::status {

struct Diagnosis {
    Error error;
    discovery::Advice advice;
};

/// Finds out why a source has never worked, for a Client and a Monitor alike. `symptom` is the
/// error of the source, or of a member if none has responded. Only the servers of the source get
/// requests, and none do if the symptom shows that a server is down or slow.
///
/// The cure is a change only if each endpoint shows a mistake. `done` is called within about a
/// second, and never from within this function. After a cancel, there is no advice.
Operation diagnose_source(requests::Dispatcher& dispatcher, const discovery::Request& request,
                          Error symptom, Callback<void(Diagnosis)> done);

}  // namespace patroni::status
