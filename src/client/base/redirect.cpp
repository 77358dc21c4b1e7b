#include "base/redirect.hpp"

namespace patroni {

const Redirect::Facts* redirect_of(const std::optional<Origin>& api) {
    if (!api) {
        return nullptr;
    }
    const auto* redirect = dynamic_cast<const Redirect*>(api->proxy.get());
    return redirect != nullptr ? &redirect->facts() : nullptr;
}

bool has_mapped_postgres(const std::optional<Origin>& api) {
    const Redirect::Facts* redirect = redirect_of(api);
    return redirect != nullptr && redirect->replaces_postgres;
}

bool is_through_seed(const std::optional<Origin>& api) {
    const Redirect::Facts* redirect = redirect_of(api);
    return redirect != nullptr && redirect->is_through_seed;
}

std::optional<Origin> published_api(const std::optional<Origin>& api) {
    if (const Redirect::Facts* redirect = redirect_of(api)) {
        return redirect->published_api;
    }
    return api;
}

std::optional<HostPort> published_postgres(const std::optional<Origin>& api,
                                           const std::optional<HostPort>& postgres) {
    return has_mapped_postgres(api) ? redirect_of(api)->published_postgres : postgres;
}

}  // namespace patroni
