#pragma once

#include <cstdint>
#include <string_view>

namespace patroni {

/// What the error of a connection shows about its server.
enum class ErrorMeaning {
    nothing,
    cannot_connect,  ///< It accepts no connections now.
    full,            ///< Reads should connect elsewhere.
    session_ended,   ///< It has ended only this session.
    terminated,      ///< It has ended this session, and perhaps all others.
    lost,            ///< It is down or accepts no writes.
};

/// `generation` is 0 if the connection could not be opened.
ErrorMeaning meaning_of(std::uint64_t generation, std::string_view sqlstate, bool is_for_writes);

}  // namespace patroni
