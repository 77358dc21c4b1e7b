#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/operation_of.hpp"
#include "base/wall_now.hpp"
#include "codec/public_members.hpp"
#include "dcs/find_endpoints.hpp"
#include "discovery/discover.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/partner_check.hpp"
#include "entry_points/primary_search.hpp"
#include "entry_points/runtime_impl.hpp"
#include "entry_points/shared_store.hpp"
#include "entry_points/source_adviser.hpp"
#include "entry_points/sql_check.hpp"
#include "report/problem_ages.hpp"
#include "requests/request_budget.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"
#include "status/seed_members.hpp"
#include "status/status_round.hpp"
#include "transport/http_client.hpp"

#include <patroni/client.hpp>

#include <boost/asio/steady_timer.hpp>

#include <algorithm>
#include <atomic>

namespace patroni {

constexpr std::chrono::seconds k_primary_timeout{10};

class [[gnu::visibility("hidden")]] Client::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, ClientOptions options)
        : loop_(runtime, {.max_connections = options.max_connections, .log = log_of(options)}),
          seeds_(std::move(seeds)),
          member_tls_(std::make_shared<TlsSettings>(std::move(options.member_tls))),
          on_waiting_(std::move(options.on_waiting)),
          waiting_after_(options.waiting_after),
          uses_member_names_(options.uses_member_names),
          accepts_published_(options.accepts_published),
          known_store_(options.known.store),
          roster_(std::make_shared<roster::Roster>(
              roster::adopt(std::move(options.known), seeds_.kind))),
          partners_(std::move(options.partners)),
          sql_(loop_, std::move(options.sql), is_store(seeds_.kind) ? "" : seeds_.scope) {
        if (seeds_.endpoints.empty() && !dcs::must_find_endpoints(seeds_)) {
            throw Failure(
                Error{.kind = ErrorKind::config, .message = "the seeds have no endpoint"});
        }
    }

    CallLoop& loop() noexcept { return loop_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }

    Seeds::Kind source() const noexcept { return seeds_.kind; }
    roster::Roster& roster() const {
        refuse_if_inherited(owner());
        return *roster_;
    }

    Operation discover(std::chrono::milliseconds timeout, Callback<void(Result<Discovery>)> done) {
        return start<Discovery>(
            timeout, std::move(done),
            [this](const discovery::Request& request, Callback<void(Result<Discovery>)> next) {
                auto on_found = [this, next = std::move(next)](Result<Discovery> found) mutable {
                    if (found && !seeds_.addresses.empty()) {
                        auto members = to_entries(std::move(found->members));
                        rest::map_addresses(seeds_, members);
                        found->members = to_public(std::move(members));
                    }
                    next(std::move(found));
                };
                return discovery::find_members(loop_.dispatcher(), request, std::move(on_found));
            });
    }

    /// Without `published`, the source is read.
    Operation status(std::chrono::milliseconds timeout, Callback<void(Result<StatusReport>)> done,
                     std::shared_ptr<const Cluster> published = nullptr) {
        return start<StatusReport>(
            timeout, std::move(done),
            [this, published = std::move(published)](discovery::Request request,
                                                     Callback<void(Result<StatusReport>)> next) {
                request.published = published;
                request.uses_member_names = uses_member_names_;
                request.accepts_published = accepts_published_;
                return start_rounds(std::move(request), std::move(next));
            });
    }

    Operation writable_primary(std::chrono::milliseconds timeout, std::string_view scope,
                               Callback<void(Result<WritablePrimary>)> done) {
        // Only this scope is read from a DCS, but members can belong to another cluster.
        if (scope.empty() && !is_store(seeds_.kind)) {
            scope = seeds_.scope;
        }
        return loop_.begin<WritablePrimary>(
            std::move(done), [this, timeout, scope = std::string(scope)](
                                 Callback<void(Result<WritablePrimary>)> next) {
                return find_writable_primary(
                    {[this](std::chrono::milliseconds limit,
                            Callback<void(Result<StatusReport>)> on_report) {
                         return status(limit, std::move(on_report));
                     },
                     [this](std::chrono::milliseconds delay, Callback<void()> on_timer) {
                         return loop_.http().wait(delay, std::move(on_timer));
                     },
                     [this] { return status_delay(); }},
                    scope, or_default(timeout, k_primary_timeout), std::move(next));
            });
    }

    template <class T, class Start>
    T block(std::chrono::milliseconds timeout, Start start_operation) {
        return loop_.block<T>(or_default(timeout, default_timeout), std::move(start_operation),
                              [this] {
                                  store_.reset();
                                  partners_.disconnect();
                                  sql_.disconnect();
                              });
    }

    std::chrono::milliseconds status_delay() const {
        const auto now = steady_now();
        return std::chrono::ceil<std::chrono::milliseconds>(std::max(next_status_at_.load(), now) -
                                                            now);
    }

