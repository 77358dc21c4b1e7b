// The width of a text on a terminal, for the columns of pretty_table.cpp.
#pragma once

#include <string_view>

namespace python {

/// The number of terminal cells of one line. A wide
/// character, such as a Chinese one, has 2, a combining accent 0, and any other 1. Color sequences
/// are not counted. -1 for a line with a control character, whose width is unknown.
int cell_width(std::string_view line);

}  // namespace python
