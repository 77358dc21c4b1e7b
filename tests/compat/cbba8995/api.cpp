// Written by tests/compat/write_api from the headers of this release.
#include <patroni/callback.hpp>
#include <patroni/capability.hpp>
#include <patroni/client.hpp>
#include <patroni/cluster.hpp>
#include <patroni/diagnosis.hpp>
#include <patroni/discovery.hpp>
#include <patroni/error.hpp>
#include <patroni/fleet.hpp>
#include <patroni/health_explanation.hpp>
#include <patroni/history.hpp>
#include <patroni/leader_change.hpp>
#include <patroni/lsn.hpp>
#include <patroni/member.hpp>
#include <patroni/member_commands.hpp>
#include <patroni/member_group.hpp>
#include <patroni/member_queries.hpp>
#include <patroni/member_status.hpp>
#include <patroni/metrics.hpp>
#include <patroni/monitor.hpp>
#include <patroni/operation.hpp>
#include <patroni/operation_plan.hpp>
#include <patroni/operations.hpp>
#include <patroni/outcome.hpp>
#include <patroni/patroni_file.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/reply.hpp>
#include <patroni/result.hpp>
#include <patroni/runtime.hpp>
#include <patroni/secret.hpp>
#include <patroni/seeds.hpp>
#include <patroni/simulator.hpp>
#include <patroni/status.hpp>
#include <patroni/store.hpp>
#include <patroni/store_watch.hpp>
#include <patroni/store_write.hpp>
#include <patroni/timestamp.hpp>
#include <patroni/tls_settings.hpp>
#include <patroni/topology.hpp>
#include <patroni/untrusted_text.hpp>
#include <patroni/url.hpp>
#include <patroni/value.hpp>
#include <patroni/version.hpp>
#include <patroni/writable_primary.hpp>

