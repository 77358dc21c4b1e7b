#pragma once

#include <patroni/client.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/doctor_report.hpp>
#include <patroni/types/secret.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace [[gnu::visibility("default")]] patroni {

/// Options of `run_doctor`.
struct DoctorOptions {
    /// For the status with which it begins: TLS, known members, the log, the login and test write.
    ClientOptions client = {};
    /// For the DCS and the REST APIs. The whole call takes about twice as long at most, plus the
    /// SQL check of the status. PGUSER and PGSERVICE imply that check. A DCS that responds, but too
    /// late for the status, adds a second status with twice this time.
    std::chrono::milliseconds timeout{2500};
    /// A file for `PatroniFile::read`. That of a member lets `run_doctor` examine this host.
    std::optional<std::string> config_file = {};
    /// Reads the host of each member through the user's `ssh`. With a kubeconfig as the source,
    /// `kubectl` is used without this option.
    bool uses_ssh = false;
    /// Reads each host as this user, such as "root", through `sudo`. Empty: as the user who logs
    /// in.
    std::string sudo_user = {};
    /// Called once if `sudo` needs a password; the hosts are then read again. nullopt: there is
    /// none.
    std::function<std::optional<Secret>()> ask_sudo_password = {};
};

/// Finds out what is wrong with a cluster, as `patctl doctor` does. It only reads, apart from the
/// optional test write.
///
/// It logs in to PostgreSQL with libpq's variables, such as PGUSER. The cluster of `config_file`
/// also gets the superuser of that file. A failure of a server is part of the report. Throws
/// Failure (config) if the seeds or the file are invalid.
DoctorReport run_doctor(const Seeds& seeds, const DoctorOptions& options = {});

}  // namespace patroni
