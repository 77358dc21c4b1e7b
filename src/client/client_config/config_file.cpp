#include "client_config/config_file.hpp"

#include "base/named_file.hpp"
#include "codec/yaml.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>

namespace patroni::client_config {
namespace {

namespace fs = std::filesystem;

/// Returns the files in their order; none if `failed` is set.
std::vector<std::string> yaml_files(const std::string& folder, std::error_code& failed) {
    std::vector<std::string> files;
    for (fs::directory_iterator it(folder, failed), end; !failed && it != end;
         it.increment(failed)) {
        std::string file = it->path().string();
        if (file.ends_with(".yml") || file.ends_with(".yaml")) {
            files.push_back(std::move(file));
        }
    }
    std::sort(files.begin(), files.end());
    return files;
}

/// Debian's package puts `dcs.yml`, a piece of its template, beside the file of the cluster. A file
/// that cannot be read may have a scope.
bool lacks_scope(const std::string& file) {
    std::error_code failed;
    if (!fs::is_regular_file(file, failed)) {
        return false;
    }
    const auto text = read_named_file(file);
    const auto document = text ? codec::parse_yaml(*text, file) : text.error();
    return document && document->value.find("scope") == nullptr;
}

Error several(const std::string& folder, const std::vector<std::string>& files) {
    std::string message = "there are several configuration files. Choose one with -c:";
    for (const auto& file : files) {
        message += "\n  -c " + file;
    }
    return {.kind = ErrorKind::config, .message = std::move(message), .endpoint = folder};
}

}  // namespace

Result<std::optional<std::string>> find_config_file(const Environment& environment,
                                                    std::vector<std::string>& looked_for) {
    std::error_code ignored;
    if (auto named = environment.set("PATRONICTL_CONFIG_FILE")) {
        // Not checked: if the name is wrong, reading it must fail. The next place could be another
        // cluster.
        return named;
    }
    looked_for.push_back("PATRONICTL_CONFIG_FILE (not set)");
    const std::string personal = environment.personal_file();
    if (fs::exists(personal, ignored)) {
        return std::optional(personal);
    }
    looked_for.push_back(personal);
    const std::string folder = environment.etc + "/patroni";
    std::error_code failed;
    auto files = yaml_files(folder, failed);
    if (files.size() > 1 && !std::ranges::all_of(files, lacks_scope)) {
        std::erase_if(files, lacks_scope);
    }
    if (files.size() == 1) {
        return std::optional(files.front());
    }
    if (files.size() > 1) {
        return several(folder, files);
    }
    looked_for.push_back(
        folder + "/*.yml" +
        (failed == std::errc::permission_denied ? " (" + failed.message() + ")" : ""));
    const std::string single = environment.etc + "/patroni.yml";
    if (fs::exists(single, ignored)) {
        return std::optional(single);
    }
    looked_for.push_back(single);
    return std::optional<std::string>();
}

std::vector<std::string> config_files(const std::string& path) {
    std::error_code failed;
    auto files = yaml_files(path, failed);
    if (failed) {  // It is a file, or reading it says why it cannot be read.
        return std::vector{path};
    }
    // As in Patroni.
    std::erase_if(files, [&](const auto& file) { return !fs::is_regular_file(file, failed); });
    return files;
}

}  // namespace patroni::client_config
