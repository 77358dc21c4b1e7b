#include "base/clock.hpp"
#include "base/deadline_after.hpp"
#include "base/logging.hpp"
#include "base/operation_of.hpp"
#include "dcs/alarm_deadline.hpp"
#include "discovery/dcs_members.hpp"
#include "discovery/fleet_reader.hpp"
#include "entry_points/call_loop.hpp"
#include "entry_points/runtime_impl.hpp"
#include "entry_points/shared_store.hpp"
#include "entry_points/store_watcher.hpp"
#include "report/fleet_summary.hpp"
#include "transport/http_client.hpp"

#include <patroni/store.hpp>

#include <optional>

namespace patroni {
namespace {

[[noreturn]] void refuse(std::string message) {
    Error error;
    error.kind = ErrorKind::config;
    error.message = std::move(message);
    throw Failure(std::move(error));
}

/// False for a path with an empty part, ".." or control characters. etcd's v2 API resolves "..", so
/// a write or the removal of a cluster would affect other keys.
bool has_plain_parts(std::string_view path) {
    while (true) {
        const std::string_view part = path.substr(0, path.find('/'));
        if (part.empty() || part == "." || part == "..") {
            return false;
        }
        for (const char c : part) {
            if (static_cast<unsigned char>(c) < 0x20 || c == '\x7f') {
                return false;
            }
        }
        if (part.size() == path.size()) {
            return true;
        }
        path.remove_prefix(part.size() + 1);
    }
}

void check_prefix(std::string_view prefix) {
    if (!prefix.starts_with('/') || !prefix.ends_with('/')) {
        refuse("a prefix must begin and end with a slash");
    }
}

using KeysByName = std::map<std::string, StoredKey>;

KeysByName keys_by_name(dcs::Snapshot snapshot) {
    KeysByName keys;
    for (auto& entry : snapshot.entries) {
        keys.insert_or_assign(std::move(entry.key),
                              StoredKey{std::move(entry.value), entry.revision});
    }
    return keys;
}

bool is_written_by_members(std::string_view key) {
    return key.ends_with("/leader") || key.find("/members/") != std::string_view::npos;
}

}  // namespace

class [[gnu::visibility("hidden")]] Store::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, StoreOptions options)
        : loop_(runtime, {.log = options.log}),
          seeds_(std::move(seeds)),
          is_writable_(options.writable) {
        make_backend();
    }

    CallLoop& loop() noexcept { return loop_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }

    std::string path(std::string_view scope, std::optional<int> group) const {
        if (!has_plain_parts(scope)) {
            refuse("'" + std::string(scope) + "' is not a valid cluster name");
        }
        if (group && *group < 0) {
            refuse("a Citus group must be 0 or greater");
        }
        return discovery::dcs_prefix(
            seeds_.name_space,
            group ? std::string(scope) + "/" + std::to_string(*group) : std::string(scope));
    }

    Operation clusters(std::string scope, std::chrono::milliseconds timeout,
                       Callback<void(Result<std::vector<Cluster>>)> done) {
        const std::string prefix = path(scope, std::nullopt);
        return read(prefix, timeout,
                    [this, scope = std::move(scope),
                     done = std::move(done)](Result<dcs::Snapshot> snapshot) mutable {
                        if (!snapshot) {
                            return done(std::move(snapshot).error());
                        }
                        done(discovery::clusters_of_snapshot(seeds_.name_space, scope,
                                                             *std::move(snapshot)));
                    });
    }

    Operation snapshot(std::string prefix, std::chrono::milliseconds timeout,
                       Callback<void(Result<KeysByName>)> done) {
        return read(std::move(prefix), timeout,
                    [done = std::move(done)](Result<dcs::Snapshot> snapshot) mutable {
                        if (!snapshot) {
                            return done(std::move(snapshot).error());
                        }
                        done(keys_by_name(*std::move(snapshot)));
                    });
    }

    Operation read(std::string prefix, std::chrono::milliseconds timeout,
                   Callback<void(Result<dcs::Snapshot>)> done) {
        const auto deadline = deadline_after(or_default(timeout, default_timeout));
        return loop_.begin<dcs::Snapshot>(
            std::move(done), [this, prefix = std::move(prefix),
                              deadline](Callback<void(Result<dcs::Snapshot>)> next) {
                return backend_->start_read(prefix, deadline, std::move(next));
            });
    }

    Operation fleet(std::chrono::milliseconds timeout, Callback<void(Result<Fleet>)> done) {
        const auto deadline = deadline_after(or_default(timeout, default_timeout));
        return loop_.begin<Fleet>(
            std::move(done), [this, deadline](Callback<void(Result<Fleet>)> next) {
                const auto step = std::make_shared<Operation>();
                *step = read_fleet(deadline, [this, step, deadline, read_at = steady_now(),
                                              next = std::move(next)](Result<Fleet> read) mutable {
                    if (!read || read->clusters.empty() || !backend_->has_alarms()) {
                        return next(std::move(read));
                    }
                    *step = add_alarm(*std::move(read), dcs::alarm_deadline(read_at, deadline),
                                      std::move(next));
                });
                return operation_of(step);
            });
    }

    Operation write(StoreWrite write, std::chrono::milliseconds timeout,
                    Callback<void(Result<StoreOutcome>)> done) {
        if (!is_writable_) {
            refuse("this Store is read-only: set StoreOptions::writable");
        }
        const auto deadline = deadline_after(or_default(timeout, default_timeout));
        return loop_.begin<StoreOutcome>(
            std::move(done), [this, write = std::move(write),
                              deadline](Callback<void(Result<StoreOutcome>)> next) mutable {
                return backend_->start_write(std::move(write), deadline, std::move(next));
            });
    }

    Operation watch(std::string_view scope, WatchOptions options,
                    Callback<void(const StoreEvent&)> on_event) {
        if (!scope.empty()) {
            static_cast<void>(path(scope, std::nullopt));  // Throws if the name is not valid.
        }
        auto& runtime = loop_.runtime();
        auto watch = std::make_shared<StoreWatcher>(
            impl_of(runtime).context, loop_.alive(),
            discovery::ClusterMirror(seeds_.name_space, std::string(scope), options.raw,
                                     backend_->removal_hold()),
            options.silence, user_callback(runtime, std::move(on_event)));
        runtime.post([this, alive = loop_.alive(), watch] {
            if (!alive.expired()) {
                watch->start(*backend_);
            }
        });
        return only_for(owner(), operation_of(watch));
    }

    StoreWrite removal(std::string_view scope, std::optional<int> group) const {
        StoreWrite write;
        write.kind = StoreWrite::Kind::remove_prefix;
        write.key = path(scope, group);
        return write;
    }

    /// Throws for a write outside of Patroni's namespace, to a key that only members write, or that
    /// removes a key without its revision.
    void check(const StoreWrite& write) const {
        const std::string below = discovery::dcs_prefix(seeds_.name_space, "");
        if (write.kind == StoreWrite::Kind::remove_prefix) {
            refuse("use Store::remove_cluster to remove a whole cluster");
        }
        if (!write.key.starts_with(below) || !has_plain_parts(write.key.substr(below.size()))) {
            refuse("'" + write.key + "' is not a key below " + below);
        }
        if (write.kind == StoreWrite::Kind::put && is_written_by_members(write.key)) {
            refuse(write.key + " can be written by the members only");
        }
        if (write.kind == StoreWrite::Kind::remove && write.expected == 0) {
            refuse("cannot remove a key if `expected` is 0: set its revision, or no value");
        }
    }

    template <class T, class Start>
    T block(std::chrono::milliseconds timeout, Start start_operation) {
        return loop_.block<T>(or_default(timeout, default_timeout), std::move(start_operation),
                              [this] { make_backend(); });
    }

