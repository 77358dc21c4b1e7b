#include "dcs/kubernetes/kubernetes_requests.hpp"

#include "base/base64.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/seeds_url.hpp"
#include "dcs/kubernetes/object_table.hpp"
#include "dcs/kubernetes/pod_route.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::dcs::kubernetes {
namespace {

/// Patroni keeps everything in the metadata. Servers without
/// support for this form return whole objects, which is fine.
constexpr const char* k_list_of_metadata =
    "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";
constexpr const char* k_metadata =
    "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json";

std::vector<Layout> layouts_of(const Seeds::KubernetesAccess& how) {
    if (how.labels.empty()) {
        return {{{}, "cluster-name", true},
                {{}, "postgres-operator.crunchydata.com/patroni", true},
                {{}, "stackgres.io/cluster-scope", true},
                {{}, "cluster-name", false}};
    }
    std::vector<Layout> all{{how.labels, how.scope_label, how.uses_endpoints}};
    if (!how.uses_endpoints) {
        all.push_back({how.labels, how.scope_label, true, false});
    }
    return all;
}

}  // namespace

void ApiServer::authorize(http_protocol::Request& request) const {
    if (const Secret token = tokens->get(); !token.empty()) {
        request.headers.emplace_back("Authorization", "Bearer " + token.reveal());
    } else if (!user.empty()) {
        request.headers.emplace_back("Authorization", basic_authorization(user, password.reveal()));
    }
    std::ranges::copy(impersonation, std::back_inserter(request.headers));
}

Access::Access(const Seeds& seeds, std::shared_ptr<TokenSource> tokens,
               codec::LabelSelector pod_selector)
    : server_(std::make_shared<const ApiServer>(
          ApiServer{seeds.endpoints.empty() ? Origin() : seeds.endpoints.front(),
                    std::make_shared<const TlsSettings>(seeds.tls), std::move(tokens), seeds.user,
                    seeds.password, seeds.kubernetes.impersonation})),
      routes_(std::make_shared<PodRoutes>(server_, seeds)),
      path_(seeds.kubernetes.path),
      name_space_(seeds.name_space),
      node_(seeds.kubernetes.node),
      layouts_(std::make_shared<Layouts>(
          Layouts{layouts_of(seeds.kubernetes), std::move(pod_selector)})) {}

std::vector<Access> Access::each() const {
    std::vector<Access> all(layouts_->all.size(), *this);
    for (std::size_t index = 0; index < all.size(); ++index) {
        all[index].layout_ = index;
    }
    return all;
}

std::optional<Access> Access::found_for(const std::string& name_space,
                                        const std::string& scope) const {
    const auto found = layouts_->found.find(name_space + "/" + scope);
    const bool is_configured = !layout().labels.empty();
    if (found == layouts_->found.end() && !is_configured) {
        return std::nullopt;
    }
    Access copy = *this;
    copy.layout_ = is_configured ? 0 : found->second;
    return copy;
}

void Access::keep_for(const std::string& name_space, const std::string& scope) const {
    layouts_->found[name_space + "/" + scope] = layout_;
}

std::string Access::prefix(const std::string& name_space, const std::string& scope) const {
    return is_namespace_list(name_space_) ? "/" + name_space_ + "/" + scope + "@" + name_space + "/"
                                          : "/" + name_space + "/" + scope + "/";
}

std::string_view Access::resource(Kind kind) const {
    return kind == Kind::pods ? "pods" : layout().uses_endpoints ? "endpoints" : "configmaps";
}

std::string Access::path(const std::string& name_space, Kind kind, const std::string& name) const {
    return path_of(name_space, resource(kind), name);
}

std::string Access::path_of(const std::string& name_space, std::string_view resource,
                            const std::string& name) const {
    return path_ + percent_encode_path(
                       "/api/v1/" + (name_space.empty() ? "" : "namespaces/" + name_space + "/") +
                       std::string(resource) + (name.empty() ? "" : "/" + name));
}

std::string Access::describe(const std::string& action, Kind kind,
                             const std::string& name_space) const {
    return action + " " + std::string(resource(kind)) + " in " +
           (name_space.empty() ? "all namespaces" : name_space);
}

Refusal Access::explain(const http_protocol::Response& response, const std::string& action,
                        Kind kind, const std::string& name_space) const {
    std::string hint;
    if (name_space.empty()) {
        hint = "Name the namespaces instead: -n A,B";
    } else if (name_space == "default" && action == "list") {
        hint = "If the cluster is in another namespace, add -n NAME";
    }
    return server()->explain(response, describe(action, kind, name_space), hint);
}

