#include "base/base64.hpp"
#include "base/url_encoding.hpp"
#include "http_protocol/http_message.hpp"

#include <gtest/gtest.h>

namespace patroni::http_protocol {
namespace {

constexpr std::string_view k_secret = "S3\"cr\\t/P&5 \xc3\xa4+";

std::string shown(std::string_view text, std::string_view secret = k_secret) {
    return hide_secrets(text, {Secret(std::string(secret))});
}

TEST(SentSecrets, AreHiddenInAllEscapedForms) {
    for (const std::string& form : {
             std::string(k_secret),
             std::string(R"(S3\"cr\\t/P&5 ä+)"),
             std::string(R"(S3\"cr\\t\/P\u00265 \u00e4+)"),
             std::string(R"(S3\\\"cr\\\\t/P\\u00265 ä+)"),
             std::string("S3&quot;cr\\t/P&amp;5 ä+"),
             std::string("S3&#34;cr\\t&#x2F;P&#38;5 &#xe4;+"),
             percent_encode_path(k_secret),
             percent_encode_query(k_secret),
             encode_form(k_secret),
             encode_base64(k_secret),
         }) {
        EXPECT_EQ(shown("no: <" + form + ">!"), "no: <(hidden)>!") << form;
    }
}

TEST(SentSecrets, AreHiddenWithinLongerBase64) {
    for (const std::string before : {"", "u", "u:", "{\"password\":\""}) {
        const std::string all = encode_base64(before + "S3cr3tPa55" + "\"}");
        const std::string text = shown("got " + all, "S3cr3tPa55");
        EXPECT_NE(text.find("(hidden)"), std::string::npos) << text;
        // The rest contains no whole character of the secret.
        EXPECT_LE(text.size(), all.size() + 4 + 8 - 12) << text;
    }
}

TEST(SentSecrets, AreHiddenAtTheEndOfATruncatedText) {
    EXPECT_EQ(shown("password: S3cr3t", "S3cr3tPa55"), "password: (hidden)");
    EXPECT_EQ(shown("it is 5 S", "S3cr3tPa55"), "it is 5 S");
}

TEST(SentSecrets, DoNotChangeOtherTexts) {
    for (const std::string text : {"100% of & < \\ u0041 %zz &#; &#x; +", "", "\\", "%", "&#"}) {
        EXPECT_EQ(shown(text), text);
    }
    EXPECT_EQ(hide_secrets("abc", {Secret()}), "abc");
    EXPECT_EQ(hide_secrets("abcdef", {}, 3), "abc");
}

TEST(SentSecrets, IncludeHeadersAndExplicitSecrets) {
    Request request;
    request.headers = {{"authorization", "Basic " + encode_base64("u:pa55")},
                       {"X-Consul-Token", "t0ken"}};
    request.secrets = {Secret("w0rd")};
    Response response;
    response.secrets = secrets_of(request);
    EXPECT_EQ(response.quote("u:pa55, " + encode_base64("u:pa55") + ", t0ken, w0rd"),
              "u:(hidden), (hidden), (hidden), (hidden)");
}

}  // namespace
}  // namespace patroni::http_protocol
