#include "base/text.hpp"
#include "check.hpp"
#include "parts.hpp"
#include "python/postgres_value.hpp"
#include "python/python_json.hpp"
#include "python/python_text.hpp"
#include "python/python_yaml.hpp"

#include <string>

using namespace patroni;

/// The OID of a type, and a value of that type as a server could send it.
int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto parts = fuzz::parts(fuzz::text(data, size));
    if (parts.size() != 2) {
        return 0;
    }
    const auto type = parse_integer<std::uint32_t>(parts[0]).value_or(0);
    const auto value = python::postgres_value(type, parts[1]);
    if (!value) {
        fuzz::check(value.error().kind == ErrorKind::decode ||
                        value.error().kind == ErrorKind::limit ||
                        value.error().kind == ErrorKind::unsupported,
                    "what Python cannot hold or psycopg2 cannot read is an error of its kind");
        return 0;
    }
    const std::string text = python::str(*value);
    fuzz::check(!python::repr(*value).empty(), "every value has a repr");
    if (const auto* plain = value->if_text()) {
        fuzz::check(text == *plain, "a text is printed as it is");
    }
    if (const auto* other = value->if_other()) {
        fuzz::check(!python::dump_json(*value), "JSON holds no dates and decimals");
        fuzz::check(text == other->str, "what JSON cannot hold has a text of its own");
    }
    // Either format may reject the value, but must not crash.
    static_cast<void>(python::dump_json(*value));
    static_cast<void>(python::dump_yaml(*value));
    return 0;
}
