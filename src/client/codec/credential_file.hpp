#pragma once

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/secret.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace patroni {

/// The fields of Seeds with which a client logs in to its DCS.
struct DcsCredentials {
    std::string user;
    Secret password;
    Secret token;
    std::vector<std::pair<std::string, Secret>> auth_data;

    static DcsCredentials of(const Seeds& seeds);
    friend bool operator==(const DcsCredentials& left, const DcsCredentials& right);
};

/// The newest credentials from a file. All copies of a Seeds object share them. Thread-safe, and
/// without a lock that a `fork` could leave held.
class CredentialFile {
public:
    using Read = std::function<Result<Seeds>()>;

    /// `seeds` are the first result of `read`.
    CredentialFile(const Seeds& seeds, Read read);
    ~CredentialFile();
    CredentialFile(const CredentialFile&) = delete;
    CredentialFile& operator=(const CredentialFile&) = delete;

    /// Returns nullptr if the credentials of `seeds` are not from a file, or were replaced.
    static std::shared_ptr<CredentialFile> of(const Seeds& seeds);

    /// The result lives as long as this object.
    const DcsCredentials& current() const { return newest_.load()->credentials; }
    /// Returns true if the credentials have changed. They stay if the file is invalid, or now
    /// describes another DCS.
    bool read_again();

private:
    struct Version {
        DcsCredentials credentials;
        const Version* previous = nullptr;
    };

    bool is_same_dcs(const Seeds& seeds) const;

    Seeds::Kind kind_;
    std::vector<Origin> endpoints_;
    Read read_;
    Version first_;
    /// Owns all versions after the first one. Another thread may still use an earlier version.
    std::atomic<const Version*> newest_{&first_};
};

}  // namespace patroni
