#pragma once

#include "http_protocol/http_message.hpp"

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace patroni::testing {

/// The document dcs-samples/NAME.json.
Value sample(const std::string& name);
/// A field that must be there.
const Value& field(const Value& value, std::string_view name);

/// The response in dcs-samples/NAME.json, which has one exchange.
http_protocol::Response store_sample(const std::string& name);
/// One response of dcs-samples/NAME.json, which has several named exchanges.
http_protocol::Response store_sample(const std::string& name, const std::string& exchange);

/// The same for a list of exchanges.
http_protocol::Response store_sample(const std::string& name, std::size_t index);

/// The request in dcs-samples/NAME.json: method, target, body and content type.
http_protocol::Request sample_request(const std::string& name);

http_protocol::Response response(int status, std::string body);

}  // namespace patroni::testing
