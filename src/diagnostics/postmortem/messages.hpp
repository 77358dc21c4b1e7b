// The messages of Patroni 1.6 to 5.0, PostgreSQL 10 to 18, and systemd that matter in an incident.
#pragma once

#include "postmortem/event.hpp"
#include "postmortem/log.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace patroni::postmortem {

/// Who writes a message. Patroni's depend on its `log.level`.
enum class Writer : std::uint8_t { patroni_info, patroni_warning, postgres, systemd };

Program program_of(Writer writer);

struct Message {
    std::string_view text;  ///< For PostgreSQL its beginning, for Patroni any part.
    Writer writer;
    Kind kind;  ///< The rest of the line can change it: see `meaning_of`.
};

std::span<const Message> messages();

/// Returns the first message in a line; nullptr without one.
const Message* find_message(std::string_view line);

/// The texts are parts of the line.
struct Meaning {
    Kind kind;
    std::string_view own_name = {};  ///< Of the member that has logged it; usually empty.
    std::string_view subject = {};
    std::int64_t timeline = 0;
    bool is_paused = false;  ///< The line shows that the cluster is paused.
};

/// `rest` is the text after the message, or after the tag of systemd. Returns nullopt if the line
/// is of no interest after all. For systemd, `subject` is the unit, if the line names it.
std::optional<Meaning> meaning_of(const Message& message, std::string_view rest);

}  // namespace patroni::postmortem
