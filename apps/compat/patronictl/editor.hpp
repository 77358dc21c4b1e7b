#pragma once

#include "patronictl/streams.hpp"

#include <patroni/types/result.hpp>

#include <string>
#include <string_view>

namespace patronictl {

/// Opens a text in an editor and returns the result. The editor is `$EDITOR` (a program name
/// without arguments), else `editor`, else `vi`. The text is in a temporary file that only the user
/// can read. `scope` is part of its name. The file is deleted afterwards. Throws Fail if there is
/// no editor or if it fails, and Abort if it was interrupted.
std::string edit_text(const Streams& streams, std::string_view text, std::string_view scope);

/// For patctl::Terminal, whose commands use no exceptions.
patroni::Result<std::string> edit_for_patctl(const std::string& text, const std::string& scope);

}  // namespace patronictl
