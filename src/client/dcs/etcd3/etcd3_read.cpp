#include "base/base64.hpp"
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "dcs/etcd3/etcd3_dialogues.hpp"

#include <utility>

namespace patroni::dcs::etcd3 {
namespace {

constexpr std::string_view k_range = "/kv/range";
constexpr std::int64_t k_page_size = 1000;
/// After compactions.
constexpr unsigned k_max_restarts = 3;

/// The value after the field name at this position, without quotes. The next page is requested
/// before this one is decoded, so a text search must find the few fields that it needs. It is safe
/// because keys and values are base64.
std::string_view field_at(std::string_view body, std::size_t position, std::string_view name) {
    if (position == std::string_view::npos) {
        return {};
    }
    std::string_view rest = trim(body.substr(position + name.size()));
    if (!rest.starts_with(':')) {
        return {};
    }
    rest = trim(rest.substr(1));
    if (rest.starts_with('"')) {
        rest.remove_prefix(1);
        return rest.substr(0, rest.find('"'));
    }
    return rest.substr(0, rest.find_first_of(",} \n"));
}

std::string_view first_field(std::string_view body, std::string_view name) {
    return field_at(body, body.find(name), name);
}

std::string_view last_field(std::string_view body, std::string_view name) {
    return field_at(body, body.rfind(name), name);
}

}  // namespace

ReadPrefix::ReadPrefix(std::string prefix, Credentials credentials, std::uint64_t revision)
    : prefix_(std::move(prefix)), revision_(revision), session_(std::move(credentials)) {}

void ReadPrefix::begin() {
    next_key_ = prefix_;
    last_key_.clear();
    head_ = Snapshot{.revision = revision_};
    is_first_ = true;
}

http_protocol::Request ReadPrefix::start() {
    begin();
    restarts_ = 0;
    return session_.start(k_range, page());
}

Value ReadPrefix::page() const {
    Value body = Value::object({{"key", encode_base64(next_key_)},
                                {"range_end", encode_base64(range_end(prefix_))},
                                {"limit", std::to_string(k_page_size)}});
    // All further pages are read at the revision of the first one. Together they are one consistent
    // state, even if keys are written in between.
    if (head_.revision != 0) {
        body.set("revision", std::to_string(head_.revision));
    }
    return body;
}

Step ReadPrefix::resume(const http_protocol::Response& response) {
    const std::string what = "read " + prefix_;
    if (auto detour = session_.handle(response, what)) {
        return step_of<Step>(*std::move(detour));
    }
    if (response.status != 200) {
        if (revision_ != 0 && (is_compacted(response) || is_future_revision(response))) {
            return Snapshot();
        }
        if (head_.revision != 0 && is_compacted(response) && restarts_++ < k_max_restarts) {
            begin();
            return session_.next(k_range, page());
        }
        return explain(response, what);
    }
    const std::string_view body = response.body;
    const auto revision = parse_integer<std::uint64_t>(first_field(body, "\"revision\""));
    if (!revision) {
        return Refusal{undecodable(response, "no header.revision"), false, true};
    }
    if (head_.revision == 0) {
        head_.revision = *revision;
        head_.store = first_field(body, "\"cluster_id\"");
        head_.raft_term =
            parse_integer<std::uint64_t>(first_field(body, "\"raft_term\"")).value_or(0);
    }
    Arrived arrived{head_, std::nullopt};
    const std::string_view last_key = last_field(body, "\"key\"");
    const std::string_view after_rows = body.substr(body.rfind(']') + 1);  // npos + 1 is 0.
    if (last_field(after_rows, "\"more\"") == "true" && !last_key.empty()) {
        auto last = decode_base64(last_key);
        if (!last || *last < next_key_) {
            return Refusal{undecodable(response, "more keys, but no last key"), false, true};
        }
        // The smallest key that is larger than the last one.
        next_key_ = *std::move(last) + '\0';
        arrived.next = session_.next(k_range, page());
    }
    return arrived;
}

Result<Page> ReadPrefix::decode(const http_protocol::Response& response) {
    auto document = codec::parse_json(response.body);
    if (!document) {
        return undecodable(response, document.error().message);
    }
    Page page;
    page.first = std::exchange(is_first_, false);
    const auto& rows = codec::list_field(*document, "kvs");
    page.entries.reserve(rows.size());
    for (const Value& row : rows) {
        const std::string* key = codec::find_text(row, "key");
        const std::string* value = codec::find_text(row, "value");
        auto decoded_key = key != nullptr ? decode_base64(*key) : std::nullopt;
        auto decoded_value = decode_base64(value != nullptr ? *value : std::string_view());
        // Without an order, a server could be read indefinitely.
        if (!decoded_key || !decoded_value || !decoded_key->starts_with(prefix_) ||
            *decoded_key <= last_key_) {
            return undecodable(response, "a row without a key, or out of order");
        }
        last_key_ = *decoded_key;
        page.entries.push_back(
            {std::move(*decoded_key), std::move(*decoded_value), number_of(row, "mod_revision")});
    }
    return page;
}

}  // namespace patroni::dcs::etcd3
