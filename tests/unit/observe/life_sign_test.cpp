#include "observe/life_sign.hpp"

#include <gtest/gtest.h>

namespace patroni::observe {
namespace {

void expect_sign(LifeSign sign, std::initializer_list<Error> errors) {
    for (const Error& error : errors) {
        EXPECT_EQ(life_sign(error), sign) << to_string(error.kind) << ' ' << error.http_status
                                          << ' ' << to_string(error.tls_cause);
    }
}

Error with_status(ErrorKind kind, int status) {
    return {.kind = kind, .http_status = status, .delivery = Delivery::answered};
}

TEST(LifeSignTest, ACertificateProvesThatPatroniIsRunning) {
    for (const TlsCause cause :
         {TlsCause::expired, TlsCause::untrusted, TlsCause::other_name, TlsCause::other}) {
        expect_sign(LifeSign::running, {{.kind = ErrorKind::tls, .tls_cause = cause}});
    }
}

TEST(LifeSignTest, AnyResponseProvesThatPatroniIsRunning) {
    expect_sign(LifeSign::running,
                {with_status(ErrorKind::unauthorized, 401),
                 with_status(ErrorKind::not_found, 404),
                 with_status(ErrorKind::http_status, 500),
                 with_status(ErrorKind::decode, 200),
                 with_status(ErrorKind::limit, 200),
                 {.kind = ErrorKind::protocol, .delivery = Delivery::may_have_been_sent}});
}

TEST(LifeSignTest, OnlyARefusalShowsThatNothingListens) {
    expect_sign(LifeSign::refused, {{.kind = ErrorKind::connect_refused}});
    expect_sign(LifeSign::closed, {{.kind = ErrorKind::reset},
                                   {.kind = ErrorKind::tls, .tls_cause = TlsCause::not_tls},
                                   with_status(ErrorKind::http_status, 502)});
    expect_sign(LifeSign::hung,
                {{.kind = ErrorKind::timeout, .step = ErrorStep::tls},
                 {.kind = ErrorKind::timeout, .delivery = Delivery::may_have_been_sent}});
}

TEST(LifeSignTest, AFailureOnTheWayProvesNothing) {
    expect_sign(LifeSign::none, {{.kind = ErrorKind::timeout, .step = ErrorStep::tcp},
                                 {.kind = ErrorKind::unreachable},
                                 {.kind = ErrorKind::resolve},
                                 {.kind = ErrorKind::limit},
                                 {.kind = ErrorKind::tls}});
}

}  // namespace
}  // namespace patroni::observe
