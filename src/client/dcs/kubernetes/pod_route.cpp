#include "dcs/kubernetes/pod_route.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "codec/kubectl.hpp"
#include "transport/program_call.hpp"

#include <algorithm>

namespace patroni::dcs::kubernetes {
namespace {

using Reach = PodRoutes::Reach;
using Answer = Result<http_protocol::Response>;
using std::chrono::milliseconds;

/// Within a Kubernetes cluster, a connection takes a few milliseconds.
constexpr milliseconds k_head_start{50};
constexpr milliseconds k_min_connect_time{300};
constexpr int k_max_programs = 8;
/// The limit of a call is for Patroni. kubectl needs about seven round trips before that.
constexpr std::chrono::seconds k_kubectl_time{5};

/// One request. The direct attempt goes on beside the detour, but sends nothing after that began.
class RoutedCall : public std::enable_shared_from_this<RoutedCall> {
public:
    RoutedCall(transport::HttpClient& http, std::shared_ptr<PodRoutes> routes, PodName pod,
               transport::Call call, Callback<void(Answer)> done)
        : http_(http),
          routes_(std::move(routes)),
          pod_(std::move(pod)),
          call_(std::move(call)),
          done_(std::move(done)) {}

    void start() {
        if (how().through_api_server) {
            return use_proxy();
        }
        transport::Call call = call_;
        call.on_reached = [routes = routes_] { routes->reach = Reach::direct; };
        call.may_send = [self = shared_from_this()] {
            return self->is_direct_ = !self->is_on_detour_;
        };
        direct_ = http_.start(std::move(call), bound(&RoutedCall::on_direct));
        step_ = http_.wait(k_head_start, bound(&RoutedCall::leave_direct_way));
    }

    void cancel() {
        is_cancelled_ = true;
        direct_.cancel();
        step_.cancel();
    }

private:
    /// Returns a callback that is ignored after the end of the call.
    template <class... Arguments>
    Callback<void(Arguments...)> bound(void (RoutedCall::*next)(Arguments...)) {
        return [self = shared_from_this(), next](Arguments... arguments) {
            if (self->done_) {
                (*self.*next)(std::forward<Arguments>(arguments)...);
            }
        };
    }

    const Seeds::KubernetesAccess& how() const { return routes_->seeds.kubernetes; }
    bool is_read() const { return call_.request.method == "GET"; }
    std::string permission(const char* resource) const { return pod_.name_space + "/" + resource; }

    void on_direct(Answer answer) {
        const bool was_stopped = !answer && answer.error().kind == ErrorKind::cancelled;
        if (is_direct_ || (!is_on_detour_ && routes_->reach == Reach::direct && !was_stopped)) {
            return finish(std::move(answer));
        }
        direct_error_ = answer ? Error() : std::move(answer).error();
        if (refusal_) {
            give_up();
        }
    }

    void leave_direct_way() {
        auto unknown = Reach::unknown;
        if (is_cancelled_ || (!routes_->reach.compare_exchange_strong(unknown, Reach::detour) &&
                              unknown == Reach::direct)) {
            is_direct_ = true;
            return direct_error_ ? finish(*direct_error_) : void();
        }
        is_on_detour_ = true;
        if (is_read() && routes_->is_permitted(permission("proxy")) == false) {
            return check_exec();
        }
        use_proxy();
    }

    void use_proxy() {
        step_ = http_.start(proxy_call(*routes_->server, how().path, pod_, call_),
                            bound(&RoutedCall::on_proxy));
    }

    void on_proxy(Answer response) {
        Answer answer = proxy_response(*routes_->server, call_, std::move(response));
        if (answer || !is_out_of_reach(answer.error()) || how().through_api_server) {
            return finish(std::move(answer));
        }
        if (!is_read()) {
            return refuse(answer.error().message);
        }
        routes_->set_permitted(permission("proxy"), false);
        check_exec();
    }

    /// kubectl would need many round trips to find out that it may not.
    void check_exec() {
        const auto is_permitted = routes_->is_permitted(permission("exec"));
        // In a pod there is no context, and kubectl could choose another cluster.
        if (!how().uses_kubectl || how().context.empty() || routes_->reach == Reach::direct) {
            refuse("this Kubernetes user is not allowed to get pods/proxy");
        } else if (!is_permitted) {
            step_ = http_.start(exec_review(*routes_->server, how().path, pod_, call_.deadlines),
                                bound(&RoutedCall::on_review));
        } else if (*is_permitted) {
            use_exec();
        } else {
            refuse("this Kubernetes user is not allowed to get pods/proxy or to create pods/exec");
        }
    }

    void on_review(const Answer& review) {
        if (is_cancelled_) {
            return finish(Error{.kind = ErrorKind::cancelled, .message = "cancelled"});
        }
        routes_->set_permitted(permission("exec"), !denies_exec(review));
        check_exec();
    }

