#include "console/pages/html.hpp"

#include "base/text.hpp"

#include <cmath>

namespace console {

Html& Html::operator<<(std::string_view text) {
    for (const char c : patroni::escape_untrusted(text)) {
        switch (c) {
            case '&':
                text_ += "&amp;";
                break;
            case '<':
                text_ += "&lt;";
                break;
            case '>':
                text_ += "&gt;";
                break;
            case '"':
                text_ += "&quot;";
                break;
            case '\'':
                text_ += "&#39;";
                break;
            default:
                text_ += c;
        }
    }
    return *this;
}

Html& Html::operator<<(double number) {
    const auto tenths = static_cast<long>(std::lround(std::abs(number) * 10));
    text_ += number < 0 && tenths != 0 ? "-" : "";
    text_ += std::to_string(tenths / 10);
    if (tenths % 10 != 0) {
        text_ += "." + std::to_string(tenths % 10);
    }
    return *this;
}

}  // namespace console
