// The calls of bench/compare.py through the library.
#include "bench/calls_cpp/calls.hpp"

#include <patroni/client.hpp>
#include <patroni/doctor.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>

#include <algorithm>
#include <chrono>
#include <memory>
#include <string>

namespace patroni::bench {
namespace {

constexpr std::chrono::seconds k_timeout{30};

Seeds source() {
    const std::string url = setting("SOURCE");
    Seeds seeds =
        (setting("KIND") == "members" ? Seeds::members(url) : Seeds::from_url(url)).value();
    seeds.scope = setting("FOLLOWED");
    return seeds;
}

TlsSettings tls() {
    return {.ca_file = setting("CA")};
}

std::shared_ptr<Client> new_client(const Seeds& seeds) {
    return std::make_shared<Client>(seeds, ClientOptions{.member_tls = tls()});
}

std::shared_ptr<Member> new_member() {
    return std::make_shared<Member>(setting("API"), MemberOptions{.tls = tls()});
}

std::string healthy_members(Client& client) {
    long count = 0;
    for (const ClusterStatus& cluster : client.status(k_timeout).clusters) {
        if (cluster.verdict == Verdict::ok) {
            count += std::ranges::count(cluster.members, true, &MemberHealth::healthy);
        }
    }
    return std::to_string(count);
}

Call discover() {
    return [seeds = source()] {
        return std::to_string(new_client(seeds)->discover(k_timeout).members.size());
    };
}

Call first_status() {
    return [seeds = source()] { return healthy_members(*new_client(seeds)); };
}

Call status() {
    return [client = new_client(source())] { return healthy_members(*client); };
}

Call get() {
    return [member = new_member()] {
        return std::string(to_string(member->call(GetStatus{}).data.role));
    };
}

Call config() {
    return [member = new_member()] {
        const Value settings = member->call(GetConfig{}).data;
        const Value* ttl = settings.find("ttl");
        return ttl != nullptr ? ttl->to_json() : "no ttl";
    };
}

Call primary() {
    return [monitor = std::make_shared<Monitor>(source())] {
        return monitor->select().postgres.text();
    };
}

Call start() {
    return [seeds = source()] { return Monitor(seeds).select().postgres.text(); };
}

Call switchover() {
    return [maintenance = std::make_shared<Maintenance>(source()), scope = setting("SCOPE")] {
        const ChangeReport report =
            maintenance->run(Switchover{}, {.scope = scope, .dry_run = true});
        return report.succeeded() ? "possible" : to_line(report);
    };
}

Call doctor() {
    Client client(source());
    client.status(k_timeout);
    return [seeds = source(), known = client.known()] {
        const DoctorReport report =
            run_doctor(seeds, {.client = {.known = known}, .timeout = k_timeout});
        return std::to_string(std::ranges::count(report.members, true, &DoctorReport::Member::ok));
    };
}

}  // namespace
}  // namespace patroni::bench

int main() {
    namespace bench = patroni::bench;
    return bench::serve({{"discover", bench::discover},
                         {"first_status", bench::first_status},
                         {"status", bench::status},
                         {"get", bench::get},
                         {"config", bench::config},
                         {"primary", bench::primary},
                         {"start", bench::start},
                         {"switchover", bench::switchover},
                         {"doctor", bench::doctor}});
}
