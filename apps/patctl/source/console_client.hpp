#pragma once

#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

#include <patroni/types/member_queries.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/value.hpp>

#include <array>
#include <chrono>
#include <string>
#include <string_view>

namespace patctl {

/// Words of its search (console::Search), which cannot be the name of a cluster.
inline constexpr std::array<std::string_view, 7> k_search_words{
    "leads", "paused", "now", "restart", "changed", "mixed", "nowrites"};

/// Sends a request to the `patctl serve` of --server, or on this host, with the token in
/// `token_file` (empty: none). Returns the document. Error `config` if the request or the token is
/// refused.
patroni::Result<patroni::Value> query_console(const Options& options, Terminal& terminal,
                                              const std::string& token_file,
                                              patroni::RawRequest request);

/// `at_recovery`: also as soon as the member has been down and is healthy again.
enum class SilenceEnd { after_length, at_recovery };

/// Suppresses alerts for a cluster or its members. Returns when that ends. Changes nothing
/// if any member that the options name is unknown.
patroni::Result<std::string> silence(const Options& options, Terminal& terminal,
                                     const std::string& token_file, const std::string& cluster,
                                     const std::string& member, std::chrono::milliseconds length,
                                     SilenceEnd end = SilenceEnd::after_length);

}  // namespace patctl
