#include "simulator/etcd/etcd_server.hpp"

#include "codec/json.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace patroni::simulation {
namespace {

// Until watches that require a leader are ended.
constexpr std::chrono::seconds until_noticed{4};

}  // namespace

EtcdServer::EtcdServer(Clock& clock)
    : clock_(clock),
      api2_(etcd2_, auth_, quorum_, [this] { return clock_.wall(); }),
      api3_(v3_, quorum_, [this] { return clock_.wall(); }) {}

void EtcdServer::answer(const HttpRequest& request, const HttpResponder& responder) {
    if (checks_password(request)) {
        password_checks_.add([this, request, responder] { route(request, responder); });
    } else {
        route(request, responder);
    }
}

/// The v2 API has no tokens, so it checks the password of every request for keys.
bool EtcdServer::checks_password(const HttpRequest& request) const {
    if (request.target.starts_with("/v2/keys")) {
        return auth_.has_basic_user(request.header("Authorization"));
    }
    if (!request.target.ends_with("/auth/authenticate")) {
        return false;
    }
    const Result<Value> body = codec::parse_json(request.body);
    const Value* name = body ? body->find("name") : nullptr;
    const std::string* user = name == nullptr ? nullptr : name->if_string();
    return user != nullptr && auth_.has_user(*user);
}

void EtcdServer::route(const HttpRequest& request, const HttpResponder& responder) {
    if (request.version.empty() || !request.is_well_formed()) {
        responder.reply({});  // etcd recognizes no protocol
        return;
    }
    const std::string_view path =
        std::string_view(request.target).substr(0, request.target.find('?'));
    const bool clean = path.find("//") == std::string_view::npos;  // else etcd redirects
    if (clean && (path.starts_with("/v3/") || path.starts_with("/v3beta/"))) {
        api3_.answer(request, responder);
        return;
    }
    if (clean && path.starts_with("/v2/")) {
        api2_.answer(request, responder);
        return;
    }
    EtcdAnswer answer = etcd_text_answer(404, "404 page not found");
    if (!clean || request.method == "OPTIONS") {
        answer = etcd_not_simulated();
    } else if (path == "/version") {
        answer = {.body = R"({"etcdserver":"3.4.23","etcdcluster":"3.4.0"})"};
    } else if (path == "/health") {
        answer = quorum_.there() ? etcd_guessed_text(R"({"health":"true"})")
                                 : etcd_text_answer(503, R"({"health":"false"})");
    }
    responder.reply(etcd_reply(answer, request, clock_.wall()));
}

void EtcdServer::client_url(const std::string& url) {
    v3_.client_url = url;
    api2_.client_url(url);
}

void EtcdServer::pass() {
    etcd2_.set_time(clock_.time());
    etcd3_.set_time(clock_.time());
    if (quorum_.there()) {
        etcd2_.end_lifetimes();
        leases_.end_lifetimes();
    }
    api3_.watches().pass();
}

void EtcdServer::set_quorum(bool there) {
    if (there == quorum_.there()) {
        return;
    }
    v3_.quorum = there;
    if (there) {
        // After an election, all leases have their full time again.
        api2_.term(++v3_.term);
        leases_.renew_all();
    }
    quorum_.set(there);
    if (!there) {
        quorum_.if_lost_for(until_noticed, [this] { api3_.watches().leader_lost(); });
    }
}

void EtcdServer::cut_watches() {
    api2_.watches().reset_all();
    api3_.watches().reset_all();
}

}  // namespace patroni::simulation
