#pragma once

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::testing {

/// A recorded response of a real Patroni.
struct RecordedAnswer {
    std::string patroni;  ///< For example "4.1.4".
    std::string name;     ///< Stage, member and request, for messages.
    std::string path;
    int status = 0;
    std::string body;
};

/// `file` is "status", "cluster" or "other". Exits if the data is unreadable.
const std::vector<RecordedAnswer>& recorded_answers(std::string_view file);

/// The lines of recordings/writes.jsonl. tests/data/README.md describes the fields.
const std::vector<Value>& recorded_writes();

/// The lines of recordings/health.jsonl. tests/data/README.md describes the fields.
const std::vector<Value>& recorded_health();

/// The lines of recordings/dcs.jsonl. tests/data/README.md describes the fields.
const std::vector<Value>& recorded_dcs();

/// `path` is relative to tests/data.
std::string read_test_file(std::string_view path);

}  // namespace patroni::testing
