#include "postgres/libpq.hpp"

#include "base/never_destroyed.hpp"
#include "base/system.hpp"

#include <dlfcn.h>
#include <string>

namespace patroni::postgres {
namespace {

// The ABI version is 5 since PostgreSQL 8.2.
constexpr const char* k_libpq_file = "libpq.so.5";
constexpr const char* k_libpq_installation =
    "apt-get install libpq5 (Debian, Ubuntu) or dnf install libpq (Fedora, RHEL)";

/// Finds functions by name, and remembers the first missing one.
class Lookup {
public:
    explicit Lookup(void* library) : library_(library) {}

    template <class Function>
    void find(Function& function, const char* name) {
        void* symbol = dlsym(library_, name);
        if (symbol == nullptr && missing_.empty()) {
            missing_ = name;
        }
        function = reinterpret_cast<Function>(symbol);
    }
    const std::string& missing() const { return missing_; }

private:
    void* library_;
    std::string missing_;
};

/// Returns the name of a missing function, or an empty text.
std::string find_all(void* library, Libpq& libpq) {
    Lookup lookup(library);
    lookup.find(libpq.version, "PQlibVersion");
    lookup.find(libpq.connect, "PQconnectdbParams");
    lookup.find(libpq.connect_start, "PQconnectStartParams");
    lookup.find(libpq.connect_poll, "PQconnectPoll");
    lookup.find(libpq.status, "PQstatus");
    lookup.find(libpq.error_message, "PQerrorMessage");
    lookup.find(libpq.parameter_status, "PQparameterStatus");
    lookup.find(libpq.set_error_verbosity, "PQsetErrorVerbosity");
    lookup.find(libpq.socket, "PQsocket");
    lookup.find(libpq.set_client_encoding, "PQsetClientEncoding");
    lookup.find(libpq.set_notice_processor, "PQsetNoticeProcessor");
    lookup.find(libpq.finish, "PQfinish");
    lookup.find(libpq.get_cancel, "PQgetCancel");
    lookup.find(libpq.cancel, "PQcancel");
    lookup.find(libpq.free_cancel, "PQfreeCancel");
    lookup.find(libpq.execute, "PQexec");
    lookup.find(libpq.result_status, "PQresultStatus");
    lookup.find(libpq.result_error_message, "PQresultErrorMessage");
    lookup.find(libpq.result_error_field, "PQresultErrorField");
    lookup.find(libpq.rows, "PQntuples");
    lookup.find(libpq.fields, "PQnfields");
    lookup.find(libpq.field_name, "PQfname");
    lookup.find(libpq.field_type, "PQftype");
    lookup.find(libpq.value, "PQgetvalue");
    lookup.find(libpq.length, "PQgetlength");
    lookup.find(libpq.is_null, "PQgetisnull");
    lookup.find(libpq.clear, "PQclear");
    return lookup.missing();
}

Result<const Libpq*> load() {
    static Libpq libpq{};
    void* library = dlopen(k_libpq_file, RTLD_NOW | RTLD_LOCAL);
    if (library == nullptr && is_static_program()) {
        return Error{.kind = ErrorKind::unsupported,
                     .message =
                         "a static program cannot load PostgreSQL's client library. "
                         "Use the Debian package, or the archive without \"static\""};
    }
    if (library == nullptr) {
        return Error{.kind = ErrorKind::unsupported,
                     .message = std::string("PostgreSQL's client library ") + k_libpq_file +
                                " is not installed. Run " + k_libpq_installation};
    }
    if (const std::string missing = find_all(library, libpq); !missing.empty()) {
        return Error{.kind = ErrorKind::unsupported,
                     .message = std::string(k_libpq_file) +
                                " on this system is incomplete: it has no function " + missing};
    }
    return &libpq;
}

}  // namespace

Result<const Libpq*> load_libpq() {
    static const NeverDestroyed loaded(load());
    return loaded.value;
}

}  // namespace patroni::postgres
