#include "simulation/play.hpp"

#include "simulation/availability_judge.hpp"
#include "simulation/broker.hpp"
#include "simulation/commands.hpp"
#include "simulation/dice.hpp"
#include "simulation/judge.hpp"
#include "simulation/own_write_reader.hpp"
#include "simulation/read_judge.hpp"
#include "simulation/status_judge.hpp"

#include <algorithm>
#include <set>
#include <stdexcept>

namespace patroni::many_clients {
namespace {

/// Some commands are still running when the first incident begins.
constexpr Duration k_crowd_lead = 3s;
constexpr Duration k_status_interval = 3s;

class Run {
public:
    Run(const Scenario& scenario, const Printing& printing)
        : scenario_(scenario), printing_(printing), world_(scenario.seed) {
        for (int number = 0; number < scenario.clients; ++number) {
            Application& application = applications_.emplace_back(world_, trace_of(number));
            if (number >= scenario.readers || scenario.readers_write) {
                add_writer(application);
            }
            if (number < scenario.readers) {
                add_reader(application);
            }
            if (number < scenario.status_callers) {
                application.on_start.emplace_back(
                    [this, &application] { repeat_status(application); });
            }
        }
        for (int index = 0; index < scenario.own_write_readers; ++index) {
            add_own_write_reader(scenario.clients + index);
        }
        commands_.on_report = std::bind_front(&StatusJudge::on_report, &status_judge_);
        servers_.on_change = [this] { on_servers_changed(); };
        servers_.on_write = [this] { read_judge_.on_servers_changed(); };
        servers_.on_crowded_out = std::bind_front(&Judge::on_crowded_out, &judge_);
        if (printing.timeline != nullptr) {
            note_load();
        }
    }

    Verdict play() {
        if (const std::optional<ApplyDelay>& delay = scenario_.shape.apply_delay) {
            world_.run_for(delay->lead);
        }
        // Each member runs its HA loop once.
        world_.run_for(scenario_.cluster.loop_wait +
                       dice_.between(0s, scenario_.cluster.loop_wait));
        start_early_clients();
        if (scenario_.crowd) {
            start_commands();
        }
        world_.run_for(scenario_.calm);
        play_incidents();
        await_recovery();
        world_.run_for(scenario_.aftermath);
        end_threads();
        Verdict verdict;
        verdict.violations = violations_.lines();
        for (const Writer& writer : writers_) {
            if (writer.first_select()) {
                verdict.first_selects.push_back(*writer.first_select());
                verdict.interruptions.push_back(writer.interruption());
            }
        }
        return verdict;
    }

private:
    Timeline trace_of(int client) const {
        return {world_, client == printing_.traced_client ? printing_.timeline : nullptr};
    }

    void add_writer(Application& application) {
        Writer& writer = writers_.emplace_back(application, servers_, scenario_);
        writer.on_round = [this, &writer] { availability_judge_.on_round(writer); };
        writer.on_started_writing = [this, &writer] { judge_.on_started_writing(writer); };
        writer.on_stopped_writing = [this, &writer](const std::string& reason) {
            judge_.on_stopped_writing(writer, reason);
        };
        application.on_start.emplace_back([&writer] { writer.start(); });
    }

    void add_reader(Application& application) {
        Reader& reader = readers_.emplace_back(application, servers_, scenario_);
        reader.on_round = [this, &reader](const Reader::Round& round) {
            read_judge_.on_round(reader, round);
            availability_judge_.on_round(reader, round);
        };
        reader.on_login = std::bind_front(&ReadJudge::on_login, &read_judge_, std::cref(reader));
        application.on_start.emplace_back([&reader] { reader.start(); });
    }

    void repeat_status(Application& application) {
        application.monitor().start_status(
            {}, {}, [this, &application](const Result<StatusReport>& report) {
                application.note("STATUS " + outcome_text(report));
                if (report) {
                    status_judge_.on_report(application.number(), *report);
                }
                application.after(k_status_interval,
                                  [this, &application] { repeat_status(application); });
            });
    }

    void add_own_write_reader(int number) {
        Application& application = further_applications_.emplace_back(world_, trace_of(number));
        OwnWriteReader& reader = own_write_readers_.emplace_back(application, threads_, servers_,
                                                                 scenario_, violations_);
        application.on_start.emplace_back([&reader] { reader.start(); });
    }

    void start_after(Duration delay, Application& application) {
        world_.after(delay, [this, &application] { application.start(servers_.seeds()); });
    }

    bool is_late(int client) const { return client >= scenario_.clients - scenario_.late_clients; }

    void start_early_clients() {
        for (Application& application : applications_) {
            if (!is_late(application.number())) {
                start_after(dice_.between(0s, scenario_.start_spread), application);
            }
        }
        for (Application& application : further_applications_) {
            start_after(application.phase(), application);
        }
        world_.run_for(scenario_.start_spread + 1s);
        const auto has_started = [this](const Writer& writer) {
            return is_late(writer.number()) || writer.first_select();
        };
        // With whole HA loops, the incidents hit the same phase however fast the clients are.
        wait_until([&] { return std::ranges::all_of(writers_, has_started); },
                   scenario_.cluster.loop_wait);
    }

