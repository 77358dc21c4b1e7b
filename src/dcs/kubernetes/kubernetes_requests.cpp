#include "dcs/kubernetes/kubernetes_requests.hpp"

#include "base/base64.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "codec/seeds_url.hpp"
#include "dcs/kubernetes/object_table.hpp"

namespace patroni::dcs::kubernetes {
namespace {

/// Patroni keeps everything in the metadata, and the rest of a pod has 20 KB. Servers without
/// support for this form return whole objects, which is fine.
constexpr const char* k_list_of_metadata =
    "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";
constexpr const char* k_metadata =
    "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json";

/// Those of operators come first, so that a test cluster does not hide them.
std::vector<Layout> known_layouts() {
    return {{{}, "cluster-name", true},
            {{}, "postgres-operator.crunchydata.com/patroni", true},
            {{}, "stackgres.io/cluster-scope", true},
            {{}, "cluster-name", false}};
}

}  // namespace

void ApiServer::authorize(protocol::Request& request) const {
    if (const Secret token = tokens->get(); !token.empty()) {
        request.headers.emplace_back("Authorization", "Bearer " + token.reveal());
    } else if (!user.empty()) {
        request.headers.emplace_back("Authorization", basic_authorization(user, password.reveal()));
    }
}

Access::Access(const Seeds& seeds, std::shared_ptr<TokenSource> tokens)
    : server_(std::make_shared<const ApiServer>(
          ApiServer{seeds.endpoints.empty() ? Origin() : seeds.endpoints.front(),
                    std::make_shared<const TlsSettings>(seeds.tls), std::move(tokens), seeds.user,
                    seeds.password})),
      uses_pod_proxy_(seeds.kubernetes.through_api_server),
      path_(seeds.kubernetes.path),
      name_space_(seeds.name_space),
      node_(seeds.kubernetes.node),
      layouts_(seeds.kubernetes) {}

Access Access::for_cluster(const std::string& name_space, const std::string& scope) const {
    Access copy = *this;
    copy.layouts_ = layouts_.for_cluster(name_space + "/" + scope);
    return copy;
}

std::vector<Access> Access::each() const {
    std::vector<Access> all;
    for (Layouts& layout : layouts_.each()) {
        all.push_back(*this);
        all.back().layouts_ = std::move(layout);
    }
    return all;
}

std::string Access::prefix(const std::string& name_space, const std::string& scope) const {
    return is_namespace_list(name_space_) ? "/" + name_space_ + "/" + scope + "@" + name_space + "/"
                                          : "/" + name_space + "/" + scope + "/";
}

std::string_view Access::resource(Kind kind) const {
    return kind == Kind::pods ? "pods" : layout().uses_endpoints ? "endpoints" : "configmaps";
}

std::string Access::path(const std::string& name_space, Kind kind, const std::string& name) const {
    return path_ + percent_encode_path(
                       "/api/v1/" + (name_space.empty() ? "" : "namespaces/" + name_space + "/") +
                       std::string(resource(kind)) + (name.empty() ? "" : "/" + name));
}

std::string Access::describe(const std::string& action, Kind kind,
                             const std::string& name_space) const {
    return action + " " + std::string(resource(kind)) + " in " +
           (name_space.empty() ? "all namespaces" : name_space);
}

Refusal Access::explain(const protocol::Response& response, const std::string& action, Kind kind,
                        const std::string& name_space) const {
    std::string hint;
    if (name_space.empty()) {
        hint = "Name the namespaces instead: -n A,B";
    } else if (name_space == "default") {
        hint = "If the cluster is in another namespace, add -n NAME";
    }
    return server()->explain(response, describe(action, kind, name_space), hint);
}

std::string Access::name_of(const Value& object) const {
    const Value metadata = codec::object_field(object, "metadata");
    return (layout().uses_endpoints ? "Endpoints " : "ConfigMap ") +
           codec::text_field(metadata, "namespace") + "/" + codec::text_field(metadata, "name");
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

std::optional<protocol::Request> Access::node_request() const {
    if (node_.empty()) {
        return std::nullopt;
    }
    return request("GET", path_ + percent_encode_path("/api/v1/nodes/" + node_), Form::single);
}

std::optional<Error> Access::node_error(const protocol::Response& response) const {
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

protocol::Request Access::request(std::string method, std::string target, Form form) const {
    protocol::Request request;
    request.method = std::move(method);
    request.target = std::move(target);
    request.headers.emplace_back("Accept", form == Form::list ? k_list_of_metadata : k_metadata);
    if (form == Form::list) {
        request.headers.emplace_back("Accept-Encoding", "gzip");
    }
    server_->authorize(request);
    return request;
}

protocol::Request Access::read(Kind kind, std::string target, Form form) const {
    protocol::Request read = request("GET", std::move(target), form);
    if (kind == Kind::pods || layout().uses_endpoints) {
        read.headers.front().second = k_table;
    }
    return read;
}

std::string reason_of(const protocol::Response& response) {
    const auto status = codec::parse_json(response.body);
    return status ? codec::text_field(*status, "reason") : std::string();
}

Refusal ApiServer::explain(const protocol::Response& response, const std::string& what,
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
        error.message =
            "this Kubernetes user is not allowed to " + what + (hint.empty() ? "" : ". " + hint) +
            ". Its Role needs get, list and watch on pods and on configmaps or endpoints. Changes "
            "also need patch and create, and removing a cluster needs delete";
    } else if (response.status == 404 &&
               (!status || codec::text_field(*status, "reason").empty())) {
        error.kind = ErrorKind::unsupported;
        error.message = "there is no Kubernetes API server here";
    } else {
        refusal.try_next = response.status >= 500 || response.status == 429;
    }
    return refusal;
}

Layouts::Layouts(const Seeds::KubernetesAccess& how) {
    shared_->all = how.labels.empty()
                       ? known_layouts()
                       : std::vector<Layout>{{how.labels, how.scope_label, how.uses_endpoints}};
}

Layouts Layouts::for_cluster(std::string cluster) const {
    Layouts copy = *this;
    copy.cluster_ = std::move(cluster);
    copy.tried_ = std::make_shared<Tried>();
    copy.begin();
    return copy;
}

std::vector<Layouts> Layouts::each() const {
    std::vector<Layouts> all;
    for (const Layout& layout : shared_->all) {
        Layouts alone = *this;
        alone.shared_ = std::make_shared<Shared>(Shared{{layout}, {}});
        alone.tried_ = std::make_shared<Tried>();
        all.push_back(std::move(alone));
    }
    return all;
}

void Layouts::begin() const {
    const auto found = shared_->found.find(cluster_);
    tried_->first = tried_->current = found == shared_->found.end() ? 0 : found->second;
}

bool Layouts::try_next() const {
    tried_->current = (tried_->current + 1) % shared_->all.size();
    return tried_->current != tried_->first;
}

}  // namespace patroni::dcs::kubernetes
