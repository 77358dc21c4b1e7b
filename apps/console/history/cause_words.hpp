#pragma once

#include <string>
#include <string_view>

namespace console {

/// Returns a text for people for the stored cause of an outage, such as "host_lost or dcs_down".
std::string cause_in_words(std::string_view cause);
/// The same, without a long list of alternatives.
std::string cause_in_one_line(std::string_view cause);

}  // namespace console
