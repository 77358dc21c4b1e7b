// patroni.api/1 and patroni.health/1.
#include "codec/document_values.hpp"
#include "codec/documents.hpp"
#include "codec/json.hpp"

#include <chrono>
#include <cstdint>
#include <utility>

namespace patroni::codec {
namespace {

Value conditions_of(const std::vector<HealthCondition>& conditions) {
    return array_of(conditions, [](const HealthCondition& condition) {
        return Value::object({{"what", server_text(condition.what)},
                              {"holds", or_null(condition.holds)},
                              {"evidence", server_text(condition.evidence)}});
    });
}

}  // namespace

Value api_document(const MemberCall& call) {
    const auto& reply = call.reply;
    const bool is_known = !call.member.empty();
    const auto elapsed = std::chrono::duration_cast<std::chrono::milliseconds>(reply.elapsed);
    // Either `body` (JSON) or `text` is set.
    auto parsed = parse_json(reply.body);
    Value body = parsed ? *std::move(parsed) : Value();
    Value text = body.is_null() ? server_text(reply.body) : Value();
    return Value::object({{"format", "patroni.api/1"},
                          {"member", is_known ? server_text(call.member) : Value()},
                          {"api_url", is_known ? Value(call.api.text()) : Value()},
                          {"method", server_text(call.request.method)},
                          {"path", server_text(call.request.target)},
                          {"status", reply.status == 0 ? Value() : Value(reply.status)},
                          {"headers", array_of(reply.headers,
                                               [](const auto& header) {
                                                   return Value::object(
                                                       {{"name", server_text(header.first)},
                                                        {"value", server_text(header.second)}});
                                               })},
                          {"body", std::move(body)},
                          {"text", std::move(text)},
                          {"error", or_null(call.error)},
                          {"outcome", or_null(reply.data.outcome)},
                          {"elapsed_ms", std::int64_t{elapsed.count()}}});
}

std::optional<bool> HealthAnswer::agrees() const {
    const auto expected = explanation.expected();
    return expected && status != 0 ? std::optional(*expected == (status == 200)) : std::nullopt;
}

Value health_document(const HealthAnswer& answer) {
    return Value::object(
        {{"format", "patroni.health/1"},
         {"member", server_text(answer.member)},
         {"api_url", answer.api.text()},
         {"patroni_version", answer.version.empty() ? Value() : server_text(answer.version)},
         {"path", server_text(answer.target)},
         {"status", answer.status == 0 ? Value() : Value(answer.status)},
         {"healthy", answer.status == 0 ? Value() : Value(answer.status == 200)},
         {"expected", or_null(answer.explanation.expected())},
         {"agrees", or_null(answer.agrees())},
         {"asks", answer.explanation.asks},
         {"any_of", array_of(answer.explanation.any_of,
                             [](const HealthAlternative& alternative) {
                                 return Value::object(
                                     {{"as", alternative.as},
                                      {"holds", or_null(alternative.holds())},
                                      {"conditions", conditions_of(alternative.conditions)}});
                             })},
         {"all_of", conditions_of(answer.explanation.all_of)},
         {"remarks", array_of(answer.explanation.remarks, server_text)},
         {"error", or_null(answer.error)},
         {"not_known", array_of(answer.not_known, server_text)}});
}

}  // namespace patroni::codec
