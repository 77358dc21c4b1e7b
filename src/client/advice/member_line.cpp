#include "advice/words.hpp"
#include "base/byte_size.hpp"
#include "base/text.hpp"

#include <patroni/status.hpp>

namespace patroni {

std::string to_line(const MemberHealth& member) {
    std::string line = escape_untrusted(member.name) + ": " + advice::role_text(member) +
                       (member.healthy ? ", healthy" : ", unhealthy");
    if (!member.reasons.empty()) {
        line += " (" + joined(member.reasons) + ")";
    }
    if (member.lag_bytes) {
        line += ", lag " + byte_size_text(*member.lag_bytes);
    }
    if (member.replays_late()) {
        line += ", " + byte_size_text(member.bytes_to_replay()) + " to replay";
    }
    return line;
}

}  // namespace patroni
