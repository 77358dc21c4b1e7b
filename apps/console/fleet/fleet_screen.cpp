#include "console/fleet/fleet_screen.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "console/fleet/fleet_view.hpp"
#include "entry_points/runtime_impl.hpp"
#include "patctl/exit_code.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/source.hpp"
#include "patctl/stop_signals.hpp"

#include <algorithm>
#include <sys/ioctl.h>
#include <unistd.h>

namespace console {
namespace {

using patctl::render::safe;

constexpr std::chrono::seconds k_redraw{1};

struct Size {
    std::size_t lines = 24;
    std::size_t columns = 80;
};

Size size_of_terminal() {
    winsize found{};
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &found) != 0 || found.ws_row < 5 || found.ws_col < 40) {
        return {};
    }
    return {found.ws_row, found.ws_col};
}

std::string cell(std::string text, std::size_t width) {
    if (text.size() > width) {
        text.resize(width > 3 ? width - 3 : 0);
        text += "...";
    }
    text.resize(std::max(text.size(), width), ' ');
    return text;
}

std::string urgency_mark(Urgency urgency) {
    switch (urgency) {
        case Urgency::critical:
            return "\x1b[1;31m!!\x1b[0m";
        case Urgency::degraded:
            return "\x1b[33m! \x1b[0m";
        case Urgency::unknown:
        case Urgency::recovering:
        case Urgency::unchecked:
            return "? ";
        case Urgency::healthy:
            break;
    }
    return "  ";
}

std::string screen_line(const ClusterLine& line, std::size_t columns) {
    constexpr std::size_t k_name = 24;
    constexpr std::size_t k_others = 3 + 1 + 15 + 9 + 8;
    const ProblemLine* problem = line.problem();
    std::string subject = safe(line.name());
    if (problem != nullptr) {
        subject = cell(subject, k_name) + " " + safe(problem->text);
    }
    return urgency_mark(line.urgency) + " " +
           cell(subject, std::max(columns - k_others, k_name + 21)) + " " +
           cell(safe(line.leader_text()), 15) + cell(patctl::render::size_text(line.lag), 9) +
           (problem != nullptr ? patroni::duration_text(patroni::wall_now() - problem->since) : "");
}

/// Overwrites each line instead of clearing the screen, which would flicker.
std::string screen(const FleetMonitor& all, const Size& size) {
    const std::size_t max = size.lines - 5;
    const FleetView fleet(all, "", max);
    std::string text = "\x1b[H\x1b[1m" + fleet.headline() + "\x1b[0m\x1b[K\n" +
                       cell(fleet.details(), size.columns - 1) + "\x1b[K\n\x1b[K\n";
    for (const ClusterLine& line : fleet.clusters) {
        text += screen_line(line, size.columns) + "\x1b[K\n";
    }
    if (fleet.total > max) {
        text += "   and " + count_text(fleet.total - max) + " more";
    }
    return text + "\x1b[J";
}

}  // namespace

int show_fleet(const patctl::Options& options, patctl::Terminal& terminal) {
    auto source = patctl::resolve_store(options, terminal, "--all reads");
    if (!source) {
        return patctl::report_failure(source.error(), terminal);
    }
    try {
        patroni::Runtime runtime;
        impl_of(runtime).awaits_logins = true;
        FleetMonitor fleet(runtime, [](const WatchedStore&, const WatchedCluster*) {});
        const std::string name(to_string(source->seeds.kind));
        fleet.add(name, std::move(source->seeds), std::move(source->client), source->described);
        patroni::transport::LoopTimer timer(impl_of(runtime).context);
        const std::function<void()> draw = [&] {
            terminal.styled(screen(fleet, size_of_terminal()));
            timer.start(k_redraw, [&] { draw(); });
        };
        terminal.styled("\x1b[2J");
        fleet.start();
        draw();
        const patctl::StopSignals signals(runtime, [&] { runtime.stop(); });
        runtime.run_until_stopped();
        fleet.stop();
        return patctl::exit_done;
    } catch (const patroni::Failure& failure) {
        return patctl::report_failure(failure.error(), terminal, source->advice());
    }
}

}  // namespace console
