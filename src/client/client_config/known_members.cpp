#include "client_config/known_members.hpp"

#include "base/cluster_name.hpp"
#include "base/wall_now.hpp"
#include "client_config/cache_files.hpp"
#include "client_config/forgotten_clusters.hpp"
#include "codec/json.hpp"
#include "codec/known_document.hpp"
#include "codec/known_file.hpp"
#include "codec/roster_types.hpp"
#include "codec/source_name.hpp"
#include "roster/listing.hpp"
#include "roster/merge.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>
#include <system_error>
#include <tuple>
#include <utility>

namespace patroni::client_config {
namespace {

/// The file has the whole name, so a collision is detected.
std::string file_name_of(std::string_view name) {
    return codec::name_hash(name) + ".json";
}

/// False for a fixed list of members, for members that are only reachable through the source, and
/// for a selection of its clusters.
bool is_kept(const Seeds& source) {
    return source.kind != Seeds::Kind::members && !source.kubernetes.through_api_server &&
           source.kubernetes.selector.empty();
}

/// Registrator lists the same containers for every scope.
Seeds source_of_file(Seeds source) {
    if (source.kind == Seeds::Kind::registrator) {
        source.scope.clear();
    }
    return source;
}

std::optional<RosterState> read_known(const std::filesystem::path& directory, const Seeds& source) {
    const std::string name = codec::source_name(source);
    auto known = codec::known_of_file(read_cache_text(directory / file_name_of(name)), name);
    if (!known) {
        return std::nullopt;
    }
    roster::add_keys(known->members, source.kind);
    return roster::without_forgotten(*std::move(known), load_forgotten_clusters(directory, source));
}

void write_known(const std::filesystem::path& directory, const Seeds& source, RosterState known) {
    const std::string name = codec::source_name(source);
    std::ignore =
        write_cache_file(directory / file_name_of(name), codec::known_file(std::move(known), name));
}

bool has_forgotten(const RosterState& known, const RosterEntry& member) {
    return std::ranges::any_of(known.members, [&](const RosterEntry& one) {
        return one.memory.is_forgotten && one.api && one.api == member.api &&
               one.name == member.name && one.scope == member.scope &&
               one.memory.forgotten_at >= member.memory.responded_at;
    });
}

RosterState load(const Seeds& source, const Environment& environment) {
    const auto where = cache_directory(environment);
    if (!where || !is_kept(source)) {
        return {};
    }
    if (auto known = read_known(*where, source_of_file(source))) {
        return *std::move(known);
    }
    if (source_of_file(source).scope.empty()) {
        return {};
    }
    // The members may be known from a run for all clusters of the source.
    Seeds all = source;
    all.scope.clear();
    RosterState known = load(all, environment);
    std::erase_if(known.members, [&](const RosterEntry& member) {
        return member.scope && !selects_cluster(source.scope, *member.scope);
    });
    return known;
}

}  // namespace

Known load_known_members(const Seeds& source, const Environment& environment) {
    return to_known(load(source, environment));
}

Result<void> check_known_members(const Seeds& source, const Environment& environment) {
    if (!is_kept(source)) {
        return {};
    }
    std::string cause = "HOME is not set";
    if (const auto where = cache_directory(environment)) {
        // Permissions do not show a full disk.
        const std::filesystem::path probe = *where / "probe";
        std::error_code failed = write_cache_file(probe, "{}");
        if (!failed) {
            std::filesystem::remove(probe, failed);
            return {};
        }
        cause = where->string() + " is not writable (" + failed.message() + ")";
    }
    return Error{.kind = ErrorKind::config,
                 .message =
                     "a lost replica can go unnoticed, because the members cannot be "
                     "remembered: " +
                     cause + ". Set XDG_CACHE_HOME to a writable directory"};
}

void save_known_members(const Seeds& source, const Known& known, const Environment& environment) {
    const auto where = cache_directory(environment);
    RosterState state = to_roster_state(known);
    if (state.is_cached) {
        return;
    }
    const bool was_listed = state.found_at != WallTime();
    if (!where || !is_kept(source) || !was_listed) {
        return;
    }
    state = roster::without_forgotten(std::move(state), load_forgotten_clusters(*where, source));
    write_known(*where, source_of_file(source),
                roster::merge(std::move(state), load(source, environment)));
}

void save_forgotten_members(const Seeds& source, const Known& known,
                            const Environment& environment) {
    save_known_members(source, known, environment);
    const RosterState state = to_roster_state(known);
    std::error_code failed;
    const auto where = cache_directory(environment).value_or(std::filesystem::path());
    for (const auto& file : std::filesystem::directory_iterator(where, failed)) {
        Value document = read_cache_file(file.path());
        Value* members = document.find("members");
        if (members == nullptr || members->if_array() == nullptr) {
            continue;
        }
        bool is_changed = false;
        for (Value& row : *members->if_array()) {
            RosterEntry member = codec::known_member(row);
            if (!member.memory.is_forgotten && has_forgotten(state, member)) {
                roster::mark_forgotten(member, wall_now());
                row = codec::known_row(member);
                is_changed = true;
            }
        }
        if (is_changed) {
            std::ignore = write_cache_file(file.path(), codec::to_json(document));
        }
    }
}

void remove_known_cluster(Seeds source, const std::string& scope, const Environment& environment) {
    const auto where = cache_directory(environment);
    if (!where || !is_kept(source)) {
        return;
    }
    save_forgotten_cluster(*where, source, scope);
    source.scope.clear();
    const std::string name_of_all = codec::source_name(source);
    if (auto known = read_known(*where, source)) {
        write_known(*where, source, roster::without_cluster(*std::move(known), scope));
    }
    source.scope = scope;
    if (const std::string name = codec::source_name(source); name != name_of_all) {
        std::error_code failed;
        std::filesystem::remove(*where / file_name_of(name), failed);
    }
}

}  // namespace patroni::client_config
