#include "transport/digest.hpp"

#include "base/text.hpp"
#include "transport/no_fork.hpp"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <array>
#include <span>

namespace patroni::transport {
namespace {

std::string hexadecimal(std::span<const unsigned char> bytes) {
    std::string text;
    for (const unsigned char byte : bytes) {
        append_hex(text, byte, 2);
    }
    return text;
}

std::optional<std::string> digest(std::string_view text, const EVP_MD* kind) {
    const NoFork no_fork;
    std::array<unsigned char, EVP_MAX_MD_SIZE> bytes{};
    unsigned int size = 0;
    if (EVP_Digest(text.data(), text.size(), bytes.data(), &size, kind, nullptr) != 1) {
        return std::nullopt;
    }
    return hexadecimal(std::span(bytes).first(size));
}

}  // namespace

std::optional<std::string> md5(std::string_view text) {
    return digest(text, EVP_md5());
}

std::optional<std::string> sha256(std::string_view text) {
    return digest(text, EVP_sha256());
}

std::optional<std::string> random_token() {
    const NoFork no_fork;
    std::array<unsigned char, 32> bytes{};
    return RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) == 1
               ? std::optional(hexadecimal(bytes))
               : std::nullopt;
}

}  // namespace patroni::transport
