#pragma once

#include <string_view>

namespace patroni {

/// True if a file name in TlsSettings is PEM text instead. Never print it: it can be a private key.
constexpr bool is_pem(std::string_view file) noexcept {
    return file.find("-----BEGIN") != std::string_view::npos;
}

}  // namespace patroni
