#pragma once

#include <patroni/types/result.hpp>

namespace patroni::postgres {

/// Functions of libpq; libpq.cpp has their names there. The library is loaded at run time, because
/// most commands work without it.
struct Libpq {
    struct Handle;  ///< libpq's PGconn.
    struct Answer;  ///< libpq's PGresult.
    struct Cancel;  ///< libpq's PGcancel.

    int (*version)();  ///< 160003 for 16.3.

    Handle* (*connect)(const char* const* keywords, const char* const* values, int expand_dbname);
    Handle* (*connect_start)(const char* const* keywords, const char* const* values,
                             int expand_dbname);
    int (*connect_poll)(Handle* connection);
    int (*status)(const Handle* connection);
    char* (*error_message)(const Handle* connection);
    const char* (*parameter_status)(const Handle* connection, const char* name);
    int (*set_error_verbosity)(Handle* connection, int verbosity);
    int (*socket)(const Handle* connection);
    int (*set_client_encoding)(Handle* connection, const char* encoding);
    void (*(*set_notice_processor)(Handle* connection, void (*processor)(void*, const char*),
                                   void* argument))(void*, const char*);
    void (*finish)(Handle* connection);

    Cancel* (*get_cancel)(Handle* connection);
    int (*cancel)(Cancel* request, char* error, int error_size);
    void (*free_cancel)(Cancel* request);

    Answer* (*execute)(Handle* connection, const char* command);
    int (*result_status)(const Answer* result);
    char* (*result_error_message)(const Answer* result);
    char* (*result_error_field)(const Answer* result, int field);
    int (*rows)(const Answer* result);
    int (*fields)(const Answer* result);
    char* (*field_name)(const Answer* result, int field);
    unsigned (*field_type)(const Answer* result, int field);
    char* (*value)(const Answer* result, int row, int field);
    int (*length)(const Answer* result, int row, int field);
    int (*is_null)(const Answer* result, int row, int field);
    void (*clear)(Answer* result);
};

/// Loads the library at the first call. Thread-safe. Error: unsupported, with the package to
/// install.
Result<const Libpq*> load_libpq();

}  // namespace patroni::postgres
