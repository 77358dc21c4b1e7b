#include "codec/document_values.hpp"

#include "base/text.hpp"

namespace patroni::codec {

Value server_text(std::string_view text) {
    return escape_untrusted(text);
}

Value or_null(const std::optional<Outcome>& outcome) {
    if (!outcome) {
        return {};
    }
    return Value::object(
        {{"kind", to_string(outcome->kind)},
         {"reason", to_string(outcome->reason)},
         {"message", outcome->message},
         {"server_text",
          outcome->server_text.empty() ? Value() : Value(outcome->server_text.escaped(1024))},
         {"new_leader", outcome->new_leader ? server_text(*outcome->new_leader) : Value()},
         {"new_leader_alias", or_null(outcome->new_leader_alias)},
         {"error", outcome->error ? Value(to_line(*outcome->error)) : Value()}});
}

Value or_null(const std::optional<HostPort>& address) {
    if (!address) {
        return {};
    }
    return Value::object({{"host", address->host}, {"port", int{address->port}}});
}

Value or_null(const std::optional<RegistratorIdentity>& identity) {
    if (!identity) {
        return {};
    }
    return Value::object({{"host", identity->host},
                          {"container", identity->container},
                          {"container_port", int{identity->container_port}}});
}

/// The documents have the endpoint in a field of its own.
Value or_null(const std::optional<Error>& error) {
    if (!error) {
        return {};
    }
    return Value::object(
        {{"kind", to_string(error->kind)},
         {"message", error->message},
         {"delivery", to_string(error->delivery)},
         {"http_status", error->http_status == 0 ? Value() : Value(error->http_status)}});
}

}  // namespace patroni::codec
