#include "base/wall_now.hpp"
#include "entry_points/runtime_impl.hpp"
#include "patctl/commands/commands.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/store_event.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"

#include <patroni/store.hpp>

#include <optional>
#include <string>
#include <utility>

namespace patctl {
namespace {

/// Returns the cluster to watch; empty: all.
patroni::Result<std::string> watched_scope(const Options& options, const patroni::Seeds& seeds) {
    if (options.all && options.scope) {
        return misuse("use either SCOPE or --all");
    }
    if (!options.all && !options.scope && seeds.scope.empty()) {
        return misuse("the cluster name is missing; use --all for every cluster");
    }
    return options.all ? std::string() : seeds.scope;
}

class EventPrinter {
public:
    EventPrinter(const Options& options, Terminal& terminal, std::string scope)
        : options_(options), terminal_(terminal), scope_(std::move(scope)) {}

    void print(const patroni::StoreEvent& event) {
        using Kind = patroni::StoreEvent::Kind;
        terminal_.out(render::event_line(event, patroni::wall_now(),
                                         options_.format_for(terminal_.out_is_terminal),
                                         options_.all_changes || options_.raw));
        has_cluster_ = has_cluster_ || event.kind == Kind::cluster;
        if (event.kind == Kind::current && !has_cluster_ && !options_.raw) {
            // The name may be misspelled.
            terminal_.err("patctl: the DCS has no cluster " +
                          (scope_.empty() ? "yet" : render::safe(scope_) + " yet") +
                          "; waiting for it (patctl status --all shows those that there are)\n");
        }
    }

private:
    const Options& options_;
    Terminal& terminal_;
    std::string scope_;
    bool has_cluster_ = false;
};

/// Runs until a signal or an error, which it returns.
std::optional<patroni::Error> watch(ResolvedSource& source, const std::string& scope,
                                    const Options& options, Terminal& terminal) {
    patroni::Runtime runtime;
    impl_of(runtime).awaits_logins = true;
    patroni::Store store(runtime, std::move(source.seeds), {.log = source.client.log});
    EventPrinter printer(options, terminal, scope);
    std::optional<patroni::Error> end;
    const auto operation =
        store.start_watch(scope, {.raw = options.raw}, [&](const patroni::StoreEvent& event) {
            printer.print(event);
            if (event.kind == patroni::StoreEvent::Kind::ended) {
                end = event.error;
                runtime.stop();
            }
        });
    const StopSignals signals(runtime, [&] { runtime.stop(); });
    runtime.run();
    return end;
}

}  // namespace

int run_watch(const Options& options, Terminal& terminal) {
    auto source = resolve_store(options, terminal, "watch needs");
    if (!source) {
        return report_failure(source.error(), terminal);
    }
    const auto scope = watched_scope(options, source->seeds);
    if (!scope) {
        return report_failure(scope.error(), terminal);
    }
    const auto format = options.format_for(terminal.out_is_terminal);
    if (format == Format::yaml) {
        return report_failure(misuse("watch supports the formats pretty, tsv and json"), terminal);
    }
    if (format == Format::tsv) {
        terminal.out(render::event_columns());
    }
    try {
        const auto end = watch(*source, *scope, options, terminal);
        return end ? report_failure(*end, terminal, source->advice()) : int{exit_done};
    } catch (const patroni::Failure& failure) {
        return report_failure(failure.error(), terminal, source->advice());
    }
}

}  // namespace patctl
