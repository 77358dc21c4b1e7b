#pragma once

#include <openssl/ssl.h>

namespace patroni::transport {

/// Trusts the certificate authorities of this system, or those that `SSL_CERT_FILE` and
/// `SSL_CERT_DIR` name. A system without any is no error here; its handshakes fail.
/// Takes 22 ms with OpenSSL 3.0, so contexts are created for the first https call.
void trust_system_authorities(SSL_CTX* context);

}  // namespace patroni::transport
