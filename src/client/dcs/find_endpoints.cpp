#include "dcs/find_endpoints.hpp"

#include "base/clock.hpp"
#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "transport/loop_timer.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>

namespace patroni::dcs {
namespace {

using std::chrono::steady_clock;

/// The suffixes of "_etcd" in DNS, in Patroni's order. The last two name the port between etcd
/// members, which clients cannot use. It returns a list of client URLs.
constexpr std::array<std::string_view, 6> k_services = {"-client-ssl", "-client", "-ssl", "",
                                                        "-server-ssl", "-server"};
constexpr std::size_t k_first_peer_service = 4;
constexpr std::size_t k_exhibitor_bytes = std::size_t{1024} * 1024;
/// Ensembles have three to five servers. A much longer list comes from something else.
constexpr std::size_t k_max_found = 128;

bool is_tls(std::size_t service) {
    return k_services[service].ends_with("-ssl");
}

/// Keeps itself alive until the callback has run.
class Search : public std::enable_shared_from_this<Search> {
public:
    using Done = Callback<void(Result<std::vector<Origin>>)>;

    Search(transport::HttpClient& http, const Seeds& seeds, transport::SteadyTime deadline,
           Done done)
        : http_(http),
          seeds_(seeds),
          deadline_(deadline),
          timer_(http.context()),
          done_(std::move(done)) {}

    void start() {
        // The timer does not keep the search alive; its requests do. They end with the HttpClient.
        timer_.start(deadline_, [weak = weak_from_this()] {
            if (const auto self = weak.lock()) {
                self->last_error_ =
                    Error{.kind = ErrorKind::timeout,
                          .message = "no server returned the DCS addresses in time"};
                self->fail();
            }
        });
        if (!seeds_.etcd_options.srv_domain.empty()) {
            return query_dns();
        }
        for (const auto& exhibitor : seeds_.zookeeper_options.exhibitors) {
            servers_.push_back(exhibitor);
        }
        request_next("/exhibitor/v1/cluster/list");
    }

    void cancel() {
        if (done_) {
            transport::post(http_.context(), [self = shared_from_this()] {
                self->finish(Error{.kind = ErrorKind::cancelled, .message = "cancelled"});
            });
        }
    }

private:
    // Most of these names do not exist, so they are queried at the same time.
    void query_dns() {
        const auto names = srv_names(seeds_);
        open_queries_ = names.size();
        records_.resize(names.size());
        for (std::size_t i = 0; i < names.size(); ++i) {
            http_.find_services(
                names[i], [self = shared_from_this(), i](Result<transport::ServiceRecords> found) {
                    if (found) {
                        self->records_[i] = std::move(*found);
                    } else {
                        self->last_error_ = std::move(found).error();
                    }
                    if (--self->open_queries_ == 0 && self->done_) {
                        self->choose_service();
                    }
                });
        }
    }

    // Uses the first service with records. If only peer ports are known, their members return the
    // client URLs.
    void choose_service() {
        for (std::size_t i = 0; i < k_first_peer_service; ++i) {
            if (!records_[i].empty()) {
                return on_found(origins(i));
            }
        }
        for (std::size_t i = k_first_peer_service; i < records_.size(); ++i) {
            const auto peers = origins(i);
            servers_.insert(servers_.end(), peers.begin(), peers.end());
        }
        if (servers_.empty()) {
            if (!last_error_) {
                last_error_ = Error{.kind = ErrorKind::resolve,
                                    .message = "DNS has no etcd SRV record for " +
                                               seeds_.etcd_options.srv_domain + " (queried " +
                                               srv_names(seeds_).front() + " and others)"};
            }
            return fail();
        }
        request_next("/members");
    }

    std::vector<Origin> origins(std::size_t service) const {
        std::vector<Origin> result;
        for (const auto& record : records_[service]) {
            result.push_back({is_tls(service), {record.host, record.port}});
        }
        return result;
    }

    /// Each server gets an equal share of the remaining time, and at most three seconds.
    void request_next(const std::string& path) {
        if (servers_.empty()) {
            return fail();
        }
        transport::Call call;
        call.origin = servers_.front();
        servers_.erase(servers_.begin());
        call.request.target = path;
        const auto now = steady_now();
        const auto share = (deadline_ - now) / static_cast<steady_clock::rep>(servers_.size() + 1);
        // Ends before the search does, so that the error can name the server.
        call.deadlines.total =
            now + std::min<steady_clock::duration>(share * 9 / 10, std::chrono::seconds(3));
        call.limits.body_bytes = k_exhibitor_bytes;
        // Clients often cannot verify the certificates of the peer port. Patroni does not verify
        // them here either.
        auto tls = std::make_shared<TlsSettings>();
        tls->verify = false;
        call.tls = std::move(tls);
        const std::string url = call.origin.text() + path;
        call_ = http_.start(std::move(call), [self = shared_from_this(), path,
                                              url](Result<http_protocol::Response> response) {
            self->on_response(path, url, std::move(response));
        });
    }

    void on_response(const std::string& path, const std::string& url,
                     Result<http_protocol::Response> response) {
        if (!done_) {
            return;
        }
        if (!response) {
            last_error_ = std::move(response).error();
            last_error_->endpoint = url;
            return request_next(path);
        }
        const bool is_exhibitor = !seeds_.zookeeper_options.exhibitors.empty();
        auto found = is_exhibitor ? exhibitor_servers(response->body) : client_urls(response->body);
        if (response->status == 200 && !found.empty() && found.size() <= k_max_found) {
            return on_found(std::move(found));
        }
        last_error_ = Error{.kind = ErrorKind::decode,
                            .message = found.empty() ? "returned no list of servers (HTTP " +
                                                           std::to_string(response->status) + ")"
                                                     : "returned " + std::to_string(found.size()) +
                                                           " servers, which is too many",
                            .endpoint = url,
                            .http_status = response->status,
                            .delivery = Delivery::answered};
        request_next(path);
    }

