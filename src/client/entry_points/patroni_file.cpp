#include "client_config/configured_login.hpp"
#include "client_config/load.hpp"
#include "client_config/own_member.hpp"
#include "codec/roster_types.hpp"

#include <patroni/patroni_file.hpp>

namespace patroni {

Result<PatroniFile> PatroniFile::read(std::string_view file) {
    client_config::LoadOptions choices;
    if (!file.empty()) {
        choices.path = std::string(file);
    }
    auto settings = client_config::load(choices, client_config::Environment::of_process(),
                                        client_config::Dialect::patctl);
    if (!settings) {
        return std::move(settings).error();
    }
    if (!settings->store) {
        return std::move(settings->store).error();
    }
    if (!settings->members) {
        return std::move(settings->members).error();
    }
    PatroniFile read{.seeds = settings->store->seeds, .members = {}};
    read.superuser = client_config::superuser_for(*settings, read.seeds);
    read.members.tls = std::move(settings->members->tls);
    read.sql = std::move(settings->members->sql);
    if (auto& auth = settings->members->auth) {
        read.members.user = std::move(auth->user);
        read.members.password = std::move(auth->password);
    }
    if (auto own = client_config::own_member(settings->configuration)) {
        read.known = to_known({.members = {to_entry(*std::move(own))}});
    }
    return read;
}

}  // namespace patroni
