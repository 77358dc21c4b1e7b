#pragma once

#include "base/descriptor.hpp"

#include <patroni/types/result.hpp>

#include <functional>
#include <memory>
#include <sqlite3.h>
#include <string>

namespace console {

struct SqliteClose {
    void operator()(sqlite3* database) const { sqlite3_close(database); }
    void operator()(sqlite3_stmt* statement) const { sqlite3_finalize(statement); }
};
using Database = std::unique_ptr<sqlite3, SqliteClose>;
using Statement = std::unique_ptr<sqlite3_stmt, SqliteClose>;

Statement prepare(sqlite3* database, const char* sql);
std::string text_at(sqlite3_stmt* row, int column);

struct HistoryFile {
    std::string name;
    patroni::Descriptor lock;  ///< Excludes other instances of patctl serve.
    Database database;
};

/// See `EventHistory::open`. A file that is refused is not changed, and nothing is created beside
/// it.
patroni::Result<HistoryFile> open_history_file(const std::string& file,
                                               const std::function<void(const std::string&)>& log);

/// True if another console has the file open.
bool is_in_use(const patroni::Error& error);

/// True if the disk is full or read-only, which can change.
bool lacks_disk_space(const patroni::Error& error);

}  // namespace console
