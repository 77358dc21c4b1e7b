#include "client_config/credential_origin.hpp"

#include "codec/credential_file.hpp"

#include <filesystem>
#include <system_error>
#include <utility>

namespace patroni::client_config {

void set_credential_origin(Seeds& seeds, const std::string& path,
                           std::function<Result<Seeds>(const std::string& path)> read) {
    seeds.credential_file = nullptr;
    std::error_code failed;
    const auto status = std::filesystem::status(path, failed);
    if (path == "-" || (!is_regular_file(status) && !is_directory(status))) {
        return;
    }
    // The program may change its directory. A link stays, because an update can replace it.
    const std::string absolute = std::filesystem::absolute(path, failed).string();
    seeds.credential_file = std::make_shared<CredentialFile>(
        seeds, [absolute, read = std::move(read)] { return read(absolute); });
}

}  // namespace patroni::client_config
