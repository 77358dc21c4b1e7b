#pragma once

#include "dcs/dialogues.hpp"
#include "dcs/kubernetes/token_source.hpp"

#include <patroni/seeds.hpp>
#include <patroni/value.hpp>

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
};

/// The configured layout, or else all known ones. Then the first read of a cluster tries them in
/// turn, and the first layout with objects is kept for this cluster.
///
/// Each read, write and watch uses its own for_cluster(). Copies of that one share the current
/// layout.
class Layouts {
public:
    explicit Layouts(const Seeds::KubernetesAccess& how);
    Layouts for_cluster(std::string cluster) const;
    /// Each layout alone, to search for all clusters.
    std::vector<Layouts> each() const;

    const Layout& current() const { return shared_->all[tried_->current]; }
    bool is_found() const { return shared_->all.size() == 1 || shared_->found.contains(cluster_); }
    void keep() const { shared_->found[cluster_] = tried_->current; }
    /// Starts a read with the layout that was found before.
    void begin() const;
    /// Returns false after the last layout, and selects the first one again.
    bool try_next() const;

private:
    struct Shared {
        std::vector<Layout> all;
        std::map<std::string, std::size_t> found;  ///< By cluster.
    };
    struct Tried {
        std::size_t first = 0;
        std::size_t current = 0;
    };
    std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
    std::shared_ptr<Tried> tried_ = std::make_shared<Tried>();
    std::string cluster_;
};

/// The address of the API server, and the credentials.
struct ApiServer {
    Origin origin;
    std::shared_ptr<const TlsSettings> tls;
    std::shared_ptr<TokenSource> tokens;
    std::string user;
    Secret password;

    void authorize(protocol::Request& request) const;
    /// The error for users. `what` is the request: "read configmaps". A refused token is renewed.
    /// `hint` is a sentence for a missing permission.
    Refusal explain(const protocol::Response& response, const std::string& what,
                    const std::string& hint = "") const;
};

/// Builds requests.
class Access {
public:
    Access(const Seeds& seeds, std::shared_ptr<TokenSource> tokens);

    const std::shared_ptr<const ApiServer>& server() const noexcept { return server_; }
    /// True if the REST API of members is reached through the API server.
    bool uses_pod_proxy() const noexcept { return uses_pod_proxy_; }

    /// The prefix of a cluster's keys; see object_keys.hpp.
    std::string prefix(const std::string& name_space, const std::string& scope) const;
    const Layouts& layouts() const noexcept { return layouts_; }
    const Layout& layout() const { return layouts_.current(); }
    Access for_cluster(const std::string& name_space, const std::string& scope) const;
    /// One for each layout.
    std::vector<Access> each() const;

    /// "configmaps", "endpoints" or "pods".
    std::string_view resource(Kind kind) const;
    /// "/api/v1/namespaces/default/pods/demo-0". Without a name: all objects of the kind. Without a
    /// namespace: those of all namespaces.
    std::string path(const std::string& name_space, Kind kind, const std::string& name = "") const;
    /// For messages: "list pods in default".
    std::string describe(const std::string& action, Kind kind, const std::string& name_space) const;
    /// Like `ApiServer::explain`, for a request about objects of one kind.
    Refusal explain(const protocol::Response& response, const std::string& action, Kind kind,
                    const std::string& name_space) const;
    /// "ConfigMap default/demo-config".
    std::string name_of(const Value& object) const;
    /// The query for the objects of a cluster, or of all clusters without a `scope`.
    std::string selector(const std::string& scope, std::optional<int> group,
                         Kind kind = Kind::state) const;
    /// Checks that the configured node exists; nullopt without one.
    std::optional<protocol::Request> node_request() const;
    std::optional<Error> node_error(const protocol::Response& response) const;

    enum class Form { list, single };
    protocol::Request request(std::string method, std::string target, Form form) const;
    /// For objects that ObjectTable reads.
    protocol::Request read(Kind kind, std::string target, Form form) const;

private:
    std::shared_ptr<const ApiServer> server_;
    bool uses_pod_proxy_;
    std::string path_;        ///< Of the API on the server.
    std::string name_space_;  ///< Of the seeds.
    std::string node_;        ///< Only members on this node; empty: all.
    Layouts layouts_;
};

/// How often a write is repeated after other clients have changed the object.
inline constexpr int k_max_conflicts = 5;

/// The `reason` of a Status, such as "AlreadyExists".
std::string reason_of(const protocol::Response& response);

/// The way to a member's REST API through the API server. `pod` is the path of the pod.
std::shared_ptr<const Proxy> make_pod_proxy(std::shared_ptr<const ApiServer> server,
                                            std::string pod);

}  // namespace patroni::dcs::kubernetes
