#include "doctor/host_reader.hpp"

#include "base/text.hpp"
#include "codec/setting_value.hpp"
#include "doctor/log_errors.hpp"
#include "doctor/log_evidence.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace patroni::doctor {
namespace {

namespace fs = std::filesystem;
using config::Configuration;

/// Returns the end of a file; empty if it cannot be read.
std::string read_end(const fs::path& file) {
    std::error_code error;
    const auto size = fs::is_regular_file(file, error) ? fs::file_size(file, error) : 0;
    std::ifstream stream(file, std::ios::binary);
    if (error || size == 0 || !stream) {
        return {};
    }
    stream.seekg(static_cast<std::streamoff>(size - std::min<std::uintmax_t>(size, k_log_bytes)));
    return {std::istreambuf_iterator<char>(stream), {}};
}

/// Returns the newest file whose name begins with `prefix`; empty if there is none.
fs::path newest_file(const fs::path& directory, std::string_view prefix) {
    std::error_code error;
    fs::path newest;
    fs::file_time_type changed = fs::file_time_type::min();
    for (const auto& entry : fs::directory_iterator(directory, error)) {
        const auto time = entry.last_write_time(error);
        if (!error && entry.is_regular_file(error) && time > changed &&
            entry.path().filename().string().starts_with(prefix)) {
            newest = entry.path();
            changed = time;
        }
    }
    return newest;
}

/// Returns how the names of the files begin. With csvlog and jsonlog they have another extension.
std::string_view prefix_of(std::string_view log_filename) {
    const std::size_t extension = log_filename.rfind(".log");
    const std::size_t end = extension == std::string_view::npos ? extension : extension + 1;
    return log_filename.substr(0, std::min(log_filename.find('%'), end));
}

/// The system identifier is the first field of pg_control, in the byte order of the host.
std::string read_system_identifier(const fs::path& data) {
    std::ifstream control(data / "global" / "pg_control", std::ios::binary);
    std::array<char, sizeof(std::uint64_t)> bytes{};
    if (!control.read(bytes.data(), bytes.size())) {
        return {};
    }
    return std::to_string(std::bit_cast<std::uint64_t>(bytes));
}

/// Has the pid, the data directory, the start time, the port and the socket directory, in lines.
std::vector<std::string> read_postmaster_file(const fs::path& data) {
    std::vector<std::string> lines(5);
    std::ifstream file(data / "postmaster.pid");
    for (std::string& line : lines) {
        std::getline(file, line);
    }
    return lines;
}

bool is_listening(std::uint16_t port) {
    std::string local = ":";
    append_hex(local, port, 4);
    for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
        std::ifstream file(table);
        for (std::string number, from, to, state, rest;
             std::getline(file >> number >> from >> to >> state, rest);) {
            if (state == "0A" && to_lower(from).ends_with(to_lower(local))) {
                return true;
            }
        }
    }
    return false;
}

/// postmaster.pid survives a crash, and another process can get its pid.
bool runs_as_primary(const fs::path& data) {
    const auto lines = read_postmaster_file(data);
    const auto pid = parse_integer<std::uint32_t>(lines[0]);
    const auto port = parse_integer<std::uint16_t>(trim(lines[3]));
    std::error_code error;
    const auto has = [&](const char* file) { return fs::exists(data / file, error); };
    return pid && port && fs::exists("/proc/" + lines[0], error) && is_listening(*port) &&
           !has("standby.signal") && !has("recovery.signal") && !has("recovery.conf");
}

void read_parameters(const Configuration& configuration, HostFacts& host) {
    const Value* parameters = configuration.find("postgresql.parameters");
    if (parameters != nullptr && parameters->if_object() != nullptr) {
        for (const auto& [name, value] : *parameters->if_object()) {
            host.parameters.emplace(name, value);
        }
    }
    std::ifstream altered(fs::path(host.data_directory) / "postgresql.auto.conf");
    for (std::string line; std::getline(altered, line);) {
        host.altered_parameters.insert(line.substr(0, line.find(' ')));
    }
}

}  // namespace

