#pragma once

#include "raw_exchange.hpp"

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::test {

/// A distinct response of a real member, and the requests that received it. See
/// tests/data/exchanges.
struct RecordedAnswer {
    struct Request {
        std::string method;
        std::string target;
        std::string authorization;  ///< Empty: the header is absent.
        std::string body;
    };
    std::vector<Request> requests;
    bool empty_reply = false;
    RawAnswer answer;  ///< Without `text`, and without the value of the Date header.
};

/// Returns the text of a key, or "" if the key is absent.
std::string text_in(const Value& object, std::string_view key);
/// Returns the object with one more key.
Value with(Value object, std::string_view key, Value value);

/// Returns the responses of one member in one stage. `role` is its name in the recording. Throws if
/// there are none.
std::vector<RecordedAnswer> recorded(std::string_view version, std::string_view stage,
                                     std::string_view node, std::string_view role,
                                     std::string_view label = "");

/// Returns the keys of a JSON value, in order, and the types, recursively. An array is described by
/// the distinct shapes of its elements. An object under "tags" is included with its values.
std::string shape_of(const Value& value);

/// Sorts the keys of all objects, because a dynamic configuration keeps the user's order.
Value sorted_keys(Value value);

/// Checks that the server responds to each request like the real one. Compares status, HTTP
/// version, headers and body: JSON by its shape, metrics by their names, everything else byte for
/// byte. Returns the number of requests.
std::size_t expect_same(const HostPort& server, const std::vector<RecordedAnswer>& answers);

}  // namespace patroni::test
