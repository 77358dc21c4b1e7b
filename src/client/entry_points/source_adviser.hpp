#pragma once

#include "requests/dispatcher.hpp"
#include "status/source_diagnosis.hpp"

#include <patroni/status.hpp>

#include <string>

namespace patroni {

/// Adds the diagnosis to the results of a Client, until its source has worked once. A repeated
/// error causes no new requests.
class SourceAdviser {
public:
    /// Calls `done`, immediately if no diagnosis is needed. `T` is Discovery or StatusReport.
    template <class T>
    Operation complete(requests::Dispatcher& dispatcher, const discovery::Request& request,
                       Result<T> result, Callback<void(Result<T>)> done);

private:
    bool has_worked_ = false;
    std::string last_symptom_;
    status::Diagnosis last_diagnosis_;
};

}  // namespace patroni
