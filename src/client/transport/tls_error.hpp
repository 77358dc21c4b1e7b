#pragma once

#include <patroni/error.hpp>

#include <system_error>

namespace patroni::transport {

/// The category of OpenSSL's error codes, as returned by ERR_get_error().
const std::error_category& tls_category() noexcept;
std::error_code tls_error_code(unsigned long openssl_error) noexcept;

/// Returns the oldest error of this thread, which is the cause, or 0, and clears the queue.
unsigned long take_openssl_error() noexcept;

/// True if the server requires a client certificate. With TLS 1.3 this is reported by the first
/// read, when the request may already be sent.
bool is_certificate_required(std::error_code code) noexcept;
/// True if the client certificate is missing, or the server does not trust it.
bool is_client_rejected(std::error_code code) noexcept;

/// `has_certificate`: whether a client certificate was sent.
Error tls_error(std::error_code code, bool has_certificate);

}  // namespace patroni::transport
