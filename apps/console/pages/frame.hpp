// What the site adds to any page, and the pages for what is missing.
#pragma once

#include "console/pages/html_pages.hpp"

#include <string>
#include <string_view>

namespace console {

/// Puts a warning above the content of a `document` or a `part`.
void add_notice(std::string& page, std::string_view text);

/// The response to the console's link. It stores the token, and continues to the start page.
std::string link_document();

/// For an operation that the console does not know, usually because it was restarted.
Page lost_operation_page();

}  // namespace console
