#include "patctl/source/member_choice.hpp"

#include "base/text.hpp"
#include "patctl/failure.hpp"
#include "patctl/render/words.hpp"
#include "patctl/source/passwords.hpp"

#include <patroni/client.hpp>

#include <algorithm>
#include <set>

namespace patctl {
namespace {

using patroni::Error;
using patroni::ErrorKind;
using patroni::Result;

/// Sets the names that `patctl status` shows, and those that Patroni uses.
void read_names(const ResolvedSource& source, std::chrono::milliseconds timeout,
                std::vector<ChosenMember>& members) {
    patroni::StatusReport report;
    try {
        report = patroni::Client(source.seeds, source.client).status(timeout);
    } catch (const patroni::Failure&) {
        return;
    }
    for (const auto& cluster : report.clusters) {
        for (const auto& row : cluster.members) {
            const auto member = std::ranges::find(members, row.discovered.api, &ChosenMember::api);
            if (member != members.end()) {
                member->name = row.name;
                member->own_name = row.patroni_name;
            }
        }
    }
}

}  // namespace

std::string names_of(const std::vector<ChosenMember>& members) {
    std::set<std::string> sorted;
    for (const auto& member : members) {
        sorted.insert(render::safe(member.name));
    }
    return patroni::joined(sorted);
}

Result<std::vector<ChosenMember>> find_members(ResolvedSource& source, const Options& options) {
    patroni::Discovery discovery;
    try {
        patroni::Client client(source.seeds, source.client);
        discovery = client.discover(options.timeout);
    } catch (const patroni::Failure& failure) {
        return failure.error();
    }
    std::vector<ChosenMember> members;
    std::set<std::string> scopes;
    for (const auto& member : discovery.members) {
        if (!is_wanted(member.scope.value_or(""), options)) {
            continue;
        }
        if (member.scope) {
            scopes.insert(render::safe(*member.scope));
        }
        if (member.api) {
            // A registrator has names of containers.
            members.push_back({.name = member.display_name(),
                               .api = *member.api,
                               .own_name = member.registrator ? "" : member.name.value_or(""),
                               .scope = member.scope.value_or("")});
        }
    }
    if (scopes.size() > 1) {
        return misuse("the source has several clusters; name one: " + patroni::joined(scopes));
    }
    if (members.empty()) {
        return Error{.kind = ErrorKind::not_found,
                     .message = "the source has no member with an address"};
    }
    return members;
}

Result<ChosenMember> choose_member(const ResolvedSource& source, const Options& options,
                                   std::vector<ChosenMember>& members, std::string_view name) {
    const auto find = [&] {
        return std::ranges::find_if(members, [&](const ChosenMember& member) {
            return member.name == name || member.api.address.text() == name ||
                   member.api.text() == name;
        });
    };
    auto found = find();
    if (found == members.end() && std::ranges::count(members, "", &ChosenMember::own_name) > 0) {
        read_names(source, options.timeout / 2, members);
        found = find();
    }
    if (found == members.end() && !name.empty()) {
        found = std::ranges::find(members, name, &ChosenMember::own_name);
    }
    if (found == members.end()) {
        return misuse("there is no member " + render::safe(name) +
                      ". The members are: " + names_of(members));
    }
    return *found;
}

Result<patroni::MemberOptions> member_options(const ResolvedSource& source, const Options& options,
                                              Terminal& terminal) {
    patroni::MemberOptions result;
    result.tls = source.client.member_tls;
    result.trace = source.client.trace;
    if (!options.api_user) {
        if (options.api_password_file) {
            return misuse("--api-password-file needs --api-user");
        }
        if (const auto& login = options.credentials.api) {
            result.user = login->user;
            result.password = login->password;
        } else if (const auto* auth = source.member_auth()) {
            result.user = auth->user;
            result.password = auth->password;
        }
        return result;
    }
    if (options.api_password_file == "-" && options.data == "-") {
        return misuse("--data and --api-password-file cannot both be standard input");
    }
    result.user = *options.api_user;
    auto password = read_password(
        {"--api-user", "--api-password-file", result.user, options.api_password_file}, terminal);
    if (!password) {
        return std::move(password).error();
    }
    result.password = *std::move(password);
    return result;
}

}  // namespace patctl
