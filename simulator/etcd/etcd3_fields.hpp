#pragma once

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::simulation {

struct GrpcError {
    int code = 2;
    std::string message;
    bool by_gateway = false;  ///< The gateway refused the request before it reached etcd.
};

/// Returns an error with the prefix "etcdserver: ".
GrpcError refused(int code, std::string_view message);
/// Returns HTTP status 501, for requests that no client of a Patroni cluster sends.
GrpcError not_simulated(std::string_view what);

/// Reads the fields of one message in a v3 request. As in etcd's gateway, integers may be numbers
/// or text, and bytes are base64. Missing and null fields have their default value.
///
/// A request runs only if the simulator knows all its fields. All messages of a request share the
/// error for the first unknown field or wrong type. Check `error` after reading them.
class GatewayFields {
public:
    GatewayFields(const Value& object, std::optional<GrpcError>& error);

    std::string bytes(std::string_view name) const;
    std::string text(std::string_view name) const;
    std::int64_t integer(std::string_view name) const;
    bool flag(std::string_view name) const;
    /// Rejects a request without a `key`.
    std::string key() const;
    std::optional<GatewayFields> message(std::string_view name) const;
    std::vector<GatewayFields> messages(std::string_view name) const;
    bool has(std::string_view name) const { return find(name) != nullptr; }

    void reject(std::string_view name) const;
    const std::optional<GrpcError>& error() const { return *error_; }

private:
    const Value* find(std::string_view name) const;

    const Value* object_;
    std::optional<GrpcError>* error_;
};

}  // namespace patroni::simulation
