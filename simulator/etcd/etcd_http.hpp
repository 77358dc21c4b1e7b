#pragma once

#include "simulator/http/http_request.hpp"

#include <patroni/types/timestamp.hpp>
#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace patroni::simulation {

/// A response of etcd, before it is written as HTTP.
struct EtcdAnswer {
    int status = 200;
    std::string body = {};
    std::string more_headers = {};  ///< Complete lines, written after the content type.
    std::string_view content_type = "application/json";
    /// The handler set no type. Go then guesses one and writes it after the other headers.
    bool guessed_type = false;
    std::string_view trailer = {};  ///< A line after the body, which is then chunked.
};

/// Writes JSON as Go's `json.Marshal` does: no blanks, UTF-8, and `<`, `>`, `&` escaped.
std::string go_json(const Value& value);

/// Returns the response as etcd's Go server sends it. Long bodies are chunked.
HttpReply etcd_reply(const EtcdAnswer& answer, const HttpRequest& request, WallTime now);

/// Returns the head of a streamed response. `etcd_chunk`s and `etcd_last_chunk` follow.
std::string etcd_stream_head(const EtcdAnswer& answer, const HttpRequest& request, WallTime now);
std::string etcd_chunk(std::string_view bytes);
inline constexpr std::string_view etcd_last_chunk = "0\r\n\r\n";

bool etcd_closes(const HttpRequest& request);

EtcdAnswer etcd_text_answer(int status, std::string_view text);
/// Returns a response without a content type from the handler, so that Go guesses it.
EtcdAnswer etcd_guessed_text(std::string text);
/// For requests that no client of a Patroni cluster sends.
EtcdAnswer etcd_not_simulated();

}  // namespace patroni::simulation
