#pragma once

#include "console/actions/changes.hpp"
#include "console/actions/diagnoses.hpp"
#include "console/actions/outage_causes.hpp"
#include "console/api/api_documents.hpp"
#include "console/api/peers.hpp"
#include "console/fleet/fleet_monitor.hpp"
#include "console/site/access.hpp"
#include "console/site/audit.hpp"
#include "console/site/response_cache.hpp"
#include "daemon_support/embedded_http_server.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/runtime.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace console {

/// The HTTP interface of `patctl serve`: pages, metrics, the API, and the event stream that updates
/// open pages.
class Site {
public:
    Site(patroni::Runtime& runtime, FleetMonitor& fleet, Access access,
         Changes::Settings changes = {}, Peers::Settings peers = {});

    void serve(patroni::daemon_support::Socket client) { server_.serve(std::move(client)); }
    void use_tls(std::unique_ptr<patroni::daemon_support::TlsIdentity> identity) {
        fleet_.watch_certificate([&own = *identity] { return own.validity(); });
        server_.use_tls(std::move(identity));
    }
    /// Called for visible changes of a cluster, or of a whole store (nullptr).
    void on_change(const WatchedStore& store, const WatchedCluster* cluster);
    void enable_member_metrics() { has_member_metrics_ = true; }
    /// The public URL without a slash at the end: "https://ops.example.com/patroni". A proxy may
    /// pass on its path or remove it.
    void set_url(std::string url);
    void stop_changes() { changes_.stop_all(); }

private:
    using Request = patroni::http_protocol::Request;
    using Response = patroni::http_protocol::Response;
    using Reply = std::function<void(Response)>;

    void on_request(const patroni::daemon_support::HttpExchange& exchange);
    Response open_link(const Request& request, const std::string& token, const Visitor& visitor);
    void add_notices(std::string& page, const Visitor& visitor) const;
    void on_post(const Request& request, const std::string& path, const Visitor& visitor,
                 const Reply& reply);
    void reply_from_cache(const Request& request, std::string_view path, const Visitor& visitor,
                          const Reply& send);
    void finish(const Request& request, const Visitor& visitor, Response response,
                const Reply& send);
    void route(const Request& request, std::string_view path, const Visitor& visitor,
               const Reply& reply);
    void list_clusters(const Request& request, std::string_view path, const Reply& reply);
    void list_events(const Request& request, std::string_view path, const Visitor& visitor,
                     const Reply& reply);
    Response page(const Request& request, std::string_view path, const Visitor& visitor);
    std::optional<Response> api_response(std::string_view path, const Visitor& visitor);
    std::optional<Response> monitoring_response(std::string_view path);
    std::optional<Response> diagnosis_response(const Request& request, std::string_view path,
                                               const Visitor& visitor);
    void with_clusters(const Request& request, std::size_t max,
                       std::function<void(const FleetView&)> then);
    void with_events(const EventQuery& query, bool asks_peers,
                     std::function<void(const std::vector<Event>&)> then);
    std::optional<Response> records_response(const Request& request, std::string_view path,
                                             const Visitor& visitor);
    void show_change(const Request& request, const Row& row, const ChangeKind& kind,
                     const Visitor& visitor, const Reply& reply);
    void create_plan(const Request& request, const Visitor& visitor, const Reply& reply);
    Response execute(const Request& request, const std::string& id, const Visitor& visitor);
    std::optional<Change> active_change(const Row& row, bool is_operator) const;
    Response forget(const Request& request, const Row& row, const Visitor& visitor);
    Response forget_partner(const std::string& scope, const Row& row, const Visitor& visitor);
    Response silence(const Request& request, const Visitor& visitor, bool ends);
    std::string client_options(const Request& request) const;
    Response stop(const std::string& id, const Visitor& visitor);
    void publish_change(const std::string& path);
    void publish();
    void send_heartbeat();
    void reload_tokens();

    patroni::Runtime& runtime_;
    FleetMonitor& fleet_;
    Access access_;
    Audit audit_;
    OutageCauses causes_;
    Diagnoses diagnoses_;
    Changes changes_;
    Peers peers_;
    OwnCounts counts_;
    ResponseCache cache_;
    bool has_member_metrics_ = false;
    std::string url_;
    std::string path_;  ///< Of the URL: "/patroni"; can be empty.
    patroni::daemon_support::HttpServer server_;
    patroni::transport::LoopTimer publish_timer_;
    patroni::transport::LoopTimer heartbeat_timer_;
    std::set<std::string> changed_;  ///< Paths since the last event of the stream.
    bool is_pausing_ = false;        ///< An event was sent within the last second.
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
