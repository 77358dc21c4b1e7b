#include "codec/credential_file.hpp"

#include <algorithm>

namespace patroni {

DcsCredentials DcsCredentials::of(const Seeds& seeds) {
    return {seeds.user, seeds.password, seeds.token, seeds.zookeeper_options.auth_data};
}

bool operator==(const DcsCredentials& left, const DcsCredentials& right) {
    const auto is_same_entry = [](const auto& one, const auto& other) {
        return one.first == other.first && one.second.reveal() == other.second.reveal();
    };
    return left.user == right.user && left.password.reveal() == right.password.reveal() &&
           left.token.reveal() == right.token.reveal() &&
           std::ranges::equal(left.auth_data, right.auth_data, is_same_entry);
}

CredentialFile::CredentialFile(const Seeds& seeds, Read read)
    : kind_(seeds.kind),
      endpoints_(seeds.endpoints),
      read_(std::move(read)),
      first_{DcsCredentials::of(seeds)} {}

CredentialFile::~CredentialFile() {
    for (const Version* version = newest_; version != &first_;) {
        delete std::exchange(version, version->previous);
    }
}

std::shared_ptr<CredentialFile> CredentialFile::of(const Seeds& seeds) {
    const auto& file = seeds.credential_file;
    return file && file->first_.credentials == DcsCredentials::of(seeds) ? file : nullptr;
}

bool CredentialFile::read_again() {
    const Version* before = newest_;
    const Result<Seeds> seeds = read_();
    if (!seeds || !is_same_dcs(*seeds) || DcsCredentials::of(*seeds) == before->credentials) {
        return false;
    }
    const auto* const next = new Version{DcsCredentials::of(*seeds), before};
    if (!newest_.compare_exchange_strong(before, next)) {
        delete next;  // Another thread has read the file at the same time.
    }
    return true;
}

/// The running client keeps its endpoints, which must not get the password of other servers.
bool CredentialFile::is_same_dcs(const Seeds& seeds) const {
    const bool shares_endpoint =
        std::ranges::find_first_of(endpoints_, seeds.endpoints) != endpoints_.end();
    return seeds.kind == kind_ && (shares_endpoint || seeds.endpoints == endpoints_);
}

}  // namespace patroni
