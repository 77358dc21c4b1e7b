#include "patctl/source/console_client.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "codec/json.hpp"
#include "patctl/failure.hpp"
#include "patctl/source/passwords.hpp"
#include "patctl/source/source.hpp"

#include <patroni/member.hpp>

namespace patctl {
namespace {

constexpr std::string_view k_default_server = "http://127.0.0.1:8010";

/// "/patroni" for a console behind a proxy at "https://db.example/patroni/"; usually empty.
std::string path_of_console(std::string_view url) {
    if (const auto scheme = url.find("://"); scheme != url.npos) {
        url.remove_prefix(scheme + 3);
    }
    while (url.ends_with('/')) {
        url.remove_suffix(1);
    }
    return url.contains('/') ? std::string(url.substr(url.find('/'))) : "";
}

}  // namespace

patroni::Result<patroni::Value> query_console(const Options& options, Terminal& terminal,
                                              const std::string& token_file,
                                              patroni::RawRequest request) {
    patroni::MemberOptions how;
    how.tls.ca_file = options.ca_file;
    how.tls.verify = !options.insecure;
    if (!token_file.empty()) {
        const auto token = read_password({"", "the token's file", "", token_file}, terminal);
        if (!token) {
            return token.error();
        }
        request.headers.emplace_back("Authorization", "Bearer " + token->reveal());
    }
    const std::string address = options.server.value_or(std::string(k_default_server));
    request.target.insert(0, path_of_console(address));
    try {
        patroni::Member server(address, how);
        const auto reply = server.call(std::move(request), {.timeout = options.timeout});
        if (reply.status == 401) {
            return misuse(
                !token_file.empty()
                    ? "patctl serve has rejected the token in " + token_file
                    : "patctl serve requires a token: use --token-file FILE (drain with Consul: "
                      "--peer-token-file)");
        }
        if (reply.status == 400 || reply.status == 403 || reply.status == 409) {
            return misuse(patroni::escape_untrusted(patroni::trim(reply.body), 200));
        }
        auto document = patroni::codec::parse_json(reply.body);
        if (reply.status / 100 != 2 || !document) {
            return misuse(address + " is not a patctl serve (status " +
                          std::to_string(reply.status) + ")");
        }
        return *std::move(document);
    } catch (const patroni::Failure& failure) {
        return failure.error();
    }
}

patroni::Result<std::string> silence(const Options& options, Terminal& terminal,
                                     const std::string& token_file, const std::string& cluster,
                                     const std::string& member, std::chrono::milliseconds length,
                                     SilenceEnd end) {
    const auto seconds = std::chrono::ceil<std::chrono::seconds>(length).count();
    patroni::Value work =
        patroni::Value::object({{"scope", cluster},
                                {"member", member},
                                {"seconds", std::int64_t{seconds}},
                                {"until_recovered", end == SilenceEnd::at_recovery},
                                {"store", options.stores.empty() ? "" : options.stores.back()},
                                {"reason", options.reason.value_or("")}});
    if (options.members_named.size() > 1) {
        patroni::Value names = patroni::Value::array();
        for (const std::string& name : options.members_named) {
            names.push_back(name);
        }
        work.set("required_members", std::move(names));
    }
    const auto answer =
        query_console(options, terminal, token_file,
                      {.method = "POST",
                       .target = "/api/v1/silences",
                       .body = patroni::codec::to_json(work),
                       .headers = {{"Content-Type", "application/json"}, {"X-Patctl", "1"}}});
    return answer ? patroni::Result<std::string>(patroni::codec::text_field(*answer, "until"))
                  : answer.error();
}

}  // namespace patctl
