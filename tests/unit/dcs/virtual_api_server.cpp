#include "unit/dcs/virtual_api_server.hpp"

#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "support/scripted_server.hpp"

#include <algorithm>

namespace patroni::testing {
namespace {

const HostPort k_address{"kubernetes", 443};

/// What follows `begin` in a parameter; empty if it does not contain that.
std::string parameter(const std::string& target, std::string_view name,
                      std::string_view begin = "") {
    const std::string text = find_parameter(parse_query(target), name).value_or("");
    const std::size_t at = text.find(begin);
    return at == std::string::npos ? "" : text.substr(at + begin.size());
}

std::size_t number(const std::string& target, std::string_view name, std::size_t otherwise) {
    return parse_integer<std::size_t>(parameter(target, name)).value_or(otherwise);
}

}  // namespace

VirtualApiServer::VirtualApiServer(VirtualWorld& world) : port_(world.port(k_address)) {
    port_.latency = std::chrono::milliseconds(1);
    start();
}

Seeds VirtualApiServer::seeds(const std::string& scope) const {
    Seeds seeds;
    seeds.kind = Seeds::Kind::kubernetes;
    seeds.endpoints = {Origin{true, k_address}};
    seeds.name_space = "default";
    seeds.scope = scope;
    seeds.kubernetes.labels = {{"application", "patroni"}};
    seeds.kubernetes.uses_endpoints = true;
    return seeds;
}

void VirtualApiServer::start() {
    port_.listen([this](const std::shared_ptr<VirtualSocket>& socket) {
        if (!is_frozen()) {
            socket->on_change = [this, socket] { serve(socket); };
        }
    });
}

void VirtualApiServer::put(const std::string& resource, const std::string& scope,
                           const std::string& name, Value annotations) {
    const Value metadata = Value::object({{"name", name},
                                          {"namespace", "default"},
                                          {"labels", Value::object({{"cluster-name", scope}})},
                                          {"annotations", std::move(annotations)}});
    publish({resource, scope, "MODIFIED", Value::object({{"metadata", metadata}})});
    objects_[resource + "/" + name] = history_.back();
}

void VirtualApiServer::remove(const std::string& resource, const std::string& name) {
    Event event = objects_.extract(resource + "/" + name).mapped();
    event.type = "DELETED";
    publish(std::move(event));
}

void VirtualApiServer::publish(Event event) {
    Value metadata = codec::object_field(event.object, "metadata");
    metadata.set("resourceVersion", std::to_string(history_.size() + 1));
    event.object.set("metadata", std::move(metadata));
    for (const Watch& watch : watches_) {
        watch.send(event);
    }
    history_.push_back(std::move(event));
}

void VirtualApiServer::Watch::send(const Event& event) const {
    if (event.resource == resource && (scope.empty() || scope == event.scope)) {
        const Value line = Value::object({{"type", event.type}, {"object", event.object}});
        socket->send(codec::to_json(line) + "\n");
    }
}

void VirtualApiServer::stall_watches(std::string_view resource) {
    std::erase_if(watches_, [&](const Watch& watch) { return watch.resource == resource; });
}

std::ptrdiff_t VirtualApiServer::count(std::string_view text) const {
    return std::ranges::count_if(targets,
                                 [&](const std::string& target) { return contains(target, text); });
}

void VirtualApiServer::serve(const std::shared_ptr<VirtualSocket>& socket) {
    if (std::exchange(socket->has_hello, false)) {
        socket->send_hello();
    }
    if (!socket->received.ends_with("\r\n\r\n")) {
        return;
    }
    const std::string request = std::exchange(socket->received, {});
    const std::string target(split(request, ' ').at(1));
    targets.push_back(target);
    const Watch watch{contains(target, "/pods") ? "pods" : "endpoints",
                      parameter(target, "labelSelector", "cluster-name="), socket};
    if (contains(target, "/proxy/")) {
        socket->send(python_answer(403, R"({"kind":"Status","reason":"Forbidden"})"));
        socket->close();
    } else if (contains(target, "watch=true")) {
        socket->send("HTTP/1.0 200 OK\r\n\r\n");
        if (stalls_new_watches) {
            return;
        }
        for (auto index = number(target, "resourceVersion", 0); index < history_.size(); ++index) {
            watch.send(history_[index]);
        }
        watches_.push_back(watch);
    } else if (responds_to_lists) {
        socket->send(python_answer(200, list(watch, target)));
        socket->close();
    }
}

std::string VirtualApiServer::list(const Watch& selection, const std::string& target) const {
    const std::string name = parameter(target, "fieldSelector", "metadata.name=");
    const std::string first = parameter(target, "continue");
    std::size_t left = number(target, "limit", objects_.size());
    Value metadata = Value::object({{"resourceVersion", std::to_string(history_.size())}});
    Value items = Value::array();
    for (const auto& [key, event] : objects_) {
        if (event.resource != selection.resource || key < first ||
            (!selection.scope.empty() && event.scope != selection.scope) ||
            (!name.empty() && key != event.resource + "/" + name)) {
            continue;
        }
        if (left-- == 0) {
            metadata.set("continue", key);
            break;
        }
        items.push_back(event.object);
    }
    return codec::to_json(Value::object({{"metadata", metadata}, {"items", items}}));
}

}  // namespace patroni::testing
