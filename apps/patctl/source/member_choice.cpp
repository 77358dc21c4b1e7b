#include "patctl/source/member_choice.hpp"

#include "base/text.hpp"
#include "codec/member_names.hpp"
#include "observe/cluster_choice.hpp"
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

/// Only a status has the cluster of a container, and both of its names. Throws Failure.
std::vector<ChosenMember> find_containers(const ResolvedSource& source, const Options& options,
                                          std::string_view name) {
    auto clusters =
        patroni::Client(source.seeds, source.client).status(options.timeout / 2).clusters;
    if (options.scope || name.empty()) {
        clusters = {
            patroni::topology::select_cluster(clusters, options.scope.value_or("")).value()};
    }
    std::vector<patroni::codec::MemberNames> names;
    std::vector<ChosenMember> members;
    for (const patroni::ClusterStatus& cluster : clusters) {
        for (const patroni::MemberHealth& row : cluster.members) {
            names.push_back(patroni::codec::all_names(row));
            if (row.discovered.api && row.role != patroni::Role::gone) {
                members.push_back({row.name, *row.discovered.api, row.patroni_name, cluster.scope});
            }
        }
    }
    patroni::codec::check_unambiguous(std::move(names), name).value();
    return members;
}

/// Throws Failure.
std::vector<ChosenMember> find_listed(const ResolvedSource& source, const Options& options) {
    const auto discovery = patroni::Client(source.seeds, source.client).discover(options.timeout);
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
            members.push_back({.name = member.display_name(),
                               .api = *member.api,
                               .own_name = member.name.value_or(""),
                               .scope = member.scope.value_or("")});
        }
    }
    if (scopes.size() > 1) {
        throw patroni::Failure(
            misuse("the source has several clusters; name one: " + patroni::joined(scopes)));
    }
    return members;
}

}  // namespace

std::string names_of(const std::vector<ChosenMember>& members) {
    std::set<std::string> sorted;
    for (const auto& member : members) {
        sorted.insert(render::safe(member.name));
    }
    return patroni::joined(sorted);
}

Result<std::vector<ChosenMember>> find_members(ResolvedSource& source, const Options& options,
                                               std::string_view name) {
    std::vector<ChosenMember> members;
    try {
        members = source.seeds.kind == patroni::Seeds::Kind::registrator
                      ? find_containers(source, options, name)
                      : find_listed(source, options);
    } catch (const patroni::Failure& failure) {
        return failure.error();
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
