#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "dcs/find_endpoints.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/runtime_impl.hpp"
#include "entry_points/shared_store.hpp"
#include "entry_points/status_reader.hpp"
#include "roster/listing.hpp"

#include <patroni/client.hpp>

namespace patroni {

class [[gnu::visibility("hidden")]] Client::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, ClientOptions options)
        : loop_(runtime, {.max_connections = options.max_connections, .log = options.log}),
          roster_(std::make_shared<roster::Roster>(roster::adopt(options.known, seeds.kind),
                                                   seeds.scope)),
          reader_(loop_, std::move(seeds), std::move(options), roster_) {
        if (reader_.seeds().endpoints.empty() && !dcs::must_find_endpoints(reader_.seeds())) {
            throw Failure(
                Error{.kind = ErrorKind::config, .message = "the seeds have no endpoint"});
        }
    }

    CallLoop& loop() noexcept { return loop_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }

    Seeds::Kind source() const noexcept { return reader_.seeds().kind; }
    roster::Roster& roster() const {
        refuse_if_inherited(owner());
        return *roster_;
    }

    Operation discover(std::chrono::milliseconds timeout, Callback<void(Result<Discovery>)> done) {
        return start<Discovery>(timeout, std::move(done), [this](const auto& access, auto next) {
            return reader_.discover(access, std::move(next));
        });
    }

    /// Without `published`, the source is read.
    Operation status(std::chrono::milliseconds timeout, Callback<void(Result<StatusReport>)> done,
                     std::shared_ptr<const Cluster> published = nullptr) {
        return start<StatusReport>(
            timeout, std::move(done),
            [this, published = std::move(published)](const auto& access, auto next) {
                return reader_.status(access, published, std::move(next));
            });
    }

    template <class T, class Start>
    T block(std::chrono::milliseconds timeout, Start start_operation) {
        return loop_.block<T>(or_default(timeout, default_timeout), std::move(start_operation),
                              [this] {
                                  store_.reset();
                                  reader_.disconnect();
                              });
    }

    std::chrono::milliseconds status_delay() const { return reader_.status_delay(); }

private:
    /// Calls `read(access, done)` on the loop.
    template <class T, class Read>
    Operation start(std::chrono::milliseconds timeout, Callback<void(Result<T>)> done,
                    const Read& read) {
        const auto deadline = deadline_after(or_default(timeout, default_timeout));
        return loop_.begin<T>(
            std::move(done), [this, deadline, read](Callback<void(Result<T>)> next) {
                const auto begun = steady_now();
                auto store = this->store();
                if (!store) {
                    return loop_.http().wait(
                        std::chrono::milliseconds(0),
                        [error = std::move(store).error(), next = std::move(next)]() mutable {
                            next(std::move(error));
                        });
                }
                // For Kubernetes, a program may have waited for its user to log in.
                const auto extended = deadline + (steady_now() - begun);
                return read(StatusReader::Access{loop_.dispatcher(), *store, extended},
                            std::move(next));
            });
    }

    /// Returns nullptr if the seeds name no DCS.
    Result<dcs::Backend*> store() {
        if (!store_ && is_store(reader_.seeds().kind)) {
            auto opened = open_store(loop_, reader_.seeds());
            if (!opened) {
                return std::move(opened).error();
            }
            store_ = *std::move(opened);
            store_->set_known(roster_->store());
        }
        return store_.get();
    }

    CallLoop loop_;
    std::shared_ptr<roster::Roster> roster_;
    StatusReader reader_;
    std::unique_ptr<dcs::Backend> store_;  ///< Opened by the first call that needs it.
};

Client::Client(std::string_view source, ClientOptions options)
    : Client(Seeds::from_url(source).value(), std::move(options)) {}

Client::Client(Seeds seeds, ClientOptions options)
    : impl_(std::make_unique<Impl>(nullptr, std::move(seeds), std::move(options))) {}

Client::Client(Runtime& runtime, Seeds seeds, ClientOptions options)
    : impl_(std::make_unique<Impl>(&runtime, std::move(seeds), std::move(options))) {}

Client::Client(Client&&) noexcept = default;

Client::~Client() {
    abandon_if_inherited(impl_);
}

Client& Client::operator=(Client&& other) noexcept {
    abandon_if_inherited(impl_);
    impl_ = std::move(other.impl_);
    return *this;
}

Discovery Client::discover(std::chrono::milliseconds timeout) {
    return impl_->block<Discovery>(
        timeout, [&](std::chrono::milliseconds left, Callback<void(Result<Discovery>)> done) {
            impl_->discover(left, std::move(done));
        });
}

StatusReport Client::status(std::chrono::milliseconds timeout) {
    return impl_->block<StatusReport>(
        timeout, [&](std::chrono::milliseconds left, Callback<void(Result<StatusReport>)> done) {
            impl_->status(left, std::move(done));
        });
}

std::chrono::milliseconds Client::status_delay() const {
    return impl_->status_delay();
}

Known Client::known() const {
    return to_known(impl_->roster().known());
}

void Client::remember(const Known& known) {
    impl_->roster().remember(roster::adopt(known, impl_->source()));
}

bool Client::forget_member(std::string_view member, std::string_view scope) {
    return impl_->roster().forget(member, scope, wall_now()).value();
}

bool Client::forget_cluster(std::string_view scope) {
    return impl_->roster().forget_cluster(scope, wall_now());
}

Operation Client::start_discover(std::chrono::milliseconds timeout,
                                 Callback<void(Result<Discovery>)> done) {
    impl_->loop().check_start(done);
    return impl_->discover(timeout, std::move(done));
}

Operation Client::start_status(std::chrono::milliseconds timeout,
                               Callback<void(Result<StatusReport>)> done) {
    impl_->loop().check_start(done);
    return impl_->status(timeout, std::move(done));
}

Operation Client::start_status(const Cluster& published, std::chrono::milliseconds timeout,
                               Callback<void(Result<StatusReport>)> done) {
    impl_->loop().check_start(done);
    return impl_->status(timeout, std::move(done), std::make_shared<const Cluster>(published));
}

}  // namespace patroni
