#include "patroni-router/router_pages.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"
#include "daemon_support/embedded_http_server.hpp"
#include "routing/freshness.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

namespace patroni::router {
namespace {

using Row = std::vector<std::string>;
using daemon_support::MetricsPage;

/// Aligns all columns but the last one.
std::string table(const std::vector<Row>& rows) {
    std::vector<std::size_t> widths(rows.front().size());
    for (const Row& row : rows) {
        for (std::size_t i = 0; i + 1 < row.size(); ++i) {
            widths[i] = std::max(widths[i], row[i].size());
        }
    }
    std::string text;
    for (const Row& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            text += row[i];
            text.append(i + 1 < row.size() ? widths[i] + 2 - row[i].size() : 0, ' ');
        }
        text += '\n';
    }
    return text;
}

std::map<std::string, std::size_t> sessions_by_member(const Port& port) {
    std::map<std::string, std::size_t> count;
    for (const auto& session : port.sessions()) {
        if (session->server()) {
            ++count[session->server()->member];
        }
    }
    return count;
}

std::size_t sessions_with_server(const Port& port) {
    return static_cast<std::size_t>(std::ranges::count_if(
        port.sessions(), [](const auto& session) { return session->server() != nullptr; }));
}

// ---------------------------------------------------------------- texts

Row status_row(const Port& port) {
    const auto& listen = port.settings().listen;
    const PortState& state = port.route().state();
    return {port.settings().name,
            listen.empty() ? "nowhere" : joined(listen, ", ", &daemon_support::ListenAddress::text),
            std::to_string(sessions_with_server(port)), std::to_string(port.waiting()),
            state.kind == PortState::Kind::open
                ? names_of(state.servers)
                : "no target for " + std::to_string(port.time_without_route().count()) +
                      " s: " + first_line(state.why)};
}

std::string status_text(const Views& clusters) {
    std::vector<Row> rows{{"PORT", "LISTENS AT", "SESSIONS", "WAITING", "LEADS TO"}};
    std::string notes;
    for (const ClusterView& cluster : clusters) {
        for (const Port* port : cluster.ports) {
            rows.push_back(status_row(*port));
            for (const auto& driver : port->drivers()) {
                const std::string problem = driver->problem();
                notes += problem.empty()
                             ? ""
                             : "driver of " + port->settings().name + ": " + problem + "\n";
            }
        }
        if (cluster.store_lost) {
            notes += cluster.name + ": the source cannot be read" +
                     (cluster.has_members ? "; the router asks its members instead\n"
                                          : ", and no member is known\n");
        }
    }
    return table(rows) + notes;
}

/// `member`: empty for all sessions.
std::string sessions_text(const Views& clusters, std::string_view member) {
    std::vector<Row> rows{{"PORT", "CLIENT", "SINCE", "MEMBER"}};
    const auto now = std::chrono::steady_clock::now();
    for (const ClusterView& cluster : clusters) {
        for (const Port* port : cluster.ports) {
            for (const auto& session : port->sessions()) {
                const bool has_server = session->server() != nullptr;
                if (!member.empty() && (!has_server || session->server()->member != member)) {
                    continue;
                }
                const std::string client = session->client();
                const auto age =
                    std::chrono::duration_cast<std::chrono::seconds>(now - session->began_at());
                rows.push_back({port->settings().name, client.empty() ? "unix socket" : client,
                                std::to_string(age.count()) + " s",
                                has_server ? shown_word(session->server()->member)
                                           : std::string(session->state())});
            }
        }
    }
    return rows.size() == 1 ? "no sessions\n" : table(rows);
}

// ---------------------------------------------------------------- JSON

Value route_document(const ClusterView& cluster, const Port& port) {
    const PortState& state = port.route().state();
    Value listen = Value::array();
    for (const auto& address : port.settings().listen) {
        listen.push_back(address.text());
    }
    Value members = Value::array();
    for (const Server& server : state.servers) {
        members.push_back(
            Value::object({{"name", server.member}, {"address", server.address.text()}}));
    }
    Value sessions = Value::object();
    for (const auto& [member, count] : sessions_by_member(port)) {
        sessions.set(member, std::uint64_t{count});
    }
    return Value::object({
        {"port", port.settings().name},
        {"cluster", cluster.name},
        {"listen", std::move(listen)},
        {"role", to_string(port.settings().selector.target)},
        {"state", to_string(state.kind)},
        {"members", std::move(members)},
        {"why", state.why.empty() ? Value() : Value(state.why)},
        {"held", port.route().is_held()},
        {"sessions", std::move(sessions)},
        {"waiting", std::uint64_t{port.waiting()}},
        {"store_lost", cluster.store_lost},
    });
}

Value routes_document(const Views& clusters) {
    Value ports = Value::array();
    for (const ClusterView& cluster : clusters) {
        for (const Port* port : cluster.ports) {
            ports.push_back(route_document(cluster, *port));
        }
    }
    return Value::object({{"ports", std::move(ports)}});
}

// ---------------------------------------------------------------- metrics

class PortMetrics {
public:
    explicit PortMetrics(const Views& clusters) : clusters_(clusters) {}

