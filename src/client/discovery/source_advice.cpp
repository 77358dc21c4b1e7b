#include "discovery/source_advice.hpp"

#include "base/text.hpp"
#include "discovery/dcs_members.hpp"
#include "discovery/registrator.hpp"
#include "observe/cluster_choice.hpp"
#include "transport/tls_error.hpp"

#include <algorithm>
#include <utility>

namespace patroni::discovery {
namespace {

using Cure = Advice::Cure;
using Kind = Seeds::Kind;

std::string_view scheme_of(const Seeds& source) {
    if (source.kind == Kind::etcd2) {
        return "etcd";
    }
    if (source.kind != Kind::registrator) {
        return to_string(source.kind);
    }
    switch (source.registrator_options.registry) {
        case Seeds::Registry::consul_kv:
            return "registrator+consulkv";
        case Seeds::Registry::consul_catalog:
            return "registrator+consul";
        case Seeds::Registry::etcd2:
            break;
    }
    return "registrator+etcd";
}

std::string namespace_path(const Seeds& source) {
    std::string path = dcs_prefix(source.name_space, "");
    path.pop_back();
    return path;
}

bool has_default_namespace(const Seeds& source) {
    return namespace_path(source) == namespace_path(Seeds());
}

/// The URL of the source with only this endpoint, and without credentials.
std::string url_at(const Seeds& source, const Origin& origin) {
    if (peer_of(source) == Peer::member) {
        return origin.text();
    }
    const std::string path =
        is_store(source.kind) ? namespace_path(source) : source.registrator_options.directory;
    return std::string(scheme_of(source)) + (origin.tls ? "-tls://" : "://") +
           origin.address.text() + escape_untrusted(path);
}

Advice advice_for_ca(const Seeds& source, Peer peer) {
    if (peer == Peer::store) {
        return {Cure::change, "Give the CA of the DCS with --cacert, or as Seeds::tls in C++"};
    }
    std::string text = "Give the CA of the members with --cacert, or as member_tls in C++";
    if (!source.tls.ca_file.empty() || !source.tls.ca_directory.empty()) {
        text += " (Seeds::tls is only for the DCS)";
    }
    return {Cure::change, std::move(text)};
}

Advice mistake(std::string cause, std::string remedy) {
    return {.cure = Cure::change, .remedy = std::move(remedy), .cause = std::move(cause)};
}

Advice advice_for_scheme(const Seeds& source, Peer peer, Origin origin) {
    origin.tls = !origin.tls;
    const char* cause =
        origin.tls ? "this port uses TLS, not plain HTTP" : "this port uses plain HTTP, not https";
    if (peer != Peer::container) {
        return mistake(cause, "Use " + url_at(source, origin));
    }
    if (origin.tls) {
        return mistake(cause, "Append ?members=https to the source");
    }
    return mistake(cause, "Remove members=https from the source");
}

Advice advice_for_etcd(const Origin& origin) {
    const std::string address = (origin.tls ? "-tls://" : "://") + origin.address.text();
    return mistake("this is etcd, not Patroni's REST API",
                   "Use etcd3" + address + ", or etcd" + address +
                       " for its v2 API, or registrator+etcd" + address + "/DIRECTORY");
}

}  // namespace

Error Advice::added_to(Error error) const {
    if (!cause.empty() && cure == Cure::change) {  // The error could only guess.
        error.message = cause;
        error.server_text = {};
    } else if (!cause.empty()) {
        error.message += "; " + cause;
    }
    if (!remedy.empty()) {
        error.message += (error.message.ends_with('?') ? " " : ". ") + remedy;
    }
    return error;
}

Peer peer_of(const Seeds& source) {
    return source.kind == Kind::api || source.kind == Kind::members ? Peer::member : Peer::store;
}

bool doubts_port(const Error& error) {
    switch (error.kind) {
        case ErrorKind::reset:
        case ErrorKind::protocol:
        case ErrorKind::decode:
        case ErrorKind::unsupported:
            return true;
        case ErrorKind::http_status:  // Patroni responds with 501 to a POST of etcd's API.
            return error.http_status < 500 || error.http_status == 501;
        case ErrorKind::tls:
            return error.tls_cause == TlsCause::not_tls;
        default:
            return false;
    }
}

Advice advice_for_error(const Seeds& source, Peer peer, const Error& error) {
    if (error.tls_cause == TlsCause::untrusted) {
        return advice_for_ca(source, peer);
    }
    if (error.tls_cause == TlsCause::other_name) {
        return {Cure::change, "Use an address that the certificate names, or add this one to it"};
    }
    if (transport::is_client_rejected(error.code)) {
        return {
            Cure::change,
            "Give a certificate that it trusts with --cert and --key, or in TlsSettings in C++"};
    }
    if (peer == Peer::container) {  // A stale entry can lead to any program.
        return {};
    }
    switch (error.kind) {
        case ErrorKind::connect_refused:
            return {Cure::time, "Check the port, and that the server is running"};
        case ErrorKind::config:
        case ErrorKind::unauthorized:
        case ErrorKind::unsupported:
            return {Cure::change};
        case ErrorKind::protocol:
            return {Cure::change, "Check the port"};
        case ErrorKind::not_found:
            if (source.kind == Kind::registrator) {
                return {Cure::time, "Check the directory, which registrator names IMAGE-8008"};
            }
            if (!has_default_namespace(source)) {
                return {Cure::time, "Patroni's default namespace is /service"};
            }
            return {};
        default:
            return {};
    }
}

Advice advice_for_port(const Seeds& source, Peer peer, const Origin& origin,
                       PortIdentity identity) {
    if (identity == PortIdentity::other_scheme) {
        return advice_for_scheme(source, peer, origin);
    }
    if (identity == PortIdentity::postgres && peer == Peer::member) {
        return mistake("this is PostgreSQL's port", "Use that of Patroni's REST API, usually 8008");
    }
    if (identity == PortIdentity::postgres && peer == Peer::store) {
        return mistake("this is PostgreSQL's port",
                       "Use that of the DCS, usually 2379 for etcd or 8500 for "
                       "Consul");
    }
    if (identity == PortIdentity::etcd && peer == Peer::member) {
        return advice_for_etcd(origin);
    }
    if (identity == PortIdentity::patroni && peer == Peer::store) {
        return mistake("this is Patroni's REST API, not the DCS", "Use " + origin.text());
    }
    return {};
}

std::vector<Seeds> similar_sources(const Seeds& source) {
    const bool is_etcd = source.kind == Kind::etcd2 || source.kind == Kind::etcd3;
    std::vector<Seeds> similar;
    if (is_etcd) {
        similar.emplace_back(source).kind = source.kind == Kind::etcd2 ? Kind::etcd3 : Kind::etcd2;
    }
    if ((is_etcd || source.kind == Kind::consul) && !has_default_namespace(source)) {
        Seeds& registrator = similar.emplace_back(source);
        registrator.kind = Kind::registrator;
        registrator.registrator_options.registry =
            is_etcd ? Seeds::Registry::etcd2 : Seeds::Registry::consul_catalog;
        registrator.registrator_options.directory = namespace_path(source);
    }
    return similar;
}

Advice advice_for_similar(const Seeds& similar, const Discovery& found) {
    const std::string url = url_at(similar, similar.endpoints.front());
    if (similar.kind == Kind::registrator) {
        // Above the directory of a service, Patroni can have its namespace too.
        const bool is_of_service =
            postgres_sibling(similar.registrator_options.directory).has_value();
        return {.cure = is_of_service ? Cure::change : Cure::time,
                .remedy = "Use " + url,
                .cause = "this directory has the entries of registrator"};
    }
    Advice advice;
    for (const auto& [scope, cluster] : found.clusters) {
        advice.scopes.insert(scope);
    }
    const std::string names = observe::some_scopes({advice.scopes.begin(), advice.scopes.end()});
    advice.cause = advice.scopes.size() == 1 ? "the cluster " + names + " uses"
                                             : "the clusters " + names + " use";
    advice.cure = Cure::change;
    advice.cause += similar.kind == Kind::etcd2 ? " etcd's v2 API" : " etcd's v3 API";
    advice.remedy = "Use " + url;
    return advice;
}

}  // namespace patroni::discovery
