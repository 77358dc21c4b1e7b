#include "console/api/peers.hpp"

#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "console/api/api_documents.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::Error;
using patroni::ErrorKind;
using patroni::Origin;
using patroni::Result;
using patroni::Value;

constexpr std::chrono::seconds k_timeout{1};

Result<Value> read(const Result<patroni::http_protocol::Response>& response,
                   std::string_view format) {
    if (!response) {
        return response.error();
    }
    if (response->status != 200) {
        return Error{.kind = ErrorKind::http_status,
                     .message = "status " + std::to_string(response->status)};
    }
    auto document = patroni::codec::parse_json(response->body);
    if (!document || patroni::codec::text_field(*document, "format") != format) {
        return Error{.kind = ErrorKind::decode,
                     .message = "its response does not have the format " + std::string(format) +
                                ". Run the same version of patctl serve there"};
    }
    return document;
}

FleetView unreachable_console(const Origin& console, const std::string& reason) {
    FleetView view;
    view.stores.push_back({.name = console.address.text(),
                           .source = std::string(StoreLine::k_console),
                           .revision = 0,
                           .is_current = false,
                           .outage = "The console " + console.text() + " is unreachable: " + reason,
                           .outage_since = patroni::wall_now(),
                           .clusters = {}});
    return view;
}

}  // namespace

Peers::Peers(patroni::Runtime& runtime, Settings settings)
    : consoles_(std::move(settings.consoles)),
      token_(std::move(settings.token)),
      tls_(std::make_shared<const patroni::TlsSettings>(std::move(settings.tls))),
      loop_(&runtime, {}) {}

void Peers::request(const std::string& target, std::string_view format,
                    const OnResponse& on_response, const std::function<void()>& done) {
    const auto waiting = std::make_shared<std::size_t>(consoles_.size());
    for (const Origin& console : consoles_) {
        patroni::transport::Call call;
        call.origin = console;
        call.request.target = target;
        call.deadlines.total = std::chrono::steady_clock::now() + k_timeout;
        call.tls = tls_;
        if (token_) {
            call.request.headers.emplace_back("Authorization", "Bearer " + token_->reveal());
        }
        loop_.http().start(std::move(call),
                           [console, format, on_response, done, waiting](const auto& response) {
                               on_response(console, read(response, format));
                               if (--*waiting == 0) {
                                   done();
                               }
                           });
    }
}

void Peers::add_clusters(FleetView own, const std::string& query, std::size_t max,
                         Silenced silenced, std::function<void(FleetView)> done) {
    const auto all = std::make_shared<FleetView>(std::move(own));
    request(
        "/api/v1/fleet?own=1&limit=" + std::to_string(max) +
            (silenced == Silenced::included ? "&silenced=1" : "") +
            "&q=" + patroni::percent_encode_query(query),
        k_fleet_format,
        [all, max](const Origin& console, const Result<Value>& response) {
            if (!response) {
                return all->add(unreachable_console(console, to_line(response.error())), max);
            }
            FleetView view = read_fleet_document(*response);
            for (ClusterLine& line : view.clusters) {
                // Only a path of that console: it must not choose another site.
                line.url = console.text() + (line.url.starts_with("/c/") ? line.url : "/");
            }
            all->add(std::move(view), max);
        },
        [all, done = std::move(done)] { done(std::move(*all)); });
}

void Peers::add_events(std::vector<Event> own, const EventQuery& query,
                       std::function<void(std::vector<Event>)> done) {
    const auto all = std::make_shared<std::vector<Event>>(std::move(own));
    request(
        "/api/v1/events?own=1&limit=" + std::to_string(query.max) +
            "&before=" + to_string(query.before) + (query.is_audit ? "&audit=1" : "") +
            "&q=" + patroni::percent_encode_query(query.words),
        k_events_format,
        [all](const Origin& console, const Result<Value>& response) {
            if (!response) {  // Without this event, the list would look complete.
                Event event;
                event.at = patroni::wall_now();
                event.kind = k_console_unseen;
                event.text =
                    "Events of " + console.text() + " are missing: " + to_line(response.error());
                all->push_back(std::move(event));
                return;
            }
            for (Event& event : read_events_document(*response)) {
                event.peer = console.text();
                all->push_back(std::move(event));
            }
        },
        [all, max = query.max, done = std::move(done)] {
            std::ranges::sort(*all, std::greater(), &Event::position);
            all->resize(std::min(all->size(), max));
            done(std::move(*all));
        });
}

}  // namespace console
