// Beast's compiled code for servers. http_protocol/beast_parser_impl.cpp has what clients need,
// too.
#define BOOST_BEAST_SOURCE
#include <boost/beast/core/detail/impl/temporary_buffer.ipp>
#include <boost/beast/core/impl/error.ipp>
#include <boost/beast/http/impl/fields.ipp>
#include <boost/beast/http/impl/status.ipp>
