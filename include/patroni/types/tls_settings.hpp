#pragma once

#include <patroni/types/secret.hpp>

#include <map>
#include <string>

namespace [[gnu::visibility("default")]] patroni {

/// The certificates of a TLS connection and their verification. By default, the system's CAs are
/// used, without a client certificate. TLS 1.2 is the minimum.
///
/// Files are read when they are first needed. After a change, they are read again for the next
/// connection, so a renewed certificate needs no restart. If a changed file is invalid, the log
/// gets a warning and the old content stays in use. If a file was never valid, there is an Error of
/// kind `config` with the file as its endpoint.
///
/// A field for a file can also contain the PEM text itself, starting with "-----BEGIN". Messages
/// never repeat it.
struct TlsSettings {
    /// The trusted CA certificates as PEM, or a directory like ca_directory. If both are empty, the
    /// system's CAs are used.
    std::string ca_file = {};
    /// A directory with one file for each CA, prepared with `openssl rehash`. Can be combined with
    /// ca_file.
    std::string ca_directory = {};
    /// Also trusts the system's CAs if ca_file or ca_directory is set.
    bool adds_system_authorities = false;
    std::string certificate_file = {};  ///< PEM chain; empty: no client certificate.
    std::string key_file = {};          ///< PEM; empty: the key is in certificate_file.
    /// The password of an encrypted key. Without it, an encrypted key is an error; there is no
    /// prompt.
    Secret key_password = {};
    /// The expected name in the certificate, also sent as SNI. Empty: the host name.
    std::string server_name = {};
    /// Verifies the certificate. Disable it only if the user asks for it, because any server could
    /// then impersonate the real one.
    bool verify = true;
    /// If false, the certificate chain is verified but not the host name.
    bool verify_name = true;
    /// Where your program has read each file name, such as {"ca.pem", "app.yml:5"}. An error about
    /// that file then names this place.
    std::map<std::string, std::string> named_at = {};

    /// Ignores `named_at`. Connections and sessions can be shared between equal settings.
    friend bool operator==(const TlsSettings& a, const TlsSettings& b) {
        return a.ca_file == b.ca_file && a.ca_directory == b.ca_directory &&
               a.certificate_file == b.certificate_file && a.key_file == b.key_file &&
               a.key_password.reveal() == b.key_password.reveal() &&
               a.server_name == b.server_name && a.verify == b.verify &&
               a.verify_name == b.verify_name &&
               a.adds_system_authorities == b.adds_system_authorities;
    }
};

}  // namespace patroni
