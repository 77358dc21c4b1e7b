#include "base/text.hpp"
#include "client_config/settings.hpp"
#include "doctor/host_reader.hpp"
#include "transport/certificate.hpp"

#include <algorithm>

namespace patroni::doctor {
namespace {

/// Only the user of Patroni, or root in its name, can tell that Patroni may not read a file.
constexpr Script k_read_tls_files{"tls_files", R"sh(
acts_as_owner=$1; shift
$as_owner true || exit
for file; do
  if ! present "$file"; then put "missing $file" true
  elif [ -n "$acts_as_owner" ] && ! $as_owner test -r "$file"; then put "unreadable $file" true
  elif [ -f "$file" ]; then
    text=$(head -c 500000 "$file") || exit
    text=$(printf '%s\n' "$text" | sed -n '/^-----BEGIN CERTIFICATE/,/^-----END CERTIFICATE/p')
    put "text $file" printf '%s\n' "$text"
  fi
done)sh"};

bool is_authority(std::string_view setting) {
    return setting.ends_with("cacert") || setting.ends_with("cafile") ||
           setting.ends_with("sslrootcert");
}

/// A relative name is examined only if the working directory of Patroni is known.
std::vector<TlsFile> files_of_patroni(const MemberConfig& config) {
    const std::string store(client_config::store_section(config.configuration));
    std::vector<std::string> settings = {store + ".cacert", store + ".cert", store + ".key"};
    for (const char* key : {"restapi.cafile", "restapi.certfile", "restapi.keyfile", "ctl.cacert",
                            "ctl.certfile", "ctl.keyfile"}) {
        settings.emplace_back(key);
    }
    for (const std::string user : {"superuser", "replication", "rewind"}) {
        for (const char* key : {"sslrootcert", "sslcert", "sslkey"}) {
            settings.push_back("postgresql.authentication." + user + "." + key);
        }
    }
    std::vector<TlsFile> files;
    for (const std::string& setting : settings) {
        const std::string path = config.path(setting);
        // "system" means the authorities of the operating system.
        if (path.starts_with('/') && config.text(setting) != "system" &&
            std::ranges::count(files, path, &TlsFile::path) == 0) {
            files.push_back({setting, path});
        }
    }
    return files;
}

/// A bundle keeps working while one of its authorities does.
std::optional<ValidityPeriod> validity_in(const std::string& pem, const TlsFile& file) {
    const auto periods = transport::validities_in(pem);
    // Citus creates an expired certificate on purpose.
    if (periods.empty() || transport::common_name_in(pem) == "citus-auto-ssl") {
        return std::nullopt;
    }
    return is_authority(file.setting) ? std::ranges::max(periods, {}, &ValidityPeriod::ends)
                                      : periods.front();
}

}  // namespace

Read<std::vector<TlsFile>> read_tls_files(HostShell& shell, const HostFacts& host) {
    if (host.config.whole() == nullptr) {
        return {};  // Its variables could name other files.
    }
    std::vector<TlsFile> files = files_of_patroni(*host.config.whole());
    if (const StartCheck* start = host.start.seen();
        start != nullptr && !start->certificate.empty()) {
        files.push_back({"ssl_cert_file", start->certificate});
    }
    if (files.empty()) {
        return files;
    }
    const Accounts& accounts = *host.accounts.whole();
    const bool acts_as_owner = accounts.shell == "root" || accounts.shell == accounts.owner;
    Words arguments{acts_as_owner ? "yes" : ""};
    std::ranges::transform(files, std::back_inserter(arguments), &TlsFile::path);
    const auto read = shell.facts(k_read_tls_files, arguments);
    if (read.whole() == nullptr) {
        return read.failure();
    }
    HostShell::Facts facts = *read.whole();
    for (TlsFile& file : files) {
        if (facts.contains("missing " + file.path)) {
            file.state = TlsFile::State::missing;
        } else if (facts.contains("unreadable " + file.path)) {
            file.state = TlsFile::State::unreadable;
        }
        file.validity = validity_in(facts["text " + file.path], file);
    }
    return files;
}

}  // namespace patroni::doctor
