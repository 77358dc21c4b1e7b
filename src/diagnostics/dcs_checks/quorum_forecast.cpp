#include "dcs_checks/quorum_forecast.hpp"

#include "base/deadline_after.hpp"
#include "base/host.hpp"
#include "base/logging.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "dcs/backend.hpp"
#include "dcs/etcd2/etcd2_requests.hpp"
#include "dcs/etcd3/etcd3_requests.hpp"
#include "dcs/find_endpoints.hpp"
#include "transport/connect_limit.hpp"
#include "transport/http_client.hpp"

#include <patroni/types/diagnosis.hpp>

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace patroni {
namespace {

/// nullopt: the result does not show the health of the node.
std::optional<bool> etcd_health(const Result<http_protocol::Response>& response) {
    if (!response) {
        const ErrorKind kind = response.error().kind;
        const bool is_down = kind == ErrorKind::connect_refused || kind == ErrorKind::unreachable ||
                             kind == ErrorKind::timeout;
        return is_down ? std::optional(false) : std::nullopt;
    }
    const auto document = codec::parse_json(response->body);
    const Value* health = document ? document->find("health") : nullptr;
    return health != nullptr ? cluster_settings::parse_bool(*health) : std::nullopt;
}

/// Lists the nodes of etcd, resolves their names, and checks their health. Each of these steps
/// sends its requests at the same time, and has its own part of the time.
class EtcdSurvey {
public:
    EtcdSurvey(const Seeds& seeds, const DiagnosisOptions& options)
        : seeds_(seeds),
          timeout_(std::min<std::chrono::milliseconds>(
              or_default(options.timeout, DiagnosisOptions().timeout), std::chrono::hours(1))),
          http_(loop_, {.log = options.log}) {}

    QuorumForecast run(const std::vector<std::string>& host_names) {
        list_nodes();
        if (nodes_.empty()) {
            return {QuorumForecast::State::unknown,
                    "the quorum of etcd is unknown, because its nodes were not listed: " + error_};
        }
        resolve(host_names);
        if (!seeds_.etcd_options.uses_proxies) {
            check_health();
        }
        return quorum_without_host(nodes_, host_names, addresses_);
    }

    const std::vector<EtcdNode>& nodes() const { return nodes_; }

private:
    using OnResponse = Callback<void(const Result<http_protocol::Response>&)>;
    using SharedSession = std::shared_ptr<dcs::etcd3::Session>;

    /// The step ends after that many tenths of the whole time.
    void begin_step(int tenths) {
        deadline_ = begun_ + timeout_ * tenths / 10;
        open_ = 0;
        ++step_;
    }

    /// Late results of an earlier step are dropped.
    template <class T>
    Callback<void(Result<T>)> counted(Callback<void(const Result<T>&)> done) {
        ++open_;
        return [this, step = step_, done = std::move(done)](const Result<T>& result) mutable {
            if (step == step_) {
                --open_;
                done(result);
            }
        };
    }

    void finish_step() {
        loop_.restart();
        while (open_ > 0 && loop_.run_one_until(deadline_) > 0) {
        }
        ++step_;
        std::ranges::for_each(std::exchange(operations_, {}), &Operation::cancel);
    }

    void send(const Origin& origin, http_protocol::Request request, OnResponse done) {
        transport::Call call;
        call.origin = origin;
        call.request = std::move(request);
        call.deadlines.total = deadline_;
        transport::extend_connect_limit(call.deadlines);
        call.limits.body_bytes = std::size_t{1024} * 1024;
        call.tls = std::make_shared<TlsSettings>(seeds_.tls);
        operations_.push_back(
            http_.start(std::move(call), counted<http_protocol::Response>(std::move(done))));
    }

    /// A login costs etcd a password hash. So only one endpoint gets it, and only after a refusal.
    void list_nodes() {
        endpoints_ = seeds_.endpoints;
        if (dcs::must_find_endpoints(seeds_)) {
            begin_step(2);
            operations_.push_back(dcs::find_endpoints(
                http_, seeds_, deadline_, counted<std::vector<Origin>>([this](const auto& found) {
                    endpoints_ = found ? *found : endpoints_;
                })));
            finish_step();
        }
        begin_step(4);
        for (const Origin& endpoint : endpoints_) {
            request_list(endpoint, {});
        }
        finish_step();
        if (nodes_.empty() && refusing_ && !dcs::credentials_of(seeds_).user.empty()) {
            begin_step(6);
            request_list(*refusing_, dcs::credentials_of(seeds_));
            finish_step();
        }
    }

    void request_list(const Origin& endpoint, dcs::Credentials credentials) {
        if (seeds_.kind != Seeds::Kind::etcd3) {
            return send(endpoint, dcs::etcd2::api_request("GET", "/v2/members", credentials),
                        [this, endpoint](const auto& response) { on_list(endpoint, response); });
        }
        const auto session = std::make_shared<dcs::etcd3::Session>(std::move(credentials));
        send_in_session(endpoint, session, session->start("/cluster/member/list", Value::object()));
    }

    void send_in_session(const Origin& endpoint, const SharedSession& session,
                         http_protocol::Request request) {
        send(endpoint, std::move(request), [this, endpoint, session](const auto& response) {
            auto detour = response ? session->handle(*response, "list the nodes") : std::nullopt;
            if (auto* next = detour ? std::get_if<http_protocol::Request>(&*detour) : nullptr) {
                return send_in_session(endpoint, session, std::move(*next));
            }
            on_list(endpoint, response);
        });
    }

    void on_list(const Origin& endpoint, const Result<http_protocol::Response>& response) {
        if (!response) {
            error_ = to_line(response.error());
            return;
        }
        error_ = "HTTP " + std::to_string(response->status) + " from " + endpoint.text();
        // etcd 3 responds with 400 if the token is missing.
        if (response->status == 400 || response->status == 401 || response->status == 403) {
            refusing_ = endpoint;
        }
        if (response->status == 200) {
            nodes_ = voting_nodes(response->body, endpoint);
        }
        if (!nodes_.empty()) {
            open_ = 0;
        }
    }

    void resolve(const std::vector<std::string>& host_names) {
        std::set<std::string> hosts(host_names.begin(), host_names.end());
        for (const EtcdNode& node : nodes_) {
            hosts.insert(node.hosts.begin(), node.hosts.end());
        }
        for (const Origin& endpoint : endpoints_) {
            hosts.insert(endpoint.address.host);
        }
        begin_step(7);
        for (const std::string& host : hosts) {
            if (!address_bytes(host).empty()) {
                addresses_[host] = {host};
                continue;
            }
            operations_.push_back(http_.find_addresses(
                host, counted<std::vector<std::string>>([this, host](const auto& found) {
                    if (found) {
                        addresses_[host] = *found;
                    }
                })));
        }
        finish_step();
    }

    /// Prefers a configured endpoint, whose name the certificate has. It must have the port of the
    /// node, because a host can have several nodes.
    std::vector<Origin> health_urls(const EtcdNode& node) const {
        for (const Origin& endpoint : endpoints_) {
            const auto is_endpoint = [&](const std::string& host) {
                return is_same_host(host, endpoint.address.host, addresses_);
            };
            const auto has_port = [&](const Origin& url) {
                return url.address.port == endpoint.address.port;
            };
            if (std::ranges::any_of(node.hosts, is_endpoint) &&
                (node.client_urls.empty() || std::ranges::any_of(node.client_urls, has_port))) {
                return {endpoint};
            }
        }
        return node.client_urls;
    }

    void check_health() {
        begin_step(10);
        std::map<EtcdNode*, std::vector<std::optional<bool>>> results;
        for (EtcdNode& node : nodes_) {
            for (const Origin& url : health_urls(node)) {
                http_protocol::Request request;
                request.target = "/health";
                const std::size_t index = results[&node].size();
                results[&node].emplace_back(false);  // Until it responds.
                send(url, std::move(request), [this, &results, &node, index](const auto& response) {
                    results[&node][index] = etcd_health(response);
                    if (response && results[&node][index] == false) {
                        responding_.insert(&node);
                        read_alarm();
                    }
                });
            }
        }
        finish_step();
        for (const auto& [node, healths] : results) {
            node->is_healthy = std::ranges::max(healths);
            if (has_alarm_ && responding_.contains(node)) {
                node->is_healthy = std::nullopt;
            }
        }
    }

    /// During an alarm, every node calls itself unhealthy, even if it is part of the quorum.
    void read_alarm() {
        if (store_) {
            return;
        }
        Seeds v3 = seeds_;
        v3.kind = Seeds::Kind::etcd3;
        store_ = dcs::make_backend(http_, v3).value();
        operations_.push_back(
            store_->start_read_alarm(deadline_, counted<StoreAlarm>([this](const auto& alarm) {
                                         has_alarm_ = alarm && *alarm != StoreAlarm::none;
                                     })));
    }

    const Seeds& seeds_;
    transport::SteadyTime begun_ = std::chrono::steady_clock::now();
    std::chrono::milliseconds timeout_;
    boost::asio::io_context loop_{1};
    transport::HttpClient http_;
    transport::SteadyTime deadline_;
    int step_ = 0;
    int open_ = 0;  ///< Requests of this step without a result.
    std::vector<Operation> operations_;
    std::vector<Origin> endpoints_;
    std::optional<Origin> refusing_;
    std::string error_ = "no endpoint responded";
    std::vector<EtcdNode> nodes_;
    HostAddresses addresses_;
    std::set<const EtcdNode*> responding_;  ///< With the response that they are unhealthy.
    std::shared_ptr<dcs::Backend> store_;
    bool has_alarm_ = false;
};

}  // namespace

std::vector<EtcdNode> read_etcd_nodes(const Seeds& seeds, const DiagnosisOptions& options) {
    EtcdSurvey survey(seeds, options);
    survey.run({});
    return survey.nodes();
}

QuorumForecast forecast_quorum(const Seeds& seeds, const std::vector<std::string>& host_names,
                               DiagnosisOptions options) {
    if (seeds.kind == Seeds::Kind::etcd2 || seeds.kind == Seeds::Kind::etcd3) {
        return EtcdSurvey(seeds, options).run(host_names);
    }
    return {
        QuorumForecast::State::unknown,
        "the quorum of the DCS is unknown, because only etcd as the source is checked. If that "
        "host runs a server of the DCS, make sure that a majority of its servers stays healthy"};
}

}  // namespace patroni
