#pragma once

#include "codec/label_selector.hpp"
#include "dcs/dialogues.hpp"
#include "dcs/kubernetes/token_source.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/value.hpp>

#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::dcs::kubernetes {

/// Patroni keeps the state of a cluster in a few ConfigMaps or Endpoints, and the state of each
/// member in its pod.
enum class Kind { state, pods };

/// The label of objects that belong to a Citus group.
inline constexpr std::string_view k_group_label = "citus-group";

/// How the objects with Patroni's state are labelled.
struct Layout {
    std::vector<std::pair<std::string, std::string>> labels;  ///< Empty: unknown.
    std::string scope_label;                                  ///< Has the name of the cluster.
    bool uses_endpoints = false;
    bool has_state = true;  ///< False: the objects only show where Services route to.
};

/// The address of the API server, and the credentials.
struct ApiServer {
    Origin origin;
    std::shared_ptr<const TlsSettings> tls;
    std::shared_ptr<TokenSource> tokens;
    std::string user;
    Secret password;
    std::vector<http_protocol::Header> impersonation;

    void authorize(http_protocol::Request& request) const;
    /// The error for users. `what` is the request: "read configmaps". A refused token is renewed.
    /// `hint` is a sentence for a missing permission.
    Refusal explain(const http_protocol::Response& response, const std::string& what,
                    const std::string& hint = "") const;
};

class PodRoutes;

/// Builds requests for one layout: the configured one, or one of the known ones.
class Access {
public:
    Access(const Seeds& seeds, std::shared_ptr<TokenSource> tokens,
           codec::LabelSelector pod_selector = {});

    const std::shared_ptr<const ApiServer>& server() const noexcept { return server_; }
    const std::shared_ptr<PodRoutes>& routes() const noexcept { return routes_; }

    /// The prefix of a cluster's keys; see object_keys.hpp.
    std::string prefix(const std::string& name_space, const std::string& scope) const;
    const Layout& layout() const { return layouts_->all[layout_]; }
    /// One for each layout.
    std::vector<Access> each() const;
    /// With the layout that was last found for this cluster; nullopt if that is unknown.
    std::optional<Access> found_for(const std::string& name_space, const std::string& scope) const;
    /// Sets the result of `found_for`, in all copies.
    void keep_for(const std::string& name_space, const std::string& scope) const;
    /// The selection of clusters by the labels of their pods.
    const codec::LabelSelector& pod_selector() const noexcept { return layouts_->pod_selector; }

    /// "configmaps", "endpoints" or "pods".
    std::string_view resource(Kind kind) const;
    /// "/api/v1/namespaces/default/pods/demo-0". Without a name: all objects of the kind. Without a
    /// namespace: those of all namespaces.
    std::string path(const std::string& name_space, Kind kind, const std::string& name = "") const;
    /// For messages: "list pods in default".
    std::string describe(const std::string& action, Kind kind, const std::string& name_space) const;
    /// "/api/v1/namespaces/default/events".
    std::string path_of(const std::string& name_space, std::string_view resource,
                        const std::string& name = "") const;
    /// Like `ApiServer::explain`, for a request about objects of one kind.
    Refusal explain(const http_protocol::Response& response, const std::string& action, Kind kind,
                    const std::string& name_space) const;
    /// "ConfigMap default/demo-config".
    std::string name_of(const Value& object) const;
    /// The query for the objects of a cluster, or of all clusters without a `scope`.
    std::string selector(const std::string& scope, std::optional<int> group,
                         Kind kind = Kind::state) const;
    /// Checks that the configured node exists; nullopt without one.
    std::optional<http_protocol::Request> node_request() const;
    std::optional<Error> node_error(const http_protocol::Response& response) const;

    enum class Form { list, single };
    http_protocol::Request request(std::string method, std::string target, Form form) const;
    /// For objects that ObjectTable reads.
    http_protocol::Request read(Kind kind, std::string target, Form form) const;

private:
    struct Layouts {
        std::vector<Layout> all;
        codec::LabelSelector pod_selector;
        std::map<std::string, std::size_t> found = {};  ///< By namespace and scope.
    };

    std::shared_ptr<const ApiServer> server_;
    std::shared_ptr<PodRoutes> routes_;
    std::string path_;        ///< Of the API on the server.
    std::string name_space_;  ///< Of the seeds.
    std::string node_;        ///< Only members on this node; empty: all.
    std::shared_ptr<Layouts> layouts_;
    std::size_t layout_ = 0;
};

/// How often a write is repeated after other clients have changed the object.
inline constexpr int k_max_conflicts = 5;

/// Identifies an object among those of its kind: "default/demo-leader".
std::string id_of(const Value& object);

/// The `reason` of a Status, such as "AlreadyExists".
std::string reason_of(const http_protocol::Response& response);

}  // namespace patroni::dcs::kubernetes
