#pragma once

#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>
#include <patroni/types/tls_settings.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// Where this program reaches a member whose published addresses do not work here, such as the
/// ports of a container on its Docker host. See `Seeds::addresses`.
struct MemberAddress {
    std::optional<HostPort> postgres = {};  ///< nullopt: the published address.
    std::optional<HostPort> api = {};       ///< The REST API; nullopt: the published address.

    friend bool operator==(const MemberAddress&, const MemberAddress&) = default;
};

/// Parses `HOST:POSTGRES_PORT[:REST_PORT]`, such as "localhost:5433:8009". Returns an Error of kind
/// `config` for any other text.
Result<MemberAddress> parse_member_address(std::string_view text);

class CredentialFile;

/// Where to find clusters: the addresses and credentials of a DCS, of one Patroni, or of the
/// members. Every Client, Monitor, Store and Maintenance needs them.
///
/// Create them with a function at the end, such as `Seeds::etcd3("10.0.0.1,10.0.0.2", "batman")`,
/// and set more fields if needed. The fields of one DCS are in a struct of their own.
///
/// A proxy that is set in the environment is used only for Kubernetes.
struct Seeds {
    enum class Kind {
        registrator,  ///< registrator's `host:port` entries; see `Registry`.
        etcd2,        ///< Patroni's own keys in etcd, v2 API.
        etcd3,        ///< Patroni's own keys in etcd, v3 API.
        consul,       ///< Patroni's own keys in Consul's key-value store.
        zookeeper,    ///< Patroni's own keys in ZooKeeper.
        kubernetes,   ///< Patroni's own objects in Kubernetes.
        api,          ///< `GET /cluster` of one member, which lists the others (Patroni >= 1.6.1).
        members,      ///< The REST APIs of the members.
    };

    /// Where registrator stores its entries.
    enum class Registry {
        etcd2,           ///< etcd, v2 API.
        consul_kv,       ///< Consul's key-value store.
        consul_catalog,  ///< Consul's service catalog.
    };

    /// For etcd, with either API.
    struct EtcdOptions {
        /// The endpoints are proxies. Otherwise, if no endpoint responds, the nodes listed by etcd
        /// are tried.
        bool uses_proxies = false;
        /// The domain with the SRV records of the endpoints. `endpoints` is used if there are none.
        std::string srv_domain = {};
        std::string srv_suffix = {};  ///< "NAME" queries _etcd-client-NAME instead of _etcd-client.
        /// Uses TLS for every endpoint from DNS, even if the response does not ask for it.
        /// Otherwise a forged response could disable encryption.
        bool found_with_tls = false;
    };

    /// For Consul. Its ACL token is `Seeds::token`.
    struct ConsulOptions {
        std::string datacenter = {};  ///< Empty: that of the agent.
    };

    /// For ZooKeeper.
    struct ZookeeperOptions {
        std::string chroot = {};  ///< The root node, such as "/patroni".
        /// The authentication data by scheme: {"digest", "user:password"}.
        std::vector<std::pair<std::string, Secret>> auth_data = {};
        /// The ACL of new nodes. Each entry is "scheme:id" with letters of "rwcda" (read, write,
        /// create, delete, admin). Empty: no restrictions.
        std::vector<std::pair<std::string, std::string>> acl = {};
        /// The REST APIs of Exhibitor, a supervisor that lists the ZooKeeper servers. `endpoints`
        /// is used if no Exhibitor responds.
        std::vector<Origin> exhibitors = {};
        /// How long a list from Exhibitor is used before it is queried again.
        std::chrono::seconds exhibitor_poll_interval{300};
        bool found_with_tls = false;  ///< Uses TLS for every server that Exhibitor lists.
    };

    /// For registrator's entries.
    struct RegistratorOptions {
        Registry registry = Registry::etcd2;  ///< Where it stores its entries.
        /// Such as "/dingo-postgresql95-8008", or the service in Consul's catalog.
        std::string directory = {};
        /// Chooses one of several clusters with the same scope. In a URL, append
        /// `?system_identifier=NUMBER`. Empty: any cluster.
        std::string system_identifier = {};
        /// The members use HTTPS, which the entries do not show. In a URL, append `?members=https`.
        bool members_use_tls = false;
    };

    /// Access to Patroni's objects in Kubernetes, as in the `kubernetes` section of its
    /// configuration.
    struct KubernetesAccess {
        /// Patroni's `labels`, which all objects have. If empty, the labels of Patroni's examples
        /// and of the Zalando and CrunchyData operators are tried, and the next two fields are
        /// ignored.
        std::vector<std::pair<std::string, std::string>> labels = {};
        std::string scope_label = "cluster-name";  ///< The label with the cluster name.
        bool uses_endpoints = false;  ///< The state is in Endpoints, not in ConfigMaps.
        /// Only clusters with a pod that has these labels, written as for `kubectl -l`.
        std::string selector = {};
        /// Only members with pods on this node. Error `not_found` if the node does not exist. Error
        /// `unauthorized` if it has no members and this user may not check whether it exists.
        std::string node = {};

        /// The file with the token, for example of a service account. Read again when it changes.
        std::string token_file = {};
        /// A program with its arguments that prints an `ExecCredential` with the token or a
        /// certificate (`exec` in a kubeconfig). On a Runtime, its time counts towards the timeout
        /// of each waiting request. Otherwise it runs first, for at most five minutes.
        std::vector<std::string> token_command = {};
        /// "NAME=value", only for `token_command`.
        std::vector<std::string> token_environment = {};
        /// The headers that make requests on behalf of another user, as `kubectl --as` does:
        /// {"Impersonate-User", "alice"}.
        std::vector<std::pair<std::string, std::string>> impersonation = {};
        /// Names these credentials in messages, such as "context west, user admin".
        std::string login = {};
        /// The file that configures them, for the report of `run_doctor`.
        std::string login_place = {};

