#include "base/text.hpp"
#include "check.hpp"
#include "codec/registrator_id.hpp"
#include "dcs/etcd2/etcd2_dialogues.hpp"
#include "discovery/registrator.hpp"
#include "parts.hpp"

#include <algorithm>
#include <iterator>
#include <set>

using namespace patroni;

namespace {

/// Returns the keys of an etcd v2 response, or none if it is rejected.
dcs::Snapshot read(std::string_view body) {
    dcs::etcd2::ReadTree reading("/demo-8008", {});
    reading.start();
    http_protocol::Response response;
    response.status = 200;
    response.body = std::string(body);
    const dcs::Step step = reading.resume(response);
    fuzz::check(!std::holds_alternative<http_protocol::Request>(step), "one read is enough");
    if (const auto* refusal = std::get_if<dcs::Refusal>(&step)) {
        fuzz::check(
            refusal->error.kind == ErrorKind::decode || refusal->error.kind == ErrorKind::limit,
            "a bad answer is a decode or limit error");
        fuzz::check(refusal->error.delivery == Delivery::answered, "the store has answered");
        return {};
    }
    const auto& snapshot = std::get<dcs::Snapshot>(step);
    fuzz::check(std::is_sorted(snapshot.entries.begin(), snapshot.entries.end(),
                               [](const auto& a, const auto& b) { return a.key < b.key; }),
                "keys are sorted");
    return snapshot;
}

std::string id_of(const dcs::Entry& entry) {
    return entry.key.substr(entry.key.rfind('/') + 1);
}

bool is_rest_port(const dcs::Entry& entry) {
    const auto identity = codec::parse_registrator_id(id_of(entry));
    return !identity || identity->container_port != 5432;
}

/// One problem stands for all keys with that address.
bool has_reported_local_address(const dcs::Entry& entry, const Discovery& discovery) {
    const auto address = parse_host_port(trim(entry.value));
    return address && std::ranges::any_of(discovery.problems, [&](const Problem& problem) {
               return problem.kind == "local_address" &&
                      contains(problem.message, " at " + address->host + ",");
           });
}

/// With SERVICE_ID, a key has no host and container, and both ports have the same ID.
bool has_port_of(const std::vector<dcs::Entry>& ports, const DiscoveredMember& member) {
    return std::ranges::any_of(ports, [&](const dcs::Entry& entry) {
        const auto identity = codec::parse_registrator_id(id_of(entry));
        return member.registrator_id ==
               (identity ? identity->host + ":" + identity->container : id_of(entry));
    });
}

}  // namespace

/// The directory of the REST ports and, after a separator, that of the PostgreSQL ports.
int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const auto parts = fuzz::parts(fuzz::text(data, size));
    const dcs::Snapshot rest = read(parts[0]);
    const dcs::Snapshot postgres = parts.size() > 1 ? read(parts[1]) : dcs::Snapshot{};
    const Discovery discovery = discovery::members_of_registrator("/demo-8008", rest, postgres);
    fuzz::check(discovery.members.size() <= rest.entries.size(), "no member is invented");
    const auto is_counted = [&](const dcs::Entry& entry) {
        return is_rest_port(entry) && !has_reported_local_address(entry, discovery);
    };
    fuzz::check(std::ssize(discovery.members) + std::ssize(discovery.problems) >=
                    std::ranges::count_if(rest.entries, is_counted),
                "every key is a member or a problem");
    std::vector<dcs::Entry> postgres_ports = postgres.entries;
    std::ranges::remove_copy_if(rest.entries, std::back_inserter(postgres_ports), is_rest_port);
    std::set<HostPort> addresses;
    std::set<std::string> names;
    for (const DiscoveredMember& member : discovery.members) {
        fuzz::check(member.api && addresses.insert(member.api->address).second,
                    "every member has an address of its own");
        fuzz::check(parse_origin(member.api->text(), 0).has_value(), "its address is one");
        fuzz::check(!member.postgres || member.registrator || has_port_of(postgres_ports, member),
                    "its PostgreSQL is found by identity or by ID");
        fuzz::check(!member.registrator || member.alias == member.registrator->container,
                    "its alias is the name of the container");
        fuzz::check(member.name == member.alias || member.name->starts_with(member.alias + "@"),
                    "its name is its alias, with a host if that is not unique");
        fuzz::check(names.insert(*member.name).second, "every member has a name of its own");
    }
    return 0;
}