    void start_commands() {
        const Duration end = world_.now() + scenario_.calm + length_of_incidents();
        commands_.start_status();
        world_.after(scenario_.calm - k_crowd_lead, [this, end] { commands_.start_crowd(end); });
    }

    /// The end of an incident can cause an election.
    Duration length_of_incidents() const {
        Duration end{0};
        for (const Incident& incident : scenario_.incidents) {
            end = std::max(end, incident.start + incident.length);
        }
        return end + k_peer_timeout + 1s;
    }

    void play_incidents() {
        for (const Incident& incident : scenario_.incidents) {
            const auto set = [this, &incident](bool is_active) {
                judge_.on_incident(incident, is_active);
                servers_.set(incident, is_active);
            };
            world_.after(incident.start, [set] { set(true); });
            world_.after(incident.start + incident.length, [set] { set(false); });
        }
        for (Application& application : applications_) {
            if (is_late(application.number())) {
                start_after(scenario_.late_start + dice_.between(0s, 1s), application);
            }
        }
        world_.run_for(length_of_incidents());
    }

    void await_recovery() {
        const auto has_read = [since = world_.now()](const OwnWriteReader& reader) {
            return reader.has_read_since(since);
        };
        const auto has_recovered = [&] {
            return judge_.has_recovered() && read_judge_.has_recovered() &&
                   std::ranges::all_of(own_write_readers_, has_read);
        };
        if (wait_until(has_recovered, 1s)) {
            return;
        }
        judge_.on_recovery_timeout();
        read_judge_.on_recovery_timeout();
        for (OwnWriteReader& reader : own_write_readers_) {
            if (!has_read(reader)) {
                reader.on_recovery_timeout();
            }
        }
    }

    void end_threads() {
        commands_.stop();
        for (OwnWriteReader& reader : own_write_readers_) {
            reader.stop();
        }
        if (!wait_until([this] { return !threads_.has_threads(); }, 1s)) {
            throw std::logic_error("a call of the library ignores its stop token");
        }
    }

    bool wait_until(const std::function<bool()>& condition, Duration step) {
        const Duration limit =
            world_.now() + (scenario_.clients > k_supported_clients ? 5min : 2min);
        while (!condition()) {
            if (world_.now() >= limit) {
                return false;
            }
            world_.run_for(step);
        }
        return true;
    }

    void on_servers_changed() {
        for (const MemberState& member : servers_.cluster().members) {
            if (accepts_writes(member)) {
                primaries_.insert(member.name);
            } else if (primaries_.erase(member.name) > 0) {
                for (Writer& writer : writers_) {
                    writer.on_server_stopped(member);
                }
            }
        }
        judge_.on_servers_changed();
        read_judge_.on_servers_changed();
        status_judge_.on_servers_changed();
        for (const OwnWriteReader& reader : own_write_readers_) {
            reader.on_servers_changed();
        }
    }

    void note_load() {
        const auto writing = std::ranges::count_if(writers_, &Writer::is_writing);
        const std::string load = read_judge_.take_text() + servers_.take_load_text();
        if (std::exchange(noted_writing_, writing) != writing || !load.empty()) {
            timeline_.note(std::to_string(writing) + " writing" + load);
        }
        world_.after(1s, [this] { note_load(); });
    }

    const Scenario& scenario_;
    const Printing& printing_;
    testing::VirtualWorld world_;
    VirtualThreads threads_{world_};
    Timeline timeline_{world_, printing_.timeline};
    Dice dice_{scenario_.seed << 16U};
    Servers servers_{world_, scenario_, timeline_};
    std::deque<Application> applications_;
    std::deque<Writer> writers_;
    std::deque<Reader> readers_;
    std::deque<Application> further_applications_;  ///< Of `own_write_readers_`.
    std::deque<OwnWriteReader> own_write_readers_;
    Commands commands_{world_, threads_, servers_, scenario_, timeline_, printing_.traced_client};
    Violations violations_{timeline_};
    StatusJudge status_judge_{world_, servers_, violations_};
    Judge judge_{world_, scenario_, servers_, writers_, timeline_, violations_};
    ReadJudge read_judge_{world_, scenario_, servers_, violations_};
    AvailabilityJudge availability_judge_{world_, scenario_, servers_, timeline_, violations_};
    std::set<std::string> primaries_;
    std::ptrdiff_t noted_writing_ = 0;
};

}  // namespace

Verdict play(const Scenario& scenario, const Printing& printing) {
    if (scenario.broker_steps > 0) {
        return play_broker(scenario, printing);
    }
    return Run(scenario, printing).play();
}

}  // namespace patroni::many_clients
