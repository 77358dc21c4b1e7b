#include "simulator/patroni/rest_call.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "simulator/patroni/schedule_time.hpp"

#include <utility>

namespace patroni::simulation {

/// Patroni retries a DCS request until `retry_timeout` is over. Then its handler ends with an
/// exception, and the connection closes without a response.
bool RestCall::fails_without_store() const {
    if (member.reaches_store) {
        return false;
    }
    ha.clock().after(cluster().retry_timeout, [responder = responder] { responder.reply({}); });
    return true;
}

/// Patroni only checks the header: a body without Content-Length is never read.
std::optional<Value> read_object(const RestCall& call, bool optional_body, HttpReply& refusal) {
    const auto length = call.request.header("Content-Length");
    if (!length) {
        if (optional_body) {
            return Value::object();
        }
        refusal = call.replies.error(411);
        return std::nullopt;
    }
    if (parse_integer<long>(*length) == 0 && optional_body) {
        return Value::object();
    }
    Result<Value> body = codec::parse_json(call.request.body);
    const Value::Object* fields = body ? body->if_object() : nullptr;
    if (!parse_integer<long>(*length) || fields == nullptr || (fields->empty() && !optional_body)) {
        refusal = call.replies.error(400);
        return std::nullopt;
    }
    return *std::move(body);
}

std::optional<Value> read_object(const RestCall& call, bool optional_body) {
    HttpReply refusal;
    auto object = read_object(call, optional_body, refusal);
    if (!object) {
        call.responder.reply(std::move(refusal));
    }
    return object;
}

std::string python_text(const Value& value) {
    return value.is_container() ? codec::to_json(value, codec::JsonStyle::python)
                                : cluster_settings::scalar_text(value);
}

std::string true_text(const Value& object, std::string_view key) {
    const Value* value = object.find(key);
    return cluster_settings::is_set(value) ? python_text(*value) : std::string();
}

Schedule parse_schedule(const RestCall& call, const Value& wanted, const std::string& action) {
    const bool named = call.since(1, 1);  // there is more than one thing to schedule
    const std::string* text = wanted.if_string();
    const auto time = text == nullptr ? std::nullopt : parse_schedule_time(*text);
    if (!time) {
        return {.status = 422,
                .error =
                    "Unable to parse scheduled timestamp. It should be in an unambiguous "
                    "format, e.g. ISO 8601"};
    }
    if (!time->has_zone) {
        return {.status = 400,
                .error = "Timezone information is mandatory for " +
                         (named ? "the scheduled " + action : std::string("scheduled_at"))};
    }
    if (time->time < call.ha.clock().wall()) {
        return {.status = 422, .error = "Cannot schedule " + action + " in the past"};
    }
    return {.at = time->time, .text = time->text};
}

}  // namespace patroni::simulation
