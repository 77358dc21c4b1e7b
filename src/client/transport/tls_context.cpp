#include "transport/tls_context.hpp"

#include "base/named_file.hpp"
#include "base/pem.hpp"
#include "transport/system_authorities.hpp"
#include "transport/tls_error.hpp"
#include "transport/tls_stream.hpp"

#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include <algorithm>
#include <filesystem>
#include <new>

namespace patroni::transport {
namespace {

/// One for each server.
constexpr std::size_t k_max_sessions = 4096;

/// The thread of a global Monitor still runs during `exit`, so OpenSSL must not free its state
/// then. The first call of OpenSSL in a process decides that, and it may come from libpq. So this
/// function runs before the constructors of the program's global variables.
[[gnu::constructor(101)]] void keep_tls_during_exit() {
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
    tls_category();  // What is created before those variables is destroyed after them.
}

/// `file` can be a PEM text with a key, which must not be shown.
Error file_error(const std::string& file, std::string message, std::error_code code) {
    return Error{.kind = ErrorKind::config,
                 .code = code,
                 .message = std::move(message),
                 .endpoint = is_pem(file) ? std::string("a PEM text in the settings") : file};
}

Error openssl_file_error(const std::string& file, const std::string& message) {
    const std::error_code code = tls_error_code(take_openssl_error());
    return file_error(file, message + " (" + code.message() + ")", code);
}

using BioPtr = std::unique_ptr<BIO, OpensslFree<BIO_free_all>>;

/// `file` can be a PEM text instead of a name.
Result<BioPtr> open_pem(const std::string& file, const std::string& what) {
    if (is_pem(file)) {
        return BioPtr(BIO_new_mem_buf(file.data(), static_cast<int>(file.size())));
    }
    auto text = read_named_file(file);
    if (!text) {
        return file_error(file, "the " + what + " " + text.error().message, text.error().code);
    }
    BioPtr bio(BIO_new(BIO_s_mem()));
    if (bio) {
        BIO_set_mem_eof_return(bio.get(), 0);
        BIO_write(bio.get(), text->data(), static_cast<int>(text->size()));
    }
    OPENSSL_cleanse(text->data(), text->size());  // It may be a key.
    return bio;
}

struct PasswordState {
    const std::string* password;
    bool was_asked = false;
};

/// Without this callback OpenSSL asks for the password on the terminal.
int on_password_needed(char* buffer, int size, int, void* argument) {
    auto& state = *static_cast<PasswordState*>(argument);
    state.was_asked = true;
    const std::size_t length = state.password->size();
    if (length == 0 || length > static_cast<std::size_t>(size)) {
        return -1;
    }
    state.password->copy(buffer, length);
    return static_cast<int>(length);
}

int refuse_password(char*, int, int, void*) {
    return -1;
}

Result<void> load_key(SSL_CTX* context, const std::string& file, const Secret& password) {
    const auto bio = open_pem(file, "key of the client certificate");
    if (!bio) {
        return bio.error();
    }
    PasswordState state{&password.reveal()};
    const std::unique_ptr<EVP_PKEY, OpensslFree<EVP_PKEY_free>> key(
        *bio ? PEM_read_bio_PrivateKey(bio->get(), nullptr, on_password_needed, &state) : nullptr);
    if (!key) {
        if (!state.was_asked) {
            return openssl_file_error(file, "contains no valid private key in PEM format");
        }
        return openssl_file_error(file, password.empty()
                                            ? "the private key is encrypted, but no password is set"
                                            : "the password of the private key is wrong");
    }
    if (SSL_CTX_use_PrivateKey(context, key.get()) != 1) {
        return openssl_file_error(file, "the private key does not match the certificate");
    }
    return {};
}

using CertificatePtr = std::unique_ptr<X509, OpensslFree<X509_free>>;

void free_entries(STACK_OF(X509_INFO) * entries) {
    sk_X509_INFO_pop_free(entries, X509_INFO_free);
}

/// Clears the error that marks the end of a PEM file.
bool is_end_of_pem() {
    const unsigned long error = ERR_peek_last_error();
    const bool is_end =
        ERR_GET_LIB(error) == ERR_LIB_PEM && ERR_GET_REASON(error) == PEM_R_NO_START_LINE;
    if (is_end) {
        ERR_clear_error();
    }
    return is_end;
}

/// The first certificate is ours, the others belong to intermediate CAs. OpenSSL can do this only
/// with a file.
bool use_chain(SSL_CTX* context, BIO* bio) {
    const CertificatePtr own(
        bio != nullptr ? PEM_read_bio_X509_AUX(bio, nullptr, refuse_password, nullptr) : nullptr);
    if (!own || SSL_CTX_use_certificate(context, own.get()) != 1) {
        return false;
    }
    while (const CertificatePtr next{PEM_read_bio_X509(bio, nullptr, refuse_password, nullptr)}) {
        if (SSL_CTX_add1_chain_cert(context, next.get()) != 1) {
            return false;
        }
    }
    return is_end_of_pem();
}

/// Adds CA certificates and revocation lists.
bool use_authorities(SSL_CTX* context, BIO* bio) {
    const std::unique_ptr<STACK_OF(X509_INFO), OpensslFree<free_entries>> entries(
        bio != nullptr ? PEM_X509_INFO_read_bio(bio, nullptr, refuse_password, nullptr) : nullptr);
    X509_STORE* store = SSL_CTX_get_cert_store(context);
    bool found = false;
    for (int i = 0; entries && i < sk_X509_INFO_num(entries.get()); ++i) {
        const X509_INFO* entry = sk_X509_INFO_value(entries.get(), i);
        if ((entry->x509 != nullptr && X509_STORE_add_cert(store, entry->x509) != 1) ||
            (entry->crl != nullptr && X509_STORE_add_crl(store, entry->crl) != 1)) {
            return false;
        }
        found = found || entry->x509 != nullptr || entry->crl != nullptr;
    }
    return found;
}

Result<void> load_certificate(SSL_CTX* context, const TlsSettings& settings) {
    const std::string& file = settings.certificate_file;
    const auto bio = open_pem(file, "client certificate");
    if (!bio) {
        return bio.error();
    }
    if (!use_chain(context, bio->get())) {
        return openssl_file_error(file, "contains no valid certificate in PEM format");
    }
    const std::string& key_file = settings.key_file.empty() ? file : settings.key_file;
    return load_key(context, key_file, settings.key_password);
}

/// OpenSSL finds a CA in a directory only by the name that `openssl rehash` creates: eight
/// hexadecimal digits, a dot, a number.
bool is_hash_name(const std::string& name) {
    return name.size() >= 10 && name[8] == '.' && name.find_first_not_of("0123456789abcdef") == 8 &&
           name.find_first_not_of("0123456789", 9) == std::string::npos;
}

/// OpenSSL reads the directory only in the first handshake, and then trusts no server if it has no
/// usable file.
Result<void> load_directory(SSL_CTX* context, const std::string& directory) {
    std::error_code ec;
    std::filesystem::directory_iterator files(directory, ec);
    bool found = false;
    for (; !ec && !found && files != std::filesystem::directory_iterator(); files.increment(ec)) {
        found = is_hash_name(files->path().filename().string());
    }
    if (ec) {
        return file_error(directory, "cannot read the CA directory (" + ec.message() + ")", ec);
    }
    if (!found) {
        return file_error(
            directory,
            "the CA directory has no certificate with a hash name. Run `openssl rehash` on it",
            std::make_error_code(std::errc::no_such_file_or_directory));
    }
    if (SSL_CTX_load_verify_dir(context, directory.c_str()) != 1) {
        return openssl_file_error(directory, "the CA directory cannot be used");
    }
    return {};
}

Result<void> load_authorities(SSL_CTX* context, const TlsSettings& settings) {
    const std::string& file = settings.ca_file;
    const bool has_own = !file.empty() || !settings.ca_directory.empty();
    if (!has_own || settings.adds_system_authorities) {
        trust_system_authorities(context);
    }
    std::error_code ignored;
    if (std::filesystem::is_directory(file, ignored)) {
        if (auto loaded = load_directory(context, file); !loaded) {
            return loaded;
        }
    } else if (!file.empty()) {
        const auto bio = open_pem(file, "CA file");
        if (!bio) {
            return bio.error();
        }
        if (!use_authorities(context, bio->get())) {
            return openssl_file_error(file, "contains no valid CA certificate in PEM format");
        }
    }
    return settings.ca_directory.empty() ? Result<void>()
                                         : load_directory(context, settings.ca_directory);
}

}  // namespace

Result<std::shared_ptr<TlsContext>> TlsContext::create(const TlsSettings& settings) {
    const std::shared_ptr<TlsContext> result(new TlsContext);
    if (auto loaded = result->load(settings); !loaded) {
        Error error = std::move(loaded).error();
        const auto named = settings.named_at.find(error.endpoint.raw());
        if (named != settings.named_at.end()) {
            error.message += " (set in " + named->second + ")";
        }
        return error;
    }
    return result;
}

Result<void> TlsContext::load(const TlsSettings& settings) {
    const NoFork no_fork;
    ERR_clear_error();
    context_.reset(SSL_CTX_new(TLS_client_method()));
    if (!context_) {
        return openssl_file_error({}, "TLS cannot be set up");
    }
    SSL_CTX* context = context_.get();
    SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
    // Non-blocking writes may be partial, and repeated from another address. Releasing buffers
    // saves memory with hundreds of connections.
    SSL_CTX_set_mode(context, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                                  SSL_MODE_RELEASE_BUFFERS);
    // OpenSSL's own session store does not know the server of a session.
    SSL_CTX_set_session_cache_mode(context,
                                   SSL_SESS_CACHE_CLIENT | SSL_SESS_CACHE_NO_INTERNAL_STORE);
    SSL_CTX_sess_set_new_cb(context, &TlsStream::on_new_session);
    // A certificate file can contain encrypted parts.
    SSL_CTX_set_default_passwd_cb(context, refuse_password);
    server_name_ = settings.server_name;
    verifies_ = settings.verify;
    verifies_name_ = settings.verify_name;
    has_certificate_ = !settings.certificate_file.empty();
    SSL_CTX_set_verify(context, verifies_ ? SSL_VERIFY_PEER : SSL_VERIFY_NONE, nullptr);
    if (verifies_) {
        if (auto loaded = load_authorities(context, settings); !loaded) {
            return loaded;
        }
    }
    return has_certificate_ ? load_certificate(context, settings) : Result<void>();
}

SSL_SESSION* TlsContext::session(const std::string& peer) const {
    const auto found = sessions_.find(peer);
    return found == sessions_.end() ? nullptr : found->second.get();
}

bool TlsContext::keep_session(const std::string& peer, SSL_SESSION* session) noexcept {
    // Called from C code. A lost session only costs a full handshake.
    try {
        if (sessions_.size() >= k_max_sessions && !sessions_.contains(peer)) {
            sessions_.erase(sessions_.begin());
        }
        sessions_[peer].reset(session);
        return true;
    } catch (const std::bad_alloc&) {
        return false;
    }
}

}  // namespace patroni::transport
