#include "base/base64.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd3/etcd3_dialogues.hpp"

namespace patroni::dcs::etcd3 {
namespace {

using Kind = StoreWrite::Kind;

Value list_of(Value item) {
    return Value(Value::Array{std::move(item)});
}

/// `document` has the current key, or an empty list if there is none.
StoreOutcome conflict(const Value& document, const StoreWrite& write) {
    const auto& list = codec::list_field(document, "responses");
    const Value* range = list.size() == 1 ? list.front().find("response_range") : nullptr;
    if (range == nullptr) {
        return conflict_outcome(write, 200, false);
    }
    const auto& rows = codec::list_field(*range, "kvs");
    if (rows.empty()) {
        return conflict_outcome(write, 200, true);
    }
    auto value = decode_base64(codec::text_field(rows.front(), "value"));
    if (!value) {
        return conflict_outcome(write, 200, false);
    }
    return conflict_outcome(write, 200, true,
                            StoredKey{*std::move(value), number_of(rows.front(), "mod_revision")});
}

}  // namespace

WriteKey::WriteKey(StoreWrite write, Credentials credentials)
    : write_(std::move(write)), session_(std::move(credentials)) {}

http_protocol::Request WriteKey::start() {
    return session_.start(path(), body());
}

std::string WriteKey::path() const {
    return write_.expected ? "/kv/txn" : write_.kind == Kind::put ? "/kv/put" : "/kv/deleterange";
}

Value WriteKey::body() const {
    const std::string key = encode_base64(write_.key);
    Value change = Value::object({{"key", key}});
    if (write_.kind == Kind::put) {
        change.set("value", encode_base64(write_.value));
    } else if (write_.kind == Kind::remove_prefix) {
        change.set("range_end", encode_base64(range_end(write_.key)));
    }
    if (!write_.expected) {
        return change;
    }
    // A key that does not exist has the create_revision 0.
    Value condition = *write_.expected == 0
                          ? Value::object({{"target", "CREATE"}, {"create_revision", "0"}})
                          : Value::object({{"target", "MOD"},
                                           {"mod_revision", std::to_string(*write_.expected)}});
    condition.set("key", key);
    const std::string name = write_.kind == Kind::put ? "request_put" : "request_delete_range";
    return Value::object(
        {{"compare", list_of(std::move(condition))},
         {"success", list_of(Value::object({{name, std::move(change)}}))},
         {"failure", list_of(Value::object({{"request_range", Value::object({{"key", key}})}}))}});
}

WriteStep WriteKey::resume(const http_protocol::Response& response) {
    const std::string what = "write " + write_.key;
    if (auto detour = session_.handle(response, what)) {
        return step_of<WriteStep>(*std::move(detour));
    }
    if (response.status == 200) {
        return on_success(response);
    }
    Refusal refusal = explain(response, what);
    if (may_have_acted(response)) {
        return Lost{std::move(refusal.error)};
    }
    return refusal;
}

WriteStep WriteKey::on_success(const http_protocol::Response& response) const {
    const auto document = codec::parse_json(response.body);
    const Value* header = document ? document->find("header") : nullptr;
    const std::uint64_t revision = header != nullptr ? number_of(*header, "revision") : 0;
    if (revision == 0) {
        return Lost{undecodable(response, "no header.revision")};  // Perhaps from a proxy.
    }
    // The gateway omits fields that are false.
    if (write_.expected && !codec::flag_field(*document, "succeeded")) {
        return conflict(*document, write_);
    }
    StoreOutcome outcome = done_outcome(response.status, revision);
    if (write_.kind != Kind::put) {
        outcome.removed = write_.expected ? 1 : number_of(*document, "deleted");
    }
    return outcome;
}

}  // namespace patroni::dcs::etcd3
