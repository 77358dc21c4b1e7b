#include "http_protocol/http_message.hpp"

#include <gtest/gtest.h>

namespace patroni::http_protocol {
namespace {

std::string shown(int status, const std::string& body) {
    Request request;
    request.headers = {{"Authorization", "Basic am9l"}, {"x-consul-token", "t0ken"}};
    Response response;
    response.status = status;
    response.body = body;
    response.secrets = secrets_of(request);
    return without_secrets(std::move(response)).body;
}

TEST(Credentials, AreNotRepeatedByAnErrorPage) {
    EXPECT_EQ(shown(401, "denied: Basic am9l, t0ken; am9l"),
              "denied: Basic (hidden), (hidden); (hidden)");
    EXPECT_EQ(shown(200, "<html>am9l"), "<html>(hidden)") << "no document";
    EXPECT_EQ(shown(200, R"({"value":"am9l"})"), R"({"value":"am9l"})") << "what is stored is true";
}

std::optional<std::int64_t> epoch_of(const std::string& date) {
    Response response;
    response.headers = {{"date", date}};
    const auto time = date_of(response);
    return time ? std::optional(time->time_since_epoch() / std::chrono::seconds(1)) : std::nullopt;
}

TEST(DateHeader, IsReadInUtc) {
    EXPECT_EQ(epoch_of("Sun, 06 Nov 1994 08:49:37 GMT"), 784111777);
    EXPECT_EQ(epoch_of("Thu, 29 Feb 2024 23:59:59 GMT"), 1709251199);
    EXPECT_EQ(epoch_of("Thu, 01 Jan 1970 00:00:00 GMT"), 0);
}

TEST(DateHeader, IsIgnoredIfItIsInvalid) {
    for (const char* date : {"", "Sun, 06 Nov 1994", "Sun, 06 Now 1994 08:49:37 GMT",
                             "Sun, 31 Nov 1994 08:49:37 GMT", "Sun, 06 Nov 1994 24:49:37 GMT",
                             "Sun, 06 Nov -994 08:49:37 GMT", "Sunday, 06-Nov-94 08:49:37 GMT"}) {
        EXPECT_EQ(epoch_of(date), std::nullopt) << date;
    }
}

}  // namespace
}  // namespace patroni::http_protocol
