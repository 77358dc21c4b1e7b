#include "codec/member_names.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <span>

namespace patroni::codec {
namespace {

const HostPort* api_address(const std::optional<Origin>& api) noexcept {
    return api ? &api->address : nullptr;
}

bool is_text_of(const HostPort& address, std::string_view text) noexcept {
    const std::size_t colon = text.rfind(':');
    if (colon == std::string_view::npos) {
        return false;
    }
    std::string_view host = text.substr(0, colon);
    if (host.starts_with('[') && host.ends_with(']')) {
        host = host.substr(1, host.size() - 2);
    }
    return host == address.host &&
           parse_integer<std::uint16_t>(text.substr(colon + 1)) == address.port;
}

std::string choice_text(const MemberNames& member) {
    std::vector<std::string> names;
    if (!member.container.empty()) {
        const bool is_shown = member.shown != member.in_patroni;
        names.push_back("container " + in_quotes(is_shown ? member.shown : member.container));
    }
    if (!member.in_patroni.empty()) {
        names.push_back("member " + in_quotes(member.in_patroni));
    }
    const std::string address = member.api != nullptr ? member.api->text() : "no address";
    return names.empty() ? address : address + " (" + joined(names) + ")";
}

}  // namespace

std::array<std::string_view, 4> MemberNames::texts() const noexcept {
    return {shown, in_patroni, container, container.substr(0, container.find(k_host_mark))};
}

bool MemberNames::has(std::string_view name) const noexcept {
    if (name.empty()) {
        return false;
    }
    return std::ranges::contains(texts(), name) || (api != nullptr && is_text_of(*api, name));
}

MemberNames all_names(const RosterEntry& member) noexcept {
    return {member.name ? *member.name : std::string_view(), member.memory.patroni_name,
            member.alias, api_address(member.api)};
}

MemberNames all_names(const MemberHealth& member) noexcept {
    return {member.name, member.patroni_name, member.discovered.alias,
            api_address(member.discovered.api)};
}

MemberNames all_names(const PublishedMember& member) noexcept {
    const bool has_patroni_name = member.name != member.alias;
    return {member.name, has_patroni_name ? member.name : std::string_view(), member.alias,
            api_address(member.api)};
}

MemberNames all_names(const TopologyMember& member) noexcept {
    return {member.name, member.patroni_name, member.alias, api_address(member.api)};
}

Error ambiguous_name(std::string_view name, const std::vector<MemberNames>& choices) {
    constexpr std::size_t k_max_choices = 10;
    const std::span shown(choices.data(), std::min(choices.size(), k_max_choices));
    return Error{.kind = ErrorKind::config,
                 .message = in_quotes(name) + " fits " + std::to_string(choices.size()) +
                            " members: " + joined(shown, ", ", choice_text) +
                            ". Give the address, or a name that only one of them has"};
}

Result<void> check_unambiguous(std::vector<MemberNames> members, std::string_view name) {
    std::erase_if(members, [&](const MemberNames& member) { return !member.has(name); });
    const bool has_container = std::ranges::any_of(
        members, [](const MemberNames& member) { return !member.container.empty(); });
    if (has_container && members.size() > 1) {
        return ambiguous_name(name, members);
    }
    return {};
}

}  // namespace patroni::codec
