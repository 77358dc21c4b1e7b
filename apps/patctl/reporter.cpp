#include "patctl/reporter.hpp"

#include "patctl/render/change.hpp"
#include "patctl/render/words.hpp"

namespace patctl {

void print_warning(Terminal& terminal, const std::string& text) {
    terminal.err("patctl: warning: " + text + "\n");
    terminal.warnings.push_back(text);
}

void print_advice(Terminal& terminal, const std::string& text) {
    if (!text.empty()) {
        terminal.err("patctl: " + text + "\n");
        terminal.last_message = text;
    }
}

void print_problem(Terminal& terminal, const std::string& where, const std::string& message) {
    const std::string place = where.empty() ? std::string() : render::safe(where) + ": ";
    terminal.err("patctl: " + place + render::safe(message) + "\n");
}

void Reporter::say(const std::string& text) const {
    if (format() == Format::pretty) {
        terminal_.out(text);
    }
}

void Reporter::warn(const std::string& cluster, const std::string& text) {
    const std::string line = (cluster.empty() ? "" : render::safe(cluster) + ": ") + text;
    if (warnings_.insert(line).second) {
        format() == Format::pretty ? terminal_.out("! " + line + "\n")
                                   : print_warning(terminal_, line);
    }
}

void Reporter::progress(std::chrono::steady_clock::time_point begun,
                        const std::string& text) const {
    progress(std::chrono::steady_clock::now() - begun, text);
}

void Reporter::progress(std::chrono::steady_clock::duration elapsed,
                        const std::string& text) const {
    if (shows_progress()) {
        terminal_.err(render::seconds_text(elapsed) + "  " + text + "\n");
    }
}

}  // namespace patctl
