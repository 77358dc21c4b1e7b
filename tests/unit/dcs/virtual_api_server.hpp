#pragma once

#include "support/virtual_world.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::testing {

/// The API servers of Kubernetes behind one address, in virtual time. They list and watch the
/// Endpoints and pods of the namespace `default`, and send no bookmarks.
class VirtualApiServer {
public:
    explicit VirtualApiServer(VirtualWorld& world);

    Seeds seeds(const std::string& scope) const;
    /// Creates or replaces an object. `resource` is "endpoints" or "pods".
    void put(const std::string& resource, const std::string& scope, const std::string& name,
             Value annotations);
    void remove(const std::string& resource, const std::string& name);
    /// The open watches of this resource stay open, but deliver nothing more.
    void stall_watches(std::string_view resource);
    void stop() { port_.close(); }
    void start();
    /// The number of requests whose target contains this text.
    std::ptrdiff_t count(std::string_view text) const;

    /// Decides whether a new connection reaches a frozen server, which only accepts it.
    std::function<bool()> is_frozen = [] { return false; };
    bool stalls_new_watches = false;
    bool responds_to_lists = true;
    std::vector<std::string> targets;

private:
    struct Event {
        std::string resource;
        std::string scope;
        std::string type;
        Value object;
    };
    struct Watch {
        std::string resource;
        std::string scope;  ///< Empty: all.
        std::shared_ptr<VirtualSocket> socket;

        void send(const Event& event) const;
    };

    void serve(const std::shared_ptr<VirtualSocket>& socket);
    std::string list(const Watch& selection, const std::string& target) const;
    void publish(Event event);

    VirtualPort& port_;
    std::vector<Event> history_;            ///< The revision of an event is its index plus one.
    std::map<std::string, Event> objects_;  ///< By resource and name.
    std::vector<Watch> watches_;
};

}  // namespace patroni::testing