    void on_found(std::vector<Origin> found) {
        for (Origin& origin : found) {
            origin.tls = origin.tls || seeds_.etcd_options.found_with_tls ||
                         seeds_.zookeeper_options.found_with_tls;
        }
        finish(std::move(found));
    }

    void fail() {
        if (!seeds_.endpoints.empty()) {
            return finish(seeds_.endpoints);
        }
        Error error = last_error_ ? std::move(*last_error_)
                                  : Error{.kind = ErrorKind::resolve,
                                          .message = "the DCS addresses are unknown"};
        if (error.endpoint.empty()) {
            error.endpoint = first_endpoint(seeds_);
        }
        finish(std::move(error));
    }

    void finish(Result<std::vector<Origin>> result) {
        if (auto done = std::exchange(done_, nullptr)) {
            timer_.stop();
            call_.cancel();
            done(std::move(result));
        }
    }

    transport::HttpClient& http_;
    Seeds seeds_;
    transport::SteadyTime deadline_;
    transport::LoopTimer timer_;
    Done done_;
    std::vector<transport::ServiceRecords> records_;  ///< One for each of k_services.
    std::size_t open_queries_ = 0;                    ///< Of DNS.
    std::vector<Origin> servers_;                     ///< Not yet requested.
    Operation call_;
    std::optional<Error> last_error_;
};

/// Sorted and each once, so that an unchanged list stays equal to the one before, in whatever order
/// it comes.
std::vector<Origin> sorted_unique(std::vector<Origin> origins) {
    std::sort(origins.begin(), origins.end());
    origins.erase(std::unique(origins.begin(), origins.end()), origins.end());
    return origins;
}

}  // namespace

bool must_find_endpoints(const Seeds& seeds) {
    return !seeds.etcd_options.srv_domain.empty() || !seeds.zookeeper_options.exhibitors.empty();
}

std::string first_endpoint(const Seeds& seeds) {
    if (!seeds.etcd_options.srv_domain.empty()) {
        return "SRV records of " + seeds.etcd_options.srv_domain;
    }
    const auto& origins = seeds.zookeeper_options.exhibitors.empty()
                              ? seeds.endpoints
                              : seeds.zookeeper_options.exhibitors;
    return origins.empty() ? std::string() : origins.front().text();
}

std::string all_endpoints(const Seeds& seeds) {
    return must_find_endpoints(seeds) ? first_endpoint(seeds)
                                      : joined(seeds.endpoints, ", ", &Origin::text);
}

std::vector<std::string> srv_names(const Seeds& seeds) {
    std::vector<std::string> names;
    for (const auto service : k_services) {
        names.push_back(
            "_etcd" + std::string(service) +
            (seeds.etcd_options.srv_suffix.empty() ? "" : "-" + seeds.etcd_options.srv_suffix) +
            "._tcp." + seeds.etcd_options.srv_domain);
    }
    return names;
}

std::vector<Origin> client_urls(std::string_view body) {
    std::vector<Origin> origins;
    const auto document = codec::parse_json(body);
    if (!document) {
        return origins;
    }
    const auto* plain = document->if_array();
    for (const Value& member : plain ? *plain : codec::list_field(*document, "members")) {
        for (const Value& url : codec::list_field(member, "clientURLs")) {
            if (auto origin = parse_origin(url.if_string() ? *url.if_string() : "", 2379)) {
                origins.push_back(*std::move(origin));
            }
        }
    }
    return sorted_unique(std::move(origins));
}

std::vector<Origin> exhibitor_servers(std::string_view body) {
    std::vector<Origin> origins;
    const auto document = codec::parse_json(body);
    const auto port = document ? codec::int_field(*document, "port").value_or(0) : 0;
    if (port < 1 || port > 65535) {
        return origins;
    }
    for (const Value& server : codec::list_field(*document, "servers")) {
        const auto* name = server.if_string();
        if (auto address = parse_host_port(name ? *name : "", static_cast<std::uint16_t>(port))) {
            origins.push_back({false, *std::move(address)});
        }
    }
    return sorted_unique(std::move(origins));
}

Operation find_endpoints(transport::HttpClient& http, const Seeds& seeds,
                         transport::SteadyTime deadline,
                         Callback<void(Result<std::vector<Origin>>)> done) {
    auto search = std::make_shared<Search>(http, seeds, deadline, std::move(done));
    search->start();
    return operation_of(search);
}

std::vector<Origin> EndpointSearch::known() const {
    const auto age = steady_now() - found_at_;
    return age < seeds_.zookeeper_options.exhibitor_poll_interval ? endpoints_
                                                                  : std::vector<Origin>();
}

Operation EndpointSearch::start(transport::SteadyTime deadline,
                                Callback<void(Result<std::vector<Origin>>)> done) {
    return find_endpoints(http_, seeds_, deadline,
                          [weak = weak_from_this(),
                           done = std::move(done)](Result<std::vector<Origin>> found) mutable {
                              const auto self = weak.lock();
                              if (self && found) {
                                  self->endpoints_ = *found;
                                  self->found_at_ = steady_now();
                              }
                              done(std::move(found));
                          });
}

}  // namespace patroni::dcs