private:
    /// Of one status.
    struct Steps {
        Operation round;
        Operation partners;
        Operation logins;

        void cancel() {
            round.cancel();
            partners.cancel();
            logins.cancel();
        }
    };

    Operation start_rounds(discovery::Request request, Callback<void(Result<StatusReport>)> done) {
        auto finish = [this, done = std::move(done)](Result<StatusReport> report) mutable {
            if (report) {
                ages_.update(*report);
                count_requests(*report);
            }
            done(std::move(report));
        };
        const auto timer =
            std::make_shared<boost::asio::steady_timer>(loop_.runtime().impl().context);
        const auto steps = std::make_shared<Steps>();
        auto on_report = [this, timer, steps, request,
                          finish = std::move(finish)](Result<StatusReport> report) mutable {
            timer->cancel();
            if (!report) {
                return finish(std::move(report));
            }
            // The callback keeps `steps` alive, through which the checks are cancelled.
            steps->partners = partners_.start(
                loop_.dispatcher(), std::move(request), *std::move(report),
                [this, steps, finish = std::move(finish)](Result<StatusReport> compared) mutable {
                    log_in(steps, std::move(compared), std::move(finish));
                });
        };
        const auto round = std::make_shared<StatusRound>(loop_.dispatcher(), std::move(request),
                                                         memory_, std::move(on_report));
        steps->round = operation_of(round);
        start_waiting_timer(round, *timer);
        round->start();
        return operation_of(steps);
    }

    void log_in(const std::shared_ptr<Steps>& steps, Result<StatusReport> report,
                Callback<void(Result<StatusReport>)> done) {
        if (!report) {
            return done(std::move(report));
        }
        steps->logins =
            sql_.start(*std::move(report),
                       [steps, done = std::move(done)](Result<StatusReport> complete) mutable {
                           done(std::move(complete));
                       });
    }

    /// A caller that repeats `status` is waiting for something. It gets the lower rate only while
    /// a primary works without the DCS.
    void count_requests(const StatusReport& report) {
        std::size_t requests = 0;
        std::size_t members = 0;
        bool is_urgent = !partners_.has_partner_without_dcs();
        for (const ClusterStatus& cluster : report.clusters) {
            requests = std::max(requests, memory_->requests_for(cluster));
            members = std::max(members, cluster.members.size());
            is_urgent = is_urgent && !works_without_dcs(report, cluster);
        }
        const auto now = steady_now();
        budget_.set(is_urgent, members, now);
        budget_.spend(requests, now);
        next_status_at_ = budget_.ready_at();
    }

    /// See `ClientOptions::on_waiting`.
    void start_waiting_timer(const std::weak_ptr<StatusRound>& round,
                             boost::asio::steady_timer& timer) {
        if (!on_waiting_) {
            return;
        }
        timer.expires_after(waiting_after_);
        timer.async_wait([this, round](const boost::system::error_code& error) {
            const auto waiting = round.lock();
            if (error || !waiting) {
                return;
            }
            if (const auto names = waiting->waiting_for(); !names.empty()) {
                on_waiting_(names);
            }
        });
    }

    template <class T, class Start>
    Operation start(std::chrono::milliseconds timeout, Callback<void(Result<T>)> done,
                    const Start& start_request) {
        discovery::Request request{seeds_, member_tls_,
                                   deadline_after(or_default(timeout, default_timeout))};
        return loop_.begin<T>(std::move(done), [this, request = std::move(request), start_request](
                                                   Callback<void(Result<T>)> next) mutable {
            const auto begun = steady_now();
            auto store = this->store();
            // For Kubernetes, a program may have waited for its user to log in.
            request.deadline += steady_now() - begun;
            if (!store) {
                return loop_.http().wait(
                    std::chrono::milliseconds(0),
                    [error = std::move(store).error(), next = std::move(next)]() mutable {
                        next(std::move(error));
                    });
            }
            request.store = *store;
            request.roster = roster_;
            return start_with_advice(request, start_request, std::move(next));
        });
    }

    template <class T, class Start>
    Operation start_with_advice(const discovery::Request& request, const Start& start_request,
                                Callback<void(Result<T>)> done) {
        const auto diagnosis = std::make_shared<Operation>();
        Operation read = start_request(request, [this, request, diagnosis,
                                                 done = std::move(done)](Result<T> result) mutable {
            // NOLINTNEXTLINE(performance-unnecessary-copy-initialization)
            const auto kept = diagnosis;  // `done` may destroy the Client, and so this callback.
            *kept =
                adviser_.complete(loop_.dispatcher(), request, std::move(result), std::move(done));
        });
        return Operation([read, diagnosis]() mutable {
            read.cancel();
            diagnosis->cancel();
        });
    }

    /// Returns nullptr if the seeds name no DCS.
    Result<dcs::Backend*> store() {
        if (!store_ && is_store(seeds_.kind)) {
            auto opened = open_store(loop_, seeds_);
            if (!opened) {
                return std::move(opened).error();
            }
            store_ = *std::move(opened);
            store_->set_known(known_store_);
        }
        return store_.get();
    }

    CallLoop loop_;
    Seeds seeds_;
    std::shared_ptr<const TlsSettings> member_tls_;
    std::function<void(const std::vector<std::string>&)> on_waiting_;
    std::chrono::milliseconds waiting_after_;
    bool uses_member_names_;
    bool accepts_published_;
    KnownStore known_store_;
    std::shared_ptr<roster::Roster> roster_;
    PartnerCheck partners_;
    SqlCheck sql_;
    SourceAdviser adviser_;
    std::shared_ptr<RoundMemory> memory_ =
        std::make_shared<RoundMemory>(RoundMemory{.poll = {.checks_health = true}});
    RequestBudget budget_;
    std::atomic<std::chrono::steady_clock::time_point> next_status_at_;
    topology::ProblemAges ages_;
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

Discovery Client::known() const {
    return to_public(impl_->roster().known());
}

void Client::remember(Discovery known) {
    impl_->roster().remember(roster::adopt(std::move(known), impl_->source()));
}

bool Client::forget(std::string_view member, std::string_view scope) {
    return impl_->roster().forget(member, scope, wall_now()).value();
}

WritablePrimary Client::writable_primary(std::chrono::milliseconds timeout,
                                         std::string_view scope) {
    return impl_->block<WritablePrimary>(
        or_default(timeout, k_primary_timeout),
        [&](std::chrono::milliseconds left, Callback<void(Result<WritablePrimary>)> done) {
            impl_->writable_primary(left, scope, std::move(done));
        });
}

Operation Client::start_writable_primary(std::chrono::milliseconds timeout, std::string_view scope,
                                         Callback<void(Result<WritablePrimary>)> done) {
    impl_->loop().check_start(done);
    return impl_->writable_primary(timeout, scope, std::move(done));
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