        /// The path prefix of the API, for example with Rancher: "/k8s/clusters/c-m-abcd".
        std::string path = {};
        /// Sends all requests to members through the API server. Otherwise that happens only while
        /// no pod has been reached directly. The API server removes the passwords of members.
        bool through_api_server = false;
        /// For programs that people run by hand: if no other way to a member is permitted, or a
        /// change needs the credentials in its pod, `kubectl exec` is used. That starts a process
        /// in the pod for each request, so it is not for frequent polls.
        bool uses_kubectl = false;
        std::string context = {};     ///< The `--context` of `kubectl`; empty in a pod.
        std::string kubeconfig = {};  ///< The KUBECONFIG of `kubectl`; empty: its default.
    };

    Kind kind = Kind::members;
    /// The servers of the DCS, or the REST APIs. They are tried in this order, except that a
    /// Monitor starts at a random server of the DCS.
    std::vector<Origin> endpoints = {};
    /// Limits the result to the cluster with this name; empty: all clusters.
    std::string scope = {};
    /// For a DCS: Patroni's `namespace`, the prefix of its keys, with or without slashes around it.
    /// For Kubernetes: the namespace of the objects, several ("a,b"), or "*" for all. With several,
    /// cluster names have the form "batman@default".
    std::string name_space = "service";
    /// Replaces the addresses that members have published, for status, selections and changes. The
    /// key is the name of a member, or "SCOPE/NAME" if several clusters have that name.
    std::map<std::string, MemberAddress> addresses = {};

    /// Credentials for the DCS. Never sent to members.
    std::string user = {};
    Secret password = {};
    /// For Consul: the ACL token. For Kubernetes: the bearer token. Empty: anonymous.
    Secret token = {};
    /// It is set if the credentials are from a kubeconfig or from Patroni's configuration. That
    /// file is read again when the DCS rejects them, unless you have changed them in this object.
    /// Set it to nullptr if the file must not be read again.
    std::shared_ptr<CredentialFile> credential_file = nullptr;
    /// For a DCS that uses HTTPS. For members, see `ClientOptions::member_tls`.
    TlsSettings tls = {};

    EtcdOptions etcd_options = {};                ///< Only for etcd.
    ConsulOptions consul_options = {};            ///< Only for Consul.
    ZookeeperOptions zookeeper_options = {};      ///< Only for ZooKeeper.
    KubernetesAccess kubernetes = {};             ///< Only for Kubernetes.
    RegistratorOptions registrator_options = {};  ///< Only for registrator.

    /// Parses a source URL. Separate several hosts with commas. The scheme selects the kind:
    /// - `http://HOST`, `https://HOST` or no scheme: `api`;
    /// - `etcd3://`, `etcd://` (v2), `consul://`, `zookeeper://`: a DCS. Append "-tls" to the
    ///   scheme for TLS. The path is the namespace: "etcd3://10.0.0.1:2379/service";
    /// - `registrator+etcd://HOST/DIRECTORY`, or that prefix and another URL of `registrator`;
    /// - `http://HOST:2379/v2/keys/DIRECTORY`, as for curl: registrator's directory in etcd;
    /// - `kubernetes://[CONTEXT]/NAMESPACE`: Kubernetes, with the same configuration as kubectl:
    ///   the kubeconfig or the service account of the pod. This reads files. If the kubeconfig
    ///   names a program for the token, it runs when the DCS is first used.
    static Result<Seeds> from_url(std::string_view url);
    /// `etcd://[user:password@]host:port[,host:port...]/DIRECTORY`, `consulkv://.../PREFIX/SERVICE`
    /// or `consul://.../SERVICE`. For TLS: `etcd-tls://`, `consulkv-tls://`, `consul-tls://`.
    /// It also accepts each URL of registrator that `from_url` does.
    static Result<Seeds> registrator(std::string_view url);
    /// Comma-separated `host[:port]` or URLs. The default port is 2379.
    static Result<Seeds> etcd2(std::string_view hosts, std::string_view scope = {});
    /// Like `etcd2`, for the v3 API.
    static Result<Seeds> etcd3(std::string_view hosts, std::string_view scope = {});
    /// Comma-separated `host[:port]` or URLs. The default port is 8500.
    static Result<Seeds> consul(std::string_view hosts, std::string_view scope = {});
    /// Comma-separated `host[:port]`. The default port is 2181. A chroot may follow the last host:
    /// "zk1,zk2:2181/patroni".
    static Result<Seeds> zookeeper(std::string_view hosts, std::string_view scope = {});
    /// Comma-separated `host[:port]` or URLs. The default port is 8008.
    static Result<Seeds> api(std::string_view urls);
    /// Like `api`, but the list has all members.
    static Result<Seeds> members(std::string_view list);
};

std::string_view to_string(Seeds::Registry registry) noexcept;

/// "registrator", "etcd2", "etcd3", "consul", "zookeeper", "kubernetes", "api", "members".
std::string_view to_string(Seeds::Kind kind) noexcept;

/// True for a DCS with Patroni's own keys, which a `Store` can use.
bool is_store(Seeds::Kind kind) noexcept;

}  // namespace patroni
