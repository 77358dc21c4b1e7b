// The start of a PostgreSQL session. The first byte is the length of the pieces, which come from
// the client and the server in turn.
#include "check.hpp"
#include "patroni-router/greeting.hpp"

#include <algorithm>

using namespace patroni;

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    std::string_view text = fuzz::text(data, size);
    const auto first = router::parse_first_packet(text);
    for (std::size_t part = 0; part < std::min<std::size_t>(text.size(), 16); ++part) {
        const auto kind = router::parse_first_packet(text.substr(0, part)).kind;
        fuzz::check(kind == router::FirstPacket::Kind::incomplete || kind == first.kind,
                    "more bytes change nothing that was decided");
    }
    if (text.empty()) {
        return 0;
    }
    const std::size_t piece = 1 + static_cast<unsigned char>(text.front()) % 64;
    bool is_client = true;
    router::Greeting greeting;
    for (text.remove_prefix(1); !text.empty(); text.remove_prefix(std::min(piece, text.size()))) {
        const std::string_view bytes = text.substr(0, piece);
        if (is_client ? !greeting.on_client_data(bytes)
                      : greeting.on_server_data(bytes) == router::Greeting::Verdict::decided) {
            break;
        }
        fuzz::check(greeting.client_data().size() <= router::k_max_first_packet, "little is kept");
        is_client = !is_client;
    }
    const std::string refused = router::error_response("57P01", text, text);
    fuzz::check(refused.front() == 'E' && refused.back() == '\0', "a refusal is a whole message");
    return 0;
}
