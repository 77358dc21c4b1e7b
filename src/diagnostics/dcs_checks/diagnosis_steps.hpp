#pragma once

#include <patroni/types/diagnosis.hpp>

#include <string_view>
#include <vector>

namespace patroni {

/// Returns the step at which a request failed: name, tcp, tls, answer, auth or read.
std::string_view failed_step(const Error& error);

/// Returns all steps with their states: ok before `failed`, skipped after it. Empty: all are ok.
std::vector<DiagnosisStep> steps_until(std::string_view failed, bool tls);

/// The server at an endpoint.
struct Product {
    std::string name;  ///< Empty: it is not a DCS.
    std::string version;
};

/// From the response of etcd or Kubernetes to `GET /version`.
Product product_of_version(std::string_view body);
/// From the response of Consul to `GET /v1/agent/self`. Without permission there is no version.
Product product_of_consul(int status, std::string_view body);

}  // namespace patroni