std::string Access::name_of(const Value& object) const {
    return (layout().uses_endpoints ? "Endpoints " : "ConfigMap ") + id_of(object);
}

std::string Access::selector(const std::string& scope, std::optional<int> group, Kind kind) const {
    std::string labels;
    for (const auto& [name, value] : layout().labels) {
        labels += name + "=" + value + ",";
    }
    labels += layout().scope_label + (scope.empty() ? "" : "=" + scope);
    labels += group ? "," + std::string(k_group_label) + "=" + std::to_string(*group) : "";
    return "?labelSelector=" + percent_encode_query(labels) +
           (node_.empty() || kind != Kind::pods
                ? ""
                : "&fieldSelector=" + percent_encode_query("spec.nodeName=" + node_));
}

std::optional<http_protocol::Request> Access::node_request() const {
    if (node_.empty()) {
        return std::nullopt;
    }
    return request("GET", path_of("", "nodes", node_), Form::single);
}

std::optional<Error> Access::node_error(const http_protocol::Response& response) const {
    if (response.status == 200) {
        return std::nullopt;
    }
    Error error = server_->explain(response, "get node " + in_quotes(node_)).error;
    if (reason_of(response) == "NotFound") {
        error.kind = ErrorKind::not_found;
        error.message = "Kubernetes has no node " + in_quotes(node_);
    } else if (response.status == 403) {
        error.message = "no member is on node " + in_quotes(node_) +
                        ". This Kubernetes user is not allowed to check whether the node exists";
    }
    return error;
}

http_protocol::Request Access::request(std::string method, std::string target, Form form) const {
    http_protocol::Request request;
    request.method = std::move(method);
    request.target = std::move(target);
    request.headers.emplace_back("Accept", form == Form::list ? k_list_of_metadata : k_metadata);
    if (form == Form::list) {
        request.headers.emplace_back("Accept-Encoding", "gzip");
    }
    server_->authorize(request);
    return request;
}

http_protocol::Request Access::read(Kind kind, std::string target, Form form) const {
    http_protocol::Request read = request("GET", std::move(target), form);
    if (kind == Kind::pods || layout().uses_endpoints) {
        read.headers.front().second = k_table;
    }
    // The cells of a pod on a lost node still say "Running" and "1/1".
    if (kind == Kind::pods) {
        read.target += "&includeObject=Object";
    }
    return read;
}

std::string id_of(const Value& object) {
    const Value metadata = codec::object_field(object, "metadata");
    return codec::text_field(metadata, "namespace") + "/" + codec::text_field(metadata, "name");
}

std::string reason_of(const http_protocol::Response& response) {
    const auto status = codec::parse_json(response.body);
    return status ? codec::text_field(*status, "reason") : std::string();
}

Refusal ApiServer::explain(const http_protocol::Response& response, const std::string& what,
                           const std::string& hint) const {
    Refusal refusal;
    Error& error = refusal.error;
    error = failed_request("Kubernetes", response, what);
    const auto status = codec::parse_json(response.body);
    const std::string message = status ? codec::text_field(*status, "message") : std::string();
    error.server_text = response.quote(message.empty() ? response.body : message);
    const bool is_anonymous =
        response.status == 403 && message.find("system:anonymous") != std::string::npos;
    if (is_anonymous) {
        error.kind = ErrorKind::unauthorized;
        error.message =
            "Kubernetes received no credentials. The kubeconfig user needs a token, a certificate "
            "or exec";
    } else if (response.status == 401) {
        tokens->renew();
        error.kind = ErrorKind::unauthorized;
        error.message = "the Kubernetes token is invalid or has expired. Log in again";
    } else if (response.status == 403) {
        error.kind = ErrorKind::unauthorized;
        error.message = "this Kubernetes user is not allowed to " + what +
                        ". Add that to its Role" + (hint.empty() ? "" : ". " + hint);
    } else if (response.status == 404 &&
               (!status || codec::text_field(*status, "reason").empty())) {
        error.kind = ErrorKind::unsupported;
        error.message = "there is no Kubernetes API server here";
    } else {
        refusal.try_next = response.status >= 500 || response.status == 429;
    }
    return refusal;
}

}  // namespace patroni::dcs::kubernetes