private:
    Operation read_fleet(transport::SteadyTime deadline, Callback<void(Result<Fleet>)> done) {
        // Summarized page by page, because the keys of thousands of clusters need much memory.
        struct Collected {
            discovery::FleetReader reader;
            Fleet fleet;
            discovery::FleetReader::Found add;
        };
        auto all = std::make_shared<Collected>(
            Collected{discovery::FleetReader(seeds_.name_space), {}, nullptr});
        all->add = [fleet = &all->fleet](const std::string& scope, const Cluster& cluster) {
            fleet->clusters.push_back(report::summarize(cluster, scope));
        };
        return backend_->start_read_pages(
            all->reader.prefix(), deadline,
            [all](dcs::Page page) {
                if (page.first) {  // Also when the read restarts at another endpoint.
                    all->fleet.clusters.clear();
                    all->fleet.problems =
                        discovery::hidden_key_problems(page.hidden, "", all->reader.prefix());
                }
                all->reader.add_page(std::move(page), all->add);
            },
            [all, done = std::move(done)](Result<std::uint64_t> revision) mutable {
                if (!revision) {
                    return done(std::move(revision).error());
                }
                all->reader.finish(all->add);
                all->fleet.revision = *revision;
                report::sort_fleet(all->fleet.clusters);
                done(std::move(all->fleet));
            });
    }

    Operation add_alarm(Fleet read, transport::SteadyTime deadline,
                        Callback<void(Result<Fleet>)> done) {
        return backend_->start_read_alarm(
            deadline, [read = std::move(read),
                       done = std::move(done)](const Result<StoreAlarm>& alarm) mutable {
                if (!alarm && alarm.error().kind == ErrorKind::cancelled) {
                    return done(alarm.error());
                }
                if (alarm && *alarm != StoreAlarm::none) {
                    report::add_alarm(*alarm, read);
                }
                done(std::move(read));
            });
    }

    void make_backend() {
        backend_.reset();  // Otherwise the shared one would be reused.
        auto backend = open_store(loop_, seeds_);
        if (!backend) {
            throw Failure(std::move(backend).error());
        }
        backend_ = *std::move(backend);
    }

    CallLoop loop_;
    Seeds seeds_;
    bool is_writable_;
    std::unique_ptr<dcs::Backend> backend_;  ///< Always set.
};

