#include "base/base64.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <utility>

namespace patroni {

std::string encode_base64(std::string_view bytes) {
    std::string text((bytes.size() + 2) / 3 * 4, '\0');
    EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                    reinterpret_cast<const unsigned char*>(bytes.data()),
                    static_cast<int>(bytes.size()));
    return text;
}

std::string basic_authorization(std::string_view user, std::string_view password) {
    return "Basic " + encode_base64(std::string(user).append(":").append(password));
}

std::optional<std::string> decode_base64(std::string_view text) {
    if (text.empty()) {
        return std::string();
    }
    // OpenSSL reads `=` anywhere as zeros, and includes them in its result.
    const std::string_view padding = text.substr(std::min(text.find('='), text.size()));
    if (text.size() % 4 != 0 || !std::string_view("==").starts_with(padding)) {
        return std::nullopt;
    }
    std::string bytes(text.size() / 4 * 3, '\0');
    const int size = EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                                     reinterpret_cast<const unsigned char*>(text.data()),
                                     static_cast<int>(text.size()));
    if (std::cmp_not_equal(size, bytes.size())) {
        return std::nullopt;
    }
    bytes.resize(bytes.size() - padding.size());
    return bytes;
}

}  // namespace patroni
