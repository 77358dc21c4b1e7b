#include "doctor/connection_advice.hpp"

#include "advice/cluster_state.hpp"
#include "base/proxy.hpp"
#include "base/text.hpp"
#include "discovery/cluster_keys.hpp"
#include "observe/member_notes.hpp"
#include "report/problem_kinds.hpp"

namespace patroni::doctor {

namespace {

constexpr std::string_view k_api_port = "Patroni's REST API usually uses port 8008.";

/// A wrong port is the most common mistake.
std::string port_advice(const Seeds& seeds) {
    if (is_consul(seeds)) {
        return "The HTTP API of Consul uses port 8500 (8501 with TLS), not 8300 to 8302 or 8600.";
    }
    if (seeds.kind == Seeds::Kind::zookeeper) {
        return "ZooKeeper clients use port 2181; its servers use 2888 and 3888 among themselves.";
    }
    if (seeds.kind == Seeds::Kind::kubernetes) {
        return "The API server of Kubernetes usually uses port 6443 or 443.";
    }
    return "etcd clients use port 2379. Port 2380 is for its members, 8008 for Patroni, 5432 for "
           "PostgreSQL.";
}

std::string consul_rule(const Seeds& seeds) {
    if (seeds.kind != Seeds::Kind::registrator) {
        return "key_prefix \"" + discovery::dcs_prefix(seeds.name_space, "").substr(1) +
               "\" with policy read";
    }
    const std::string name = seeds.registrator_options.directory.substr(
        seeds.registrator_options.directory.find_first_not_of('/'));
    return seeds.registrator_options.registry == Seeds::Registry::consul_kv
               ? "key_prefix \"" + name + "/\" with policy read"
               : "service \"" + name + "\" and node_prefix \"\" with policy read";
}

/// Returns kubectl commands for the missing permission. The response has the name of the user.
std::string role_commands(const Seeds& seeds, const Error& error, const std::string& verbs,
                          const std::string& resources) {
    const std::string text = error.server_text.escaped();
    if (text.find("system:anonymous") != std::string::npos) {
        return "Log in to Kubernetes. kubectl config view --minify shows the user in effect.";
    }
    const auto begin = text.find("User \"");
    const auto end = begin == std::string::npos ? begin : text.find('"', begin + 6);
    const std::string user =
        end == std::string::npos ? "NAME" : text.substr(begin + 6, end - begin - 6);
    // With several namespaces, the refusal may be about one of them.
    const auto refused = text.find("in the namespace \"");
    const std::string name_space =
        refused == std::string::npos
            ? seeds.name_space
            : text.substr(refused + 18, text.find('"', refused + 18) - refused - 18);
    const bool is_everywhere = name_space == "*";
    const std::string kubectl = is_everywhere ? "kubectl create cluster"
                                              : "kubectl -n " + shell_word(name_space) + " create ";
    const std::string name = resources.starts_with("pods/") ? "patctl-proxy" : "patctl";
    return "Ask an administrator to run: " + kubectl + "role " + name + " " + verbs +
           " --resource=" + resources + " && " + kubectl + "rolebinding " + name + " --" +
           (is_everywhere ? "cluster" : "") + "role=" + name + " --user=" + shell_word(user);
}

/// The state of a cluster can be in either of two kinds of objects.
std::string refused_resource(const Error& error) {
    return contains(error.server_text.raw(), "resource \"pods\"") ? "pods" : "configmaps,endpoints";
}

/// Returns " (/etc/patroni.yml:3)", or an empty text.
std::string at(const std::string& place) {
    return place.empty() ? std::string() : " (" + escape_untrusted(place) + ")";
}

std::string unauthorized_advice(const EndpointDiagnosis& diagnosis, const Seeds& seeds,
                                const std::string& place) {
    const Error& error = *diagnosis.error;
    if (is_consul(seeds)) {
        return std::string(error.http_status == 401 ? "The token is missing or wrong. It"
                                                    : "The token") +
               " needs " + consul_rule(seeds) +
               (seeds.kind == Seeds::Kind::registrator
                    ? ". Pass it with --token-file FILE."
                    : ". Set it as 'token' in the section" + at(place) +
                          ", or pass --token-file FILE.");
    }
    if (seeds.kind == Seeds::Kind::zookeeper) {
        return "The nodes have an ACL. Set the credentials as 'auth_data' in the section" +
               at(place) + ".";
    }
    if (seeds.kind == Seeds::Kind::kubernetes) {
        return error.http_status == 403
                   ? role_commands(seeds, error, "--verb=get,list,watch", refused_resource(error))
                   : "The credentials are invalid or expired. Log in again until kubectl get pods "
                     "works.";
    }
    if (seeds.user.empty()) {
        return "Set 'username' and 'password' in the section" + at(place) +
               ", or pass --user NAME --password-file FILE.";
    }
    // The credentials are valid, but the user has no permission for these keys.
    if (error.http_status == 403) {
        return "Ask an administrator to grant the prefix to the role of this user: etcdctl role "
               "grant-permission ROLE read --prefix=true " +
               discovery::dcs_prefix(seeds.name_space, "");
    }
    return "Check the user and password" + at(place) + ": etcdctl --user NAME user get NAME";
}

std::string tcp_advice(const EndpointDiagnosis& diagnosis, const Seeds& seeds,
                       const std::string& place) {
    if (diagnosis.error->kind == ErrorKind::connect_refused) {
        return "No program listens on this port" + at(place) + ". Check that the DCS is running. " +
               port_advice(seeds);
    }
    return "The host is down, or a firewall drops the packets to this port.";
}

/// `is_slow`: the read took too long, and was not refused.
std::string quorum_advice(const Seeds& seeds, bool is_slow) {
    if (seeds.kind == Seeds::Kind::kubernetes) {
        return "The API server cannot read its etcd, which may have lost its quorum. kubectl get "
               "--raw '/readyz?verbose' shows what fails.";
    }
    const bool is_zookeeper = seeds.kind == Seeds::Kind::zookeeper;
    return std::string(is_slow ? "If the DCS is only slow, use --timeout 10. " : "") +
           "A read needs a quorum: more than half of the servers must run and reach each other. "
           "Check them: " +
           (is_consul(seeds) ? "consul operator raft list-peers -stale=true"
            : is_zookeeper   ? "zkServer.sh status, on each server"
                             : "etcdctl endpoint status --endpoints=" +
                                   joined(seeds.endpoints, ",", &Origin::text));
}

/// The connection works, but the response is wrong or missing.
std::string answer_advice(const EndpointDiagnosis& diagnosis, const Seeds& seeds,
                          const std::string& place) {
    const Error& error = *diagnosis.error;
    if (has_no_quorum(diagnosis)) {
        // ZooKeeper closes the connection without a reason, as other programs do.
        return quorum_advice(seeds, error.kind == ErrorKind::timeout) +
               (seeds.kind == Seeds::Kind::zookeeper ? ". " + port_advice(seeds) : "");
    }
    switch (error.kind) {
        case ErrorKind::timeout:
            return "The port accepts connections, but sends no answer. The server is hung or "
                   "overloaded, or the port belongs to another program. " +
                   port_advice(seeds);
        case ErrorKind::unsupported:
            return seeds.kind == Seeds::Kind::etcd2
                       ? "Use the v3 API: name the section etcd3 instead of etcd" + at(place) +
                             ", or pass --etcd3 instead of --etcd."
                   : seeds.kind == Seeds::Kind::etcd3
                       ? "Check that this is an etcd with its JSON gateway enabled. " +
                             port_advice(seeds)
                       : "Another program answers, or redirects to another address" + at(place) +
                             ". " + port_advice(seeds);
        case ErrorKind::limit:
            return "The answer exceeds the size limit. Check the address" + at(place) +
                   " and the namespace. " + port_advice(seeds);
        case ErrorKind::http_status:
            if (error.http_status / 100 == 3) {
                return "The server redirects to another address. Configure that one" + at(place) +
                       ".";
            }
            break;
        default:
            break;
    }
    if (error.delivery == Delivery::answered) {
        return "Another program answers there" + at(place) + ". " + port_advice(seeds);
    }
    // A server that requires TLS may close a plain connection.
    if (!diagnosis.endpoint.tls && seeds.kind != Seeds::Kind::zookeeper) {
        return "If this port uses HTTPS, set 'protocol: https'" + at(place) +
               " or write https:// before the host. " + port_advice(seeds);
    }
    return "Check the port" + at(place) + ". " + port_advice(seeds);
}

std::string tls_step_advice(const Error& error, const std::string& place,
                            const std::string& tls_advice) {
    switch (error.tls_cause) {
        case TlsCause::not_tls:
            return std::string(error.kind == ErrorKind::timeout
                                   ? "The server is hung, or this port does not use TLS. If so, use"
                                   : "This port does not use TLS. Use") +
                   " http instead of https" + at(place) + ", or the port that does.";
        case TlsCause::expired:
            return "The server needs a new certificate. If it is valid, set the clock of this "
                   "host.";
        case TlsCause::other_name:
            return "Use a host name from the certificate" + at(place) +
                   ". openssl x509 -noout -ext subjectAltName shows them.";
        case TlsCause::untrusted:
            return !tls_advice.empty() ? tls_advice
                                       : "Set 'cacert' to the CA that signed the certificate of "
                                         "the server" +
                                             at(place) + ".";
        case TlsCause::none:
        case TlsCause::other:
            break;
    }
    return "If the server requires a client certificate, set 'cert' and 'key'" + at(place) + ".";
}

std::string member_tls_advice(const Error& error) {
    switch (error.tls_cause) {
        case TlsCause::not_tls:
            return std::string(error.kind == ErrorKind::timeout
                                   ? "The member is hung, or this port does not use TLS"
                                   : "This port does not use TLS") +
                   ", but the address begins with https://. Check that restapi.connect_address is "
                   "the address of its own REST API, and that restapi.certfile is set.";
        case TlsCause::expired:
            return "The member needs a new certificate: restapi.certfile. If it is valid, set the "
                   "clock of this host.";
        case TlsCause::other_name:
            return "The certificate must name the host of restapi.connect_address. openssl x509 "
                   "-noout -ext subjectAltName shows its names.";
        case TlsCause::untrusted:
            return "Set ctl.cacert to the CA of restapi.certfile, or pass --cacert FILE.";
        case TlsCause::none:
        case TlsCause::other:
            break;
    }
    return "If restapi.verify_client is set there, set ctl.certfile and ctl.keyfile, or pass "
           "--cert and --key.";
}

/// For a member that does not respond in time.
std::string silence_advice(const MemberHealth& member) {
    if (observe::notes_of(member).is_postgres_hung) {
        return "Check the disk of that host, and whether the processes of PostgreSQL are stopped.";
    }
    if (member.error->delivery != Delivery::not_sent) {
        return "It accepts connections, but has not answered in time. If a longer --timeout does "
               "not help, Patroni or its PostgreSQL is hung. Check the Patroni log on that host.";
    }
    const std::string test = "curl -m 3 " + member.discovered.api->text() + "/patroni";
    return member.postgres_listens == true
               ? "Its PostgreSQL accepts connections, so Patroni is hung or a firewall blocks it. "
                 "Check the Patroni log on that host, and run there: " +
                     test
               : "The host is down, a firewall blocks it, or the address works only inside a "
                 "container or cloud network. Test it from this host: " +
                     test;
}

}  // namespace

std::string failed_step(const EndpointDiagnosis& diagnosis) {
    for (const auto& step : diagnosis.steps) {
        if (step.state == DiagnosisStep::State::failed) {
            return step.name;
        }
    }
    return {};
}

bool is_silent(const EndpointDiagnosis& diagnosis) {
    const std::string step = failed_step(diagnosis);
    return step == "name" || step == "tcp" ||
           (step == "answer" && diagnosis.error->kind == ErrorKind::timeout);
}

/// Without a leader, etcd and Consul report their version, but delay a read for seconds and then
/// refuse it. ZooKeeper closes each new connection.
bool has_no_quorum(const EndpointDiagnosis& diagnosis) {
    if (!diagnosis.error) {
        return false;
    }
    const Error& error = *diagnosis.error;
    if (error.kind == ErrorKind::timeout) {
        return failed_step(diagnosis) == "read";
    }
    return error.step == ErrorStep::session ||
           (error.kind == ErrorKind::http_status && error.http_status >= 500 &&
            error.step != ErrorStep::proxy);
}

std::string endpoint_advice(const EndpointDiagnosis& diagnosis, const Seeds& seeds,
                            const std::string& place, const std::string& tls_advice) {
    if (!diagnosis.error) {
        return {};
    }
    const std::string failed = failed_step(diagnosis);
    if (diagnosis.endpoint.way && (failed == "name" || failed == "tcp")) {
        return "The connection goes through the proxy " +
               escape_untrusted(diagnosis.endpoint.way->text()) +
               ". It is set by proxy-url in the kubeconfig, or by HTTPS_PROXY. NO_PROXY lists the "
               "servers that need none.";
    }
    if (failed == "name") {
        return "Check the spelling of the name" + at(place) +
               ". Test it from this host: getent hosts " + diagnosis.endpoint.address.host;
    }
    if (failed == "tcp") {
        return tcp_advice(diagnosis, seeds, place);
    }
    if (failed == "tls") {
        return tls_step_advice(*diagnosis.error, place, tls_advice);
    }
    if (failed == "auth" && diagnosis.error->kind == ErrorKind::config) {
        return "The credentials in the kubeconfig do not work. Check that kubectl get pods works.";
    }
    if (failed == "write") {
        return "etcdctl alarm list shows the reason. If the database is full (NOSPACE): etcdctl "
               "compact REVISION, etcdctl defrag --cluster, etcdctl alarm disarm.";
    }
    if (diagnosis.error->kind != ErrorKind::unauthorized && diagnosis.error->http_status != 401) {
        return answer_advice(diagnosis, seeds, place);
    }
    return unauthorized_advice(diagnosis, seeds, place);
}

std::string source_advice(const Error& error, const Seeds& seeds) {
    if (seeds.kind != Seeds::Kind::api && seeds.kind != Seeds::Kind::members) {
        return {};
    }
    MemberHealth member;
    member.error = error;
    member.discovered.api = seeds.endpoints.front();
    return member_advice(member, seeds);
}

std::string member_advice(const MemberHealth& member, const Seeds& seeds) {
    const Error& error = *member.error;
    const Origin& api = *member.discovered.api;
    const bool is_silent = error.kind == ErrorKind::unreachable || error.kind == ErrorKind::timeout;
    if (is_out_of_reach(error)) {
        return role_commands(seeds, error, "--verb=get", "pods/proxy");
    }
    if (is_silent && is_behind_proxy(api) && member.postgres_listens == true) {
        return "Its PostgreSQL responds. Check that its Patroni is not hung, and that no "
               "NetworkPolicy blocks port " +
               std::to_string(api.address.port) + ".";
    }
    if (is_silent && is_behind_proxy(api)) {
        return "Its Patroni is hung, or its node does not respond. Kubernetes notices a lost node "
               "within a minute.";
    }
    if (error.kind == ErrorKind::tls || (is_silent && error.tls_cause == TlsCause::not_tls)) {
        return member_tls_advice(error);
    }
    if (is_silent) {
        return silence_advice(member);
    }
    switch (error.kind) {
        case ErrorKind::resolve:
            return "This host cannot resolve the name. Set restapi.connect_address of that member "
                   "to an address that all hosts can reach.";
        case ErrorKind::connect_refused:
            return "Start Patroni there. If it is already running, check restapi.listen and "
                   "restapi.connect_address. The member key of a stopped Patroni expires after "
                   "ttl.";
        case ErrorKind::unauthorized:
            return "A proxy in front of Patroni requires credentials. Patroni itself answers reads "
                   "without them.";
        case ErrorKind::conflict:
            return std::string(report::find_problem_kind(problem_kind::name_mismatch)->advice);
        default:
            return error.delivery == Delivery::answered
                       ? "Another web server listens there. " + std::string(k_api_port)
                       : "Check that a Patroni listens on " + api.address.text() +
                             (api.tls ? "." : ", and that it uses no HTTPS.");
    }
}

namespace {

/// Patroni starts a stopped PostgreSQL unless the cluster is paused.
std::string stopped_advice(const ClusterStatus& cluster, const MemberHealth& member) {
    if (cluster.paused != true || member.state.find("failed") != std::string::npos) {
        return "The PostgreSQL log on that host shows the reason.";
    }
    return "Patroni does not start it while the cluster is paused. Run " +
           std::string(advice::starts_as_second_primary(cluster, member) ? ""
                                                                         : "patctl restart or ") +
           "patctl resume.";
}

std::string replication_advice(const MemberHealth& member) {
    if (observe::notes_of(member).receipt == observe::Movement::stands_still) {
        return "Check the network between it and its upstream, its disk, and whether its WAL "
               "receiver is stopped. After wal_receiver_timeout it connects again.";
    }
    return member.replication_state == "streaming"
               ? "It is streaming and may catch up. If the lag grows, its network or disk is too "
                 "slow."
               : "The PostgreSQL log on that host shows the reason.";
}

}  // namespace

std::string reason_advice(std::string_view reason, const ClusterStatus& cluster,
                          const MemberHealth& member) {
    const auto* kind = report::find_problem_kind(reason);
    if (kind != nullptr && !kind->advice.empty()) {
        return std::string(kind->advice);
    }
    if (reason == problem_kind::not_running) {
        return stopped_advice(cluster, member);
    }
    if (reason == problem_kind::not_streaming || reason == problem_kind::other_timeline ||
        reason == problem_kind::lagging) {
        return replication_advice(member);
    }
    if (reason == problem_kind::uninitialized && cluster.leader() != nullptr) {
        return "Patroni copies the data from another member. If that does not end, the Patroni log "
               "on that host shows the reason.";
    }
    return reason == problem_kind::uninitialized ? ""
                                                 : "The Patroni log on that host shows the reason.";
}

}  // namespace patroni::doctor