    void add(const char* name, const char* type, const char* help, auto value_of) {
        begin(name, type, help, [&](const MetricsPage::Labels& labels, const Port& port) {
            page.add(labels, value_of(port));
        });
    }
    void add_counter(const char* name, const char* help, std::uint64_t PortCounters::* counter) {
        add(name, "counter", help, [=](const Port& port) { return port.counters().*counter; });
    }
    /// Adds a sample for each key of a map.
    void add_map(const char* name, const char* type, const char* help, const char* label,
                 auto map_of) {
        begin(name, type, help, [&](MetricsPage::Labels labels, const Port& port) {
            for (const auto& [key, value] : map_of(port)) {
                labels[label] = key;
                page.add(labels, std::uint64_t{value});
            }
        });
    }

    MetricsPage page;

private:
    void begin(const char* name, const char* type, const char* help, auto add_samples) {
        page.begin(std::string("patroni_router_") + name, type, help);
        for (const ClusterView& cluster : clusters_) {
            for (const Port* port : cluster.ports) {
                add_samples({{"port", port->settings().name}}, *port);
            }
        }
    }

    const Views& clusters_;
};

void add_session_metrics(PortMetrics& metrics) {
    metrics.add("open", "gauge", "1 if the port routes to a member, else 0.", [](const Port& port) {
        return std::uint64_t{port.route().state().kind == PortState::Kind::open};
    });
    metrics.add_map("sessions", "gauge", "Sessions on each member.", "member", sessions_by_member);
    metrics.add("waiting", "gauge", "Clients that are waiting for a server.",
                [](const Port& port) { return std::uint64_t{port.waiting()}; });
}

void add_counters(PortMetrics& metrics) {
    metrics.add_counter("sessions_total", "Clients that were connected to a server.",
                        &PortCounters::sessions);
    metrics.add_counter("route_changes_total", "Changes of the port's route.",
                        &PortCounters::changes);
    metrics.add_counter("connect_failures_total", "Failed connection attempts to members.",
                        &PortCounters::connect_failures);
    metrics.add_counter("retried_total", "Repeated attempts to find a server for a client.",
                        &PortCounters::retries);
    metrics.add_counter("cancel_total", "Cancel requests.", &PortCounters::cancels);
    metrics.add_map("refused_total", "counter", "Clients that were refused.", "reason",
                    [](const Port& port) { return port.counters().refused; });
    metrics.add_map("cut_total", "counter", "Sessions that the router terminated.", "reason",
                    [](const Port& port) { return port.counters().terminated; });
    metrics.add_map("bytes_total", "counter", "Bytes that were transferred.", "direction",
                    [](const Port& port) {
                        const Relay::Bytes& bytes = port.counters().bytes;
                        return std::map<std::string, std::uint64_t>{
                            {"to_clients", bytes.to_clients}, {"to_servers", bytes.to_servers}};
                    });
}

void add_durations(PortMetrics& metrics) {
    metrics.add("wait_seconds", "histogram", "How long clients waited for a server.",
                [](const Port& port) { return port.counters().waited; });
    metrics.add("event_to_open_seconds", "histogram",
                "Time from a change of the leader lock until the new leader accepts writes.",
                [](const Port& port) { return port.counters().promoted; });
}

std::string metrics_text(const Views& clusters,
                         const std::vector<std::shared_ptr<Driver>>& drivers) {
    PortMetrics metrics(clusters);
    add_session_metrics(metrics);
    add_counters(metrics);
    add_durations(metrics);
    MetricsPage& page = metrics.page;
    page.begin("patroni_router_source_up", "gauge",
               "1 if the source of the cluster can be read, else 0.");
    for (const ClusterView& cluster : clusters) {
        page.add({{"cluster", cluster.name}}, std::uint64_t{!cluster.store_lost});
    }
    page.begin("patroni_router_driver_failures_total", "counter",
               "Failed updates of HAProxy, PgBouncer or another program.");
    for (const auto& driver : drivers) {
        page.add({{"port", driver->settings().port}}, driver->failures());
    }
    return page.take();
}

}  // namespace

