#include "console/default_history.hpp"

#include "codec/source_name.hpp"
#include "console/history/history_file.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

namespace console {
namespace {

std::optional<std::filesystem::path> user_state_directory(
    const patroni::client_config::Environment& environment) {
    // The XDG specification says to ignore relative paths.
    if (const auto state = environment.set("XDG_STATE_HOME"); state && state->starts_with('/')) {
        return std::filesystem::path(*state) / "patctl";
    }
    if (const auto home = environment.set("HOME")) {
        return std::filesystem::path(*home) / ".local/state/patctl";
    }
    return std::nullopt;
}

std::string hash_of_sources(const ConsoleIdentity& console) {
    std::string text;
    for (auto [name, seeds] : console.sources) {
        std::ranges::sort(seeds.endpoints, {}, &patroni::Origin::text);
        text += name + "=" + patroni::codec::source_name(seeds) + "\n";
    }
    return patroni::codec::name_hash(text);
}

/// A service has one history, even if its sources change.
std::optional<std::filesystem::path> usual_history_file(
    const ConsoleIdentity& console, const patroni::client_config::Environment& environment) {
    if (const auto directory = environment.set("STATE_DIRECTORY")) {
        return std::filesystem::path(*directory) / "history.db";
    }
    return user_state_directory(environment).transform([&](const auto& directory) {
        return directory / ("history-" + hash_of_sources(console) + ".db");
    });
}

std::error_code create_private_directory(const std::filesystem::path& directory) {
    std::error_code error;
    if (std::filesystem::create_directories(directory, error)) {
        std::filesystem::permissions(directory, std::filesystem::perms::owner_all, error);
    }
    return error;
}

}  // namespace

std::unique_ptr<EventHistory> open_default_history(
    const ConsoleIdentity& console, const patroni::client_config::Environment& environment,
    const EventHistory::Log& log) {
    const auto usual = usual_history_file(console, environment);
    if (!usual) {
        return EventHistory::unwritable("", "neither HOME nor XDG_STATE_HOME is set", log);
    }
    if (const auto error = create_private_directory(usual->parent_path())) {
        return EventHistory::unwritable(*usual, error.message(), log);
    }
    auto of_address = *usual;
    of_address.replace_extension(patroni::codec::name_hash(console.address) + ".db");

    // Two consoles keep their files, in whichever order they start again.
    std::error_code ignored;
    auto file = std::filesystem::exists(of_address, ignored) ? of_address : *usual;
    auto history = EventHistory::open(file, log);
    if (!history && is_in_use(history.error())) {
        log("another console uses " + file.string());
        file = of_address;
        history = EventHistory::open(file, log);
    }
    if (!history) {
        const patroni::Error& error = history.error();
        return EventHistory::unwritable(file, error.code ? error.code.message() : error.message,
                                        log);
    }
    log("the history is in " + file.string());
    return *std::move(history);
}

}  // namespace console
