#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "dcs/backend.hpp"
#include "dcs/find_endpoints.hpp"
#include "dcs_checks/diagnosis_steps.hpp"
#include "discovery/dcs_members.hpp"
#include "discovery/registrator.hpp"
#include "transport/connect_limit.hpp"
#include "transport/http_client.hpp"

#include <patroni/types/diagnosis.hpp>

#include <boost/asio/io_context.hpp>

#include <functional>
#include <memory>
#include <utility>

namespace patroni {
namespace {

using std::chrono::steady_clock;

constexpr std::size_t k_max_body_bytes = std::size_t{1024} * 1024;

/// Identifies the server at one endpoint, then reads Patroni's keys with the code that every other
/// call uses.
class EndpointCheck : public std::enable_shared_from_this<EndpointCheck> {
public:
    EndpointCheck(transport::HttpClient& http, Seeds seeds, transport::SteadyTime deadline,
                  EndpointDiagnosis& diagnosis, std::function<void()> done)
        : http_(http),
          seeds_(std::move(seeds)),
          deadline_(deadline),
          diagnosis_(diagnosis),
          done_(std::move(done)) {
        diagnosis_.endpoint = seeds_.endpoints.front();
    }

    void start() {
        const bool consul = is_consul(seeds_);
        // ZooKeeper has no request for this that is always allowed.
        if (seeds_.kind == Seeds::Kind::zookeeper) {
            return read();
        }
        transport::Call call;
        call.origin = diagnosis_.endpoint;
        call.request.target = consul ? "/v1/agent/self" : seeds_.kubernetes.path + "/version";
        if (!seeds_.token.empty()) {
            call.request.headers.emplace_back(consul ? "X-Consul-Token" : "Authorization",
                                              (consul ? "" : "Bearer ") + seeds_.token.reveal());
        }
        call.deadlines.total = deadline_;
        transport::extend_connect_limit(call.deadlines);
        call.limits.body_bytes = k_max_body_bytes;
        call.tls = std::make_shared<TlsSettings>(seeds_.tls);
        http_.start(std::move(call),
                    [self = shared_from_this()](Result<http_protocol::Response> response) {
                        self->on_version(std::move(response));
                    });
    }

private:
    void on_version(Result<http_protocol::Response> response) {
        if (!response) {
            return fail(std::move(response).error());
        }
        auto product = is_consul(seeds_) ? product_of_consul(response->status, response->body)
                                         : product_of_version(response->body);
        diagnosis_.product = std::move(product.name);
        diagnosis_.version = std::move(product.version);
        read();
    }

    void read() {
        if (seeds_.kind == Seeds::Kind::registrator) {
            discovery::read_registrator(
                http_, {.seeds = seeds_, .member_tls = nullptr, .deadline = deadline_},
                [self = shared_from_this()](Result<Discovery> discovery) {
                    if (!discovery && discovery.error().kind != ErrorKind::not_found) {
                        return self->fail(std::move(discovery).error());
                    }
                    self->succeed("", discovery ? discovery->members.size() : 0);
                });
            return;
        }
        auto backend = dcs::make_backend(http_, seeds_);
        if (!backend) {
            return fail(std::move(backend).error());
        }
        const std::string prefix = seeds_.scope.empty()
                                       ? discovery::dcs_prefix(seeds_.name_space, "patctl-doctor")
                                       : discovery::dcs_prefix(seeds_.name_space, seeds_.scope);
        backend_ = *std::move(backend);
        backend_->start_read(
            prefix, deadline_, [self = shared_from_this()](Result<dcs::Snapshot> snapshot) {
                if (!snapshot) {
                    return self->fail(std::move(snapshot).error());
                }
                self->succeed(std::move(snapshot->store), snapshot->entries.size());
            });
    }

    void succeed(std::string store_id, std::size_t keys) {
        diagnosis_.steps = steps_until("", diagnosis_.endpoint.tls);
        diagnosis_.store_id = std::move(store_id);
        diagnosis_.keys = keys;
        if (backend_ && backend_->has_alarms()) {
            backend_->start_read_alarm(
                deadline_, std::bind_front(&EndpointCheck::on_alarm, shared_from_this()));
            return;
        }
        if (diagnosis_.product != "etcd") {  // No alarm affects its v2 API.
            diagnosis_.steps.back().state = DiagnosisStep::State::skipped;
        }
        done_();
    }

