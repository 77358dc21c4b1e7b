#include "patctl-demo/demo_directory.hpp"
#include "patctl/program.hpp"

#include <patroni/simulator.hpp>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace {

using Words = std::vector<std::string>;

constexpr std::string_view usage =
    "usage: patctl-demo [discover|status]... [OPTIONS of patctl]\n"
    "Runs these patctl commands (default: both) on simulated clusters inside this process.\n";

class Show {
public:
    Show(Words commands, Words options)
        : commands_(std::move(commands)), options_(std::move(options)) {}

    /// `with_discover`: its output does not change while members are down.
    void scene(const std::string& title, const Words& source, bool with_discover = true) {
        terminal_.out("\nSIMULATED  " + title + "\n");
        for (const std::string& command : commands_) {
            if (command == "discover" && !with_discover) {
                continue;
            }
            Words arguments{command};
            arguments.insert(arguments.end(), source.begin(), source.end());
            arguments.insert(arguments.end(), options_.begin(), options_.end());
            std::string line = "\n$ patctl";
            for (const std::string& argument : arguments) {
                line += " " + argument;
            }
            terminal_.out(line + "\n");
            const int code = patctl::run(arguments, terminal_);
            // 3 (some members did not respond) and the codes of --check are expected.
            if (code == 2 || code == 5) {
                failure_ = code;
            }
        }
    }

    void say(std::string_view text) { terminal_.out(text); }
    int failure() const { return failure_; }

private:
    Words commands_;
    Words options_;
    patctl::Terminal terminal_ = patctl::Terminal::of_process();
    int failure_ = 0;
};

Words commands_in(const Words& arguments) {
    return {arguments.begin(), std::ranges::find_if(arguments, [](const std::string& argument) {
                return argument.starts_with('-');
            })};
}

}  // namespace

int main(int argc, char** argv) {
    const Words arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
    Words commands = commands_in(arguments);
    Words options(arguments.begin() + std::ssize(commands), arguments.end());
    const bool known = std::ranges::all_of(commands, [](const std::string& command) {
        return command == "discover" || command == "status";
    });
    if (!known || (!options.empty() && (options[0] == "-h" || options[0] == "--help"))) {
        Show({}, {}).say(usage);
        return known ? 0 : 2;
    }
    if (commands.empty()) {
        commands = {"discover", "status"};
    }
    if (!patctl::Terminal::of_process().out_is_terminal) {
        options.insert(options.begin(), {"-f", "pretty"});  // A later -f takes precedence.
    }

    patroni::Simulator sim;
    const std::string url = demo::start_directory(sim);
    Show show(std::move(commands), std::move(options));

    show.scene("Three clusters under the one key that registrator has in etcd.",
               {"--registrator", url});
    show.scene("One of them: Patroni 4.1 in synchronous mode, with a replica that is behind.",
               {"--registrator", url, "robin"}, false);
    const Words batman{"--registrator", url, "batman"};
    show.scene("Another one: Patroni 0.90, whose members do not report their names.", batman,
               false);
    sim.kill("pg1");
    show.scene("Its primary was killed.", batman, false);
    sim.expire();
    sim.promote("pg2");
    show.scene("The leader lock expired and pg2 was promoted.", batman, false);
    show.scene("The third cluster, read from Patroni's own keys in etcd v3.",
               {"--etcd3", sim.etcd().text(), "joker"}, false);
    return show.failure();
}
