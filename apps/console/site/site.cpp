#include "console/site/site.hpp"

#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "codec/json.hpp"
#include "console/actions/hidden_paths.hpp"
#include "console/assets.hpp"
#include "console/fleet/search.hpp"
#include "console/pages/frame.hpp"
#include "console/pages/html_pages.hpp"
#include "console/site/requests.hpp"
#include "console/site/responses.hpp"
#include "daemon_support/process.hpp"
#include "entry_points/runtime_impl.hpp"

#include <algorithm>
#include <array>

namespace console {
namespace {

using patroni::Value;
using patroni::daemon_support::respond;
using patroni::http_protocol::Request;
using patroni::http_protocol::Response;

constexpr std::size_t k_max_connections = 4000;
/// Stores, members and runs of patctl need file descriptors, too.
std::size_t max_connections() {
    return std::min(k_max_connections, patroni::daemon_support::max_descriptors() / 2);
}
/// Open pages are updated once a second at most.
constexpr std::chrono::milliseconds k_between_events{1000};
constexpr std::chrono::seconds k_heartbeat{15};
constexpr std::size_t k_min_gzip_bytes = 2000;

/// Per response.
constexpr std::size_t k_max_lines = 100'000;
constexpr std::string_view k_operation_page = "/operations/";
constexpr std::string_view k_operation = "/api/v1/operations/";
constexpr std::string_view k_doctor = "/doctor";
constexpr std::string_view k_prometheus = "text/plain; version=0.0.4; charset=utf-8";

/// Prefixes the links of a page. Quotation marks are escaped in all other text, so it cannot match.
std::string with_base_path(const std::string& path, std::string_view page) {
    constexpr std::array<std::string_view, 6> k_addresses{" href=\"/",      " src=\"/",
                                                          " action=\"/",    " data-post=\"/",
                                                          " data-then=\"/", " data-base=\"/"};
    std::string text;
    std::size_t done = 0;
    for (std::size_t at = 0; (at = page.find("=\"/", at)) != page.npos; ++at) {
        const std::string_view before = page.substr(0, at + 3);
        if (std::ranges::any_of(k_addresses, [&](auto name) { return before.ends_with(name); })) {
            text.append(page.substr(done, at + 2 - done)).append(path);
            done = at + 2;
        }
    }
    return text.append(page.substr(done));
}

/// Only pages that are the same for all operators, and for all viewers.
bool is_cacheable(std::string_view path) {
    return path == "/" || (path.starts_with("/c/") && !path.ends_with(k_doctor) &&
                           find_change_kind(path.substr(path.rfind('/') + 1)) == nullptr);
}

/// A label of the metrics, which must have few values.
std::string route_name(std::string_view path) {
    const auto second = path.substr(0, path.find('/', 1));
    return path == "/"                    ? "fleet"
           : path.starts_with("/api/v1/") ? std::string(path.substr(8, path.find('/', 8) - 8))
                                          : std::string(second.substr(1));
}

/// An open page reports a refusal itself, instead of the browser's prompt for a password.
bool is_from_open_page(const Request& request) {
    return wants_part(request) ||
           patroni::http_protocol::find_header(request.headers, "Accept") == "text/event-stream";
}

Response access_refusal(const Request& request, int status) {
    Response response = respond(
        status, status == 421 ? "unknown host name: allow it with --host-name\n"
                : status == 401
                    ? "a token is required, as the password or as a bearer token\n"
                    : "connect through the proxy of --trust-proxy, which must pass a user name\n");
    if (status == 401 && !is_from_open_page(request)) {
        response.headers.emplace_back("WWW-Authenticate", "Basic realm=\"patctl\"");
    }
    return response;
}

}  // namespace

Site::Site(patroni::Runtime& runtime, FleetMonitor& fleet, Access access, Changes::Settings changes,
           Peers::Settings peers)
    : runtime_(runtime),
      fleet_(fleet),
      access_(std::move(access)),
      audit_(fleet.events(), changes.audit),
      causes_(runtime, fleet.events(), changes),
      diagnoses_(runtime, changes, [this](const std::string& path) { publish_change(path); }),
      changes_(runtime, fleet, std::move(changes),
               [this](const Change& change) { publish_change(change.path); }),
      peers_(runtime, std::move(peers)),
      server_(
          [this](const patroni::daemon_support::HttpExchange& exchange) { on_request(exchange); },
          max_connections()),
      publish_timer_(impl_of(runtime).context),
      heartbeat_timer_(impl_of(runtime).context) {
    send_heartbeat();
}

void Site::set_url(std::string url) {
    const auto host = url.find("://");
    path_ = url.substr(std::min(url.find('/', host == url.npos ? 0 : host + 3), url.size()));
    url_ = std::move(url);
}

void Site::on_request(const patroni::daemon_support::HttpExchange& exchange) {
    Request request = exchange.request;
    if (!path_.empty() && request.target.starts_with(path_ + "/")) {
        request.target.erase(0, path_.size());
    }
    const std::string path = request.target.substr(0, request.target.find('?'));
    reload_tokens();
    const Visitor visitor = access_.visitor(request, exchange.client_address);
    const Reply reply = [this, request, visitor, send = exchange.reply](Response response) {
        finish(request, visitor, std::move(response), send);
    };
    if (path == "/healthz") {
        Response response = respond(200, "ok\n");
        response.headers.emplace_back("Connection", "close");
        return reply(std::move(response));
    }
    if (visitor.refusal != 0) {
        // A browser first asks without a token.
        if (visitor.refusal == 403 ||
            (visitor.refusal == 401 &&
             patroni::http_protocol::find_header(request.headers, "Authorization"))) {
            audit_.on_failed_login(visitor.address, patroni::wall_now());
        }
        return reply(access_refusal(request, visitor.refusal));
    }
    if (is_foreign_request(request)) {
        return reply(respond(403, "requests from pages of another site are refused\n"));
    }
    if (request.method != "GET") {
        return on_post(request, path, visitor, reply);
    }
    if (path == "/" && access_.has_link()) {
        const auto token = patroni::find_parameter(patroni::parse_query(request.target), "token");
        if (token) {
            return reply(open_link(request, *token, visitor));
        }
    }
    is_cacheable(path) ? reply_from_cache(request, path, visitor, exchange.reply)
                       : route(request, path, visitor, reply);
}

Response Site::open_link(const Request& request, const std::string& token, const Visitor& visitor) {
    const auto cookie = access_.link_cookie(request, token);
    if (!cookie) {
        audit_.on_failed_login(visitor.address, patroni::wall_now());
        return respond(403,
                       "this link is not valid: patctl serve prints a new one at each start\n");
    }
    Response response = respond(200, link_document(), std::string(k_html));
    response.headers.emplace_back("Set-Cookie",
                                  *cookie + (url_.starts_with("https:") ? "; Secure" : ""));
    return response;
}

void Site::add_notices(std::string& page, const Visitor& visitor) const {
    if (visitor.missing_link == Visitor::MissingLink::outdated) {
        add_notice(page,
                   "The console was restarted, so you are only a viewer. To make changes, open the "
                   "new link that patctl serve printed.");
    }
    const EventHistory* history = fleet_.events().history();
    if (const std::string failure = history != nullptr ? history->failure() : "";
        !failure.empty()) {
        add_notice(page, "The history is not being stored: " + without_paths(failure) +
                             ". A restart loses new outages, silences and Audit entries. Check the "
                             "disk, or name a file with --history.");
    }
}

void Site::on_post(const Request& request, const std::string& path, const Visitor& visitor,
                   const Reply& reply) {
    cache_.clear();
    if (!is_own_request(request)) {
        return reply(respond(403,
                             "a change requires the headers X-Patctl: 1 and Content-Type: "
                             "application/json\n"));
    }
    constexpr std::string_view k_plans = "/api/v1/plans";
    constexpr std::string_view k_execute = "/execute";
    constexpr std::string_view k_stop = "/stop";
    if (path == k_plans) {
        return create_plan(request, visitor, reply);
    }
    if (const auto row = find_row_of("/forget", fleet_, path)) {
        return reply(forget(request, *row, visitor));
    }
    if (const auto row = find_row_of(k_doctor, fleet_, path)) {
        diagnoses_.start(*row);
        return reply(
            json(diagnosis_document(*row, diagnoses_.find(*row), visitor.may_change), 202));
    }
    if (path.starts_with(k_clusters) && (path.ends_with("/forget") || path.ends_with(k_doctor))) {
        return reply(unknown_cluster(fleet_));
    }
    if (path == "/api/v1/silences" || path == "/api/v1/silences/end") {
        return reply(silence(request, visitor, path.ends_with("/end")));
    }
    if (path.starts_with(k_operation) && path.ends_with(k_stop)) {
        const auto begin = k_operation.size();
        return reply(stop(path.substr(begin, path.size() - begin - k_stop.size()), visitor));
    }
    if (path.starts_with(k_plans) && path.ends_with(k_execute)) {
        const std::string id =
            path.substr(k_plans.size() + 1, path.size() - k_plans.size() - 1 - k_execute.size());
        return reply(execute(request, id, visitor));
    }
    reply(respond(405, "expected the method GET\n"));
}

void Site::reply_from_cache(const Request& request, std::string_view path, const Visitor& visitor,
                            const Reply& send) {
    // Only whole pages have the name of the user.
    const std::string key =
        std::string(visitor.may_change ? "operator " : "") +
        (visitor.missing_link == Visitor::MissingLink::outdated ? "outdated " : "") +
        cache_.key_of(request) + (wants_part(request) ? "" : " " + visitor.name);
    if (auto cached = cache_.find(key)) {
        ++counts_.requests[{route_name(path), cached->status}];
        return send(*std::move(cached));
    }
    route(request, path, visitor, [this, request, visitor, key, send](Response response) {
        finish(request, visitor, std::move(response), [this, key, send](Response finished) {
            cache_.store(key, finished);
            send(std::move(finished));
        });
    });
}

void Site::finish(const Request& request, const Visitor& visitor, Response response,
                  const Reply& send) {
    const std::string_view path =
        std::string_view(request.target).substr(0, request.target.find('?'));
    ++counts_.requests[{response.status >= 400 ? "none" : route_name(path), response.status}];
    for (const auto& [name, value] :
         {std::pair(
              "Content-Security-Policy",
              "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
              "connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors "
              "'none'"),
          std::pair("X-Content-Type-Options", "nosniff"),
          std::pair("Referrer-Policy", "no-referrer")}) {
        response.headers.emplace_back(name, value);
    }
    if (response.header("Content-Type") == k_html) {
        add_user(response.body, visitor.name, visitor.may_change);
        add_notices(response.body, visitor);
        response.headers.emplace_back("X-Role", visitor.may_change ? "operator" : "viewer");
        if (!path_.empty()) {
            response.body = with_base_path(path_, response.body);
        }
    }
    if (response.body.size() > k_min_gzip_bytes && accepts_gzip(request)) {
        response.body = gzip(response.body);
        response.headers.emplace_back("Content-Encoding", "gzip");
        response.headers.emplace_back("Vary", "Accept-Encoding");
    }
    send(std::move(response));
}

/// Adds the clusters of other consoles, unless the request comes from one of them.
void Site::with_clusters(const Request& request, std::size_t max,
                         std::function<void(const FleetView&)> then) {
    const patroni::Query query = patroni::parse_query(request.target);
    const std::string words = patroni::find_parameter(query, "q").value_or("");
    const Silenced silenced =
        request.target.starts_with("/api/") && !patroni::find_parameter(query, "silenced")
            ? Silenced::left_out
            : Silenced::included;
    FleetView own(fleet_, words, max, silenced);
    if (peers_.empty() || patroni::find_parameter(query, "own")) {
        return then(own);
    }
    peers_.add_clusters(std::move(own), words, max, silenced, std::move(then));
}

void Site::route(const Request& request, std::string_view path, const Visitor& visitor,
                 const Reply& reply) {
    if (auto refused = number_refusal(patroni::parse_query(request.target), path)) {
        return reply(*std::move(refused));
    }
    if (path == "/" || path == "/api/v1/fleet") {
        return list_clusters(request, path, reply);
    }
    if (path == "/events" || path == "/audit" || path == "/api/v1/events") {
        return list_events(request, path, visitor, reply);
    }
    const auto slash = path.rfind('/');
    const ChangeKind* kind = find_change_kind(path.substr(slash + 1));
    if (path.starts_with("/c/") && kind != nullptr) {  // /c/STORE/SCOPE/switchover
        const auto row = find_row(fleet_, path.substr(3, slash - 3));
        if (row && row->cluster->checked_at()) {
            return show_change(request, *row, *kind, visitor, reply);
        }
    }
    if (auto response = diagnosis_response(request, path, visitor)) {
        return reply(*std::move(response));
    }
    if (auto response = records_response(request, path, visitor)) {
        return reply(*std::move(response));
    }
    if (auto response = monitoring_response(path)) {
        return reply(*std::move(response));
    }
    if (auto response = api_response(path, visitor)) {
        return reply(*std::move(response));
    }
    reply(page(request, path, visitor));
}

void Site::list_clusters(const Request& request, std::string_view path, const Reply& reply) {
    const patroni::Query query = patroni::parse_query(request.target);
    const std::string words = patroni::find_parameter(query, "q").value_or("");
    if (path == "/") {
        const auto begin = std::min(number_in(query, "from", 0), k_max_lines);
        return with_clusters(request, begin + k_page,
                             [=, is_part = wants_part(request)](const FleetView& fleet) {
                                 reply(html(fleet_page(fleet, words, begin), is_part));
                             });
    }
    if (auto refused = search_refusal(Search(words), query)) {
        return reply(*std::move(refused));
    }
    const auto offset = std::min(number_in(query, "offset", 0), k_max_lines);
    const auto limit = std::min(number_in(query, "limit", k_page), k_max_lines);
    with_clusters(request, offset + limit,
                  [=](const FleetView& fleet) { reply(json(fleet_document(fleet, offset))); });
}

std::optional<Response> Site::monitoring_response(std::string_view path) {
    if (path == "/metrics") {
        counts_.streams = server_.subscriber_count();
        counts_.changes = changes_.counts();
        return respond(200, metrics(fleet_, counts_, url_), std::string(k_prometheus));
    }
    if (path == "/metrics/members") {
        return has_member_metrics_ ? respond(200, member_metrics(fleet_), std::string(k_prometheus))
                                   : respond(404, "start patctl serve with --member-metrics\n");
    }
    if (path == "/readyz") {
        const bool is_ready = std::ranges::all_of(
            fleet_.stores(), [](const auto& store) { return store->is_complete(); });
        return respond(is_ready ? 200 : 503,
                       is_ready ? "ok\n" : "some clusters have not been checked yet\n");
    }
    return std::nullopt;
}

std::optional<Response> Site::diagnosis_response(const Request& request, std::string_view path,
                                                 const Visitor& visitor) {
    const auto row = find_row_of(k_doctor, fleet_, path);
    if (!row) {
        return std::nullopt;
    }
    const Value document = diagnosis_document(*row, diagnoses_.find(*row), visitor.may_change);
    return path.starts_with(k_clusters) ? json(document)
                                        : html(diagnosis_page(*row, document), wants_part(request));
}

std::optional<Response> Site::api_response(std::string_view path, const Visitor& visitor) {
    if (path.starts_with(k_clusters)) {
        const auto row = find_row(fleet_, path.substr(k_clusters.size()));
        if (!row) {
            return unknown_cluster(fleet_);
        }
        fleet_.poll_soon(*row);
        return json(cluster_document(*row));
    }
    if (path.starts_with(k_operation)) {
        const auto change = changes_.find(std::string(path.substr(k_operation.size())));
        return change ? json(change_document(*shown_change(change.get(), visitor.may_change)))
                      : respond(404, "there is no such operation\n");
    }
    if (path == "/api/v1/targets") {
        return json(targets_document(fleet_));
    }
    if (path == "/api/v1/stream") {
        return respond(200, "retry: 1000\n\n", "text/event-stream");
    }
    return std::nullopt;
}

Response Site::page(const Request& request, std::string_view path, const Visitor& visitor) {
    const bool is_part = wants_part(request);
    if (path.starts_with("/c/")) {
        if (const auto row = find_row(fleet_, path.substr(3))) {
            fleet_.poll_soon(*row);
            return html(cluster_page(fleet_, *row, visitor.may_change,
                                     active_change(*row, visitor.may_change)),
                        is_part);
        }
    } else if (path.starts_with(k_operation_page)) {
        const auto change = changes_.find(std::string(path.substr(k_operation_page.size())));
        if (change) {
            return html(progress_page(fleet_, *shown_change(change.get(), visitor.may_change)),
                        is_part);
        }
        return html(lost_operation_page(), is_part, 404);
    } else if (const std::string_view file = asset(path.substr(1)); !file.empty()) {
        return respond(200, std::string(file),
                       path.ends_with(".css")  ? "text/css; charset=utf-8"
                       : path.ends_with(".js") ? "text/javascript; charset=utf-8"
                                               : "image/svg+xml");
    }
    return html(missing_page(fleet_), is_part, 404);
}

/// The first change is published immediately, those of the next second together.
void Site::on_change(const WatchedStore& store, const WatchedCluster* cluster) {
    publish_change(cluster != nullptr ? Row{&store, cluster, {}}.path() : "");
}

void Site::publish_change(const std::string& path) {
    cache_.clear();
    changed_.insert(path);
    if (!is_pausing_) {
        publish();
    }
}

void Site::publish() {
    is_pausing_ = !changed_.empty();
    if (!is_pausing_) {
        return;
    }
    Value changed = Value::array();
    for (const std::string& path : std::exchange(changed_, {})) {
        changed.push_back(path);
    }
    server_.publish("event: fleet\ndata: " +
                    patroni::codec::to_json(Value::object({{"changed", std::move(changed)}})) +
                    "\n\n");
    publish_timer_.start(k_between_events, [this] { publish(); });
}

/// Subscribers must authenticate again with the new tokens.
void Site::reload_tokens() {
    const auto is_new = access_.reload_tokens();
    if (!is_new) {
        patroni::daemon_support::log_line("patctl: " + to_line(is_new.error()));
    }
    if (!is_new || *is_new) {
        server_.disconnect_subscribers();
    }
}

void Site::send_heartbeat() {
    reload_tokens();
    server_.publish(": still here\n\n");
    heartbeat_timer_.start(k_heartbeat, [this] { send_heartbeat(); });
}

}  // namespace console
