#include "http_protocol/header_table.hpp"

#include <boost/beast/http/field.hpp>

namespace patroni::http_protocol {

void prepare_header_table() {
    static_cast<void>(boost::beast::http::string_to_field("Host"));
}

}  // namespace patroni::http_protocol
