// Compiles Asio's TLS streams (BOOST_ASIO_SEPARATE_COMPILATION) for apps/daemon_support and the
// simulator.
#include <boost/asio/ssl/impl/src.hpp>
