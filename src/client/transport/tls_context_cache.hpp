#pragma once

#include "transport/tls_context.hpp"

#include <patroni/types/callback.hpp>

#include <memory>
#include <string>
#include <vector>

namespace patroni::transport {

/// Compares the values; nullptr means the defaults.
bool is_same_trust(const std::shared_ptr<const TlsSettings>& a,
                   const std::shared_ptr<const TlsSettings>& b);

/// Shares one TlsContext between all connections with equal settings. Changed files are read again,
/// so a renewed certificate needs no restart.
class TlsContextCache {
public:
    /// Call it for each new connection, because it checks the files (stat). If changed files are
    /// invalid, the previous context stays in use, and `on_unusable` is called once. Returns an
    /// Error (kind `config`) only without a previous context.
    Result<std::shared_ptr<TlsContext>> get(const std::shared_ptr<const TlsSettings>& settings,
                                            Callback<void(const Error&)> on_unusable = nullptr);

private:
    struct Entry {
        std::shared_ptr<const TlsSettings> settings;
        std::string files;  ///< Their identity when they were last read.
        std::shared_ptr<TlsContext> context;
    };
    std::vector<Entry> entries_;
};

}  // namespace patroni::transport
