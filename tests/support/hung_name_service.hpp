#pragma once

#include "transport/system_resolver.hpp"

#include <future>
#include <netdb.h>

namespace patroni::testing {

/// Its lookups hang until it is destroyed, as with a name server that never responds.
class HungNameService {
public:
    transport::HostLookup lookup() const {
        return [end = end_](const std::string&) {
            end.wait();
            return transport::HostAnswer{.status = EAI_AGAIN};
        };
    }

private:
    std::promise<void> alive_;
    std::shared_future<void> end_ = alive_.get_future();
};

}  // namespace patroni::testing
