#include "dcs/kubernetes/pod_requests.hpp"

#include "base/clock.hpp"
#include "base/host.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/kubectl.hpp"
#include "transport/connect_limit.hpp"

#include <algorithm>

namespace patroni::dcs::kubernetes {
namespace {

/// It connects to the pod's own address, so no certificate is checked. Nothing ends the process
/// when kubectl is killed, so it has its own time limit.
constexpr const char* k_get_in_pod = R"py(
import http.client, json, ssl, sys
scheme, host, port, target, limit = sys.argv[1:]
how = {"context": ssl._create_unverified_context()} if scheme == "https" else {}
kind = http.client.HTTPSConnection if how else http.client.HTTPConnection
try:
    connection = kind(host, int(port), timeout=int(limit), **how)
    connection.request("GET", target)
    r = connection.getresponse()
    out = {"status": r.status, "date": r.getheader("Date"), "body": r.read(1 << 20).decode()}
except Exception as error:
    out = {"error": type(error).__name__}
print(json.dumps(out))
)py";

transport::Call call_to(const ApiServer& server, transport::Call call) {
    std::erase_if(call.request.headers, [](const http_protocol::Header& header) {
        return header.first == "Authorization";
    });
    server.authorize(call.request);
    call.behind = call.origin.address;
    call.lane = 1;  // A direct call may still try to connect.
    call.origin = server.origin;
    call.tls = server.tls;
    // A change must not be sent again because a kept connection was closed.
    call.keep_alive = call.request.method == "GET";
    transport::extend_connect_limit(call.deadlines);
    return call;
}

/// The responses of Patroni are no Status.
bool is_status(const http_protocol::Response& response) {
    if (response.status < 400 || !contains(response.body, "\"Status\"")) {
        return false;
    }
    const auto status = codec::parse_json(response.body);
    return status && codec::text_field(*status, "kind") == "Status";
}

/// The verb of RBAC.
std::string verb_of(const std::string& method) {
    return method == "POST" ? "create" : method == "PUT" ? "update" : to_lower(method);
}

Error proxy_error(const ApiServer& server, const std::string& method,
                  const http_protocol::Response& response) {
    Error error = server.explain(response, verb_of(method) + " pods/proxy").error;
    const bool is_refused = contains(error.server_text.raw(), "connection refused");
    if (response.status == 404) {
        error.kind = ErrorKind::not_found;
        error.message = "its pod no longer exists";
    } else if (response.status >= 500) {
        error.kind = ErrorKind::unreachable;
        error.message =
            is_refused ? "its pod refuses the connection" : "the API server cannot reach the pod";
    }
    // Only a status of 500 or more can mean that the request has reached the pod.
    if (response.status < 500 || (is_refused && method != "GET")) {
        error.delivery = Delivery::not_sent;
    }
    return error;
}

}  // namespace

transport::Call proxy_call(const ApiServer& server, const std::string& path, const PodName& pod,
                           transport::Call call) {
    call.request.target.insert(
        0, path + percent_encode_path("/api/v1/namespaces/" + pod.name_space + "/pods/") +
               (call.origin.tls ? "https:" : "") + percent_encode_path(pod.name) + ':' +
               std::to_string(call.origin.address.port) + "/proxy");
    return call_to(server, std::move(call));
}

Result<http_protocol::Response> proxy_response(const ApiServer& server,
                                               const transport::Call& direct,
                                               Result<http_protocol::Response> response) {
    if (response && !is_status(*response)) {
        response->certificate.reset();  // It is that of the API server.
        return response;
    }
    Error error = response ? proxy_error(server, direct.request.method, *response)
                           : std::move(response).error();
    if (error.delivery != Delivery::not_sent) {
        error.endpoint = direct.origin.text();
        error.message += " (through " + server.origin.text() + ")";
    }
    return error;
}

transport::Call exec_review(const ApiServer& server, const std::string& path, const PodName& pod,
                            const transport::Deadlines& deadlines) {
    transport::Call call;
    call.origin.address = {pod.name, 0};  // Only its queue.
    call.deadlines = deadlines;
    call.request.method = "POST";
    call.request.target = path + "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    call.request.headers = {{"Content-Type", "application/json"}};
    const Value attributes = Value::object({{"namespace", pod.name_space},
                                            {"verb", "create"},
                                            {"resource", "pods"},
                                            {"subresource", "exec"},
                                            {"name", pod.name}});
    call.request.body = codec::to_json(
        Value::object({{"spec", Value::object({{"resourceAttributes", attributes}})}}));
    call = call_to(server, std::move(call));
    call.keep_alive = call.idempotent = true;
    return call;
}

bool denies_exec(const Result<http_protocol::Response>& review) {
    const auto document = review ? codec::parse_json(review->body) : Result<Value>();
    return document &&
           codec::bool_field(codec::object_field(*document, "status"), "allowed") == false;
}

std::vector<std::string> exec_command(const transport::Call& call) {
    using std::chrono::seconds;
    const auto left = std::chrono::ceil<seconds>(call.deadlines.total - steady_now());
    const Origin& api = call.origin;
    return {"python3",           "-c",
            k_get_in_pod,        api.tls ? "https" : "http",
            ip_or_host(api),     std::to_string(api.address.port),
            call.request.target, std::to_string(std::clamp(left, seconds(1), seconds(30)).count())};
}

Result<http_protocol::Response> exec_response(const std::string& output) {
    // kubectl can print warnings before it.
    const std::string_view last = split(trim(output), '\n').back();
    const auto document = codec::parse_json(last);
    const Value answer = document ? *document : Value();
    if (const auto status = codec::int_field(answer, "status"); status >= 100 && status < 600) {
        http_protocol::Response response;
        response.status = static_cast<int>(*status);
        response.headers = {{"Date", codec::text_field(answer, "date")}};
        response.body = codec::text_field(answer, "body");
        return response;
    }
    const std::string error = codec::text_field(answer, "error");
    if (error == "ConnectionRefusedError") {
        return Error{.kind = ErrorKind::connect_refused, .message = "nothing listens in its pod"};
    }
    if (!error.empty()) {
        return Error{.kind = ErrorKind::unreachable,
                     .message = "Patroni does not respond within its pod: " + shown_word(error),
                     .delivery = Delivery::may_have_been_sent};
    }
    return codec::kubectl_error(output).value_or(Error{
        .kind = ErrorKind::unreachable, .message = "kubectl exec: " + escape_untrusted(last, 300)});
}

}  // namespace patroni::dcs::kubernetes
