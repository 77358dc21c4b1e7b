// Characters that web pages, chats and word processors put in place of ASCII ones.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::codec {

struct PastedCharacter {
    std::size_t index = 0;  ///< In characters, from 0.
    std::string name = {};  ///< "a no-break space (U+00A0)".
};

/// The first such character in a key or a value. Ignores quotes and dashes within a sentence, and
/// words in other scripts.
std::optional<PastedCharacter> pasted_in_value(std::string_view text);

/// The first such character that changes how YAML reads the line. Ignores quoted text and comments.
std::optional<PastedCharacter> pasted_in_line(std::string_view line);

}  // namespace patroni::codec
