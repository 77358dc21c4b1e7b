#include "dcs_checks/diagnosis_steps.hpp"

#include "codec/fields.hpp"
#include "codec/json.hpp"

#include <array>

namespace patroni {
namespace {

constexpr std::array<std::string_view, 7> k_steps = {"name", "tcp",  "tls",  "answer",
                                                     "auth", "read", "write"};

std::string_view step_of_timeout(const Error& error) {
    if (error.delivery != Delivery::not_sent || error.step == ErrorStep::session) {
        return "answer";
    }
    if (error.step == ErrorStep::name) {
        return "name";
    }
    return error.step == ErrorStep::tls ? "tls" : "tcp";
}

}  // namespace

std::string_view failed_step(const Error& error) {
    switch (error.kind) {
        case ErrorKind::resolve:
            return "name";
        case ErrorKind::connect_refused:
        case ErrorKind::unreachable:
            return "tcp";
        case ErrorKind::timeout:
            return step_of_timeout(error);
        case ErrorKind::config:  // A file with a certificate or credentials is wrong.
            if (error.step == ErrorStep::login) {
                return "auth";
            }
            [[fallthrough]];
        case ErrorKind::tls:
            return error.delivery == Delivery::answered ? "read" : "tls";
        case ErrorKind::reset:
        case ErrorKind::protocol:
        case ErrorKind::decode:
        case ErrorKind::unsupported:
            return "answer";
        case ErrorKind::unauthorized:
            // 403: the user is authenticated, but may not read.
            return error.http_status == 403 ? "read" : "auth";
        default:
            return "read";
    }
}

std::vector<DiagnosisStep> steps_until(std::string_view failed, bool tls) {
    using State = DiagnosisStep::State;
    std::vector<DiagnosisStep> steps;
    State state = State::ok;
    for (const auto name : k_steps) {
        DiagnosisStep step{std::string(name), name == "tls" && !tls ? State::skipped : state};
        if (name == failed) {
            step.state = State::failed;
            state = State::skipped;
        }
        steps.push_back(std::move(step));
    }
    return steps;
}

Product product_of_version(std::string_view body) {
    const auto document = codec::parse_json(body);
    for (const auto& [name, field] :
         {std::pair{"etcd", "etcdserver"}, std::pair{"Kubernetes", "gitVersion"}}) {
        if (const std::string* version = document ? codec::find_text(*document, field) : nullptr) {
            return {name, *version};
        }
    }
    // Kubernetes rejects a request without credentials.
    const bool is_status = document && codec::text_field(*document, "kind") == "Status" &&
                           codec::text_field(*document, "apiVersion") == "v1";
    return is_status ? Product{"Kubernetes", ""} : Product{};
}

/// Consul responds with 403 if the token is missing or unknown.
Product product_of_consul(int status, std::string_view body) {
    const auto document = codec::parse_json(body);
    const Value* config = document ? document->find("Config") : nullptr;
    const std::string* version = config != nullptr ? codec::find_text(*config, "Version") : nullptr;
    if (version != nullptr) {
        return {"Consul", *version};
    }
    const bool is_rejection = status == 403 && (body.starts_with("Permission denied") ||
                                                body.starts_with("ACL not found"));
    return is_rejection ? Product{"Consul", ""} : Product{};
}

}  // namespace patroni
