// The requests that reach the REST API in a pod through the API server, and their responses.
#pragma once

#include "dcs/kubernetes/kubernetes_requests.hpp"
#include "transport/http_client.hpp"

#include <string>
#include <vector>

namespace patroni::dcs::kubernetes {

struct PodName {
    std::string name_space;
    std::string name;
    std::string container = {};
    bool is_down = false;  ///< kubectl exec would fail, or wait for a lost node.
};

/// Turns a call to the pod into one to `pods/proxy`. `path` is that of the API on the server.
transport::Call proxy_call(const ApiServer& server, const std::string& path, const PodName& pod,
                           transport::Call call);
/// Returns the pod's response, or an Error if the response is the API server's own.
Result<http_protocol::Response> proxy_response(const ApiServer& server,
                                               const transport::Call& direct,
                                               Result<http_protocol::Response> response);

/// Asks whether this user may run commands in the pod. Each user may ask that.
transport::Call exec_review(const ApiServer& server, const std::string& path, const PodName& pod,
                            const transport::Deadlines& deadlines);
/// True only if the response denies it.
bool denies_exec(const Result<http_protocol::Response>& review);
/// The command that sends a GET request within the pod. Patroni itself needs Python.
std::vector<std::string> exec_command(const transport::Call& call);
Result<http_protocol::Response> exec_response(const std::string& output);

}  // namespace patroni::dcs::kubernetes