std::string why_text(const Port& port) {
    const PortState& state = port.route().state();
    std::string text = port.settings().name;
    if (state.kind != PortState::Kind::open) {
        return text + " has no target: " + state.why + "\n";
    }
    text += " routes to " + names_of(state.servers) + "\n";
    const auto topology = port.route().topology();
    for (const TopologyMember& member :
         topology ? topology->members : std::vector<TopologyMember>()) {
        // As a fallback, the leader gets the sessions without matching the role.
        const bool is_used = std::ranges::contains(state.servers, member.name, &Server::member);
        const std::string why_not = is_used ? "" : port.route().mismatch_reason(*topology, member);
        text += "  " + shown_word(member.name) + "  " +
                (why_not.empty() ? std::string("matches") : why_not);
        const std::string age = routing::age_text(member);
        text += age.empty() || contains(why_not, age)
                    ? "\n"
                    : "; data age " + age + " at its last sample\n";
    }
    return text;
}

Result<const Port*> find_port(const Views& clusters, const std::string& name) {
    std::vector<const Port*> found;
    std::vector<std::string> all;
    for (const ClusterView& cluster : clusters) {
        for (const Port* port : cluster.ports) {
            const std::string& whole = all.emplace_back(port->settings().name);
            if (whole == name || whole.substr(whole.rfind('/') + 1) == name) {
                found.push_back(port);
            }
        }
    }
    if (found.size() != 1) {
        return Error{.kind = ErrorKind::config,
                     .message = (found.empty() ? "there is no port " : "several ports match ") +
                                in_quotes(name) + ". Choose one of " + joined(all)};
    }
    return found.front();
}

http_protocol::Response page(std::string_view word, const std::string& name, const Views& clusters,
                             const std::vector<std::shared_ptr<Port>>& leaving,
                             const std::vector<std::shared_ptr<Driver>>& drivers) {
    using daemon_support::respond;
    if (word.empty() || word == "status") {
        std::string text = status_text(clusters);
        for (const auto& port : leaving) {
            text += port->settings().name + " accepts no new clients; remaining sessions: " +
                    std::to_string(sessions_with_server(*port)) + "\n";
        }
        return respond(200, std::move(text));
    }
    if (word == "live") {
        return respond(200, "the router is running\n");
    }
    if (word == "routes") {
        return respond(200, codec::to_json(routes_document(clusters)) + "\n", "application/json");
    }
    if (word == "metrics") {
        return respond(200, metrics_text(clusters, drivers),
                       "text/plain; version=0.0.4; charset=utf-8");
    }
    if (word == "sessions") {
        Views all = clusters;
        for (const auto& port : leaving) {
            all.push_back({.name = "", .ports = {port.get()}});
        }
        return respond(200, sessions_text(all, name));
    }
    if (word == "why") {
        const auto port = find_port(clusters, name);
        if (!port) {
            return respond(404, port.error().message + "\n");
        }
        return respond(200, why_text(**port));
    }
    return respond(404,
                   "unknown path. Use /status /why/PORT /sessions /routes /metrics /live /ready "
                   "/ready/PORT\n");
}

}  // namespace patroni::router
