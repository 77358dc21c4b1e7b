#pragma once

#include <patroni/types/result.hpp>

#include <string>

namespace patroni {

/// Reads a file that a user has named, of at most 16 MiB. It can be a device or a pipe
/// (`<(command)`). Error config: `endpoint` is the name, `message` has cause and advice, `code` is
/// the system's.
Result<std::string> read_named_file(const std::string& name);

/// Returns UTF-8. UTF-16 needs a byte order mark; for other encodings the error names the line.
Result<std::string> read_text_file(const std::string& name);

/// Returns the error that reading would have, without opening the file.
Result<void> check_named_file(const std::string& name);

/// "-" is the rest of standard input.
Result<std::string> read_file_or_input(const std::string& name);

/// Returns the first line without its end, for passwords. Reads no further, and a writer can keep
/// the pipe open.
Result<std::string> read_first_line(const std::string& name);

}  // namespace patroni
