#include "codec/registrator_id.hpp"

#include "base/text.hpp"

#include <algorithm>

namespace patroni::codec {
namespace {

// As registrator itself does.
bool is_container_name(std::string_view text) {
    const auto plain = [](char c) { return is_letter(c) || is_digit(c); };
    return text.size() >= 2 && plain(text.front()) &&
           std::all_of(text.begin(), text.end(),
                       [&](char c) { return plain(c) || c == '_' || c == '.' || c == '-'; });
}

}  // namespace

std::optional<RegistratorIdentity> parse_registrator_id(std::string_view id) {
    if (id.size() > 4 && id.substr(id.size() - 4) == ":udp") {
        id.remove_suffix(4);
    }
    // Parsed from the right, because the host name can contain colons.
    const auto last = id.rfind(':');
    if (last == std::string_view::npos || last == 0) {
        return std::nullopt;
    }
    const auto middle = id.rfind(':', last - 1);
    if (middle == std::string_view::npos || middle == 0) {
        return std::nullopt;
    }
    const auto port = parse_integer<std::uint16_t>(id.substr(last + 1)).value_or(0);
    const auto container = id.substr(middle + 1, last - middle - 1);
    if (port == 0 || !is_container_name(container)) {
        return std::nullopt;
    }
    return RegistratorIdentity{std::string(id.substr(0, middle)), std::string(container), port};
}

void set_registrator_id(DiscoveredMember& member, std::string_view id) {
    member.registrator_id = id;
    member.registrator = parse_registrator_id(id);
    member.alias = member.registrator ? member.registrator->container : member.registrator_id;
    if (!member.name) {
        member.name = member.alias;
    }
}

}  // namespace patroni::codec
