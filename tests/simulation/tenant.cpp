#include "simulation/tenant.hpp"

#include "monitor/monitor_impl.hpp"
#include "pool/pool_guard_access.hpp"

namespace patroni::many_clients {

Tenant::Tenant(Application& application, const DockerHost& host, Options options)
    : application_(application), host_(host), options_(std::move(options)) {
    application_.after(0s, [this] {
        guard_.emplace(application_.monitor(), options_.selector);
        select();
    });
}

bool Tenant::has_server() const {
    const DockerHost::Container* container = host_.at(session_->server);
    return container != nullptr && container->number == session_->container;
}

bool Tenant::has_session() const {
    return session_ && has_server() && guard_->is_current(session_->server, session_->generation) &&
           guard_->generation(session_->server) != 0;
}

void Tenant::use() {
    if (has_session()) {
        return application_.after(options_.interval, [this] { use(); });
    }
    if (options_.check == Check::rest_api && !has_server()) {
        guard_->report_error(session_->server, session_->generation, "");
    }
    session_.reset();
    select();
}

void Tenant::select() {
    if (PoolGuardAccess::forgotten(*guard_).stop_requested()) {
        return;
    }
    application_.monitor().start_select(options_.selector, 10s, [this](const auto& selection) {
        if (!selection) {
            return fail(selection.error().message);
        }
        connect(selection->postgres);
    });
}

void Tenant::connect(const HostPort& server) {
    const std::uint64_t generation = guard_->generation(server);
    if (generation == 0) {
        return fail("the connection would be stale");
    }
    if (host_.at(server) == nullptr) {
        guard_->report_error(server, 0, "");
        return fail(server.text() + " refuses connections");
    }
    const DockerHost::Container container = *host_.at(server);
    const auto on_checked = [this, server, generation, container](const Result<void>& checked) {
        if (!checked) {
            return fail(checked.error().message);
        }
        session_ = {server, generation, container.number};
        on_login(container);
        application_.after(options_.interval, [this] { use(); });
    };
    if (options_.check == Check::none) {
        return on_checked({});
    }
    const std::string& identifier = container.deployment->cluster.system_identifier;
    impl_of(application_.monitor())
        ->start_identity_check(
            {options_.selector, server, options_.check == Check::identifier ? identifier : ""},
            on_checked);
}

void Tenant::fail(const std::string& error) {
    last_error_ = error;
    application_.note("NO CONNECTION to " + options_.selector.scope + ": " + error);
    application_.after(500ms, [this] { select(); });
}

}  // namespace patroni::many_clients