Store::Store(std::string_view source, StoreOptions options)
    : Store(Seeds::from_url(source).value(), std::move(options)) {}
Store::Store(Seeds seeds, StoreOptions options)
    : impl_(std::make_unique<Impl>(nullptr, std::move(seeds), std::move(options))) {}
Store::Store(Runtime& runtime, Seeds seeds, StoreOptions options)
    : impl_(std::make_unique<Impl>(&runtime, std::move(seeds), std::move(options))) {}
Store::Store(Store&&) noexcept = default;

Store::~Store() {
    abandon_if_inherited(impl_);
}

Store& Store::operator=(Store&& other) noexcept {
    abandon_if_inherited(impl_);
    impl_ = std::move(other.impl_);
    return *this;
}

std::string Store::path(std::string_view scope, std::optional<int> group) const {
    return impl_->path(scope, group);
}

std::vector<Cluster> Store::clusters(std::string_view scope, std::chrono::milliseconds timeout) {
    return impl_->block<std::vector<Cluster>>(
        timeout,
        [&](std::chrono::milliseconds left, Callback<void(Result<std::vector<Cluster>>)> done) {
            impl_->clusters(std::string(scope), left, std::move(done));
        });
}

/// Without the last slash, "/service/demo" would also match "/service/demo2".
std::map<std::string, StoredKey> Store::snapshot(std::string_view prefix,
                                                 std::chrono::milliseconds timeout) {
    check_prefix(prefix);
    return impl_->block<KeysByName>(
        timeout, [&](std::chrono::milliseconds left, Callback<void(Result<KeysByName>)> done) {
            impl_->snapshot(std::string(prefix), left, std::move(done));
        });
}

Operation Store::start_snapshot(std::string_view prefix, std::chrono::milliseconds timeout,
                                Callback<void(Result<KeysByName>)> done) {
    impl_->loop().check_start(done);
    check_prefix(prefix);
    return impl_->snapshot(std::string(prefix), timeout, std::move(done));
}

Fleet Store::fleet(std::chrono::milliseconds timeout) {
    return impl_->block<Fleet>(
        timeout, [&](std::chrono::milliseconds left, Callback<void(Result<Fleet>)> done) {
            impl_->fleet(left, std::move(done));
        });
}

Operation Store::start_fleet(std::chrono::milliseconds timeout,
                             Callback<void(Result<Fleet>)> done) {
    impl_->loop().check_start(done);
    return impl_->fleet(timeout, std::move(done));
}

StoreOutcome Store::write(StoreWrite write, std::chrono::milliseconds timeout) {
    impl_->check(write);
    return impl_->block<StoreOutcome>(
        timeout, [&](std::chrono::milliseconds left, Callback<void(Result<StoreOutcome>)> done) {
            impl_->write(std::move(write), left, std::move(done));
        });
}

StoreOutcome Store::remove_cluster(std::string_view scope, std::optional<int> group,
                                   std::chrono::milliseconds timeout) {
    auto write = impl_->removal(scope, group);
    return impl_->block<StoreOutcome>(
        timeout, [&](std::chrono::milliseconds left, Callback<void(Result<StoreOutcome>)> done) {
            impl_->write(std::move(write), left, std::move(done));
        });
}

Operation Store::start_remove_cluster(std::string_view scope, std::optional<int> group,
                                      std::chrono::milliseconds timeout,
                                      Callback<void(Result<StoreOutcome>)> done) {
    impl_->loop().check_start(done);
    return impl_->write(impl_->removal(scope, group), timeout, std::move(done));
}

Operation Store::start_clusters(std::string_view scope, std::chrono::milliseconds timeout,
                                Callback<void(Result<std::vector<Cluster>>)> done) {
    impl_->loop().check_start(done);
    return impl_->clusters(std::string(scope), timeout, std::move(done));
}

Operation Store::start_watch(std::string_view scope, WatchOptions options,
                             Callback<void(const StoreEvent&)> on_event) {
    impl_->loop().check_start(on_event);
    return impl_->watch(scope, options, std::move(on_event));
}

Operation Store::start_write(StoreWrite write, std::chrono::milliseconds timeout,
                             Callback<void(Result<StoreOutcome>)> done) {
    impl_->loop().check_start(done);
    impl_->check(write);
    return impl_->write(std::move(write), timeout, std::move(done));
}

}  // namespace patroni
