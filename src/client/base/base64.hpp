#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace patroni {

std::string encode_base64(std::string_view bytes);
/// The value of an `Authorization` header (RFC 7617): "Basic dTpw".
std::string basic_authorization(std::string_view user, std::string_view password);
/// nullopt if the text is not complete base64 with padding. Spaces and line ends are errors.
std::optional<std::string> decode_base64(std::string_view text);

}  // namespace patroni
