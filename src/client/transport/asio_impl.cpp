// Compiles Asio's non-template code (BOOST_ASIO_SEPARATE_COMPILATION).

// The macro `boost` renames a namespace, but these functions have C linkage.
#define boost_asio_signal_handler patroni_private_signal_handler
#define boost_asio_detail_posix_thread_function patroni_private_thread_function
#include <boost/asio/impl/src.hpp>
