#pragma once

#include <chrono>
#include <string>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The result of `Member::call`: the parsed response and the HTTP response. For a read, `data` is
/// the document, such as `MemberStatus` for `GetStatus`. For a write it is an `Outcome`. Most
/// programs need only `data`.
template <class T>
struct Reply {
    T data{};  ///< The parsed response.
    /// The HTTP status. 0: there was no response, and `data` is an `unknown` Outcome.
    int status = 0;
    std::vector<std::pair<std::string, std::string>> headers;  ///< Names and values, as received.
    /// As received. Untrusted: escape it before you print it.
    std::string body;
    /// From the start of the request to the end of the response.
    std::chrono::microseconds elapsed{};
};

}  // namespace patroni