std::string text_at(const Configuration& configuration, std::string_view path) {
    const Value* value = configuration.find(path);
    return value != nullptr && !value->is_null() && !value->is_container()
               ? codec::scalar_text(*value)
               : std::string();
}

HostFacts read_host(const Configuration& configuration) {
    HostFacts host;
    const fs::path data = text_at(configuration, "postgresql.data_dir");
    const std::string member = text_at(configuration, "name");
    if (data.empty() || member.empty()) {
        return host;
    }
    host.member = member;
    host.data_directory = data.string();
    const std::string config_directory = text_at(configuration, "postgresql.config_dir");
    host.config_directory = config_directory.empty() ? host.data_directory : config_directory;
    host.replication_user =
        text_at(configuration, "postgresql.authentication.replication.username");
    host.rewind_user = text_at(configuration, "postgresql.authentication.rewind.username");
    host.programs = text_at(configuration, "postgresql.bin_dir");
    read_parameters(configuration, host);
    if (const auto* place = configuration.place("postgresql.data_dir")) {
        host.config_file = place->source;
    }
    std::error_code error;
    const fs::directory_iterator listing(data, error);
    host.is_readable = error != std::errc::permission_denied;
    // Since PostgreSQL 11, the group may read it.
    constexpr auto k_forbidden = fs::perms::group_write | fs::perms::others_all;
    host.is_exposed = (fs::status(data, error).permissions() & k_forbidden) != fs::perms::none &&
                      fs::exists(data, error);
    host.runs_as_primary = runs_as_primary(data);
    host.lacks_programs = !host.programs.empty() &&
                          configuration.find("postgresql.bin_name") == nullptr &&
                          !fs::exists(fs::path(host.programs) / "postgres", error) && !error;
    host.system_identifier = read_system_identifier(data);
    if (const auto space = fs::space(data / "pg_wal", error); !error) {
        host.disk_bytes = space.capacity;
        host.free_bytes = space.available;
    }
    if (const std::string directory = text_at(configuration, "log.dir"); !directory.empty()) {
        const fs::path file = fs::path(directory) / "patroni.log";
        const std::string log = read_end(file);
        host.patroni_log = find_patroni_errors(log);
        host.patroni_evidence = patroni_evidence(log, file.string());
        host.paused_since = paused_since(log);
    }
    return host;
}

// The file `current_logfiles` exists only while PostgreSQL is running.
void read_postgres_log(const Configuration& configuration, const Value& dynamic, HostFacts& host) {
    const Configuration shared(dynamic, {}, configuration.dialect());
    const auto parameter = [&](const char* name) {
        const std::string path = std::string("postgresql.parameters.") + name;
        std::string value = read_parameter(host.installation(), name);
        for (const Configuration* fallback : {&configuration, &shared}) {
            value = value.empty() ? text_at(*fallback, path) : value;
        }
        return value;
    };
    const std::string directory = parameter("log_directory");
    const fs::path file =
        newest_file(fs::path(host.data_directory) / (directory.empty() ? "log" : directory),
                    prefix_of(parameter("log_filename")));
    if (!file.empty()) {
        const std::string log = read_end(file);
        host.postgres_log = find_errors(log);
        host.postgres_evidence = postgres_evidence(log, file.string());
    }
}

std::string socket_directory(const Configuration& configuration) {
    if (!codec::is_set(configuration.find("postgresql.use_unix_socket"))) {
        return {};
    }
    const std::string used = read_postmaster_file(text_at(configuration, "postgresql.data_dir"))[4];
    const std::string set = text_at(configuration, "postgresql.parameters.unix_socket_directories");
    const std::string_view first = used.empty() ? trim(split(set, ',').front()) : used;
    return std::string(first.starts_with('/') ? first : "");
}

}  // namespace patroni::doctor
