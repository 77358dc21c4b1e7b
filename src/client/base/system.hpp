#pragma once

// All calls of the library that POSIX does not have.

#include "base/descriptor.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <spawn.h>
#include <string>

namespace patroni {

// New descriptors are closed on `exec`. After an error the descriptor is empty, and `errno` has the
// cause.

Descriptor open_stream_socket(int family);

struct Pipe {
    Descriptor read_end;
    Descriptor write_end;
};
Pipe open_pipe();
/// Both ends can read and write.
Pipe open_socket_pair();

/// Opens a file without a name. It is never written to a disk.
Descriptor open_private_file();
/// Returns a path at which this process can open the same file.
std::string path_of(const Descriptor& file);

/// Makes a started program inherit only the three standard descriptors.
void close_other_descriptors(posix_spawn_file_actions_t& actions);

struct Keepalive {
    std::chrono::seconds idle;
    std::chrono::seconds interval;
    int probes = 0;
    /// Sent bytes may stay unacknowledged for this long. The default is many minutes.
    std::chrono::milliseconds unacknowledged;
};
void enable_keepalive(int socket, const Keepalive& times);

/// Acknowledges the next received data without a delay.
void acknowledge_at_once(int socket);

/// Returns how much a TCP connection has received, or nullopt if that is unknown.
std::optional<std::uint64_t> received_bytes(int socket);

/// Sets memory to zero, even if it is never read again.
void wipe_memory(void* memory, std::size_t size) noexcept;

/// The variable `environ`.
char**& environment_of_process() noexcept;

/// Like `getpid`, but without a system call.
pid_t process_id() noexcept;

/// True if the program has no dynamic linker.
bool is_static_program();

}  // namespace patroni