    void use_exec() {
        if (pod_.is_down) {
            return finish(Error{.kind = ErrorKind::unreachable,
                                .message = "its container is not running, or its node is not ready",
                                .endpoint = call_.origin.text()});
        }
        const auto end =
            std::min(call_.deadlines.total, started_at_ + std::chrono::minutes(1)) + k_kubectl_time;
        if (is_cancelled_ || steady_now() >= end) {
            return finish(Error{.kind = is_cancelled_ ? ErrorKind::cancelled : ErrorKind::timeout,
                                .message = "not sent: kubectl exec was busy with other pods"});
        }
        if (routes_->running_programs >= k_max_programs) {
            step_ = http_.wait(k_head_start, bound(&RoutedCall::use_exec));
            return;
        }
        ++routes_->running_programs;
        // It is released even if the callback is dropped.
        const std::shared_ptr<void> place(
            nullptr, [routes = routes_](void*) { --routes->running_programs; });
        Seeds seeds = routes_->seeds;
        seeds.name_space = pod_.name_space;
        Pod pod;
        pod.container = pod_.container;
        const codec::PodAccess access(seeds, "", pod_.name, pod);
        if (call_.budget) {
            call_.budget->add_request(call_.host());
        }
        step_ = transport::call_program(
            http_, access.exec(exec_command(call_)), access.variables(), end,
            [place, next = bound(&RoutedCall::on_exec)](Result<std::string> output) mutable {
                next(std::move(output));
            });
    }

    void on_exec(Result<std::string> output) {
        if (!output && output.error().delivery == Delivery::not_sent) {
            return refuse("this Kubernetes user is not allowed to get pods/proxy, and " +
                          output.error().message);
        }
        Answer answer = output ? exec_response(*output) : std::move(output).error();
        if (!answer && is_out_of_reach(answer.error())) {
            routes_->set_permitted(permission("exec"), false);
            return check_exec();
        }
        if (!answer) {
            answer.error().endpoint = call_.origin.text();
        }
        finish(std::move(answer));
    }

    /// Only the direct way is left. A person does not wait long for it: the API server has
    /// responded meanwhile, and a pod is rarely further away.
    void refuse(std::string why) {
        refusal_ = std::move(why);
        if (direct_error_ || routes_->reach == Reach::direct) {
            return give_up();
        }
        is_on_detour_ = false;
        if (how().uses_kubectl) {
            const auto elapsed = std::chrono::ceil<milliseconds>(steady_now() - started_at_);
            step_ = http_.wait(std::max(k_min_connect_time - elapsed, milliseconds(0)),
                               bound(&RoutedCall::give_up));
        }
    }

    void give_up() {
        if (is_direct_ || (routes_->reach == Reach::direct && !direct_error_)) {
            is_on_detour_ = false;  // The direct attempt is still running.
            return;
        }
        if (routes_->reach == Reach::direct && direct_error_->kind == ErrorKind::cancelled &&
            !is_cancelled_) {
            direct_ = http_.start(call_, bound(&RoutedCall::finish));
            return;
        }
        Error error = direct_error_.value_or(Error{.kind = ErrorKind::unreachable,
                                                   .message = "no connection",
                                                   .endpoint = call_.origin.text()});
        // For a client in a pod, a refusal comes from the member, not from a firewall on the way.
        const bool is_down = error.kind == ErrorKind::connect_refused && how().context.empty();
        if (routes_->reach != Reach::direct && !is_cancelled_ && !is_down) {
            error.http_status = 403;
            error.message +=
                " (port " + std::to_string(call_.origin.address.port) + "), and " + *refusal_;
        }
        finish(std::move(error));
    }

    void finish(Answer answer) {
        auto done = std::exchange(done_, nullptr);
        cancel();
        done(std::move(answer));
    }

    transport::HttpClient& http_;
    std::shared_ptr<PodRoutes> routes_;
    PodName pod_;
    transport::Call call_;
    Callback<void(Answer)> done_;
    transport::SteadyTime started_at_ = steady_now();
    Operation direct_;
    Operation step_;
    std::optional<Error> direct_error_;   ///< The direct attempt has ended without sending.
    std::optional<std::string> refusal_;  ///< Why there is no detour.
    bool is_direct_ = false;              ///< The result of the direct attempt is final.
    bool is_on_detour_ = false;
    bool is_cancelled_ = false;
};

class PodRoute final : public Proxy {
public:
    PodRoute(std::shared_ptr<PodRoutes> routes, PodName pod)
        : routes_(std::move(routes)), pod_(std::move(pod)) {}

    Operation start(transport::HttpClient& http, transport::Call call,
                    Callback<void(Answer)> done) const override {
        if (routes_->reach == Reach::direct) {
            return http.start(std::move(call), std::move(done));
        }
        const auto routed =
            std::make_shared<RoutedCall>(http, routes_, pod_, std::move(call), std::move(done));
        routed->start();
        return operation_of(routed);
    }

    bool is_in_use() const override {
        return routes_->seeds.kubernetes.through_api_server || routes_->reach == Reach::detour;
    }

    bool is_network_unconfirmed() const override {
        return routes_->reach != Reach::direct && !routes_->has_reached_postgres;
    }

    void on_postgres_reached() const override { routes_->has_reached_postgres = true; }

private:
    std::shared_ptr<PodRoutes> routes_;
    PodName pod_;
};

}  // namespace

std::optional<bool> PodRoutes::is_permitted(const std::string& permission) {
    const std::scoped_lock lock(mutex_);
    const auto found = permissions_.find(permission);
    return found != permissions_.end() && steady_now() < found->second.second
               ? std::optional(found->second.first)
               : std::nullopt;
}

void PodRoutes::set_permitted(const std::string& permission, bool is_granted) {
    const std::scoped_lock lock(mutex_);
    permissions_[permission] = {is_granted, steady_now() + std::chrono::minutes(1)};
}

std::shared_ptr<const Proxy> make_pod_route(std::shared_ptr<PodRoutes> routes, PodName pod) {
    return std::make_shared<PodRoute>(std::move(routes), std::move(pod));
}

}  // namespace patroni::dcs::kubernetes