namespace patroni::uses {
namespace {

namespace of_ValidityPeriod {
using Self = ValidityPeriod;
[[maybe_unused]] void make() { static_cast<void>(Self{.begins = {}, .ends = {}}); }
[[maybe_unused]] void read_begins(Self& self) { static_cast<void>(self.begins); }
[[maybe_unused]] void read_ends(Self& self) { static_cast<void>(self.ends); }
}
namespace of_MemberStatus {
using Self = MemberStatus;
[[maybe_unused]] void make() { static_cast<void>(Self{.state = {}, .role = {}, .role_reported = {}, .patroni_version = {}, .version = {}, .scope = {}, .name = {}, .system_identifier = {}, .server_version = {}, .postmaster_start_time = {}, .location = {}, .received_location = {}, .replayed_location = {}, .replayed_timestamp = {}, .replay_paused = {}, .timeline = {}, .replication_state = {}, .replication = {}, .sync_standby = {}, .quorum_standby = {}, .paused = {}, .cluster_unlocked = {}, .failsafe_mode_is_active = {}, .pending_restart = {}, .watchdog_failed = {}, .dcs_last_seen = {}, .clock_lag = {}, .tags = {}, .scheduled_restart = {}, .pending_restart_reason = {}, .document = {}, .certificate = {}}); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_role(Self& self) { static_cast<void>(self.role); }
[[maybe_unused]] void read_role_reported(Self& self) { static_cast<void>(self.role_reported); }
[[maybe_unused]] void read_patroni_version(Self& self) { static_cast<void>(self.patroni_version); }
[[maybe_unused]] void read_version(Self& self) { static_cast<void>(self.version); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_system_identifier(Self& self) { static_cast<void>(self.system_identifier); }
[[maybe_unused]] void read_server_version(Self& self) { static_cast<void>(self.server_version); }
[[maybe_unused]] void read_postmaster_start_time(Self& self) { static_cast<void>(self.postmaster_start_time); }
[[maybe_unused]] void read_location(Self& self) { static_cast<void>(self.location); }
[[maybe_unused]] void read_received_location(Self& self) { static_cast<void>(self.received_location); }
[[maybe_unused]] void read_replayed_location(Self& self) { static_cast<void>(self.replayed_location); }
[[maybe_unused]] void read_replayed_timestamp(Self& self) { static_cast<void>(self.replayed_timestamp); }
[[maybe_unused]] void read_replay_paused(Self& self) { static_cast<void>(self.replay_paused); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_replication_state(Self& self) { static_cast<void>(self.replication_state); }
[[maybe_unused]] void read_replication(Self& self) { static_cast<void>(self.replication); }
[[maybe_unused]] void read_sync_standby(Self& self) { static_cast<void>(self.sync_standby); }
[[maybe_unused]] void read_quorum_standby(Self& self) { static_cast<void>(self.quorum_standby); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_cluster_unlocked(Self& self) { static_cast<void>(self.cluster_unlocked); }
[[maybe_unused]] void read_failsafe_mode_is_active(Self& self) { static_cast<void>(self.failsafe_mode_is_active); }
[[maybe_unused]] void read_pending_restart(Self& self) { static_cast<void>(self.pending_restart); }
[[maybe_unused]] void read_watchdog_failed(Self& self) { static_cast<void>(self.watchdog_failed); }
[[maybe_unused]] void read_dcs_last_seen(Self& self) { static_cast<void>(self.dcs_last_seen); }
[[maybe_unused]] void read_clock_lag(Self& self) { static_cast<void>(self.clock_lag); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void read_scheduled_restart(Self& self) { static_cast<void>(self.scheduled_restart); }
[[maybe_unused]] void read_pending_restart_reason(Self& self) { static_cast<void>(self.pending_restart_reason); }
[[maybe_unused]] void read_document(Self& self) { static_cast<void>(self.document); }
[[maybe_unused]] void read_certificate(Self& self) { static_cast<void>(self.certificate); }
[[maybe_unused]] void call_51(const Self& self) { static_cast<void>(self.standby_position()); }
}
namespace of_Origin {
using Self = Origin;
[[maybe_unused]] void make() { static_cast<void>(Self{.tls = {}, .address = {}, .proxy = {}, .way = {}, .ip = {}}); }
[[maybe_unused]] void read_tls(Self& self) { static_cast<void>(self.tls); }
[[maybe_unused]] void read_address(Self& self) { static_cast<void>(self.address); }
[[maybe_unused]] void read_proxy(Self& self) { static_cast<void>(self.proxy); }
[[maybe_unused]] void read_way(Self& self) { static_cast<void>(self.way); }
[[maybe_unused]] void read_ip(Self& self) { static_cast<void>(self.ip); }
[[maybe_unused]] void call_74(const Self& self) { static_cast<void>(self.text()); }
}
namespace of_Pod {
using Self = Pod;
[[maybe_unused]] void make() { static_cast<void>(Self{.ip = {}, .node = {}, .state = {}, .ready = {}, .restarts = {}}); }
[[maybe_unused]] void read_ip(Self& self) { static_cast<void>(self.ip); }
[[maybe_unused]] void read_node(Self& self) { static_cast<void>(self.node); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_ready(Self& self) { static_cast<void>(self.ready); }
[[maybe_unused]] void read_restarts(Self& self) { static_cast<void>(self.restarts); }
}
namespace of_PublishedMember {
using Self = PublishedMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .api = {}, .postgres = {}, .state = {}, .role = {}, .role_reported = {}, .timeline = {}, .position = {}, .receive_lsn = {}, .replay_lsn = {}, .lag = {}, .receive_lag = {}, .replay_lag = {}, .pending_restart = {}, .tags = {}, .patroni_version = {}, .state_reported = {}, .pending_restart_reason = {}, .scheduled_restart = {}, .paused = {}, .pooler = {}, .server_version = {}, .pod = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_role(Self& self) { static_cast<void>(self.role); }
[[maybe_unused]] void read_role_reported(Self& self) { static_cast<void>(self.role_reported); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_position(Self& self) { static_cast<void>(self.position); }
[[maybe_unused]] void read_receive_lsn(Self& self) { static_cast<void>(self.receive_lsn); }
[[maybe_unused]] void read_replay_lsn(Self& self) { static_cast<void>(self.replay_lsn); }
[[maybe_unused]] void read_lag(Self& self) { static_cast<void>(self.lag); }
[[maybe_unused]] void read_receive_lag(Self& self) { static_cast<void>(self.receive_lag); }
[[maybe_unused]] void read_replay_lag(Self& self) { static_cast<void>(self.replay_lag); }
[[maybe_unused]] void read_pending_restart(Self& self) { static_cast<void>(self.pending_restart); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void read_patroni_version(Self& self) { static_cast<void>(self.patroni_version); }
[[maybe_unused]] void read_state_reported(Self& self) { static_cast<void>(self.state_reported); }
[[maybe_unused]] void read_pending_restart_reason(Self& self) { static_cast<void>(self.pending_restart_reason); }
[[maybe_unused]] void read_scheduled_restart(Self& self) { static_cast<void>(self.scheduled_restart); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_pooler(Self& self) { static_cast<void>(self.pooler); }
[[maybe_unused]] void read_server_version(Self& self) { static_cast<void>(self.server_version); }
[[maybe_unused]] void read_pod(Self& self) { static_cast<void>(self.pod); }
}
namespace of_GoneMember {
using Self = GoneMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .named_by = {}, .api = {}, .postgres = {}, .may_have_led = {}, .postgres_listens = {}, .postgres_addresses = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_named_by(Self& self) { static_cast<void>(self.named_by); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_may_have_led(Self& self) { static_cast<void>(self.may_have_led); }
[[maybe_unused]] void read_postgres_listens(Self& self) { static_cast<void>(self.postgres_listens); }
[[maybe_unused]] void read_postgres_addresses(Self& self) { static_cast<void>(self.postgres_addresses); }
}
namespace of_Cluster {
using Self = Cluster;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .path = {}, .group = {}, .initialize = {}, .leader = {}, .members = {}, .gone = {}, .config = {}, .sync = {}, .quorum_mode = {}, .standby_cluster = {}, .paused = {}, .scheduled_switchover = {}, .waiting_switchover = {}, .leader_lsn = {}, .slots = {}, .timeline = {}, .failsafe = {}, .problems = {}, .keys = {}, .objects = {}, .service_addresses = {}, .managed_by = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_path(Self& self) { static_cast<void>(self.path); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_initialize(Self& self) { static_cast<void>(self.initialize); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_gone(Self& self) { static_cast<void>(self.gone); }
[[maybe_unused]] void read_config(Self& self) { static_cast<void>(self.config); }
[[maybe_unused]] void read_sync(Self& self) { static_cast<void>(self.sync); }
[[maybe_unused]] void read_quorum_mode(Self& self) { static_cast<void>(self.quorum_mode); }
[[maybe_unused]] void read_standby_cluster(Self& self) { static_cast<void>(self.standby_cluster); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_scheduled_switchover(Self& self) { static_cast<void>(self.scheduled_switchover); }
[[maybe_unused]] void read_waiting_switchover(Self& self) { static_cast<void>(self.waiting_switchover); }
[[maybe_unused]] void read_leader_lsn(Self& self) { static_cast<void>(self.leader_lsn); }
[[maybe_unused]] void read_slots(Self& self) { static_cast<void>(self.slots); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_failsafe(Self& self) { static_cast<void>(self.failsafe); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
[[maybe_unused]] void read_keys(Self& self) { static_cast<void>(self.keys); }
[[maybe_unused]] void read_objects(Self& self) { static_cast<void>(self.objects); }
[[maybe_unused]] void read_service_addresses(Self& self) { static_cast<void>(self.service_addresses); }
[[maybe_unused]] void read_managed_by(Self& self) { static_cast<void>(self.managed_by); }
[[maybe_unused]] void call_80(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_DiscoveredMember {
using Self = DiscoveredMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .scope = {}, .api = {}, .postgres = {}, .registrator = {}, .seen_at = {}, .led_by = {}, .silent_since = {}, .system_identifier = {}, .is_forgotten = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_registrator(Self& self) { static_cast<void>(self.registrator); }
[[maybe_unused]] void read_seen_at(Self& self) { static_cast<void>(self.seen_at); }
[[maybe_unused]] void read_led_by(Self& self) { static_cast<void>(self.led_by); }
[[maybe_unused]] void read_silent_since(Self& self) { static_cast<void>(self.silent_since); }
[[maybe_unused]] void read_system_identifier(Self& self) { static_cast<void>(self.system_identifier); }
[[maybe_unused]] void read_is_forgotten(Self& self) { static_cast<void>(self.is_forgotten); }
[[maybe_unused]] void call_81(const Self& self) { static_cast<void>(self.display_name()); }
}
namespace of_TlsSettings {
using Self = TlsSettings;
[[maybe_unused]] void make() { static_cast<void>(Self{.ca_file = {}, .ca_directory = {}, .certificate_file = {}, .key_file = {}, .key_password = {}, .server_name = {}, .verify = {}, .verify_name = {}, .named_at = {}, .adds_system_authorities = {}}); }
[[maybe_unused]] void read_ca_file(Self& self) { static_cast<void>(self.ca_file); }
[[maybe_unused]] void read_ca_directory(Self& self) { static_cast<void>(self.ca_directory); }
[[maybe_unused]] void read_certificate_file(Self& self) { static_cast<void>(self.certificate_file); }
[[maybe_unused]] void read_key_file(Self& self) { static_cast<void>(self.key_file); }
[[maybe_unused]] void read_key_password(Self& self) { static_cast<void>(self.key_password); }
[[maybe_unused]] void read_server_name(Self& self) { static_cast<void>(self.server_name); }
[[maybe_unused]] void read_verify(Self& self) { static_cast<void>(self.verify); }
[[maybe_unused]] void read_verify_name(Self& self) { static_cast<void>(self.verify_name); }
[[maybe_unused]] void read_named_at(Self& self) { static_cast<void>(self.named_at); }
[[maybe_unused]] void read_adds_system_authorities(Self& self) { static_cast<void>(self.adds_system_authorities); }
}
namespace of_Seeds {
using Self = Seeds;
using Kind [[maybe_unused]] = Self::Kind;
using Registry [[maybe_unused]] = Self::Registry;
using KubernetesAccess [[maybe_unused]] = Self::KubernetesAccess;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .registry = {}, .endpoints = {}, .directory = {}, .name_space = {}, .scope = {}, .user = {}, .password = {}, .token = {}, .datacenter = {}, .chroot = {}, .auth_data = {}, .acl = {}, .srv_domain = {}, .srv_suffix = {}, .exhibitors = {}, .exhibitor_poll_interval = {}, .exhibitor_names_tls = {}, .found_with_tls = {}, .kubernetes = {}, .tls = {}, .uses_proxies = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_registry(Self& self) { static_cast<void>(self.registry); }
[[maybe_unused]] void read_endpoints(Self& self) { static_cast<void>(self.endpoints); }
[[maybe_unused]] void read_directory(Self& self) { static_cast<void>(self.directory); }
[[maybe_unused]] void read_name_space(Self& self) { static_cast<void>(self.name_space); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_user(Self& self) { static_cast<void>(self.user); }
[[maybe_unused]] void read_password(Self& self) { static_cast<void>(self.password); }
[[maybe_unused]] void read_token(Self& self) { static_cast<void>(self.token); }
[[maybe_unused]] void read_datacenter(Self& self) { static_cast<void>(self.datacenter); }
[[maybe_unused]] void read_chroot(Self& self) { static_cast<void>(self.chroot); }
[[maybe_unused]] void read_auth_data(Self& self) { static_cast<void>(self.auth_data); }
[[maybe_unused]] void read_acl(Self& self) { static_cast<void>(self.acl); }
[[maybe_unused]] void read_srv_domain(Self& self) { static_cast<void>(self.srv_domain); }
[[maybe_unused]] void read_srv_suffix(Self& self) { static_cast<void>(self.srv_suffix); }
[[maybe_unused]] void read_exhibitors(Self& self) { static_cast<void>(self.exhibitors); }
[[maybe_unused]] void read_exhibitor_poll_interval(Self& self) { static_cast<void>(self.exhibitor_poll_interval); }
[[maybe_unused]] void read_exhibitor_names_tls(Self& self) { static_cast<void>(self.exhibitor_names_tls); }
[[maybe_unused]] void read_found_with_tls(Self& self) { static_cast<void>(self.found_with_tls); }
[[maybe_unused]] void read_kubernetes(Self& self) { static_cast<void>(self.kubernetes); }
[[maybe_unused]] void read_tls(Self& self) { static_cast<void>(self.tls); }
[[maybe_unused]] void read_uses_proxies(Self& self) { static_cast<void>(self.uses_proxies); }
namespace in_Kind {
[[maybe_unused]] constexpr auto registrator_ = Seeds::Kind::registrator;
[[maybe_unused]] constexpr auto etcd2_ = Seeds::Kind::etcd2;
[[maybe_unused]] constexpr auto etcd3_ = Seeds::Kind::etcd3;
[[maybe_unused]] constexpr auto consul_ = Seeds::Kind::consul;
[[maybe_unused]] constexpr auto zookeeper_ = Seeds::Kind::zookeeper;
[[maybe_unused]] constexpr auto kubernetes_ = Seeds::Kind::kubernetes;
[[maybe_unused]] constexpr auto api_ = Seeds::Kind::api;
[[maybe_unused]] constexpr auto members_ = Seeds::Kind::members;
}
namespace in_Registry {
[[maybe_unused]] constexpr auto etcd2_ = Seeds::Registry::etcd2;
[[maybe_unused]] constexpr auto consul_kv_ = Seeds::Registry::consul_kv;
[[maybe_unused]] constexpr auto consul_catalog_ = Seeds::Registry::consul_catalog;
}
namespace in_KubernetesAccess {
namespace of_Seeds_KubernetesAccess {
using Self = Seeds::KubernetesAccess;
[[maybe_unused]] void make() { static_cast<void>(Self{.labels = {}, .scope_label = {}, .uses_endpoints = {}, .token_file = {}, .token_command = {}, .token_environment = {}, .through_api_server = {}, .path = {}, .login = {}, .login_place = {}, .node = {}, .context = {}}); }
[[maybe_unused]] void read_labels(Self& self) { static_cast<void>(self.labels); }
[[maybe_unused]] void read_scope_label(Self& self) { static_cast<void>(self.scope_label); }
[[maybe_unused]] void read_uses_endpoints(Self& self) { static_cast<void>(self.uses_endpoints); }
[[maybe_unused]] void read_token_file(Self& self) { static_cast<void>(self.token_file); }
[[maybe_unused]] void read_token_command(Self& self) { static_cast<void>(self.token_command); }
[[maybe_unused]] void read_token_environment(Self& self) { static_cast<void>(self.token_environment); }
[[maybe_unused]] void read_through_api_server(Self& self) { static_cast<void>(self.through_api_server); }
[[maybe_unused]] void read_path(Self& self) { static_cast<void>(self.path); }
[[maybe_unused]] void read_login(Self& self) { static_cast<void>(self.login); }
[[maybe_unused]] void read_login_place(Self& self) { static_cast<void>(self.login_place); }
[[maybe_unused]] void read_node(Self& self) { static_cast<void>(self.node); }
[[maybe_unused]] void read_context(Self& self) { static_cast<void>(self.context); }
}
}
[[maybe_unused]] void call_95(std::string_view a0) { static_cast<void>(Self::from_url(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_96(std::string_view a0) { static_cast<void>(Self::registrator(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_97(std::string_view a0, std::string_view a1) { static_cast<void>(Self::etcd2(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::etcd2(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_98(std::string_view a0, std::string_view a1) { static_cast<void>(Self::etcd3(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::etcd3(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_99(std::string_view a0, std::string_view a1) { static_cast<void>(Self::consul(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::consul(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_100(std::string_view a0, std::string_view a1) { static_cast<void>(Self::zookeeper(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::zookeeper(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_101(std::string_view a0) { static_cast<void>(Self::api(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_102(std::string_view a0) { static_cast<void>(Self::members(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_MemberHealth {
using Self = MemberHealth;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .discovered = {}, .postgres = {}, .role = {}, .role_reported = {}, .role_source = {}, .holds_lock = {}, .state = {}, .healthy = {}, .reasons = {}, .can_take_over = {}, .obstacle = {}, .takes_over = {}, .takes_switchover = {}, .timeline = {}, .lsn = {}, .received_lsn = {}, .replayed_lsn = {}, .lag_bytes = {}, .receive_lag_bytes = {}, .replay_lag_bytes = {}, .lag_source = {}, .replayed_at = {}, .replay_paused = {}, .replication_state = {}, .replication = {}, .pending_restart = {}, .pending_restart_reason = {}, .scheduled_restart = {}, .watchdog_failed = {}, .tags = {}, .postmaster_start_time = {}, .store_seen_at = {}, .clock_lag = {}, .server_version = {}, .patroni_version = {}, .observed_at = {}, .round_trip = {}, .error = {}, .postgres_listens = {}, .silent_for = {}, .named_by = {}, .may_have_led = {}, .postgres_addresses = {}, .certificate = {}, .pod = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_discovered(Self& self) { static_cast<void>(self.discovered); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_role(Self& self) { static_cast<void>(self.role); }
[[maybe_unused]] void read_role_reported(Self& self) { static_cast<void>(self.role_reported); }
[[maybe_unused]] void read_role_source(Self& self) { static_cast<void>(self.role_source); }
[[maybe_unused]] void read_holds_lock(Self& self) { static_cast<void>(self.holds_lock); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_healthy(Self& self) { static_cast<void>(self.healthy); }
[[maybe_unused]] void read_reasons(Self& self) { static_cast<void>(self.reasons); }
[[maybe_unused]] void read_can_take_over(Self& self) { static_cast<void>(self.can_take_over); }
[[maybe_unused]] void read_obstacle(Self& self) { static_cast<void>(self.obstacle); }
[[maybe_unused]] void read_takes_over(Self& self) { static_cast<void>(self.takes_over); }
[[maybe_unused]] void read_takes_switchover(Self& self) { static_cast<void>(self.takes_switchover); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_lsn(Self& self) { static_cast<void>(self.lsn); }
[[maybe_unused]] void read_received_lsn(Self& self) { static_cast<void>(self.received_lsn); }
[[maybe_unused]] void read_replayed_lsn(Self& self) { static_cast<void>(self.replayed_lsn); }
[[maybe_unused]] void read_lag_bytes(Self& self) { static_cast<void>(self.lag_bytes); }
[[maybe_unused]] void read_receive_lag_bytes(Self& self) { static_cast<void>(self.receive_lag_bytes); }
[[maybe_unused]] void read_replay_lag_bytes(Self& self) { static_cast<void>(self.replay_lag_bytes); }
[[maybe_unused]] void read_lag_source(Self& self) { static_cast<void>(self.lag_source); }
[[maybe_unused]] void read_replayed_at(Self& self) { static_cast<void>(self.replayed_at); }
[[maybe_unused]] void read_replay_paused(Self& self) { static_cast<void>(self.replay_paused); }
[[maybe_unused]] void read_replication_state(Self& self) { static_cast<void>(self.replication_state); }
[[maybe_unused]] void read_replication(Self& self) { static_cast<void>(self.replication); }
[[maybe_unused]] void read_pending_restart(Self& self) { static_cast<void>(self.pending_restart); }
[[maybe_unused]] void read_pending_restart_reason(Self& self) { static_cast<void>(self.pending_restart_reason); }
[[maybe_unused]] void read_scheduled_restart(Self& self) { static_cast<void>(self.scheduled_restart); }
[[maybe_unused]] void read_watchdog_failed(Self& self) { static_cast<void>(self.watchdog_failed); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void read_postmaster_start_time(Self& self) { static_cast<void>(self.postmaster_start_time); }
[[maybe_unused]] void read_store_seen_at(Self& self) { static_cast<void>(self.store_seen_at); }
[[maybe_unused]] void read_clock_lag(Self& self) { static_cast<void>(self.clock_lag); }
[[maybe_unused]] void read_server_version(Self& self) { static_cast<void>(self.server_version); }
[[maybe_unused]] void read_patroni_version(Self& self) { static_cast<void>(self.patroni_version); }
[[maybe_unused]] void read_observed_at(Self& self) { static_cast<void>(self.observed_at); }
[[maybe_unused]] void read_round_trip(Self& self) { static_cast<void>(self.round_trip); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_postgres_listens(Self& self) { static_cast<void>(self.postgres_listens); }
[[maybe_unused]] void read_silent_for(Self& self) { static_cast<void>(self.silent_for); }
[[maybe_unused]] void read_named_by(Self& self) { static_cast<void>(self.named_by); }
[[maybe_unused]] void read_may_have_led(Self& self) { static_cast<void>(self.may_have_led); }
[[maybe_unused]] void read_postgres_addresses(Self& self) { static_cast<void>(self.postgres_addresses); }
[[maybe_unused]] void read_certificate(Self& self) { static_cast<void>(self.certificate); }
[[maybe_unused]] void read_pod(Self& self) { static_cast<void>(self.pod); }
[[maybe_unused]] void call_107(const Self& self, std::string_view a0) { static_cast<void>(self.has_reason(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_108(const Self& self) { static_cast<void>(self.bytes_to_replay()); }
[[maybe_unused]] void call_109(const Self& self) { static_cast<void>(self.replays_late()); }
}
namespace of_ClusterStatus {
using Self = ClusterStatus;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .system_identifier = {}, .verdict = {}, .primary = {}, .standby_leader = {}, .upstream = {}, .primaries_seen = {}, .lock_source = {}, .lock_holder = {}, .paused = {}, .failsafe = {}, .sync = {}, .scheduled_switchover = {}, .ttl = {}, .primary_start_timeout = {}, .succession = {}, .takes_switchover = {}, .problems = {}, .members = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_system_identifier(Self& self) { static_cast<void>(self.system_identifier); }
[[maybe_unused]] void read_verdict(Self& self) { static_cast<void>(self.verdict); }
[[maybe_unused]] void read_primary(Self& self) { static_cast<void>(self.primary); }
[[maybe_unused]] void read_standby_leader(Self& self) { static_cast<void>(self.standby_leader); }
[[maybe_unused]] void read_upstream(Self& self) { static_cast<void>(self.upstream); }
[[maybe_unused]] void read_primaries_seen(Self& self) { static_cast<void>(self.primaries_seen); }
[[maybe_unused]] void read_lock_source(Self& self) { static_cast<void>(self.lock_source); }
[[maybe_unused]] void read_lock_holder(Self& self) { static_cast<void>(self.lock_holder); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_failsafe(Self& self) { static_cast<void>(self.failsafe); }
[[maybe_unused]] void read_sync(Self& self) { static_cast<void>(self.sync); }
[[maybe_unused]] void read_scheduled_switchover(Self& self) { static_cast<void>(self.scheduled_switchover); }
[[maybe_unused]] void read_ttl(Self& self) { static_cast<void>(self.ttl); }
[[maybe_unused]] void read_primary_start_timeout(Self& self) { static_cast<void>(self.primary_start_timeout); }
[[maybe_unused]] void read_succession(Self& self) { static_cast<void>(self.succession); }
[[maybe_unused]] void read_takes_switchover(Self& self) { static_cast<void>(self.takes_switchover); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void call_112(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_113(const Self& self) { static_cast<void>(self.leader()); }
[[maybe_unused]] void call_114(const Self& self) { static_cast<void>(self.starting_leader()); }
[[maybe_unused]] void call_115(const Self& self, std::string_view a0) { static_cast<void>(self.is_led_by(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_116(const Self& self) { static_cast<void>(self.successors()); }
[[maybe_unused]] void call_117(const Self& self) { static_cast<void>(self.heir()); }
}
namespace of_Client {
using Self = Client;
[[maybe_unused]] void call_118(std::string_view a0, ClientOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_119(Seeds a0, ClientOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_120(Runtime & a0, Seeds a1, ClientOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_121(Client && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_122(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.discover()); static_cast<void>(self.discover(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_123(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.status()); static_cast<void>(self.status(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_124(Self& self, std::chrono::milliseconds a0, std::string_view a1) { static_cast<void>(self.writable_primary()); static_cast<void>(self.writable_primary(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.writable_primary(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_125(Self& self, std::chrono::milliseconds a0, Callback<void (Result<Discovery>)> a1) { static_cast<void>(self.start_discover(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_126(Self& self, std::chrono::milliseconds a0, Callback<void (Result<StatusReport>)> a1) { static_cast<void>(self.start_status(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_127(Self& self, const Cluster & a0, std::chrono::milliseconds a1, Callback<void (Result<StatusReport>)> a2) { static_cast<void>(self.start_status(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_128(Self& self, std::chrono::milliseconds a0, std::string_view a1, Callback<void (Result<WritablePrimary>)> a2) { static_cast<void>(self.start_writable_primary(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
}
namespace of_Operations {
using Self = Operations;
[[maybe_unused]] void call_175(Seeds a0, OperationsOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_176(Runtime & a0, Seeds a1, OperationsOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_177(Operations && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_178(Self& self, std::string_view a0, Action a1, std::optional<int> a2) { static_cast<void>(self.prepare(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.prepare(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_179(const Cluster & a0, Action a1) { static_cast<void>(Self::plan(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_180(Self& self, const OperationPlan & a0) { static_cast<void>(self.execute(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_181(Self& self, const OperationPlan & a0, const OperationResult & a1, std::chrono::milliseconds a2) { static_cast<void>(self.verify(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_182(Self& self, LeaderRequest a0, std::chrono::milliseconds a1) { static_cast<void>(self.change_leader(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.change_leader(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_183(Self& self, const Origin & a0, const RawRequest & a1, std::chrono::milliseconds a2) { static_cast<void>(self.ask(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.ask(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_184(Self& self, std::string_view a0, Action a1, std::optional<int> a2, Callback<void (Result<OperationPlan>)> a3) { static_cast<void>(self.start_prepare(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_185(Self& self, const OperationPlan & a0, Callback<void (Result<OperationResult>)> a1) { static_cast<void>(self.start_execute(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_186(Self& self, const OperationPlan & a0, const OperationResult & a1, std::chrono::milliseconds a2, Callback<void (Result<Outcome>)> a3) { static_cast<void>(self.start_verify(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_187(Self& self, const OperationPlan & a0, Callback<void (std::shared_ptr<const Cluster>)> a1) { static_cast<void>(self.start_watch(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_188(Self& self, LeaderRequest a0, Callback<void (Result<LeaderResult>)> a1) { static_cast<void>(self.start_change_leader(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_189(Self& self, const Origin & a0, const RawRequest & a1, Callback<void (Result<Reply<RawRequest::Data>>)> a2) { static_cast<void>(self.start_ask(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
}
namespace of_SimulatedTls {
[[maybe_unused]] constexpr auto off_ = SimulatedTls::off;
[[maybe_unused]] constexpr auto valid_ = SimulatedTls::valid;
[[maybe_unused]] constexpr auto expired_ = SimulatedTls::expired;
[[maybe_unused]] constexpr auto wrong_name_ = SimulatedTls::wrong_name;
[[maybe_unused]] constexpr auto unknown_ca_ = SimulatedTls::unknown_ca;
[[maybe_unused]] constexpr auto expires_soon_ = SimulatedTls::expires_soon;
}

}  // namespace
}  // namespace patroni::uses