    void on_alarm(const Result<StoreAlarm>& alarm) {
        if (!alarm) {
            diagnosis_.steps.back().state = DiagnosisStep::State::skipped;
        } else if (*alarm != StoreAlarm::none) {
            diagnosis_.steps.back().state = DiagnosisStep::State::failed;
            diagnosis_.error =
                Error{.kind = ErrorKind::http_status, .message = alarm_cause(*alarm)};
        }
        done_();
    }

    void fail(Error error) {
        // If an unidentified server rejects the read, it is not this DCS: the response is wrong,
        // not the permission.
        const bool is_known = !diagnosis_.product.empty();
        const bool is_other = !is_known && seeds_.kind != Seeds::Kind::zookeeper &&
                              error.delivery == Delivery::answered;
        const std::string_view step = failed_step(error);
        const bool is_hung = is_known && step == "answer" && error.kind == ErrorKind::timeout;
        diagnosis_.steps = steps_until(is_other  ? "answer"
                                       : is_hung ? "read"
                                                 : step,
                                       diagnosis_.endpoint.tls);
        diagnosis_.error = std::move(error);
        done_();
    }

    transport::HttpClient& http_;
    Seeds seeds_;  ///< With only this endpoint.
    transport::SteadyTime deadline_;
    EndpointDiagnosis& diagnosis_;
    std::function<void()> done_;
    std::shared_ptr<dcs::Backend> backend_;
};

Result<std::vector<Origin>> endpoints_of(boost::asio::io_context& loop, transport::HttpClient& http,
                                         const Seeds& seeds, transport::SteadyTime deadline) {
    if (!dcs::must_find_endpoints(seeds)) {
        return seeds.endpoints;
    }
    Result<std::vector<Origin>> result;
    bool found = false;
    dcs::find_endpoints(http, seeds, deadline, [&](Result<std::vector<Origin>> answer) {
        result = std::move(answer);
        found = true;
    });
    while (!found && loop.run_one() > 0) {
    }
    loop.restart();
    return result;
}

}  // namespace

bool is_consul(const Seeds& seeds) noexcept {
    return seeds.kind == Seeds::Kind::consul ||
           (seeds.kind == Seeds::Kind::registrator &&
            seeds.registrator_options.registry != Seeds::Registry::etcd2);
}

/// Checks all endpoints at the same time, so that a dead one does not use up the time.
Result<std::vector<EndpointDiagnosis>> diagnose_endpoints(const Seeds& seeds,
                                                          DiagnosisOptions options) {
    if (!is_store(seeds.kind) && seeds.kind != Seeds::Kind::registrator) {
        Error error;
        error.kind = ErrorKind::config;
        error.message = "seeds of kind " + std::string(to_string(seeds.kind)) + " name no DCS";
        return error;
    }
    const auto deadline = deadline_after(or_default(options.timeout, DiagnosisOptions().timeout));
    boost::asio::io_context loop(1);
    transport::HttpClient http(loop, {.log = options.log});
    auto endpoints = endpoints_of(loop, http, seeds, deadline);
    if (!endpoints) {
        return std::move(endpoints).error();
    }
    std::vector<EndpointDiagnosis> diagnoses(endpoints->size());
    std::size_t open = endpoints->size();
    for (std::size_t i = 0; i < endpoints->size(); ++i) {
        // Without the search for endpoints, which would add others.
        Seeds one = seeds;
        one.endpoints = {(*endpoints)[i]};
        one.etcd_options.srv_domain.clear();
        one.zookeeper_options.exhibitors.clear();
        std::make_shared<EndpointCheck>(http, std::move(one), deadline, diagnoses[i], [&] {
            if (--open == 0) {
                loop.stop();  // Idle connections would keep the loop running for seconds.
            }
        })->start();
    }
    loop.run();
    return diagnoses;
}

}  // namespace patroni
