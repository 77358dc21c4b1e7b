// Written by tests/compat/write_api from the headers of this release.
#include <patroni/callback.hpp>
#include <patroni/capability.hpp>
#include <patroni/client.hpp>
#include <patroni/cluster.hpp>
#include <patroni/commit_position.hpp>
#include <patroni/diagnosis.hpp>
#include <patroni/discovery.hpp>
#include <patroni/doctor.hpp>
#include <patroni/doctor_report.hpp>
#include <patroni/error.hpp>
#include <patroni/finding.hpp>
#include <patroni/fleet.hpp>
#include <patroni/health_explanation.hpp>
#include <patroni/history.hpp>
#include <patroni/language_detail.hpp>
#include <patroni/leader_change.hpp>
#include <patroni/log.hpp>
#include <patroni/lsn.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/maintenance_tasks.hpp>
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
#include <patroni/pool.hpp>
#include <patroni/pool_core.hpp>
#include <patroni/pool_driver.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/pool_options.hpp>
#include <patroni/pool_statistics.hpp>
#include <patroni/pool_workers.hpp>
#include <patroni/postmortem.hpp>
#include <patroni/printing.hpp>
#include <patroni/problem_kind.hpp>
#include <patroni/reply.hpp>
#include <patroni/result.hpp>
#include <patroni/runtime.hpp>
#include <patroni/secret.hpp>
#include <patroni/seeds.hpp>
#include <patroni/simulator.hpp>
#include <patroni/sql_options.hpp>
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

namespace of_UntrustedText {
using Self = UntrustedText;
[[maybe_unused]] void call_1() { static_cast<void>(Self()); }
[[maybe_unused]] void call_2(const Self& self) { static_cast<void>(self.empty()); }
[[maybe_unused]] void call_3(Self& self) { static_cast<void>(self.clear()); }
[[maybe_unused]] void call_4(const Self& self, std::size_t a0) { static_cast<void>(self.escaped()); static_cast<void>(self.escaped(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_5(const Self& self) { static_cast<void>(self.raw()); }
[[maybe_unused]] void call_6(const Self& self) { static_cast<void>(self.size()); }
[[maybe_unused]] void call_7(const Self& self, std::string_view a0, std::size_t a1) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_8(const Self& self, std::string_view a0) { static_cast<void>(self.starts_with(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_9(const Self& self, std::string_view a0) { static_cast<void>(self.ends_with(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_Version {
using Self = Version;
[[maybe_unused]] void make() { static_cast<void>(Self{.major = {}, .minor = {}, .patch = {}}); }
[[maybe_unused]] void read_major(Self& self) { static_cast<void>(self.major); }
[[maybe_unused]] void read_minor(Self& self) { static_cast<void>(self.minor); }
[[maybe_unused]] void read_patch(Self& self) { static_cast<void>(self.patch); }
[[maybe_unused]] void call_10(std::string_view a0) { static_cast<void>(Self::parse(static_cast<decltype(a0)&&>(a0))); }
}
[[maybe_unused]] void call_11(const Version & a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_Access {
[[maybe_unused]] constexpr auto anyone_ = Access::anyone;
[[maybe_unused]] constexpr auto authorized_ = Access::authorized;
}
namespace of_Risk {
[[maybe_unused]] constexpr auto none_ = Risk::none;
[[maybe_unused]] constexpr auto settings_ = Risk::settings;
[[maybe_unused]] constexpr auto interrupts_ = Risk::interrupts;
[[maybe_unused]] constexpr auto destructive_ = Risk::destructive;
[[maybe_unused]] constexpr auto internal_ = Risk::internal;
}
namespace of_Parameter {
using Self = Parameter;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .in_query = {}, .required = {}, .since = {}, .type = {}, .meaning = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_in_query(Self& self) { static_cast<void>(self.in_query); }
[[maybe_unused]] void read_required(Self& self) { static_cast<void>(self.required); }
[[maybe_unused]] void read_since(Self& self) { static_cast<void>(self.since); }
[[maybe_unused]] void read_type(Self& self) { static_cast<void>(self.type); }
[[maybe_unused]] void read_meaning(Self& self) { static_cast<void>(self.meaning); }
}
namespace of_Capability {
using Self = Capability;
[[maybe_unused]] void make() { static_cast<void>(Self{.method = {}, .path = {}, .aliases = {}, .since = {}, .until = {}, .access = {}, .risk = {}, .idempotent = {}, .typical = {}, .timeout = {}, .answers = {}, .meaning = {}, .parameters = {}}); }
[[maybe_unused]] void read_method(Self& self) { static_cast<void>(self.method); }
[[maybe_unused]] void read_path(Self& self) { static_cast<void>(self.path); }
[[maybe_unused]] void read_aliases(Self& self) { static_cast<void>(self.aliases); }
[[maybe_unused]] void read_since(Self& self) { static_cast<void>(self.since); }
[[maybe_unused]] void read_until(Self& self) { static_cast<void>(self.until); }
[[maybe_unused]] void read_access(Self& self) { static_cast<void>(self.access); }
[[maybe_unused]] void read_risk(Self& self) { static_cast<void>(self.risk); }
[[maybe_unused]] void read_idempotent(Self& self) { static_cast<void>(self.idempotent); }
[[maybe_unused]] void read_typical(Self& self) { static_cast<void>(self.typical); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_answers(Self& self) { static_cast<void>(self.answers); }
[[maybe_unused]] void read_meaning(Self& self) { static_cast<void>(self.meaning); }
[[maybe_unused]] void read_parameters(Self& self) { static_cast<void>(self.parameters); }
[[maybe_unused]] void call_12(const Self& self) { static_cast<void>(self.is_health_check()); }
[[maybe_unused]] void call_13(const Self& self, const Version & a0) { static_cast<void>(self.works_in(static_cast<decltype(a0)&&>(a0))); }
}
[[maybe_unused]] void call_14() { static_cast<void>(capabilities()); }
[[maybe_unused]] void call_15(std::string_view a0, std::string_view a1) { static_cast<void>(find_capability(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_16(Access a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_17(Risk a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_Lsn {
using Self = Lsn;
[[maybe_unused]] void call_18() { static_cast<void>(Self()); }
[[maybe_unused]] void call_19(std::uint64_t a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_20(const Self& self) { static_cast<void>(self.bytes()); }
[[maybe_unused]] void call_21(const Self& self) { static_cast<void>(self.text()); }
[[maybe_unused]] void call_22(std::string_view a0) { static_cast<void>(Self::parse(static_cast<decltype(a0)&&>(a0))); }
}
[[maybe_unused]] void call_23(Lsn a0, Lsn a1) { static_cast<void>(lag_bytes(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
namespace of_ValidityPeriod {
using Self = ValidityPeriod;
[[maybe_unused]] void make() { static_cast<void>(Self{.begins = {}, .ends = {}}); }
[[maybe_unused]] void read_begins(Self& self) { static_cast<void>(self.begins); }
[[maybe_unused]] void read_ends(Self& self) { static_cast<void>(self.ends); }
}
namespace of_Timestamp {
using Self = Timestamp;
[[maybe_unused]] void make() { static_cast<void>(Self{.text = {}, .time = {}}); }
[[maybe_unused]] void read_text(Self& self) { static_cast<void>(self.text); }
[[maybe_unused]] void read_time(Self& self) { static_cast<void>(self.time); }
[[maybe_unused]] void call_24(const Self& self) { static_cast<void>(self.iso()); }
[[maybe_unused]] void call_25(std::string_view a0) { static_cast<void>(Self::parse(static_cast<decltype(a0)&&>(a0))); }
}
[[maybe_unused]] void call_26(WallTime a0) { static_cast<void>(to_iso(static_cast<decltype(a0)&&>(a0))); }
namespace of_ErrorKind {
[[maybe_unused]] constexpr auto resolve_ = ErrorKind::resolve;
[[maybe_unused]] constexpr auto connect_refused_ = ErrorKind::connect_refused;
[[maybe_unused]] constexpr auto unreachable_ = ErrorKind::unreachable;
[[maybe_unused]] constexpr auto timeout_ = ErrorKind::timeout;
[[maybe_unused]] constexpr auto reset_ = ErrorKind::reset;
[[maybe_unused]] constexpr auto tls_ = ErrorKind::tls;
[[maybe_unused]] constexpr auto protocol_ = ErrorKind::protocol;
[[maybe_unused]] constexpr auto decode_ = ErrorKind::decode;
[[maybe_unused]] constexpr auto http_status_ = ErrorKind::http_status;
[[maybe_unused]] constexpr auto unauthorized_ = ErrorKind::unauthorized;
[[maybe_unused]] constexpr auto not_found_ = ErrorKind::not_found;
[[maybe_unused]] constexpr auto conflict_ = ErrorKind::conflict;
[[maybe_unused]] constexpr auto cancelled_ = ErrorKind::cancelled;
[[maybe_unused]] constexpr auto config_ = ErrorKind::config;
[[maybe_unused]] constexpr auto unsupported_ = ErrorKind::unsupported;
[[maybe_unused]] constexpr auto limit_ = ErrorKind::limit;
[[maybe_unused]] constexpr auto internal_ = ErrorKind::internal;
}
namespace of_Delivery {
[[maybe_unused]] constexpr auto not_sent_ = Delivery::not_sent;
[[maybe_unused]] constexpr auto may_have_been_sent_ = Delivery::may_have_been_sent;
[[maybe_unused]] constexpr auto answered_ = Delivery::answered;
}
namespace of_ErrorStep {
[[maybe_unused]] constexpr auto unknown_ = ErrorStep::unknown;
[[maybe_unused]] constexpr auto name_ = ErrorStep::name;
[[maybe_unused]] constexpr auto tcp_ = ErrorStep::tcp;
[[maybe_unused]] constexpr auto tls_ = ErrorStep::tls;
[[maybe_unused]] constexpr auto proxy_ = ErrorStep::proxy;
[[maybe_unused]] constexpr auto session_ = ErrorStep::session;
[[maybe_unused]] constexpr auto login_ = ErrorStep::login;
[[maybe_unused]] constexpr auto response_ = ErrorStep::response;
}
namespace of_TlsCause {
[[maybe_unused]] constexpr auto none_ = TlsCause::none;
[[maybe_unused]] constexpr auto not_tls_ = TlsCause::not_tls;
[[maybe_unused]] constexpr auto expired_ = TlsCause::expired;
[[maybe_unused]] constexpr auto untrusted_ = TlsCause::untrusted;
[[maybe_unused]] constexpr auto other_name_ = TlsCause::other_name;
[[maybe_unused]] constexpr auto other_ = TlsCause::other;
}
[[maybe_unused]] void call_27(ErrorKind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_28(Delivery a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_29(ErrorStep a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_30(TlsCause a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_Error {
using Self = Error;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .code = {}, .message = {}, .endpoint = {}, .http_status = {}, .server_text = {}, .delivery = {}, .step = {}, .tls_cause = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_code(Self& self) { static_cast<void>(self.code); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_endpoint(Self& self) { static_cast<void>(self.endpoint); }
[[maybe_unused]] void read_http_status(Self& self) { static_cast<void>(self.http_status); }
[[maybe_unused]] void read_server_text(Self& self) { static_cast<void>(self.server_text); }
[[maybe_unused]] void read_delivery(Self& self) { static_cast<void>(self.delivery); }
[[maybe_unused]] void read_step(Self& self) { static_cast<void>(self.step); }
[[maybe_unused]] void read_tls_cause(Self& self) { static_cast<void>(self.tls_cause); }
}
[[maybe_unused]] void call_31(const Error & a0) { static_cast<void>(to_line(static_cast<decltype(a0)&&>(a0))); }
namespace of_Failure {
using Self = Failure;
[[maybe_unused]] void call_32(Error a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_33(const Self& self) { static_cast<void>(self.error()); }
}
namespace of_Value {
using Self = Value;
using Array [[maybe_unused]] = Self::Array;
using Field [[maybe_unused]] = Self::Field;
using Object [[maybe_unused]] = Self::Object;
using Number [[maybe_unused]] = Self::Number;
namespace in_Number {
namespace of_Value_Number {
using Self = Value::Number;
[[maybe_unused]] void make() { static_cast<void>(Self{.text = {}}); }
[[maybe_unused]] void read_text(Self& self) { static_cast<void>(self.text); }
[[maybe_unused]] void call_34(const Self& self) { static_cast<void>(self.as_double()); }
}
}
[[maybe_unused]] void call_35() { static_cast<void>(Self()); }
[[maybe_unused]] void call_36(std::nullptr_t a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_37(bool a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_38(int a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_39(std::int64_t a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_40(std::uint64_t a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_41(double a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_42(Number a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_43(std::string a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_44(std::string_view a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_45(const char * a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_46(Array a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_47(Object a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_48(const Value & a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_49(Value && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_50() { static_cast<void>(Self::array()); }
[[maybe_unused]] void call_51() { static_cast<void>(Self::object()); }
[[maybe_unused]] void call_52(std::initializer_list<Field> a0) { static_cast<void>(Self::object(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_53(std::string_view a0) { static_cast<void>(Self::parse(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_54(const Self& self) { static_cast<void>(self.to_json()); }
[[maybe_unused]] void call_55(const Self& self) { static_cast<void>(self.is_null()); }
[[maybe_unused]] void call_56(const Self& self) { static_cast<void>(self.if_bool()); }
[[maybe_unused]] void call_57(const Self& self) { static_cast<void>(self.if_int()); }
[[maybe_unused]] void call_58(const Self& self) { static_cast<void>(self.if_uint()); }
[[maybe_unused]] void call_59(const Self& self) { static_cast<void>(self.if_number()); }
[[maybe_unused]] void call_60(const Self& self) { static_cast<void>(self.is_container()); }
[[maybe_unused]] void call_61(const Self& self) { static_cast<void>(self.if_string()); }
[[maybe_unused]] void call_62(const Self& self) { static_cast<void>(self.if_array()); }
[[maybe_unused]] void call_63(Self& self) { static_cast<void>(self.if_array()); }
[[maybe_unused]] void call_64(const Self& self) { static_cast<void>(self.if_object()); }
[[maybe_unused]] void call_65(Self& self) { static_cast<void>(self.if_object()); }
[[maybe_unused]] void call_66(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_67(Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_68(Self& self, std::string_view a0, Value a1) { static_cast<void>(self.set(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_69(Self& self, Value a0) { static_cast<void>(self.push_back(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_Role {
[[maybe_unused]] constexpr auto unknown_ = Role::unknown;
[[maybe_unused]] constexpr auto primary_ = Role::primary;
[[maybe_unused]] constexpr auto standby_leader_ = Role::standby_leader;
[[maybe_unused]] constexpr auto sync_standby_ = Role::sync_standby;
[[maybe_unused]] constexpr auto quorum_standby_ = Role::quorum_standby;
[[maybe_unused]] constexpr auto replica_ = Role::replica;
[[maybe_unused]] constexpr auto demoted_ = Role::demoted;
[[maybe_unused]] constexpr auto promoted_ = Role::promoted;
[[maybe_unused]] constexpr auto uninitialized_ = Role::uninitialized;
[[maybe_unused]] constexpr auto gone_ = Role::gone;
}
[[maybe_unused]] void call_70(Role a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_71(std::string_view a0) { static_cast<void>(parse_role(static_cast<decltype(a0)&&>(a0))); }
namespace of_ReplicationConnection {
using Self = ReplicationConnection;
[[maybe_unused]] void make() { static_cast<void>(Self{.application_name = {}, .user = {}, .client_address = {}, .state = {}, .sync_state = {}, .sync_priority = {}}); }
[[maybe_unused]] void read_application_name(Self& self) { static_cast<void>(self.application_name); }
[[maybe_unused]] void read_user(Self& self) { static_cast<void>(self.user); }
[[maybe_unused]] void read_client_address(Self& self) { static_cast<void>(self.client_address); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_sync_state(Self& self) { static_cast<void>(self.sync_state); }
[[maybe_unused]] void read_sync_priority(Self& self) { static_cast<void>(self.sync_priority); }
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
[[maybe_unused]] void call_72(const Self& self) { static_cast<void>(self.standby_position()); }
}
namespace of_Secret {
using Self = Secret;
[[maybe_unused]] void call_73() { static_cast<void>(Self()); }
[[maybe_unused]] void call_74(std::string a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_75(const Secret & a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_76(Secret && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_77(const Self& self) { static_cast<void>(self.empty()); }
[[maybe_unused]] void call_78(const Self& self) { static_cast<void>(self.reveal()); }
}
namespace of_HostPort {
using Self = HostPort;
[[maybe_unused]] void make() { static_cast<void>(Self{.host = {}, .port = {}, .ip = {}}); }
[[maybe_unused]] void read_host(Self& self) { static_cast<void>(self.host); }
[[maybe_unused]] void read_port(Self& self) { static_cast<void>(self.port); }
[[maybe_unused]] void read_ip(Self& self) { static_cast<void>(self.ip); }
[[maybe_unused]] void call_79(const Self& self) { static_cast<void>(self.text()); }
[[maybe_unused]] void call_80(const Self& self) { static_cast<void>(self.ip_or_host()); }
}
[[maybe_unused]] void call_81(std::string_view a0, std::uint16_t a1) { static_cast<void>(parse_host_port(static_cast<decltype(a0)&&>(a0))); static_cast<void>(parse_host_port(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
namespace of_Origin {
using Self = Origin;
[[maybe_unused]] void make() { static_cast<void>(Self{.tls = {}, .address = {}, .proxy = {}, .way = {}, .ip = {}}); }
[[maybe_unused]] void read_tls(Self& self) { static_cast<void>(self.tls); }
[[maybe_unused]] void read_address(Self& self) { static_cast<void>(self.address); }
[[maybe_unused]] void read_proxy(Self& self) { static_cast<void>(self.proxy); }
[[maybe_unused]] void read_way(Self& self) { static_cast<void>(self.way); }
[[maybe_unused]] void read_ip(Self& self) { static_cast<void>(self.ip); }
[[maybe_unused]] void call_82(const Self& self) { static_cast<void>(self.text()); }
}
namespace of_Url {
using Self = Url;
[[maybe_unused]] void make() { static_cast<void>(Self{.scheme = {}, .user = {}, .password = {}, .address = {}, .path = {}, .query = {}}); }
[[maybe_unused]] void read_scheme(Self& self) { static_cast<void>(self.scheme); }
[[maybe_unused]] void read_user(Self& self) { static_cast<void>(self.user); }
[[maybe_unused]] void read_password(Self& self) { static_cast<void>(self.password); }
[[maybe_unused]] void read_address(Self& self) { static_cast<void>(self.address); }
[[maybe_unused]] void read_path(Self& self) { static_cast<void>(self.path); }
[[maybe_unused]] void read_query(Self& self) { static_cast<void>(self.query); }
[[maybe_unused]] void call_83(const Self& self) { static_cast<void>(self.text()); }
}
[[maybe_unused]] void call_84(std::string_view a0) { static_cast<void>(parse_url(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_85(std::string_view a0, std::uint16_t a1) { static_cast<void>(parse_origin(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
namespace of_Problem {
using Self = Problem;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .where = {}, .message = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_where(Self& self) { static_cast<void>(self.where); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
}
namespace of_StoredKey {
using Self = StoredKey;
[[maybe_unused]] void make() { static_cast<void>(Self{.value = {}, .revision = {}}); }
[[maybe_unused]] void read_value(Self& self) { static_cast<void>(self.value); }
[[maybe_unused]] void read_revision(Self& self) { static_cast<void>(self.revision); }
}
namespace of_ScheduledSwitchover {
using Self = ScheduledSwitchover;
[[maybe_unused]] void make() { static_cast<void>(Self{.at = {}, .from = {}, .to = {}}); }
[[maybe_unused]] void read_at(Self& self) { static_cast<void>(self.at); }
[[maybe_unused]] void read_from(Self& self) { static_cast<void>(self.from); }
[[maybe_unused]] void read_to(Self& self) { static_cast<void>(self.to); }
}
namespace of_Pod {
using Self = Pod;
[[maybe_unused]] void make() { static_cast<void>(Self{.ip = {}, .node = {}, .state = {}, .ready = {}, .restarts = {}, .container = {}, .fault = {}, .detail = {}, .last_end = {}, .last_ended_at = {}, .is_running = {}, .role_label = {}}); }
[[maybe_unused]] void read_ip(Self& self) { static_cast<void>(self.ip); }
[[maybe_unused]] void read_node(Self& self) { static_cast<void>(self.node); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_ready(Self& self) { static_cast<void>(self.ready); }
[[maybe_unused]] void read_restarts(Self& self) { static_cast<void>(self.restarts); }
[[maybe_unused]] void read_container(Self& self) { static_cast<void>(self.container); }
[[maybe_unused]] void read_fault(Self& self) { static_cast<void>(self.fault); }
[[maybe_unused]] void read_detail(Self& self) { static_cast<void>(self.detail); }
[[maybe_unused]] void read_last_end(Self& self) { static_cast<void>(self.last_end); }
[[maybe_unused]] void read_last_ended_at(Self& self) { static_cast<void>(self.last_ended_at); }
[[maybe_unused]] void read_is_running(Self& self) { static_cast<void>(self.is_running); }
[[maybe_unused]] void read_role_label(Self& self) { static_cast<void>(self.role_label); }
}
namespace of_PublishedMember {
using Self = PublishedMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .api = {}, .postgres = {}, .state = {}, .role = {}, .role_reported = {}, .timeline = {}, .position = {}, .receive_lsn = {}, .replay_lsn = {}, .lag = {}, .receive_lag = {}, .replay_lag = {}, .pending_restart = {}, .tags = {}, .patroni_version = {}, .state_reported = {}, .pending_restart_reason = {}, .scheduled_restart = {}, .paused = {}, .pooler = {}, .server_version = {}, .pod = {}, .alias = {}}); }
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
[[maybe_unused]] void read_alias(Self& self) { static_cast<void>(self.alias); }
}
namespace of_NamedIn {
[[maybe_unused]] constexpr auto leader_key_ = NamedIn::leader_key;
[[maybe_unused]] constexpr auto sync_key_ = NamedIn::sync_key;
[[maybe_unused]] constexpr auto status_key_ = NamedIn::status_key;
[[maybe_unused]] constexpr auto other_key_ = NamedIn::other_key;
[[maybe_unused]] constexpr auto history_ = NamedIn::history;
[[maybe_unused]] constexpr auto memory_ = NamedIn::memory;
}
namespace of_GoneMember {
using Self = GoneMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .named_by = {}, .api = {}, .postgres = {}, .may_have_led = {}, .postgres_listens = {}, .postgres_addresses = {}, .postgres_refuses_logins = {}, .named_in = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_named_by(Self& self) { static_cast<void>(self.named_by); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_may_have_led(Self& self) { static_cast<void>(self.may_have_led); }
[[maybe_unused]] void read_postgres_listens(Self& self) { static_cast<void>(self.postgres_listens); }
[[maybe_unused]] void read_postgres_addresses(Self& self) { static_cast<void>(self.postgres_addresses); }
[[maybe_unused]] void read_postgres_refuses_logins(Self& self) { static_cast<void>(self.postgres_refuses_logins); }
[[maybe_unused]] void read_named_in(Self& self) { static_cast<void>(self.named_in); }
}
namespace of_ClusterOverview {
using Self = ClusterOverview;
[[maybe_unused]] void make() { static_cast<void>(Self{.members = {}, .scope = {}, .paused = {}, .scheduled_switchover = {}, .gone = {}, .config = {}, .promoted_at = {}}); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_scheduled_switchover(Self& self) { static_cast<void>(self.scheduled_switchover); }
[[maybe_unused]] void read_gone(Self& self) { static_cast<void>(self.gone); }
[[maybe_unused]] void read_config(Self& self) { static_cast<void>(self.config); }
[[maybe_unused]] void read_promoted_at(Self& self) { static_cast<void>(self.promoted_at); }
[[maybe_unused]] void call_86(const Self& self) { static_cast<void>(self.leader()); }
[[maybe_unused]] void call_87(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_SyncState {
using Self = SyncState;
[[maybe_unused]] void make() { static_cast<void>(Self{.leader = {}, .standbys = {}, .quorum = {}}); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_standbys(Self& self) { static_cast<void>(self.standbys); }
[[maybe_unused]] void read_quorum(Self& self) { static_cast<void>(self.quorum); }
[[maybe_unused]] void call_88(const Self& self, std::string_view a0) { static_cast<void>(self.contains(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_Cluster {
using Self = Cluster;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .path = {}, .group = {}, .initialize = {}, .leader = {}, .members = {}, .gone = {}, .config = {}, .sync = {}, .quorum_mode = {}, .standby_cluster = {}, .paused = {}, .scheduled_switchover = {}, .waiting_switchover = {}, .leader_lsn = {}, .slots = {}, .timeline = {}, .failsafe = {}, .problems = {}, .keys = {}, .objects = {}, .service_addresses = {}, .managed_by = {}, .promoted_at = {}, .missing_labels = {}, .lock_expired_at = {}, .lock_renewed_at = {}}); }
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
[[maybe_unused]] void read_promoted_at(Self& self) { static_cast<void>(self.promoted_at); }
[[maybe_unused]] void read_missing_labels(Self& self) { static_cast<void>(self.missing_labels); }
[[maybe_unused]] void read_lock_expired_at(Self& self) { static_cast<void>(self.lock_expired_at); }
[[maybe_unused]] void read_lock_renewed_at(Self& self) { static_cast<void>(self.lock_renewed_at); }
[[maybe_unused]] void call_89(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_FactSource {
[[maybe_unused]] constexpr auto none_ = FactSource::none;
[[maybe_unused]] constexpr auto live_ = FactSource::live;
[[maybe_unused]] constexpr auto cluster_ = FactSource::cluster;
[[maybe_unused]] constexpr auto dcs_ = FactSource::dcs;
}
[[maybe_unused]] void call_90(FactSource a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_RegistratorIdentity {
using Self = RegistratorIdentity;
[[maybe_unused]] void make() { static_cast<void>(Self{.host = {}, .container = {}, .container_port = {}}); }
[[maybe_unused]] void read_host(Self& self) { static_cast<void>(self.host); }
[[maybe_unused]] void read_container(Self& self) { static_cast<void>(self.container); }
[[maybe_unused]] void read_container_port(Self& self) { static_cast<void>(self.container_port); }
}
namespace of_DiscoveredMember {
using Self = DiscoveredMember;
using Notes [[maybe_unused]] = Self::Notes;
using Memory [[maybe_unused]] = Self::Memory;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .scope = {}, .api = {}, .postgres = {}, .registrator = {}, .seen_at = {}, .led_by = {}, .silent_since = {}, .system_identifier = {}, .is_forgotten = {}, .alias = {}, .registrator_id = {}, .notes = {}, .memory = {}}); }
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
[[maybe_unused]] void read_alias(Self& self) { static_cast<void>(self.alias); }
[[maybe_unused]] void read_registrator_id(Self& self) { static_cast<void>(self.registrator_id); }
[[maybe_unused]] void read_notes(Self& self) { static_cast<void>(self.notes); }
[[maybe_unused]] void read_memory(Self& self) { static_cast<void>(self.memory); }
namespace in_Notes {
namespace of_DiscoveredMember_Notes {
using Self = DiscoveredMember::Notes;
[[maybe_unused]] void make() { static_cast<void>(Self{.key = {}, .patroni_name = {}, .was_primary = {}, .cluster_source = {}, .name_source = {}, .postgres_source = {}, .responded_at = {}, .forgotten_at = {}}); }
[[maybe_unused]] void read_key(Self& self) { static_cast<void>(self.key); }
[[maybe_unused]] void read_patroni_name(Self& self) { static_cast<void>(self.patroni_name); }
[[maybe_unused]] void read_was_primary(Self& self) { static_cast<void>(self.was_primary); }
[[maybe_unused]] void read_cluster_source(Self& self) { static_cast<void>(self.cluster_source); }
[[maybe_unused]] void read_name_source(Self& self) { static_cast<void>(self.name_source); }
[[maybe_unused]] void read_postgres_source(Self& self) { static_cast<void>(self.postgres_source); }
[[maybe_unused]] void read_responded_at(Self& self) { static_cast<void>(self.responded_at); }
[[maybe_unused]] void read_forgotten_at(Self& self) { static_cast<void>(self.forgotten_at); }
}
}
namespace in_Memory {
}
[[maybe_unused]] void call_91(const Self& self) { static_cast<void>(self.display_name()); }
}
namespace of_KnownStore {
using Self = KnownStore;
[[maybe_unused]] void make() { static_cast<void>(Self{.id = {}, .nodes = {}}); }
[[maybe_unused]] void read_id(Self& self) { static_cast<void>(self.id); }
[[maybe_unused]] void read_nodes(Self& self) { static_cast<void>(self.nodes); }
}
namespace of_Discovery {
using Self = Discovery;
[[maybe_unused]] void make() { static_cast<void>(Self{.members = {}, .clusters = {}, .seed_overview = {}, .seed = {}, .source = {}, .problems = {}, .found_at = {}, .is_remembered = {}, .configs = {}, .store = {}, .promotions_due = {}}); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_clusters(Self& self) { static_cast<void>(self.clusters); }
[[maybe_unused]] void read_seed_overview(Self& self) { static_cast<void>(self.seed_overview); }
[[maybe_unused]] void read_seed(Self& self) { static_cast<void>(self.seed); }
[[maybe_unused]] void read_source(Self& self) { static_cast<void>(self.source); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
[[maybe_unused]] void read_found_at(Self& self) { static_cast<void>(self.found_at); }
[[maybe_unused]] void read_is_remembered(Self& self) { static_cast<void>(self.is_remembered); }
[[maybe_unused]] void read_configs(Self& self) { static_cast<void>(self.configs); }
[[maybe_unused]] void read_store(Self& self) { static_cast<void>(self.store); }
[[maybe_unused]] void read_promotions_due(Self& self) { static_cast<void>(self.promotions_due); }
[[maybe_unused]] void call_92(Self& self, std::vector<DiscoveredMember> a0, WallTime a1) { static_cast<void>(self.remember(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_93(const Self& self, const std::set<std::pair<std::string, std::string>> & a0, WallTime a1) { static_cast<void>(self.vanished(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
}
[[maybe_unused]] void call_94(const Discovery & a0) { static_cast<void>(known_to_json(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_95(std::string_view a0) { static_cast<void>(known_from_json(static_cast<decltype(a0)&&>(a0))); }
namespace of_LogLevel {
[[maybe_unused]] constexpr auto trace_ = LogLevel::trace;
[[maybe_unused]] constexpr auto debug_ = LogLevel::debug;
[[maybe_unused]] constexpr auto info_ = LogLevel::info;
[[maybe_unused]] constexpr auto warning_ = LogLevel::warning;
}
[[maybe_unused]] void call_96(LogLevel a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_RequestEvent {
using Self = RequestEvent;
[[maybe_unused]] void make() { static_cast<void>(Self{.endpoint = {}, .method = {}, .path = {}, .duration = {}, .http_status = {}, .error = {}}); }
[[maybe_unused]] void read_endpoint(Self& self) { static_cast<void>(self.endpoint); }
[[maybe_unused]] void read_method(Self& self) { static_cast<void>(self.method); }
[[maybe_unused]] void read_path(Self& self) { static_cast<void>(self.path); }
[[maybe_unused]] void read_duration(Self& self) { static_cast<void>(self.duration); }
[[maybe_unused]] void read_http_status(Self& self) { static_cast<void>(self.http_status); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
}
namespace of_LogEvent {
using Self = LogEvent;
[[maybe_unused]] void make() { static_cast<void>(Self{.level = {}, .message = {}, .request = {}}); }
[[maybe_unused]] void read_level(Self& self) { static_cast<void>(self.level); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_request(Self& self) { static_cast<void>(self.request); }
}
namespace of_Log {
using Self = Log;
[[maybe_unused]] void make() { static_cast<void>(Self{.level = {}, .write = {}}); }
[[maybe_unused]] void read_level(Self& self) { static_cast<void>(self.level); }
[[maybe_unused]] void read_write(Self& self) { static_cast<void>(self.write); }
[[maybe_unused]] void call_97(const Self& self, LogLevel a0) { static_cast<void>(self.is_enabled(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_Operation {
using Self = Operation;
[[maybe_unused]] void call_98() { static_cast<void>(Self()); }
[[maybe_unused]] void call_99(std::function<void ()> a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_100(Self& self) { static_cast<void>(self.cancel()); }
}
namespace of_Runtime {
using Self = Runtime;
using Impl [[maybe_unused]] = Self::Impl;
[[maybe_unused]] void call_101() { static_cast<void>(Self()); }
[[maybe_unused]] void call_102(Self& self) { static_cast<void>(self.run()); }
[[maybe_unused]] void call_103(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.run_for(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_104(Self& self) { static_cast<void>(self.run_until_stopped()); }
[[maybe_unused]] void call_105(Self& self) { static_cast<void>(self.stop()); }
[[maybe_unused]] void call_106(Self& self, Callback<void ()> a0) { static_cast<void>(self.post(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_107(const Self& self) { static_cast<void>(self.running_in_this_thread()); }
[[maybe_unused]] void call_108(const Self& self) { static_cast<void>(self.is_inherited()); }
namespace in_Impl {
}
[[maybe_unused]] void call_109(Self& self) { static_cast<void>(self.impl()); }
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
namespace of_MemberAddress {
using Self = MemberAddress;
[[maybe_unused]] void make() { static_cast<void>(Self{.postgres = {}, .api = {}}); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
}
[[maybe_unused]] void call_110(std::string_view a0) { static_cast<void>(parse_member_address(static_cast<decltype(a0)&&>(a0))); }
namespace of_Seeds {
using Self = Seeds;
using Kind [[maybe_unused]] = Self::Kind;
using Registry [[maybe_unused]] = Self::Registry;
using KubernetesAccess [[maybe_unused]] = Self::KubernetesAccess;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .registry = {}, .endpoints = {}, .directory = {}, .name_space = {}, .scope = {}, .user = {}, .password = {}, .token = {}, .datacenter = {}, .chroot = {}, .auth_data = {}, .acl = {}, .srv_domain = {}, .srv_suffix = {}, .exhibitors = {}, .exhibitor_poll_interval = {}, .exhibitor_names_tls = {}, .found_with_tls = {}, .kubernetes = {}, .tls = {}, .uses_proxies = {}, .system_identifier = {}, .members_use_tls = {}, .addresses = {}, .credential_file = {}}); }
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
[[maybe_unused]] void read_system_identifier(Self& self) { static_cast<void>(self.system_identifier); }
[[maybe_unused]] void read_members_use_tls(Self& self) { static_cast<void>(self.members_use_tls); }
[[maybe_unused]] void read_addresses(Self& self) { static_cast<void>(self.addresses); }
[[maybe_unused]] void read_credential_file(Self& self) { static_cast<void>(self.credential_file); }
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
[[maybe_unused]] void make() { static_cast<void>(Self{.labels = {}, .scope_label = {}, .uses_endpoints = {}, .token_file = {}, .token_command = {}, .token_environment = {}, .through_api_server = {}, .path = {}, .login = {}, .login_place = {}, .node = {}, .context = {}, .kubeconfig = {}, .uses_kubectl = {}, .selector = {}, .impersonation = {}}); }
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
[[maybe_unused]] void read_kubeconfig(Self& self) { static_cast<void>(self.kubeconfig); }
[[maybe_unused]] void read_uses_kubectl(Self& self) { static_cast<void>(self.uses_kubectl); }
[[maybe_unused]] void read_selector(Self& self) { static_cast<void>(self.selector); }
[[maybe_unused]] void read_impersonation(Self& self) { static_cast<void>(self.impersonation); }
}
}
[[maybe_unused]] void call_111(std::string_view a0) { static_cast<void>(Self::from_url(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_112(std::string_view a0) { static_cast<void>(Self::registrator(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_113(std::string_view a0, std::string_view a1) { static_cast<void>(Self::etcd2(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::etcd2(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_114(std::string_view a0, std::string_view a1) { static_cast<void>(Self::etcd3(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::etcd3(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_115(std::string_view a0, std::string_view a1) { static_cast<void>(Self::consul(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::consul(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_116(std::string_view a0, std::string_view a1) { static_cast<void>(Self::zookeeper(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self::zookeeper(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_117(std::string_view a0) { static_cast<void>(Self::api(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_118(std::string_view a0) { static_cast<void>(Self::members(static_cast<decltype(a0)&&>(a0))); }
}
[[maybe_unused]] void call_119(Seeds::Registry a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_120(Seeds::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_121(Seeds::Kind a0) { static_cast<void>(is_store(static_cast<decltype(a0)&&>(a0))); }
namespace of_SqlOptions {
using Self = SqlOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.logs_in = {}, .tests_writes = {}, .user = {}, .password = {}, .database = {}, .timeout = {}}); }
[[maybe_unused]] void read_logs_in(Self& self) { static_cast<void>(self.logs_in); }
[[maybe_unused]] void read_tests_writes(Self& self) { static_cast<void>(self.tests_writes); }
[[maybe_unused]] void read_user(Self& self) { static_cast<void>(self.user); }
[[maybe_unused]] void read_password(Self& self) { static_cast<void>(self.password); }
[[maybe_unused]] void read_database(Self& self) { static_cast<void>(self.database); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void call_122(const Self& self) { static_cast<void>(self.is_enabled()); }
}
namespace of_Verdict {
[[maybe_unused]] constexpr auto ok_ = Verdict::ok;
[[maybe_unused]] constexpr auto degraded_ = Verdict::degraded;
[[maybe_unused]] constexpr auto no_leader_ = Verdict::no_leader;
[[maybe_unused]] constexpr auto split_ = Verdict::split;
[[maybe_unused]] constexpr auto unknown_ = Verdict::unknown;
}
[[maybe_unused]] void call_123(Verdict a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_MemberHealth {
using Self = MemberHealth;
using Notes [[maybe_unused]] = Self::Notes;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .discovered = {}, .postgres = {}, .role = {}, .role_reported = {}, .role_source = {}, .holds_lock = {}, .state = {}, .healthy = {}, .reasons = {}, .can_take_over = {}, .obstacle = {}, .takes_over = {}, .takes_switchover = {}, .timeline = {}, .lsn = {}, .received_lsn = {}, .replayed_lsn = {}, .lag_bytes = {}, .receive_lag_bytes = {}, .replay_lag_bytes = {}, .lag_source = {}, .replayed_at = {}, .replay_paused = {}, .replication_state = {}, .replication = {}, .pending_restart = {}, .pending_restart_reason = {}, .scheduled_restart = {}, .watchdog_failed = {}, .tags = {}, .postmaster_start_time = {}, .store_seen_at = {}, .clock_lag = {}, .server_version = {}, .patroni_version = {}, .observed_at = {}, .round_trip = {}, .error = {}, .postgres_listens = {}, .silent_for = {}, .named_by = {}, .may_have_led = {}, .postgres_addresses = {}, .certificate = {}, .pod = {}, .takes_over_without_loss = {}, .is_stalled = {}, .is_postgres_hung = {}, .is_replay_stalled = {}, .reports_failsafe = {}, .postgres_refuses_logins = {}, .patroni_name = {}, .named_in = {}, .notes = {}}); }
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
[[maybe_unused]] void read_takes_over_without_loss(Self& self) { static_cast<void>(self.takes_over_without_loss); }
[[maybe_unused]] void read_is_stalled(Self& self) { static_cast<void>(self.is_stalled); }
[[maybe_unused]] void read_is_postgres_hung(Self& self) { static_cast<void>(self.is_postgres_hung); }
[[maybe_unused]] void read_is_replay_stalled(Self& self) { static_cast<void>(self.is_replay_stalled); }
[[maybe_unused]] void read_reports_failsafe(Self& self) { static_cast<void>(self.reports_failsafe); }
[[maybe_unused]] void read_postgres_refuses_logins(Self& self) { static_cast<void>(self.postgres_refuses_logins); }
[[maybe_unused]] void read_patroni_name(Self& self) { static_cast<void>(self.patroni_name); }
[[maybe_unused]] void read_named_in(Self& self) { static_cast<void>(self.named_in); }
[[maybe_unused]] void read_notes(Self& self) { static_cast<void>(self.notes); }
namespace in_Notes {
}
[[maybe_unused]] void call_124(const Self& self, std::string_view a0) { static_cast<void>(self.has_reason(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_125(const Self& self) { static_cast<void>(self.bytes_to_replay()); }
[[maybe_unused]] void call_126(const Self& self) { static_cast<void>(self.replays_late()); }
}
namespace of_Severity {
[[maybe_unused]] constexpr auto warning_ = Severity::warning;
[[maybe_unused]] constexpr auto critical_ = Severity::critical;
}
[[maybe_unused]] void call_127(Severity a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_ClusterProblem {
using Self = ClusterProblem;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .member = {}, .message = {}, .severity = {}, .hold = {}, .lasted = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_severity(Self& self) { static_cast<void>(self.severity); }
[[maybe_unused]] void read_hold(Self& self) { static_cast<void>(self.hold); }
[[maybe_unused]] void read_lasted(Self& self) { static_cast<void>(self.lasted); }
[[maybe_unused]] void call_128(const Self& self) { static_cast<void>(self.is_pending()); }
}
namespace of_SyncSummary {
using Self = SyncSummary;
[[maybe_unused]] void make() { static_cast<void>(Self{.quorum_mode = {}, .leader = {}, .standbys = {}, .quorum = {}, .strict = {}, .commits_wait = {}, .may_block_commits = {}}); }
[[maybe_unused]] void read_quorum_mode(Self& self) { static_cast<void>(self.quorum_mode); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_standbys(Self& self) { static_cast<void>(self.standbys); }
[[maybe_unused]] void read_quorum(Self& self) { static_cast<void>(self.quorum); }
[[maybe_unused]] void read_strict(Self& self) { static_cast<void>(self.strict); }
[[maybe_unused]] void read_commits_wait(Self& self) { static_cast<void>(self.commits_wait); }
[[maybe_unused]] void read_may_block_commits(Self& self) { static_cast<void>(self.may_block_commits); }
}
namespace of_PartnerStatus {
using Self = PartnerStatus;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .is_upstream = {}, .has_primary = {}, .lag_bytes = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_is_upstream(Self& self) { static_cast<void>(self.is_upstream); }
[[maybe_unused]] void read_has_primary(Self& self) { static_cast<void>(self.has_primary); }
[[maybe_unused]] void read_lag_bytes(Self& self) { static_cast<void>(self.lag_bytes); }
}
namespace of_Partnership {
using Self = Partnership;
using Site [[maybe_unused]] = Self::Site;
[[maybe_unused]] void make() { static_cast<void>(Self{.system_identifier = {}, .upstream = {}, .follower = {}}); }
[[maybe_unused]] void read_system_identifier(Self& self) { static_cast<void>(self.system_identifier); }
[[maybe_unused]] void read_upstream(Self& self) { static_cast<void>(self.upstream); }
[[maybe_unused]] void read_follower(Self& self) { static_cast<void>(self.follower); }
namespace in_Site {
namespace of_Partnership_Site {
using Self = Partnership::Site;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .source = {}, .apis = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_source(Self& self) { static_cast<void>(self.source); }
[[maybe_unused]] void read_apis(Self& self) { static_cast<void>(self.apis); }
}
}
}
namespace of_WriteEvidence {
[[maybe_unused]] constexpr auto patroni_ = WriteEvidence::patroni;
[[maybe_unused]] constexpr auto login_ = WriteEvidence::login;
[[maybe_unused]] constexpr auto test_write_ = WriteEvidence::test_write;
}
[[maybe_unused]] void call_129(WriteEvidence a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_ClusterStatus {
using Self = ClusterStatus;
using Notes [[maybe_unused]] = Self::Notes;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .system_identifier = {}, .verdict = {}, .primary = {}, .standby_leader = {}, .upstream = {}, .primaries_seen = {}, .lock_source = {}, .lock_holder = {}, .paused = {}, .failsafe = {}, .sync = {}, .scheduled_switchover = {}, .ttl = {}, .primary_start_timeout = {}, .succession = {}, .takes_switchover = {}, .problems = {}, .members = {}, .promoted_at = {}, .promotion_due_since = {}, .promotion_within = {}, .partners = {}, .write_evidence = {}, .unchecked = {}, .notes = {}}); }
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
[[maybe_unused]] void read_promoted_at(Self& self) { static_cast<void>(self.promoted_at); }
[[maybe_unused]] void read_promotion_due_since(Self& self) { static_cast<void>(self.promotion_due_since); }
[[maybe_unused]] void read_promotion_within(Self& self) { static_cast<void>(self.promotion_within); }
[[maybe_unused]] void read_partners(Self& self) { static_cast<void>(self.partners); }
[[maybe_unused]] void read_write_evidence(Self& self) { static_cast<void>(self.write_evidence); }
[[maybe_unused]] void read_unchecked(Self& self) { static_cast<void>(self.unchecked); }
[[maybe_unused]] void read_notes(Self& self) { static_cast<void>(self.notes); }
namespace in_Notes {
}
[[maybe_unused]] void call_130(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_131(const Self& self, std::string_view a0) { static_cast<void>(self.member(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_132(const Self& self, std::string_view a0) { static_cast<void>(self.has_problem(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_133(const Self& self) { static_cast<void>(self.accepts_writes()); }
[[maybe_unused]] void call_134(const Self& self) { static_cast<void>(self.leader()); }
[[maybe_unused]] void call_135(const Self& self) { static_cast<void>(self.starting_leader()); }
[[maybe_unused]] void call_136(const Self& self, std::string_view a0) { static_cast<void>(self.is_led_by(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_137(const Self& self) { static_cast<void>(self.successors()); }
[[maybe_unused]] void call_138(const Self& self) { static_cast<void>(self.heir()); }
}
[[maybe_unused]] void call_139(const ClusterStatus & a0) { static_cast<void>(to_line(static_cast<decltype(a0)&&>(a0))); }
namespace of_StatusReport {
using Self = StatusReport;
[[maybe_unused]] void make() { static_cast<void>(Self{.clusters = {}, .problems = {}, .source = {}, .is_remembered = {}, .observed_at = {}, .elapsed = {}, .store = {}, .partnerships = {}}); }
[[maybe_unused]] void read_clusters(Self& self) { static_cast<void>(self.clusters); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
[[maybe_unused]] void read_source(Self& self) { static_cast<void>(self.source); }
[[maybe_unused]] void read_is_remembered(Self& self) { static_cast<void>(self.is_remembered); }
[[maybe_unused]] void read_observed_at(Self& self) { static_cast<void>(self.observed_at); }
[[maybe_unused]] void read_elapsed(Self& self) { static_cast<void>(self.elapsed); }
[[maybe_unused]] void read_store(Self& self) { static_cast<void>(self.store); }
[[maybe_unused]] void read_partnerships(Self& self) { static_cast<void>(self.partnerships); }
[[maybe_unused]] void call_140(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_141(const Self& self, std::string_view a0) { static_cast<void>(self.cluster(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_WritablePrimary {
using Self = WritablePrimary;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .member = {}, .api = {}, .postgres = {}, .timeline = {}, .lock_source = {}, .other_primaries = {}, .observed_at = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_lock_source(Self& self) { static_cast<void>(self.lock_source); }
[[maybe_unused]] void read_other_primaries(Self& self) { static_cast<void>(self.other_primaries); }
[[maybe_unused]] void read_observed_at(Self& self) { static_cast<void>(self.observed_at); }
}
namespace of_PartnerOptions {
using Self = PartnerOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.are_read = {}, .named = {}, .known = {}}); }
[[maybe_unused]] void read_are_read(Self& self) { static_cast<void>(self.are_read); }
[[maybe_unused]] void read_named(Self& self) { static_cast<void>(self.named); }
[[maybe_unused]] void read_known(Self& self) { static_cast<void>(self.known); }
}
namespace of_ClientOptions {
using Self = ClientOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.member_tls = {}, .max_connections = {}, .trace = {}, .on_waiting = {}, .waiting_after = {}, .known = {}, .uses_member_names = {}, .log = {}, .accepts_published = {}, .partners = {}, .sql = {}, .reports_only_scope = {}}); }
[[maybe_unused]] void read_member_tls(Self& self) { static_cast<void>(self.member_tls); }
[[maybe_unused]] void read_max_connections(Self& self) { static_cast<void>(self.max_connections); }
[[maybe_unused]] void read_trace(Self& self) { static_cast<void>(self.trace); }
[[maybe_unused]] void read_on_waiting(Self& self) { static_cast<void>(self.on_waiting); }
[[maybe_unused]] void read_waiting_after(Self& self) { static_cast<void>(self.waiting_after); }
[[maybe_unused]] void read_known(Self& self) { static_cast<void>(self.known); }
[[maybe_unused]] void read_uses_member_names(Self& self) { static_cast<void>(self.uses_member_names); }
[[maybe_unused]] void read_log(Self& self) { static_cast<void>(self.log); }
[[maybe_unused]] void read_accepts_published(Self& self) { static_cast<void>(self.accepts_published); }
[[maybe_unused]] void read_partners(Self& self) { static_cast<void>(self.partners); }
[[maybe_unused]] void read_sql(Self& self) { static_cast<void>(self.sql); }
[[maybe_unused]] void read_reports_only_scope(Self& self) { static_cast<void>(self.reports_only_scope); }
}
namespace of_Client {
using Self = Client;
[[maybe_unused]] void call_142(std::string_view a0, ClientOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_143(Seeds a0, ClientOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_144(Runtime & a0, Seeds a1, ClientOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_145(Client && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_146(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.discover()); static_cast<void>(self.discover(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_147(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.status()); static_cast<void>(self.status(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_148(const Self& self) { static_cast<void>(self.status_delay()); }
[[maybe_unused]] void call_149(const Self& self) { static_cast<void>(self.known()); }
[[maybe_unused]] void call_150(Self& self, Discovery a0) { static_cast<void>(self.remember(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_151(Self& self, std::string_view a0, std::string_view a1) { static_cast<void>(self.forget(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.forget(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_152(Self& self, std::chrono::milliseconds a0, std::string_view a1) { static_cast<void>(self.writable_primary()); static_cast<void>(self.writable_primary(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.writable_primary(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_153(Self& self, std::chrono::milliseconds a0, Callback<void (Result<Discovery>)> a1) { static_cast<void>(self.start_discover(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_154(Self& self, std::chrono::milliseconds a0, Callback<void (Result<StatusReport>)> a1) { static_cast<void>(self.start_status(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_155(Self& self, const Cluster & a0, std::chrono::milliseconds a1, Callback<void (Result<StatusReport>)> a2) { static_cast<void>(self.start_status(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_156(Self& self, std::chrono::milliseconds a0, std::string_view a1, Callback<void (Result<WritablePrimary>)> a2) { static_cast<void>(self.start_writable_primary(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
}
namespace of_CommitPosition {
using Self = CommitPosition;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeline = {}, .lower = {}, .upper = {}}); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_lower(Self& self) { static_cast<void>(self.lower); }
[[maybe_unused]] void read_upper(Self& self) { static_cast<void>(self.upper); }
}
namespace of_DiscardedWrite {
using Self = DiscardedWrite;
}
namespace of_DiagnosisStep {
using Self = DiagnosisStep;
using State [[maybe_unused]] = Self::State;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .state = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
namespace in_State {
[[maybe_unused]] constexpr auto ok_ = DiagnosisStep::State::ok;
[[maybe_unused]] constexpr auto failed_ = DiagnosisStep::State::failed;
[[maybe_unused]] constexpr auto skipped_ = DiagnosisStep::State::skipped;
}
}
[[maybe_unused]] void call_157(DiagnosisStep::State a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_EndpointDiagnosis {
using Self = EndpointDiagnosis;
[[maybe_unused]] void make() { static_cast<void>(Self{.endpoint = {}, .steps = {}, .error = {}, .product = {}, .version = {}, .store_id = {}, .keys = {}}); }
[[maybe_unused]] void read_endpoint(Self& self) { static_cast<void>(self.endpoint); }
[[maybe_unused]] void read_steps(Self& self) { static_cast<void>(self.steps); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_product(Self& self) { static_cast<void>(self.product); }
[[maybe_unused]] void read_version(Self& self) { static_cast<void>(self.version); }
[[maybe_unused]] void read_store_id(Self& self) { static_cast<void>(self.store_id); }
[[maybe_unused]] void read_keys(Self& self) { static_cast<void>(self.keys); }
}
namespace of_DiagnosisOptions {
using Self = DiagnosisOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeout = {}, .trace = {}, .log = {}}); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_trace(Self& self) { static_cast<void>(self.trace); }
[[maybe_unused]] void read_log(Self& self) { static_cast<void>(self.log); }
}
[[maybe_unused]] void call_158(const Seeds & a0) { static_cast<void>(is_consul(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_159(const Seeds & a0, DiagnosisOptions a1) { static_cast<void>(diagnose_endpoints(static_cast<decltype(a0)&&>(a0))); static_cast<void>(diagnose_endpoints(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
namespace of_QuorumForecast {
using Self = QuorumForecast;
using State [[maybe_unused]] = Self::State;
[[maybe_unused]] void make() { static_cast<void>(Self{.state = {}, .message = {}}); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
namespace in_State {
[[maybe_unused]] constexpr auto unaffected_ = QuorumForecast::State::unaffected;
[[maybe_unused]] constexpr auto kept_ = QuorumForecast::State::kept;
[[maybe_unused]] constexpr auto lost_ = QuorumForecast::State::lost;
[[maybe_unused]] constexpr auto unknown_ = QuorumForecast::State::unknown;
}
}
[[maybe_unused]] void call_160(QuorumForecast::State a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_161(const Seeds & a0, const std::vector<std::string> & a1, DiagnosisOptions a2) { static_cast<void>(forecast_quorum(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(forecast_quorum(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
namespace of_DoctorFinding {
using Self = DoctorFinding;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .cause = {}, .severity = {}, .scope = {}, .member = {}, .evidence = {}, .effect = {}, .remedy = {}, .command = {}, .is_risk = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_cause(Self& self) { static_cast<void>(self.cause); }
[[maybe_unused]] void read_severity(Self& self) { static_cast<void>(self.severity); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_evidence(Self& self) { static_cast<void>(self.evidence); }
[[maybe_unused]] void read_effect(Self& self) { static_cast<void>(self.effect); }
[[maybe_unused]] void read_remedy(Self& self) { static_cast<void>(self.remedy); }
[[maybe_unused]] void read_command(Self& self) { static_cast<void>(self.command); }
[[maybe_unused]] void read_is_risk(Self& self) { static_cast<void>(self.is_risk); }
}
namespace of_DoctorReport {
using Self = DoctorReport;
using Setting [[maybe_unused]] = Self::Setting;
using Endpoint [[maybe_unused]] = Self::Endpoint;
using Member [[maybe_unused]] = Self::Member;
using Scope [[maybe_unused]] = Self::Scope;
using Unexamined [[maybe_unused]] = Self::Unexamined;
[[maybe_unused]] void make() { static_cast<void>(Self{.source = {}, .settings = {}, .endpoints = {}, .store_message = {}, .store_advice = {}, .scope = {}, .members = {}, .findings = {}, .unexamined = {}}); }
[[maybe_unused]] void read_source(Self& self) { static_cast<void>(self.source); }
[[maybe_unused]] void read_settings(Self& self) { static_cast<void>(self.settings); }
[[maybe_unused]] void read_endpoints(Self& self) { static_cast<void>(self.endpoints); }
[[maybe_unused]] void read_store_message(Self& self) { static_cast<void>(self.store_message); }
[[maybe_unused]] void read_store_advice(Self& self) { static_cast<void>(self.store_advice); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_findings(Self& self) { static_cast<void>(self.findings); }
[[maybe_unused]] void read_unexamined(Self& self) { static_cast<void>(self.unexamined); }
namespace in_Setting {
namespace of_DoctorReport_Setting {
using Self = DoctorReport::Setting;
[[maybe_unused]] void make() { static_cast<void>(Self{.key = {}, .value = {}, .place = {}}); }
[[maybe_unused]] void read_key(Self& self) { static_cast<void>(self.key); }
[[maybe_unused]] void read_value(Self& self) { static_cast<void>(self.value); }
[[maybe_unused]] void read_place(Self& self) { static_cast<void>(self.place); }
}
}
namespace in_Endpoint {
namespace of_DoctorReport_Endpoint {
using Self = DoctorReport::Endpoint;
[[maybe_unused]] void make() { static_cast<void>(Self{.diagnosis = {}, .advice = {}}); }
[[maybe_unused]] void read_diagnosis(Self& self) { static_cast<void>(self.diagnosis); }
[[maybe_unused]] void read_advice(Self& self) { static_cast<void>(self.advice); }
}
}
namespace in_Member {
namespace of_DoctorReport_Member {
using Self = DoctorReport::Member;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .name = {}, .api_url = {}, .ok = {}, .message = {}, .error = {}, .advice = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_api_url(Self& self) { static_cast<void>(self.api_url); }
[[maybe_unused]] void read_ok(Self& self) { static_cast<void>(self.ok); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_advice(Self& self) { static_cast<void>(self.advice); }
}
}
namespace in_Scope {
namespace of_DoctorReport_Scope {
using Self = DoctorReport::Scope;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .name_space = {}, .found = {}, .clusters = {}, .message = {}, .advice = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_name_space(Self& self) { static_cast<void>(self.name_space); }
[[maybe_unused]] void read_found(Self& self) { static_cast<void>(self.found); }
[[maybe_unused]] void read_clusters(Self& self) { static_cast<void>(self.clusters); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_advice(Self& self) { static_cast<void>(self.advice); }
}
}
namespace in_Unexamined {
namespace of_DoctorReport_Unexamined {
using Self = DoctorReport::Unexamined;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .member = {}, .reason = {}, .remedy = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_reason(Self& self) { static_cast<void>(self.reason); }
[[maybe_unused]] void read_remedy(Self& self) { static_cast<void>(self.remedy); }
}
}
[[maybe_unused]] void call_162(const Self& self) { static_cast<void>(self.is_store_read()); }
[[maybe_unused]] void call_163(const Self& self) { static_cast<void>(self.is_healthy()); }
}
namespace of_DoctorOptions {
using Self = DoctorOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.client = {}, .timeout = {}, .config_file = {}, .uses_ssh = {}, .sudo_user = {}, .ask_sudo_password = {}}); }
[[maybe_unused]] void read_client(Self& self) { static_cast<void>(self.client); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_config_file(Self& self) { static_cast<void>(self.config_file); }
[[maybe_unused]] void read_uses_ssh(Self& self) { static_cast<void>(self.uses_ssh); }
[[maybe_unused]] void read_sudo_user(Self& self) { static_cast<void>(self.sudo_user); }
[[maybe_unused]] void read_ask_sudo_password(Self& self) { static_cast<void>(self.ask_sudo_password); }
}
[[maybe_unused]] void call_164(const Seeds & a0, const DoctorOptions & a1) { static_cast<void>(run_doctor(static_cast<decltype(a0)&&>(a0))); static_cast<void>(run_doctor(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
namespace of_Finding {
using Self = Finding;
using Kind [[maybe_unused]] = Self::Kind;
using Severity [[maybe_unused]] = Self::Severity;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .severity = {}, .member = {}, .message = {}, .command = {}, .loses_data = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_severity(Self& self) { static_cast<void>(self.severity); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_command(Self& self) { static_cast<void>(self.command); }
[[maybe_unused]] void read_loses_data(Self& self) { static_cast<void>(self.loses_data); }
namespace in_Kind {
[[maybe_unused]] constexpr auto not_responding_ = Finding::Kind::not_responding;
[[maybe_unused]] constexpr auto not_running_ = Finding::Kind::not_running;
[[maybe_unused]] constexpr auto not_streaming_ = Finding::Kind::not_streaming;
[[maybe_unused]] constexpr auto unhealthy_ = Finding::Kind::unhealthy;
[[maybe_unused]] constexpr auto was_primary_ = Finding::Kind::was_primary;
[[maybe_unused]] constexpr auto newer_timeline_ = Finding::Kind::newer_timeline;
[[maybe_unused]] constexpr auto second_primary_ = Finding::Kind::second_primary;
[[maybe_unused]] constexpr auto replay_lag_ = Finding::Kind::replay_lag;
[[maybe_unused]] constexpr auto clock_skew_ = Finding::Kind::clock_skew;
[[maybe_unused]] constexpr auto lower_limits_ = Finding::Kind::lower_limits;
[[maybe_unused]] constexpr auto server_files_ = Finding::Kind::server_files;
[[maybe_unused]] constexpr auto pending_restart_ = Finding::Kind::pending_restart;
[[maybe_unused]] constexpr auto restart_result_ = Finding::Kind::restart_result;
[[maybe_unused]] constexpr auto no_leader_ = Finding::Kind::no_leader;
[[maybe_unused]] constexpr auto leader_starting_ = Finding::Kind::leader_starting;
[[maybe_unused]] constexpr auto old_primary_ = Finding::Kind::old_primary;
[[maybe_unused]] constexpr auto already_primary_ = Finding::Kind::already_primary;
[[maybe_unused]] constexpr auto no_candidate_ = Finding::Kind::no_candidate;
[[maybe_unused]] constexpr auto ineligible_candidate_ = Finding::Kind::ineligible_candidate;
[[maybe_unused]] constexpr auto candidate_behind_ = Finding::Kind::candidate_behind;
[[maybe_unused]] constexpr auto switchover_possible_ = Finding::Kind::switchover_possible;
[[maybe_unused]] constexpr auto new_leader_ = Finding::Kind::new_leader;
[[maybe_unused]] constexpr auto downtime_ = Finding::Kind::downtime;
[[maybe_unused]] constexpr auto no_standby_ = Finding::Kind::no_standby;
[[maybe_unused]] constexpr auto paused_ = Finding::Kind::paused;
[[maybe_unused]] constexpr auto cluster_running_ = Finding::Kind::cluster_running;
[[maybe_unused]] constexpr auto dcs_unreachable_ = Finding::Kind::dcs_unreachable;
[[maybe_unused]] constexpr auto dcs_quorum_ = Finding::Kind::dcs_quorum;
[[maybe_unused]] constexpr auto not_checked_ = Finding::Kind::not_checked;
[[maybe_unused]] constexpr auto other_clusters_ = Finding::Kind::other_clusters;
[[maybe_unused]] constexpr auto plan_ = Finding::Kind::plan;
[[maybe_unused]] constexpr auto risk_ = Finding::Kind::risk;
}
namespace in_Severity {
[[maybe_unused]] constexpr auto note_ = Finding::Severity::note;
[[maybe_unused]] constexpr auto warning_ = Finding::Severity::warning;
[[maybe_unused]] constexpr auto doubt_ = Finding::Severity::doubt;
[[maybe_unused]] constexpr auto refusal_ = Finding::Severity::refusal;
}
}
[[maybe_unused]] void call_165(Finding::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_166(Finding::Severity a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_167(const std::vector<Finding> & a0) { static_cast<void>(find_refusal(static_cast<decltype(a0)&&>(a0))); }
namespace of_FleetCluster {
using Self = FleetCluster;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .group = {}, .verdict = {}, .reasons = {}, .leader = {}, .members = {}, .running = {}, .lag_bytes = {}, .timeline = {}, .paused = {}, .standby_cluster = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_verdict(Self& self) { static_cast<void>(self.verdict); }
[[maybe_unused]] void read_reasons(Self& self) { static_cast<void>(self.reasons); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_running(Self& self) { static_cast<void>(self.running); }
[[maybe_unused]] void read_lag_bytes(Self& self) { static_cast<void>(self.lag_bytes); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_standby_cluster(Self& self) { static_cast<void>(self.standby_cluster); }
[[maybe_unused]] void call_168(const Self& self) { static_cast<void>(self.name()); }
}
namespace of_Fleet {
using Self = Fleet;
[[maybe_unused]] void make() { static_cast<void>(Self{.clusters = {}, .revision = {}, .problems = {}}); }
[[maybe_unused]] void read_clusters(Self& self) { static_cast<void>(self.clusters); }
[[maybe_unused]] void read_revision(Self& self) { static_cast<void>(self.revision); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
}
namespace of_HealthFacts {
using Self = HealthFacts;
[[maybe_unused]] void make() { static_cast<void>(Self{.status = {}, .name = {}, .cluster = {}, .dcs_lost = {}, .config = {}, .leader_position = {}}); }
[[maybe_unused]] void read_status(Self& self) { static_cast<void>(self.status); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_dcs_lost(Self& self) { static_cast<void>(self.dcs_lost); }
[[maybe_unused]] void read_config(Self& self) { static_cast<void>(self.config); }
[[maybe_unused]] void read_leader_position(Self& self) { static_cast<void>(self.leader_position); }
}
namespace of_HealthCondition {
using Self = HealthCondition;
[[maybe_unused]] void make() { static_cast<void>(Self{.what = {}, .holds = {}, .evidence = {}}); }
[[maybe_unused]] void read_what(Self& self) { static_cast<void>(self.what); }
[[maybe_unused]] void read_holds(Self& self) { static_cast<void>(self.holds); }
[[maybe_unused]] void read_evidence(Self& self) { static_cast<void>(self.evidence); }
}
namespace of_HealthAlternative {
using Self = HealthAlternative;
[[maybe_unused]] void make() { static_cast<void>(Self{.as = {}, .conditions = {}}); }
[[maybe_unused]] void read_as(Self& self) { static_cast<void>(self.as); }
[[maybe_unused]] void read_conditions(Self& self) { static_cast<void>(self.conditions); }
[[maybe_unused]] void call_169(const Self& self) { static_cast<void>(self.holds()); }
}
namespace of_HealthExplanation {
using Self = HealthExplanation;
[[maybe_unused]] void make() { static_cast<void>(Self{.asks = {}, .any_of = {}, .all_of = {}, .remarks = {}}); }
[[maybe_unused]] void read_asks(Self& self) { static_cast<void>(self.asks); }
[[maybe_unused]] void read_any_of(Self& self) { static_cast<void>(self.any_of); }
[[maybe_unused]] void read_all_of(Self& self) { static_cast<void>(self.all_of); }
[[maybe_unused]] void read_remarks(Self& self) { static_cast<void>(self.remarks); }
[[maybe_unused]] void call_170(const Self& self) { static_cast<void>(self.expected()); }
}
[[maybe_unused]] void call_171(std::string_view a0, const HealthFacts & a1) { static_cast<void>(explain_health_check(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
namespace of_HistoryEntry {
using Self = HistoryEntry;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeline = {}, .lsn = {}, .reason = {}, .timestamp = {}, .new_leader = {}, .new_leader_alias = {}}); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_lsn(Self& self) { static_cast<void>(self.lsn); }
[[maybe_unused]] void read_reason(Self& self) { static_cast<void>(self.reason); }
[[maybe_unused]] void read_timestamp(Self& self) { static_cast<void>(self.timestamp); }
[[maybe_unused]] void read_new_leader(Self& self) { static_cast<void>(self.new_leader); }
[[maybe_unused]] void read_new_leader_alias(Self& self) { static_cast<void>(self.new_leader_alias); }
}
namespace of_History {
using Self = History;
[[maybe_unused]] void make() { static_cast<void>(Self{.entries = {}, .unreadable = {}}); }
[[maybe_unused]] void read_entries(Self& self) { static_cast<void>(self.entries); }
[[maybe_unused]] void read_unreadable(Self& self) { static_cast<void>(self.unreadable); }
}
namespace of_OutcomeKind {
[[maybe_unused]] constexpr auto done_ = OutcomeKind::done;
[[maybe_unused]] constexpr auto scheduled_ = OutcomeKind::scheduled;
[[maybe_unused]] constexpr auto rejected_ = OutcomeKind::rejected;
[[maybe_unused]] constexpr auto unsupported_ = OutcomeKind::unsupported;
[[maybe_unused]] constexpr auto unknown_ = OutcomeKind::unknown;
}
namespace of_Reason {
[[maybe_unused]] constexpr auto none_ = Reason::none;
[[maybe_unused]] constexpr auto unrecognized_ = Reason::unrecognized;
[[maybe_unused]] constexpr auto not_authenticated_ = Reason::not_authenticated;
[[maybe_unused]] constexpr auto access_denied_ = Reason::access_denied;
[[maybe_unused]] constexpr auto certificate_required_ = Reason::certificate_required;
[[maybe_unused]] constexpr auto bad_request_ = Reason::bad_request;
[[maybe_unused]] constexpr auto paused_ = Reason::paused;
[[maybe_unused]] constexpr auto time_in_past_ = Reason::time_in_past;
[[maybe_unused]] constexpr auto bad_time_ = Reason::bad_time;
[[maybe_unused]] constexpr auto nothing_to_do_ = Reason::nothing_to_do;
[[maybe_unused]] constexpr auto already_scheduled_ = Reason::already_scheduled;
[[maybe_unused]] constexpr auto busy_ = Reason::busy;
[[maybe_unused]] constexpr auto conditions_not_met_ = Reason::conditions_not_met;
[[maybe_unused]] constexpr auto still_starting_ = Reason::still_starting;
[[maybe_unused]] constexpr auto restart_failed_ = Reason::restart_failed;
[[maybe_unused]] constexpr auto no_leader_ = Reason::no_leader;
[[maybe_unused]] constexpr auto is_leader_ = Reason::is_leader;
[[maybe_unused]] constexpr auto nothing_changed_ = Reason::nothing_changed;
[[maybe_unused]] constexpr auto leader_mismatch_ = Reason::leader_mismatch;
[[maybe_unused]] constexpr auto candidate_unknown_ = Reason::candidate_unknown;
[[maybe_unused]] constexpr auto candidate_not_sync_ = Reason::candidate_not_sync;
[[maybe_unused]] constexpr auto candidate_required_ = Reason::candidate_required;
[[maybe_unused]] constexpr auto leader_required_ = Reason::leader_required;
[[maybe_unused]] constexpr auto same_member_ = Reason::same_member;
[[maybe_unused]] constexpr auto no_sync_standby_ = Reason::no_sync_standby;
[[maybe_unused]] constexpr auto no_other_member_ = Reason::no_other_member;
[[maybe_unused]] constexpr auto no_candidate_ = Reason::no_candidate;
[[maybe_unused]] constexpr auto not_schedulable_ = Reason::not_schedulable;
[[maybe_unused]] constexpr auto switchover_failed_ = Reason::switchover_failed;
[[maybe_unused]] constexpr auto other_member_won_ = Reason::other_member_won;
[[maybe_unused]] constexpr auto conflict_ = Reason::conflict;
[[maybe_unused]] constexpr auto no_cluster_ = Reason::no_cluster;
[[maybe_unused]] constexpr auto no_config_ = Reason::no_config;
[[maybe_unused]] constexpr auto write_failed_ = Reason::write_failed;
[[maybe_unused]] constexpr auto status_unknown_ = Reason::status_unknown;
[[maybe_unused]] constexpr auto empty_reply_ = Reason::empty_reply;
[[maybe_unused]] constexpr auto connection_lost_ = Reason::connection_lost;
[[maybe_unused]] constexpr auto no_answer_ = Reason::no_answer;
[[maybe_unused]] constexpr auto cancelled_ = Reason::cancelled;
[[maybe_unused]] constexpr auto candidate_behind_ = Reason::candidate_behind;
[[maybe_unused]] constexpr auto data_lost_ = Reason::data_lost;
[[maybe_unused]] constexpr auto check_failed_ = Reason::check_failed;
}
[[maybe_unused]] void call_172(OutcomeKind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_173(Reason a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_Outcome {
using Self = Outcome;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .reason = {}, .message = {}, .server_text = {}, .http_status = {}, .new_leader = {}, .config = {}, .error = {}, .new_leader_alias = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_reason(Self& self) { static_cast<void>(self.reason); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_server_text(Self& self) { static_cast<void>(self.server_text); }
[[maybe_unused]] void read_http_status(Self& self) { static_cast<void>(self.http_status); }
[[maybe_unused]] void read_new_leader(Self& self) { static_cast<void>(self.new_leader); }
[[maybe_unused]] void read_config(Self& self) { static_cast<void>(self.config); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_new_leader_alias(Self& self) { static_cast<void>(self.new_leader_alias); }
[[maybe_unused]] void call_174(const Self& self) { static_cast<void>(self.as_asked()); }
}
[[maybe_unused]] void call_175(const Outcome & a0) { static_cast<void>(to_line(static_cast<decltype(a0)&&>(a0))); }
namespace of_StoreWrite {
using Self = StoreWrite;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .key = {}, .value = {}, .expected = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_key(Self& self) { static_cast<void>(self.key); }
[[maybe_unused]] void read_value(Self& self) { static_cast<void>(self.value); }
[[maybe_unused]] void read_expected(Self& self) { static_cast<void>(self.expected); }
namespace in_Kind {
[[maybe_unused]] constexpr auto put_ = StoreWrite::Kind::put;
[[maybe_unused]] constexpr auto remove_ = StoreWrite::Kind::remove;
[[maybe_unused]] constexpr auto remove_prefix_ = StoreWrite::Kind::remove_prefix;
}
[[maybe_unused]] void call_176(std::string a0, std::string a1) { static_cast<void>(Self::put(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_177(std::string a0, std::string a1, std::uint64_t a2) { static_cast<void>(Self::put_if(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_178(std::string a0, std::string a1) { static_cast<void>(Self::create(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_179(std::string a0) { static_cast<void>(Self::remove(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_180(std::string a0, std::uint64_t a1) { static_cast<void>(Self::remove_if(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
}
[[maybe_unused]] void call_181(StoreWrite::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_StoreOutcome {
using Self = StoreOutcome;
[[maybe_unused]] void make() { static_cast<void>(Self{.revision = {}, .removed = {}, .current_known = {}, .current = {}}); }
[[maybe_unused]] void read_revision(Self& self) { static_cast<void>(self.revision); }
[[maybe_unused]] void read_removed(Self& self) { static_cast<void>(self.removed); }
[[maybe_unused]] void read_current_known(Self& self) { static_cast<void>(self.current_known); }
[[maybe_unused]] void read_current(Self& self) { static_cast<void>(self.current); }
[[maybe_unused]] void call_182(const Self& self) { static_cast<void>(self.conflict()); }
}
namespace of_LeaderRequest {
using Self = LeaderRequest;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .scope = {}, .group = {}, .leader = {}, .replaces = {}, .candidate = {}, .scheduled_at = {}, .api = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_replaces(Self& self) { static_cast<void>(self.replaces); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
[[maybe_unused]] void read_scheduled_at(Self& self) { static_cast<void>(self.scheduled_at); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
namespace in_Kind {
[[maybe_unused]] constexpr auto switchover_ = LeaderRequest::Kind::switchover;
[[maybe_unused]] constexpr auto failover_ = LeaderRequest::Kind::failover;
}
}
namespace of_LeaderResult {
using Self = LeaderResult;
[[maybe_unused]] void make() { static_cast<void>(Self{.body = {}, .through_store = {}, .member_error = {}, .store = {}, .seen = {}}); }
[[maybe_unused]] void read_body(Self& self) { static_cast<void>(self.body); }
[[maybe_unused]] void read_through_store(Self& self) { static_cast<void>(self.through_store); }
[[maybe_unused]] void read_member_error(Self& self) { static_cast<void>(self.member_error); }
[[maybe_unused]] void read_store(Self& self) { static_cast<void>(self.store); }
[[maybe_unused]] void read_seen(Self& self) { static_cast<void>(self.seen); }
}
[[maybe_unused]] void call_183(LeaderRequest::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_PatchConfig {
using Self = PatchConfig;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.patch = {}}); }
[[maybe_unused]] void read_patch(Self& self) { static_cast<void>(self.patch); }
}
namespace of_PutConfig {
using Self = PutConfig;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.config = {}}); }
[[maybe_unused]] void read_config(Self& self) { static_cast<void>(self.config); }
}
namespace of_Reload {
using Self = Reload;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_Restart {
using Self = Restart;
using Data [[maybe_unused]] = Self::Data;
using Role [[maybe_unused]] = Self::Role;
[[maybe_unused]] void make() { static_cast<void>(Self{.schedule = {}, .role = {}, .postgres_version = {}, .only_if_pending = {}, .timeout = {}}); }
[[maybe_unused]] void read_schedule(Self& self) { static_cast<void>(self.schedule); }
[[maybe_unused]] void read_role(Self& self) { static_cast<void>(self.role); }
[[maybe_unused]] void read_postgres_version(Self& self) { static_cast<void>(self.postgres_version); }
[[maybe_unused]] void read_only_if_pending(Self& self) { static_cast<void>(self.only_if_pending); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
namespace in_Role {
[[maybe_unused]] constexpr auto primary_ = Restart::Role::primary;
[[maybe_unused]] constexpr auto standby_leader_ = Restart::Role::standby_leader;
[[maybe_unused]] constexpr auto replica_ = Restart::Role::replica;
}
}
[[maybe_unused]] void call_184(Restart::Role a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_CancelRestart {
using Self = CancelRestart;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_Reinitialize {
using Self = Reinitialize;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.force = {}, .from_leader = {}}); }
[[maybe_unused]] void read_force(Self& self) { static_cast<void>(self.force); }
[[maybe_unused]] void read_from_leader(Self& self) { static_cast<void>(self.from_leader); }
}
namespace of_Switchover {
using Self = Switchover;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.leader = {}, .candidate = {}, .schedule = {}}); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
[[maybe_unused]] void read_schedule(Self& self) { static_cast<void>(self.schedule); }
}
namespace of_CancelSwitchover {
using Self = CancelSwitchover;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_Failover {
using Self = Failover;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.candidate = {}}); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
}
namespace of_AnnounceFailsafe {
using Self = AnnounceFailsafe;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .postgres_url = {}, .api_url = {}, .slots = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_postgres_url(Self& self) { static_cast<void>(self.postgres_url); }
[[maybe_unused]] void read_api_url(Self& self) { static_cast<void>(self.api_url); }
[[maybe_unused]] void read_slots(Self& self) { static_cast<void>(self.slots); }
}
namespace of_NotifyCoordinator {
using Self = NotifyCoordinator;
using Data [[maybe_unused]] = Self::Data;
using Event [[maybe_unused]] = Self::Event;
[[maybe_unused]] void make() { static_cast<void>(Self{.event = {}, .group = {}, .leader = {}, .timeout = {}, .cooldown = {}, .mpp = {}}); }
[[maybe_unused]] void read_event(Self& self) { static_cast<void>(self.event); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_cooldown(Self& self) { static_cast<void>(self.cooldown); }
[[maybe_unused]] void read_mpp(Self& self) { static_cast<void>(self.mpp); }
namespace in_Event {
[[maybe_unused]] constexpr auto before_demote_ = NotifyCoordinator::Event::before_demote;
[[maybe_unused]] constexpr auto before_promote_ = NotifyCoordinator::Event::before_promote;
[[maybe_unused]] constexpr auto after_promote_ = NotifyCoordinator::Event::after_promote;
}
}
[[maybe_unused]] void call_185(NotifyCoordinator::Event a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_RequestSigterm {
using Self = RequestSigterm;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_SwitchLeader {
using Self = SwitchLeader;
[[maybe_unused]] void make() { static_cast<void>(Self{.leader = {}, .candidate = {}, .at = {}, .accept_data_loss = {}}); }
[[maybe_unused]] void read_leader(Self& self) { static_cast<void>(self.leader); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
[[maybe_unused]] void read_at(Self& self) { static_cast<void>(self.at); }
[[maybe_unused]] void read_accept_data_loss(Self& self) { static_cast<void>(self.accept_data_loss); }
}
namespace of_FailOver {
using Self = FailOver;
[[maybe_unused]] void make() { static_cast<void>(Self{.candidate = {}, .accept_asynchronous = {}, .accept_data_loss = {}, .requires_catch_up = {}}); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
[[maybe_unused]] void read_accept_asynchronous(Self& self) { static_cast<void>(self.accept_asynchronous); }
[[maybe_unused]] void read_accept_data_loss(Self& self) { static_cast<void>(self.accept_data_loss); }
[[maybe_unused]] void read_requires_catch_up(Self& self) { static_cast<void>(self.requires_catch_up); }
}
namespace of_CancelScheduledSwitchover {
using Self = CancelScheduledSwitchover;
}
namespace of_WhichMembers {
using Self = WhichMembers;
[[maybe_unused]] void make() { static_cast<void>(Self{.names = {}, .role = {}}); }
[[maybe_unused]] void read_names(Self& self) { static_cast<void>(self.names); }
[[maybe_unused]] void read_role(Self& self) { static_cast<void>(self.role); }
}
namespace of_RestartMembers {
using Self = RestartMembers;
[[maybe_unused]] void make() { static_cast<void>(Self{.which = {}, .how = {}}); }
[[maybe_unused]] void read_which(Self& self) { static_cast<void>(self.which); }
[[maybe_unused]] void read_how(Self& self) { static_cast<void>(self.how); }
}
namespace of_CancelRestarts {
using Self = CancelRestarts;
[[maybe_unused]] void make() { static_cast<void>(Self{.which = {}}); }
[[maybe_unused]] void read_which(Self& self) { static_cast<void>(self.which); }
}
namespace of_ReinitializeMembers {
using Self = ReinitializeMembers;
[[maybe_unused]] void make() { static_cast<void>(Self{.which = {}, .how = {}, .accept_data_loss = {}}); }
[[maybe_unused]] void read_which(Self& self) { static_cast<void>(self.which); }
[[maybe_unused]] void read_how(Self& self) { static_cast<void>(self.how); }
[[maybe_unused]] void read_accept_data_loss(Self& self) { static_cast<void>(self.accept_data_loss); }
}
namespace of_ReloadMembers {
using Self = ReloadMembers;
[[maybe_unused]] void make() { static_cast<void>(Self{.which = {}}); }
[[maybe_unused]] void read_which(Self& self) { static_cast<void>(self.which); }
}
namespace of_SetPause {
using Self = SetPause;
[[maybe_unused]] void make() { static_cast<void>(Self{.on = {}, .accept_data_loss = {}}); }
[[maybe_unused]] void read_on(Self& self) { static_cast<void>(self.on); }
[[maybe_unused]] void read_accept_data_loss(Self& self) { static_cast<void>(self.accept_data_loss); }
}
namespace of_ChangeConfig {
using Self = ChangeConfig;
[[maybe_unused]] void make() { static_cast<void>(Self{.patch = {}, .anyway = {}, .places = {}, .replaces = {}}); }
[[maybe_unused]] void read_patch(Self& self) { static_cast<void>(self.patch); }
[[maybe_unused]] void read_anyway(Self& self) { static_cast<void>(self.anyway); }
[[maybe_unused]] void read_places(Self& self) { static_cast<void>(self.places); }
[[maybe_unused]] void read_replaces(Self& self) { static_cast<void>(self.replaces); }
}
namespace of_StandbySource {
using Self = StandbySource;
[[maybe_unused]] void make() { static_cast<void>(Self{.host = {}, .port = {}, .restore_command = {}, .primary_slot_name = {}}); }
[[maybe_unused]] void read_host(Self& self) { static_cast<void>(self.host); }
[[maybe_unused]] void read_port(Self& self) { static_cast<void>(self.port); }
[[maybe_unused]] void read_restore_command(Self& self) { static_cast<void>(self.restore_command); }
[[maybe_unused]] void read_primary_slot_name(Self& self) { static_cast<void>(self.primary_slot_name); }
}
namespace of_DemoteCluster {
using Self = DemoteCluster;
[[maybe_unused]] void make() { static_cast<void>(Self{.source = {}}); }
[[maybe_unused]] void read_source(Self& self) { static_cast<void>(self.source); }
}
namespace of_PromoteCluster {
using Self = PromoteCluster;
}
namespace of_RemoveCluster {
using Self = RemoveCluster;
[[maybe_unused]] void make() { static_cast<void>(Self{.anyway = {}}); }
[[maybe_unused]] void read_anyway(Self& self) { static_cast<void>(self.anyway); }
}
namespace of_PlannedRequest {
using Self = PlannedRequest;
[[maybe_unused]] void make() { static_cast<void>(Self{.member = {}, .api = {}, .call = {}}); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_call(Self& self) { static_cast<void>(self.call); }
}
namespace of_OperationPlan {
using Self = OperationPlan;
[[maybe_unused]] void make() { static_cast<void>(Self{.action = {}, .scope = {}, .group = {}, .seen = {}, .requests = {}, .one_is_enough = {}, .leader_request = {}, .warnings = {}, .refusal = {}, .summary = {}, .findings = {}, .status = {}}); }
[[maybe_unused]] void read_action(Self& self) { static_cast<void>(self.action); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_seen(Self& self) { static_cast<void>(self.seen); }
[[maybe_unused]] void read_requests(Self& self) { static_cast<void>(self.requests); }
[[maybe_unused]] void read_one_is_enough(Self& self) { static_cast<void>(self.one_is_enough); }
[[maybe_unused]] void read_leader_request(Self& self) { static_cast<void>(self.leader_request); }
[[maybe_unused]] void read_warnings(Self& self) { static_cast<void>(self.warnings); }
[[maybe_unused]] void read_refusal(Self& self) { static_cast<void>(self.refusal); }
[[maybe_unused]] void read_summary(Self& self) { static_cast<void>(self.summary); }
[[maybe_unused]] void read_findings(Self& self) { static_cast<void>(self.findings); }
[[maybe_unused]] void read_status(Self& self) { static_cast<void>(self.status); }
}
namespace of_OperationResult {
using Self = OperationResult;
using Step [[maybe_unused]] = Self::Step;
[[maybe_unused]] void make() { static_cast<void>(Self{.outcome = {}, .steps = {}, .store = {}}); }
[[maybe_unused]] void read_outcome(Self& self) { static_cast<void>(self.outcome); }
[[maybe_unused]] void read_steps(Self& self) { static_cast<void>(self.steps); }
[[maybe_unused]] void read_store(Self& self) { static_cast<void>(self.store); }
namespace in_Step {
namespace of_OperationResult_Step {
using Self = OperationResult::Step;
[[maybe_unused]] void make() { static_cast<void>(Self{.member = {}, .outcome = {}, .status_before = {}}); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_outcome(Self& self) { static_cast<void>(self.outcome); }
[[maybe_unused]] void read_status_before(Self& self) { static_cast<void>(self.status_before); }
}
}
}
namespace of_ChangeReport {
using Self = ChangeReport;
[[maybe_unused]] void make() { static_cast<void>(Self{.plan = {}, .steps = {}, .outcome = {}, .is_verified = {}, .error = {}, .warnings = {}, .problem = {}, .elapsed = {}, .fingerprint = {}, .has_lost_data = {}, .status_after = {}}); }
[[maybe_unused]] void read_plan(Self& self) { static_cast<void>(self.plan); }
[[maybe_unused]] void read_steps(Self& self) { static_cast<void>(self.steps); }
[[maybe_unused]] void read_outcome(Self& self) { static_cast<void>(self.outcome); }
[[maybe_unused]] void read_is_verified(Self& self) { static_cast<void>(self.is_verified); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_warnings(Self& self) { static_cast<void>(self.warnings); }
[[maybe_unused]] void read_problem(Self& self) { static_cast<void>(self.problem); }
[[maybe_unused]] void read_elapsed(Self& self) { static_cast<void>(self.elapsed); }
[[maybe_unused]] void read_fingerprint(Self& self) { static_cast<void>(self.fingerprint); }
[[maybe_unused]] void read_has_lost_data(Self& self) { static_cast<void>(self.has_lost_data); }
[[maybe_unused]] void read_status_after(Self& self) { static_cast<void>(self.status_after); }
[[maybe_unused]] void call_186(const Self& self) { static_cast<void>(self.is_unknown()); }
[[maybe_unused]] void call_187(const Self& self) { static_cast<void>(self.succeeded()); }
}
namespace of_Change {
using Self = Change;
using Report [[maybe_unused]] = Self::Report;
[[maybe_unused]] void make() { static_cast<void>(Self{.action = {}, .cluster = {}, .restarts_any = {}, .dialog = {}, .partner = {}}); }
[[maybe_unused]] void read_action(Self& self) { static_cast<void>(self.action); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_restarts_any(Self& self) { static_cast<void>(self.restarts_any); }
[[maybe_unused]] void read_dialog(Self& self) { static_cast<void>(self.dialog); }
[[maybe_unused]] void read_partner(Self& self) { static_cast<void>(self.partner); }
}
namespace of_StepsReport {
using Self = StepsReport;
[[maybe_unused]] void make() { static_cast<void>(Self{.outcome = {}, .findings = {}, .steps = {}, .problems = {}}); }
[[maybe_unused]] void read_outcome(Self& self) { static_cast<void>(self.outcome); }
[[maybe_unused]] void read_findings(Self& self) { static_cast<void>(self.findings); }
[[maybe_unused]] void read_steps(Self& self) { static_cast<void>(self.steps); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
[[maybe_unused]] void call_188(const Self& self) { static_cast<void>(self.succeeded()); }
[[maybe_unused]] void call_189(const Self& self) { static_cast<void>(self.fingerprints()); }
}
namespace of_RollingRestartReport {
using Self = RollingRestartReport;
[[maybe_unused]] void make() { static_cast<void>(Self{.cluster = {}, .summary = {}, .members = {}, .remaining = {}, .old_leader = {}, .candidate = {}, .has_stopped = {}, .state = {}, .aliases = {}}); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_summary(Self& self) { static_cast<void>(self.summary); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_remaining(Self& self) { static_cast<void>(self.remaining); }
[[maybe_unused]] void read_old_leader(Self& self) { static_cast<void>(self.old_leader); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
[[maybe_unused]] void read_has_stopped(Self& self) { static_cast<void>(self.has_stopped); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_aliases(Self& self) { static_cast<void>(self.aliases); }
}
namespace of_RollingRestart {
using Self = RollingRestart;
using Report [[maybe_unused]] = Self::Report;
[[maybe_unused]] void make() { static_cast<void>(Self{.which = {}, .how = {}, .skips_recent = {}, .cluster = {}, .dialog = {}}); }
[[maybe_unused]] void read_which(Self& self) { static_cast<void>(self.which); }
[[maybe_unused]] void read_how(Self& self) { static_cast<void>(self.how); }
[[maybe_unused]] void read_skips_recent(Self& self) { static_cast<void>(self.skips_recent); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_dialog(Self& self) { static_cast<void>(self.dialog); }
}
namespace of_DrainedMember {
using Self = DrainedMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.cluster = {}, .member = {}, .is_leader = {}, .candidate = {}, .findings = {}, .error = {}, .was_replaced = {}, .can_be_replaced = {}, .alias = {}}); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_is_leader(Self& self) { static_cast<void>(self.is_leader); }
[[maybe_unused]] void read_candidate(Self& self) { static_cast<void>(self.candidate); }
[[maybe_unused]] void read_findings(Self& self) { static_cast<void>(self.findings); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_was_replaced(Self& self) { static_cast<void>(self.was_replaced); }
[[maybe_unused]] void read_can_be_replaced(Self& self) { static_cast<void>(self.can_be_replaced); }
[[maybe_unused]] void read_alias(Self& self) { static_cast<void>(self.alias); }
}
namespace of_DrainReport {
using Self = DrainReport;
[[maybe_unused]] void make() { static_cast<void>(Self{.members = {}, .has_paused_cluster = {}, .has_synchronous_cluster = {}}); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_has_paused_cluster(Self& self) { static_cast<void>(self.has_paused_cluster); }
[[maybe_unused]] void read_has_synchronous_cluster(Self& self) { static_cast<void>(self.has_synchronous_cluster); }
}
namespace of_Drain {
using Self = Drain;
using Report [[maybe_unused]] = Self::Report;
[[maybe_unused]] void make() { static_cast<void>(Self{.host = {}, .cluster = {}, .group = {}, .dialog = {}}); }
[[maybe_unused]] void read_host(Self& self) { static_cast<void>(self.host); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_dialog(Self& self) { static_cast<void>(self.dialog); }
}
namespace of_WaitFor {
using Self = WaitFor;
using Report [[maybe_unused]] = Self::Report;
using State [[maybe_unused]] = Self::State;
[[maybe_unused]] void make() { static_cast<void>(Self{.state = {}, .member = {}, .member_state = {}, .cluster = {}, .accepts_published = {}, .members = {}}); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_member_state(Self& self) { static_cast<void>(self.member_state); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_accepts_published(Self& self) { static_cast<void>(self.accepts_published); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
namespace in_State {
[[maybe_unused]] constexpr auto primary_ = WaitFor::State::primary;
[[maybe_unused]] constexpr auto healthy_ = WaitFor::State::healthy;
[[maybe_unused]] constexpr auto config_applied_ = WaitFor::State::config_applied;
[[maybe_unused]] constexpr auto member_state_ = WaitFor::State::member_state;
}
}
[[maybe_unused]] void call_190(WaitFor::State a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_ChooseCandidate {
using Self = ChooseCandidate;
using Report [[maybe_unused]] = Self::Report;
[[maybe_unused]] void make() { static_cast<void>(Self{.filter = {}, .cluster = {}}); }
[[maybe_unused]] void read_filter(Self& self) { static_cast<void>(self.filter); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
}
namespace of_MetricSample {
using Self = MetricSample;
using Label [[maybe_unused]] = Self::Label;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .labels = {}, .value = {}, .text = {}, .timestamp_ms = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_labels(Self& self) { static_cast<void>(self.labels); }
[[maybe_unused]] void read_value(Self& self) { static_cast<void>(self.value); }
[[maybe_unused]] void read_text(Self& self) { static_cast<void>(self.text); }
[[maybe_unused]] void read_timestamp_ms(Self& self) { static_cast<void>(self.timestamp_ms); }
[[maybe_unused]] void call_191(const Self& self, std::string_view a0) { static_cast<void>(self.label(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_MetricFamily {
using Self = MetricFamily;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .type = {}, .help = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_type(Self& self) { static_cast<void>(self.type); }
[[maybe_unused]] void read_help(Self& self) { static_cast<void>(self.help); }
}
namespace of_MemberMetrics {
using Self = MemberMetrics;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .name = {}, .version = {}, .postgres_running = {}, .postmaster_start_time = {}, .primary = {}, .standby_leader = {}, .replica = {}, .sync_standby = {}, .quorum_standby = {}, .location = {}, .received_location = {}, .replayed_location = {}, .replayed_timestamp = {}, .replay_paused = {}, .streaming = {}, .in_archive_recovery = {}, .server_version = {}, .cluster_unlocked = {}, .failsafe_mode_is_active = {}, .timeline = {}, .dcs_last_seen = {}, .pending_restart = {}, .paused = {}, .postgres_state = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_version(Self& self) { static_cast<void>(self.version); }
[[maybe_unused]] void read_postgres_running(Self& self) { static_cast<void>(self.postgres_running); }
[[maybe_unused]] void read_postmaster_start_time(Self& self) { static_cast<void>(self.postmaster_start_time); }
[[maybe_unused]] void read_primary(Self& self) { static_cast<void>(self.primary); }
[[maybe_unused]] void read_standby_leader(Self& self) { static_cast<void>(self.standby_leader); }
[[maybe_unused]] void read_replica(Self& self) { static_cast<void>(self.replica); }
[[maybe_unused]] void read_sync_standby(Self& self) { static_cast<void>(self.sync_standby); }
[[maybe_unused]] void read_quorum_standby(Self& self) { static_cast<void>(self.quorum_standby); }
[[maybe_unused]] void read_location(Self& self) { static_cast<void>(self.location); }
[[maybe_unused]] void read_received_location(Self& self) { static_cast<void>(self.received_location); }
[[maybe_unused]] void read_replayed_location(Self& self) { static_cast<void>(self.replayed_location); }
[[maybe_unused]] void read_replayed_timestamp(Self& self) { static_cast<void>(self.replayed_timestamp); }
[[maybe_unused]] void read_replay_paused(Self& self) { static_cast<void>(self.replay_paused); }
[[maybe_unused]] void read_streaming(Self& self) { static_cast<void>(self.streaming); }
[[maybe_unused]] void read_in_archive_recovery(Self& self) { static_cast<void>(self.in_archive_recovery); }
[[maybe_unused]] void read_server_version(Self& self) { static_cast<void>(self.server_version); }
[[maybe_unused]] void read_cluster_unlocked(Self& self) { static_cast<void>(self.cluster_unlocked); }
[[maybe_unused]] void read_failsafe_mode_is_active(Self& self) { static_cast<void>(self.failsafe_mode_is_active); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_dcs_last_seen(Self& self) { static_cast<void>(self.dcs_last_seen); }
[[maybe_unused]] void read_pending_restart(Self& self) { static_cast<void>(self.pending_restart); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_postgres_state(Self& self) { static_cast<void>(self.postgres_state); }
}
[[maybe_unused]] void call_192(std::int64_t a0) { static_cast<void>(postgres_state_name(static_cast<decltype(a0)&&>(a0))); }
namespace of_Metrics {
using Self = Metrics;
[[maybe_unused]] void make() { static_cast<void>(Self{.samples = {}, .families = {}}); }
[[maybe_unused]] void read_samples(Self& self) { static_cast<void>(self.samples); }
[[maybe_unused]] void read_families(Self& self) { static_cast<void>(self.families); }
[[maybe_unused]] void call_193(const Self& self, std::string_view a0, const std::vector<MetricSample::Label> & a1) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_194(const Self& self, std::string_view a0) { static_cast<void>(self.family(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_195(const Self& self) { static_cast<void>(self.member()); }
}
namespace of_GetStatus {
using Self = GetStatus;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_GetCluster {
using Self = GetCluster;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_GetHistory {
using Self = GetHistory;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_GetConfig {
using Self = GetConfig;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_GetMetrics {
using Self = GetMetrics;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_GetFailsafe {
using Self = GetFailsafe;
using Data [[maybe_unused]] = Self::Data;
}
namespace of_HealthCheck {
[[maybe_unused]] constexpr auto primary_ = HealthCheck::primary;
[[maybe_unused]] constexpr auto leader_ = HealthCheck::leader;
[[maybe_unused]] constexpr auto standby_leader_ = HealthCheck::standby_leader;
[[maybe_unused]] constexpr auto replica_ = HealthCheck::replica;
[[maybe_unused]] constexpr auto read_write_ = HealthCheck::read_write;
[[maybe_unused]] constexpr auto read_only_ = HealthCheck::read_only;
[[maybe_unused]] constexpr auto read_only_sync_ = HealthCheck::read_only_sync;
[[maybe_unused]] constexpr auto read_only_quorum_ = HealthCheck::read_only_quorum;
[[maybe_unused]] constexpr auto sync_ = HealthCheck::sync;
[[maybe_unused]] constexpr auto async_ = HealthCheck::async;
[[maybe_unused]] constexpr auto quorum_ = HealthCheck::quorum;
[[maybe_unused]] constexpr auto health_ = HealthCheck::health;
}
[[maybe_unused]] void call_196(HealthCheck a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_197(HealthCheck a0) { static_cast<void>(path_of(static_cast<decltype(a0)&&>(a0))); }
namespace of_CheckHealth {
using Self = CheckHealth;
using Method [[maybe_unused]] = Self::Method;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.check = {}, .max_lag_bytes = {}, .tags = {}, .method = {}}); }
[[maybe_unused]] void read_check(Self& self) { static_cast<void>(self.check); }
[[maybe_unused]] void read_max_lag_bytes(Self& self) { static_cast<void>(self.max_lag_bytes); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void read_method(Self& self) { static_cast<void>(self.method); }
namespace in_Method {
[[maybe_unused]] constexpr auto get_ = CheckHealth::Method::get;
[[maybe_unused]] constexpr auto head_ = CheckHealth::Method::head;
[[maybe_unused]] constexpr auto options_ = CheckHealth::Method::options;
}
namespace in_Data {
namespace of_CheckHealth_Data {
using Self = CheckHealth::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.healthy = {}, .status = {}}); }
[[maybe_unused]] void read_healthy(Self& self) { static_cast<void>(self.healthy); }
[[maybe_unused]] void read_status(Self& self) { static_cast<void>(self.status); }
}
}
}
[[maybe_unused]] void call_198(CheckHealth::Method a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_CheckLiveness {
using Self = CheckLiveness;
using Data [[maybe_unused]] = Self::Data;
namespace in_Data {
namespace of_CheckLiveness_Data {
using Self = CheckLiveness::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.healthy = {}}); }
[[maybe_unused]] void read_healthy(Self& self) { static_cast<void>(self.healthy); }
}
}
}
namespace of_CheckReadiness {
using Self = CheckReadiness;
using Mode [[maybe_unused]] = Self::Mode;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.max_lag_bytes = {}, .mode = {}}); }
[[maybe_unused]] void read_max_lag_bytes(Self& self) { static_cast<void>(self.max_lag_bytes); }
[[maybe_unused]] void read_mode(Self& self) { static_cast<void>(self.mode); }
namespace in_Mode {
[[maybe_unused]] constexpr auto apply_ = CheckReadiness::Mode::apply;
[[maybe_unused]] constexpr auto write_ = CheckReadiness::Mode::write;
}
}
[[maybe_unused]] void call_199(CheckReadiness::Mode a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_RawRequest {
using Self = RawRequest;
using Data [[maybe_unused]] = Self::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.method = {}, .target = {}, .body = {}, .headers = {}}); }
[[maybe_unused]] void read_method(Self& self) { static_cast<void>(self.method); }
[[maybe_unused]] void read_target(Self& self) { static_cast<void>(self.target); }
[[maybe_unused]] void read_body(Self& self) { static_cast<void>(self.body); }
[[maybe_unused]] void read_headers(Self& self) { static_cast<void>(self.headers); }
[[maybe_unused]] void call_200(const Self& self) { static_cast<void>(self.is_read()); }
namespace in_Data {
namespace of_RawRequest_Data {
using Self = RawRequest::Data;
[[maybe_unused]] void make() { static_cast<void>(Self{.outcome = {}}); }
[[maybe_unused]] void read_outcome(Self& self) { static_cast<void>(self.outcome); }
}
}
}
namespace of_MemberOptions {
using Self = MemberOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.user = {}, .password = {}, .authenticate_reads = {}, .tls = {}, .trace = {}, .log = {}}); }
[[maybe_unused]] void read_user(Self& self) { static_cast<void>(self.user); }
[[maybe_unused]] void read_password(Self& self) { static_cast<void>(self.password); }
[[maybe_unused]] void read_authenticate_reads(Self& self) { static_cast<void>(self.authenticate_reads); }
[[maybe_unused]] void read_tls(Self& self) { static_cast<void>(self.tls); }
[[maybe_unused]] void read_trace(Self& self) { static_cast<void>(self.trace); }
[[maybe_unused]] void read_log(Self& self) { static_cast<void>(self.log); }
}
namespace of_CallOptions {
using Self = CallOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeout = {}, .attempts = {}}); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_attempts(Self& self) { static_cast<void>(self.attempts); }
}
namespace of_Member {
using Self = Member;
[[maybe_unused]] void call_201(std::string_view a0, MemberOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_202(Origin a0, MemberOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_203(Runtime & a0, Origin a1, MemberOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_204(Member && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_205(const Self& self) { static_cast<void>(self.origin()); }
[[maybe_unused]] void call_206(const Self& self) { static_cast<void>(self.version()); }
}
namespace of_MaintenanceOptions {
using Self = MaintenanceOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.member = {}, .known = {}, .checks_server_files = {}, .postgres_user = {}, .postgres_password = {}, .load_known = {}, .on_status = {}, .known_partners = {}, .on_partner = {}, .save_known = {}}); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_known(Self& self) { static_cast<void>(self.known); }
[[maybe_unused]] void read_checks_server_files(Self& self) { static_cast<void>(self.checks_server_files); }
[[maybe_unused]] void read_postgres_user(Self& self) { static_cast<void>(self.postgres_user); }
[[maybe_unused]] void read_postgres_password(Self& self) { static_cast<void>(self.postgres_password); }
[[maybe_unused]] void read_load_known(Self& self) { static_cast<void>(self.load_known); }
[[maybe_unused]] void read_on_status(Self& self) { static_cast<void>(self.on_status); }
[[maybe_unused]] void read_known_partners(Self& self) { static_cast<void>(self.known_partners); }
[[maybe_unused]] void read_on_partner(Self& self) { static_cast<void>(self.on_partner); }
[[maybe_unused]] void read_save_known(Self& self) { static_cast<void>(self.save_known); }
}
namespace of_Progress {
using Self = Progress;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .message = {}, .elapsed = {}, .cluster = {}, .member = {}, .step = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_message(Self& self) { static_cast<void>(self.message); }
[[maybe_unused]] void read_elapsed(Self& self) { static_cast<void>(self.elapsed); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_step(Self& self) { static_cast<void>(self.step); }
namespace in_Kind {
[[maybe_unused]] constexpr auto state_ = Progress::Kind::state;
[[maybe_unused]] constexpr auto skipped_ = Progress::Kind::skipped;
[[maybe_unused]] constexpr auto step_ = Progress::Kind::step;
[[maybe_unused]] constexpr auto refused_ = Progress::Kind::refused;
}
}
[[maybe_unused]] void call_207(Progress::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_RunOptions {
using Self = RunOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeout = {}, .dry_run = {}, .waits = {}, .announce = {}, .anyway = {}, .approved_plans = {}, .stop = {}, .on_progress = {}}); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_dry_run(Self& self) { static_cast<void>(self.dry_run); }
[[maybe_unused]] void read_waits(Self& self) { static_cast<void>(self.waits); }
[[maybe_unused]] void read_announce(Self& self) { static_cast<void>(self.announce); }
[[maybe_unused]] void read_anyway(Self& self) { static_cast<void>(self.anyway); }
[[maybe_unused]] void read_approved_plans(Self& self) { static_cast<void>(self.approved_plans); }
[[maybe_unused]] void read_stop(Self& self) { static_cast<void>(self.stop); }
[[maybe_unused]] void read_on_progress(Self& self) { static_cast<void>(self.on_progress); }
}
namespace of_Maintenance {
using Self = Maintenance;
[[maybe_unused]] void call_208(std::string_view a0, MaintenanceOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_209(Seeds a0, MaintenanceOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_210(Runtime & a0, Seeds a1, MaintenanceOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_211(Monitor & a0, MaintenanceOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_212(Maintenance && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_213(Self& self, std::string_view a0, std::string_view a1) { static_cast<void>(self.forget(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.forget(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
}
namespace of_GroupOptions {
using Self = GroupOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeout = {}, .hedge_after = {}}); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_hedge_after(Self& self) { static_cast<void>(self.hedge_after); }
}
namespace of_MemberGroup {
using Self = MemberGroup;
[[maybe_unused]] void call_214(std::vector<Origin> a0, MemberOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_215(Runtime & a0, std::vector<Origin> a1, MemberOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_216(MemberGroup && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_ReplicaProgress {
[[maybe_unused]] constexpr auto unknown_ = ReplicaProgress::unknown;
[[maybe_unused]] constexpr auto follows_ = ReplicaProgress::follows;
[[maybe_unused]] constexpr auto behind_ = ReplicaProgress::behind;
[[maybe_unused]] constexpr auto stands_still_ = ReplicaProgress::stands_still;
[[maybe_unused]] constexpr auto diverged_ = ReplicaProgress::diverged;
}
[[maybe_unused]] void call_217(ReplicaProgress a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_TopologyMember {
using Self = TopologyMember;
[[maybe_unused]] void make() { static_cast<void>(Self{.name = {}, .role = {}, .state = {}, .postgres = {}, .api = {}, .holds_lock = {}, .writable = {}, .timeline = {}, .lag = {}, .tags = {}, .round_trip = {}, .unreachable = {}, .generation = {}, .pooler = {}, .draining = {}, .patroni_name = {}, .alias = {}, .progress = {}}); }
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_role(Self& self) { static_cast<void>(self.role); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_api(Self& self) { static_cast<void>(self.api); }
[[maybe_unused]] void read_holds_lock(Self& self) { static_cast<void>(self.holds_lock); }
[[maybe_unused]] void read_writable(Self& self) { static_cast<void>(self.writable); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_lag(Self& self) { static_cast<void>(self.lag); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void read_round_trip(Self& self) { static_cast<void>(self.round_trip); }
[[maybe_unused]] void read_unreachable(Self& self) { static_cast<void>(self.unreachable); }
[[maybe_unused]] void read_generation(Self& self) { static_cast<void>(self.generation); }
[[maybe_unused]] void read_pooler(Self& self) { static_cast<void>(self.pooler); }
[[maybe_unused]] void read_draining(Self& self) { static_cast<void>(self.draining); }
[[maybe_unused]] void read_patroni_name(Self& self) { static_cast<void>(self.patroni_name); }
[[maybe_unused]] void read_alias(Self& self) { static_cast<void>(self.alias); }
[[maybe_unused]] void read_progress(Self& self) { static_cast<void>(self.progress); }
}
namespace of_Topology {
using Self = Topology;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .version = {}, .scope = {}, .group = {}, .standby_cluster = {}, .paused = {}, .failsafe = {}, .store_lost = {}, .split = {}, .writable = {}, .why_not_writable = {}, .scheduled_switchover = {}, .members = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_version(Self& self) { static_cast<void>(self.version); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_standby_cluster(Self& self) { static_cast<void>(self.standby_cluster); }
[[maybe_unused]] void read_paused(Self& self) { static_cast<void>(self.paused); }
[[maybe_unused]] void read_failsafe(Self& self) { static_cast<void>(self.failsafe); }
[[maybe_unused]] void read_store_lost(Self& self) { static_cast<void>(self.store_lost); }
[[maybe_unused]] void read_split(Self& self) { static_cast<void>(self.split); }
[[maybe_unused]] void read_writable(Self& self) { static_cast<void>(self.writable); }
[[maybe_unused]] void read_why_not_writable(Self& self) { static_cast<void>(self.why_not_writable); }
[[maybe_unused]] void read_scheduled_switchover(Self& self) { static_cast<void>(self.scheduled_switchover); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
namespace in_Kind {
[[maybe_unused]] constexpr auto unknown_ = Topology::Kind::unknown;
[[maybe_unused]] constexpr auto no_leader_ = Topology::Kind::no_leader;
[[maybe_unused]] constexpr auto with_leader_ = Topology::Kind::with_leader;
[[maybe_unused]] constexpr auto with_standby_leader_ = Topology::Kind::with_standby_leader;
}
[[maybe_unused]] void call_218(const Self& self, std::string_view a0) { static_cast<void>(self.find(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_219(const Self& self) { static_cast<void>(self.lock_holder()); }
}
[[maybe_unused]] void call_220(Topology::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_TopologyEvent {
using Self = TopologyEvent;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .before = {}, .now = {}, .member = {}, .why = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_before(Self& self) { static_cast<void>(self.before); }
[[maybe_unused]] void read_now(Self& self) { static_cast<void>(self.now); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_why(Self& self) { static_cast<void>(self.why); }
namespace in_Kind {
[[maybe_unused]] constexpr auto current_ = TopologyEvent::Kind::current;
[[maybe_unused]] constexpr auto lock_moved_ = TopologyEvent::Kind::lock_moved;
[[maybe_unused]] constexpr auto lock_lost_ = TopologyEvent::Kind::lock_lost;
[[maybe_unused]] constexpr auto split_ = TopologyEvent::Kind::split;
[[maybe_unused]] constexpr auto cut_ = TopologyEvent::Kind::cut;
[[maybe_unused]] constexpr auto not_writable_ = TopologyEvent::Kind::not_writable;
[[maybe_unused]] constexpr auto writable_ = TopologyEvent::Kind::writable;
[[maybe_unused]] constexpr auto member_joined_ = TopologyEvent::Kind::member_joined;
[[maybe_unused]] constexpr auto member_left_ = TopologyEvent::Kind::member_left;
[[maybe_unused]] constexpr auto role_ = TopologyEvent::Kind::role;
[[maybe_unused]] constexpr auto state_ = TopologyEvent::Kind::state;
[[maybe_unused]] constexpr auto tags_ = TopologyEvent::Kind::tags;
[[maybe_unused]] constexpr auto timeline_ = TopologyEvent::Kind::timeline;
[[maybe_unused]] constexpr auto paused_ = TopologyEvent::Kind::paused;
[[maybe_unused]] constexpr auto resumed_ = TopologyEvent::Kind::resumed;
[[maybe_unused]] constexpr auto failsafe_ = TopologyEvent::Kind::failsafe;
[[maybe_unused]] constexpr auto switchover_scheduled_ = TopologyEvent::Kind::switchover_scheduled;
[[maybe_unused]] constexpr auto store_lost_ = TopologyEvent::Kind::store_lost;
[[maybe_unused]] constexpr auto store_back_ = TopologyEvent::Kind::store_back;
[[maybe_unused]] constexpr auto ended_ = TopologyEvent::Kind::ended;
[[maybe_unused]] constexpr auto draining_ = TopologyEvent::Kind::draining;
[[maybe_unused]] constexpr auto forgotten_ = TopologyEvent::Kind::forgotten;
}
}
[[maybe_unused]] void call_221(TopologyEvent::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_Selector {
using Self = Selector;
using Target [[maybe_unused]] = Self::Target;
[[maybe_unused]] void make() { static_cast<void>(Self{.target = {}, .max_lag_bytes = {}, .tags = {}, .names = {}, .or_primary = {}, .scope = {}, .group = {}}); }
[[maybe_unused]] void read_target(Self& self) { static_cast<void>(self.target); }
[[maybe_unused]] void read_max_lag_bytes(Self& self) { static_cast<void>(self.max_lag_bytes); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void read_names(Self& self) { static_cast<void>(self.names); }
[[maybe_unused]] void read_or_primary(Self& self) { static_cast<void>(self.or_primary); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
namespace in_Target {
[[maybe_unused]] constexpr auto primary_ = Selector::Target::primary;
[[maybe_unused]] constexpr auto replica_ = Selector::Target::replica;
[[maybe_unused]] constexpr auto sync_ = Selector::Target::sync;
[[maybe_unused]] constexpr auto async_ = Selector::Target::async;
[[maybe_unused]] constexpr auto standby_leader_ = Selector::Target::standby_leader;
[[maybe_unused]] constexpr auto any_ = Selector::Target::any;
}
}
[[maybe_unused]] void call_222(Selector::Target a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_Selection {
using Self = Selection;
[[maybe_unused]] void make() { static_cast<void>(Self{.member = {}, .postgres = {}, .topology = {}}); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_postgres(Self& self) { static_cast<void>(self.postgres); }
[[maybe_unused]] void read_topology(Self& self) { static_cast<void>(self.topology); }
}
namespace of_MonitorOptions {
using Self = MonitorOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.member_tls = {}, .known = {}, .lock_grace = {}, .early_hold = {}, .trace = {}, .planned_hold = {}, .hold_limit = {}, .log = {}}); }
[[maybe_unused]] void read_member_tls(Self& self) { static_cast<void>(self.member_tls); }
[[maybe_unused]] void read_known(Self& self) { static_cast<void>(self.known); }
[[maybe_unused]] void read_lock_grace(Self& self) { static_cast<void>(self.lock_grace); }
[[maybe_unused]] void read_early_hold(Self& self) { static_cast<void>(self.early_hold); }
[[maybe_unused]] void read_trace(Self& self) { static_cast<void>(self.trace); }
[[maybe_unused]] void read_planned_hold(Self& self) { static_cast<void>(self.planned_hold); }
[[maybe_unused]] void read_hold_limit(Self& self) { static_cast<void>(self.hold_limit); }
[[maybe_unused]] void read_log(Self& self) { static_cast<void>(self.log); }
}
namespace of_Monitor {
using Self = Monitor;
using Impl [[maybe_unused]] = Self::Impl;
[[maybe_unused]] void call_223(std::string_view a0, MonitorOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_224(Seeds a0, MonitorOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_225(Runtime & a0, Seeds a1, MonitorOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_226(const Self& self, std::string_view a0, std::optional<int> a1) { static_cast<void>(self.topology()); static_cast<void>(self.topology(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.topology(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_227(const Self& self) { static_cast<void>(self.known()); }
[[maybe_unused]] void call_228(Self& self, Discovery a0) { static_cast<void>(self.remember(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_229(Self& self, std::string_view a0, std::chrono::milliseconds a1) { static_cast<void>(self.status()); static_cast<void>(self.status(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.status(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_230(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.discover()); static_cast<void>(self.discover(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_231(Self& self, std::string_view a0, std::chrono::milliseconds a1, Callback<void (Result<StatusReport>)> a2) { static_cast<void>(self.start_status(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_232(Self& self, std::chrono::milliseconds a0, Callback<void (Result<Discovery>)> a1) { static_cast<void>(self.start_discover(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_233(Self& self, std::string_view a0, std::string_view a1) { static_cast<void>(self.forget_member(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.forget_member(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_234(Self& self, std::string_view a0) { static_cast<void>(self.forget(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_235(Self& self, Selector a0, std::chrono::milliseconds a1) { static_cast<void>(self.select()); static_cast<void>(self.select(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.select(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_236(Self& self, std::stop_token a0, Selector a1, std::chrono::milliseconds a2) { static_cast<void>(self.select_until(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.select_until(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.select_until(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_237(Self& self, Selector a0, std::chrono::milliseconds a1, Callback<void (Result<Selection>)> a2) { static_cast<void>(self.start_select(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_238(Self& self, Callback<void (const TopologyEvent &)> a0) { static_cast<void>(self.start_events(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_239(Self& self) { static_cast<void>(self.close()); }
namespace in_Impl {
}
[[maybe_unused]] void call_240(Self& self) { static_cast<void>(self.impl()); }
}
namespace of_OperationsOptions {
using Self = OperationsOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.member = {}, .store_timeout = {}, .member_timeout = {}, .connect_timeout = {}, .more_attempts = {}, .follow_redirects = {}, .user_agent = {}}); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_store_timeout(Self& self) { static_cast<void>(self.store_timeout); }
[[maybe_unused]] void read_member_timeout(Self& self) { static_cast<void>(self.member_timeout); }
[[maybe_unused]] void read_connect_timeout(Self& self) { static_cast<void>(self.connect_timeout); }
[[maybe_unused]] void read_more_attempts(Self& self) { static_cast<void>(self.more_attempts); }
[[maybe_unused]] void read_follow_redirects(Self& self) { static_cast<void>(self.follow_redirects); }
[[maybe_unused]] void read_user_agent(Self& self) { static_cast<void>(self.user_agent); }
}
namespace of_Operations {
using Self = Operations;
[[maybe_unused]] void call_241(Seeds a0, OperationsOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_242(Runtime & a0, Seeds a1, OperationsOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_243(Operations && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_244(Self& self, std::string_view a0, Action a1, std::optional<int> a2) { static_cast<void>(self.prepare(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.prepare(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_245(const Cluster & a0, Action a1) { static_cast<void>(Self::plan(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_246(Self& self, const OperationPlan & a0) { static_cast<void>(self.execute(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_247(Self& self, const OperationPlan & a0, const OperationResult & a1, std::chrono::milliseconds a2) { static_cast<void>(self.verify(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_248(Self& self, LeaderRequest a0, std::chrono::milliseconds a1) { static_cast<void>(self.change_leader(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.change_leader(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_249(Self& self, const Origin & a0, const RawRequest & a1, std::chrono::milliseconds a2) { static_cast<void>(self.ask(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.ask(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_250(Self& self, std::string_view a0, Action a1, std::optional<int> a2, Callback<void (Result<OperationPlan>)> a3) { static_cast<void>(self.start_prepare(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_251(Self& self, const OperationPlan & a0, Callback<void (Result<OperationResult>)> a1) { static_cast<void>(self.start_execute(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_252(Self& self, const OperationPlan & a0, const OperationResult & a1, std::chrono::milliseconds a2, Callback<void (Result<Outcome>)> a3) { static_cast<void>(self.start_verify(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_253(Self& self, const OperationPlan & a0, Callback<void (std::shared_ptr<const Cluster>)> a1) { static_cast<void>(self.start_watch(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_254(Self& self, LeaderRequest a0, Callback<void (Result<LeaderResult>)> a1) { static_cast<void>(self.start_change_leader(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_255(Self& self, const Origin & a0, const RawRequest & a1, Callback<void (Result<Reply<RawRequest::Data>>)> a2) { static_cast<void>(self.start_ask(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
}
namespace of_PatroniFile {
using Self = PatroniFile;
[[maybe_unused]] void make() { static_cast<void>(Self{.seeds = {}, .members = {}, .sql = {}, .known = {}}); }
[[maybe_unused]] void read_seeds(Self& self) { static_cast<void>(self.seeds); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_sql(Self& self) { static_cast<void>(self.sql); }
[[maybe_unused]] void read_known(Self& self) { static_cast<void>(self.known); }
[[maybe_unused]] void call_256(std::string_view a0) { static_cast<void>(Self::read()); static_cast<void>(Self::read(static_cast<decltype(a0)&&>(a0))); }
}
namespace of_PoolSessionState {
[[maybe_unused]] constexpr auto idle_ = PoolSessionState::idle;
[[maybe_unused]] constexpr auto busy_ = PoolSessionState::busy;
[[maybe_unused]] constexpr auto closed_ = PoolSessionState::closed;
}
namespace of_PoolOptions {
using Self = PoolOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.selector = {}, .max_connections = {}, .timeout = {}, .max_attempts = {}, .max_age = {}, .max_idle_time = {}}); }
[[maybe_unused]] void read_selector(Self& self) { static_cast<void>(self.selector); }
[[maybe_unused]] void read_max_connections(Self& self) { static_cast<void>(self.max_connections); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_max_attempts(Self& self) { static_cast<void>(self.max_attempts); }
[[maybe_unused]] void read_max_age(Self& self) { static_cast<void>(self.max_age); }
[[maybe_unused]] void read_max_idle_time(Self& self) { static_cast<void>(self.max_idle_time); }
}
namespace of_PoolCallOptions {
using Self = PoolCallOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.timeout = {}, .stop = {}, .after = {}}); }
[[maybe_unused]] void read_timeout(Self& self) { static_cast<void>(self.timeout); }
[[maybe_unused]] void read_stop(Self& self) { static_cast<void>(self.stop); }
[[maybe_unused]] void read_after(Self& self) { static_cast<void>(self.after); }
}
namespace of_PoolStatistics {
using Self = PoolStatistics;
using Closed [[maybe_unused]] = Self::Closed;
[[maybe_unused]] void make() { static_cast<void>(Self{.in_use = {}, .idle = {}, .waiting = {}, .time_waited = {}, .closed = {}}); }
[[maybe_unused]] void read_in_use(Self& self) { static_cast<void>(self.in_use); }
[[maybe_unused]] void read_idle(Self& self) { static_cast<void>(self.idle); }
[[maybe_unused]] void read_waiting(Self& self) { static_cast<void>(self.waiting); }
[[maybe_unused]] void read_time_waited(Self& self) { static_cast<void>(self.time_waited); }
[[maybe_unused]] void read_closed(Self& self) { static_cast<void>(self.closed); }
namespace in_Closed {
namespace of_PoolStatistics_Closed {
using Self = PoolStatistics::Closed;
[[maybe_unused]] void make() { static_cast<void>(Self{.stale = {}, .broken = {}, .unclean = {}, .interrupted = {}, .max_age = {}, .max_idle_time = {}, .pool_closed = {}}); }
[[maybe_unused]] void read_stale(Self& self) { static_cast<void>(self.stale); }
[[maybe_unused]] void read_broken(Self& self) { static_cast<void>(self.broken); }
[[maybe_unused]] void read_unclean(Self& self) { static_cast<void>(self.unclean); }
[[maybe_unused]] void read_interrupted(Self& self) { static_cast<void>(self.interrupted); }
[[maybe_unused]] void read_max_age(Self& self) { static_cast<void>(self.max_age); }
[[maybe_unused]] void read_max_idle_time(Self& self) { static_cast<void>(self.max_idle_time); }
[[maybe_unused]] void read_pool_closed(Self& self) { static_cast<void>(self.pool_closed); }
}
}
}
[[maybe_unused]] void call_257(const PoolStatistics & a0) { static_cast<void>(to_line(static_cast<decltype(a0)&&>(a0))); }
namespace of_PoolCore {
using Self = PoolCore;
using Slot [[maybe_unused]] = Self::Slot;
using Time [[maybe_unused]] = Self::Time;
using Connect [[maybe_unused]] = Self::Connect;
using ReadSqlstate [[maybe_unused]] = Self::ReadSqlstate;
using Attempt [[maybe_unused]] = Self::Attempt;
using SessionFunctions [[maybe_unused]] = Self::SessionFunctions;
namespace in_Slot {
namespace of_PoolCore_Slot {
using Self = PoolCore::Slot;
[[maybe_unused]] void make() { static_cast<void>(Self{.connection = {}, .socket = {}, .endpoint = {}}); }
[[maybe_unused]] void read_connection(Self& self) { static_cast<void>(self.connection); }
[[maybe_unused]] void read_socket(Self& self) { static_cast<void>(self.socket); }
[[maybe_unused]] void read_endpoint(Self& self) { static_cast<void>(self.endpoint); }
}
}
namespace in_SessionFunctions {
namespace of_PoolCore_SessionFunctions {
using Self = PoolCore::SessionFunctions;
[[maybe_unused]] void make() { static_cast<void>(Self{.socket = {}, .begin_and_roll_back = {}, .state = {}, .query_value = {}}); }
[[maybe_unused]] void read_socket(Self& self) { static_cast<void>(self.socket); }
[[maybe_unused]] void read_begin_and_roll_back(Self& self) { static_cast<void>(self.begin_and_roll_back); }
[[maybe_unused]] void read_state(Self& self) { static_cast<void>(self.state); }
[[maybe_unused]] void read_query_value(Self& self) { static_cast<void>(self.query_value); }
}
}
[[maybe_unused]] void call_258(Monitor & a0, PoolOptions a1, Connect a2, ReadSqlstate a3) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_259(Monitor & a0, PoolOptions a1, Connect a2, ReadSqlstate a3, SessionFunctions a4) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3), static_cast<decltype(a4)&&>(a4))); }
[[maybe_unused]] void call_260(Self& self, const PoolCallOptions & a0) { static_cast<void>(self.acquire()); static_cast<void>(self.acquire(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_261(Self& self, const Slot & a0, std::string_view a1) { static_cast<void>(self.report_error(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_262(Self& self, const Slot & a0, bool a1) { static_cast<void>(self.release(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_263(Self& self, const Attempt & a0, const PoolCallOptions & a1, CommitPosition * a2) { static_cast<void>(self.run_transaction(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.run_transaction(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.run_transaction(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_264(Self& self, const Attempt & a0, const PoolCallOptions & a1, CommitPosition * a2, std::optional<Time> a3) { static_cast<void>(self.run_transaction(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_265(Self& self, const Slot & a0, CommitPosition * a1) { static_cast<void>(self.prepare_commit(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_266(const Self& self) { static_cast<void>(self.statistics()); }
[[maybe_unused]] void call_267(Self& self) { static_cast<void>(self.close()); }
[[maybe_unused]] void call_268(const Self& self) { static_cast<void>(self.options()); }
[[maybe_unused]] void call_269(Self& self) { static_cast<void>(self.begin_queued_wait()); }
[[maybe_unused]] void call_270(Self& self, Time a0) { static_cast<void>(self.end_queued_wait(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_271(const Self& self) { static_cast<void>(self.queue_timeout()); }
}
namespace of_PoolClear {
using Self = PoolClear;
[[maybe_unused]] void make() { static_cast<void>(Self{.endpoint = {}, .generation = {}, .cut_in_use = {}, .reason = {}}); }
[[maybe_unused]] void read_endpoint(Self& self) { static_cast<void>(self.endpoint); }
[[maybe_unused]] void read_generation(Self& self) { static_cast<void>(self.generation); }
[[maybe_unused]] void read_cut_in_use(Self& self) { static_cast<void>(self.cut_in_use); }
[[maybe_unused]] void read_reason(Self& self) { static_cast<void>(self.reason); }
}
namespace of_PoolGuardOptions {
using Self = PoolGuardOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.generation_per_connection = {}}); }
[[maybe_unused]] void read_generation_per_connection(Self& self) { static_cast<void>(self.generation_per_connection); }
}
namespace of_PoolGuard {
using Self = PoolGuard;
[[maybe_unused]] void call_272(Monitor & a0, Selector a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_273(Monitor & a0, Selector a1, PoolGuardOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_274(const Self& self, const HostPort & a0) { static_cast<void>(self.generation(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_275(const Self& self, const HostPort & a0, std::uint64_t a1) { static_cast<void>(self.is_current(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_276(Self& self, Callback<void (const PoolClear &)> a0) { static_cast<void>(self.on_clear(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_277(Self& self, const HostPort & a0, std::uint64_t a1, std::string_view a2) { static_cast<void>(self.report_error(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
}
namespace of_PoolWorkers {
using Self = PoolWorkers;
using Job [[maybe_unused]] = Self::Job;
using Ticket [[maybe_unused]] = Self::Ticket;
namespace in_Job {
namespace of_PoolWorkers_Job {
using Self = PoolWorkers::Job;
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void call_278(Self& self, const PoolCallOptions & a0, PoolCore::Time a1) { static_cast<void>(self.run(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_279(Self& self, std::unique_ptr<Job> a0) { static_cast<void>(self.complete(static_cast<decltype(a0)&&>(a0))); }
}
}
[[maybe_unused]] void call_280(PoolCore & a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_281(Self& self) { static_cast<void>(self.next_ticket()); }
[[maybe_unused]] void call_282(Self& self, Ticket a0, const PoolCallOptions & a1, std::unique_ptr<Job> a2) { static_cast<void>(self.start(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_283(Self& self, Ticket a0) { static_cast<void>(self.cancel(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_284(Self& self) { static_cast<void>(self.close()); }
[[maybe_unused]] void call_285(Self& self) { static_cast<void>(self.stop()); }
}
namespace of_Incident {
using Self = Incident;
using Step [[maybe_unused]] = Self::Step;
[[maybe_unused]] void make() { static_cast<void>(Self{.began = {}, .cause = {}, .other_causes = {}, .old_leader = {}, .new_leader = {}, .writes_down = {}, .is_estimate = {}, .has_ended = {}, .two_primaries = {}, .wal_discarded = {}, .explanation = {}, .data = {}, .prevention = {}, .timeline = {}, .summary = {}, .has_leader_changed = {}, .missing = {}}); }
[[maybe_unused]] void read_began(Self& self) { static_cast<void>(self.began); }
[[maybe_unused]] void read_cause(Self& self) { static_cast<void>(self.cause); }
[[maybe_unused]] void read_other_causes(Self& self) { static_cast<void>(self.other_causes); }
[[maybe_unused]] void read_old_leader(Self& self) { static_cast<void>(self.old_leader); }
[[maybe_unused]] void read_new_leader(Self& self) { static_cast<void>(self.new_leader); }
[[maybe_unused]] void read_writes_down(Self& self) { static_cast<void>(self.writes_down); }
[[maybe_unused]] void read_is_estimate(Self& self) { static_cast<void>(self.is_estimate); }
[[maybe_unused]] void read_has_ended(Self& self) { static_cast<void>(self.has_ended); }
[[maybe_unused]] void read_two_primaries(Self& self) { static_cast<void>(self.two_primaries); }
[[maybe_unused]] void read_wal_discarded(Self& self) { static_cast<void>(self.wal_discarded); }
[[maybe_unused]] void read_explanation(Self& self) { static_cast<void>(self.explanation); }
[[maybe_unused]] void read_data(Self& self) { static_cast<void>(self.data); }
[[maybe_unused]] void read_prevention(Self& self) { static_cast<void>(self.prevention); }
[[maybe_unused]] void read_timeline(Self& self) { static_cast<void>(self.timeline); }
[[maybe_unused]] void read_summary(Self& self) { static_cast<void>(self.summary); }
[[maybe_unused]] void read_has_leader_changed(Self& self) { static_cast<void>(self.has_leader_changed); }
[[maybe_unused]] void read_missing(Self& self) { static_cast<void>(self.missing); }
namespace in_Step {
namespace of_Incident_Step {
using Self = Incident::Step;
[[maybe_unused]] void make() { static_cast<void>(Self{.time = {}, .member = {}, .text = {}, .file = {}, .line = {}}); }
[[maybe_unused]] void read_time(Self& self) { static_cast<void>(self.time); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_text(Self& self) { static_cast<void>(self.text); }
[[maybe_unused]] void read_file(Self& self) { static_cast<void>(self.file); }
[[maybe_unused]] void read_line(Self& self) { static_cast<void>(self.line); }
}
}
}
namespace of_LogCoverage {
using Self = LogCoverage;
[[maybe_unused]] void make() { static_cast<void>(Self{.member = {}, .program = {}, .level = {}, .period = {}, .lines_not_understood = {}}); }
[[maybe_unused]] void read_member(Self& self) { static_cast<void>(self.member); }
[[maybe_unused]] void read_program(Self& self) { static_cast<void>(self.program); }
[[maybe_unused]] void read_level(Self& self) { static_cast<void>(self.level); }
[[maybe_unused]] void read_period(Self& self) { static_cast<void>(self.period); }
[[maybe_unused]] void read_lines_not_understood(Self& self) { static_cast<void>(self.lines_not_understood); }
}
namespace of_PostmortemReport {
using Self = PostmortemReport;
[[maybe_unused]] void make() { static_cast<void>(Self{.incidents = {}, .members = {}, .covered = {}, .is_utc = {}, .notes = {}, .unread = {}, .logs = {}, .missing = {}}); }
[[maybe_unused]] void read_incidents(Self& self) { static_cast<void>(self.incidents); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_covered(Self& self) { static_cast<void>(self.covered); }
[[maybe_unused]] void read_is_utc(Self& self) { static_cast<void>(self.is_utc); }
[[maybe_unused]] void read_notes(Self& self) { static_cast<void>(self.notes); }
[[maybe_unused]] void read_unread(Self& self) { static_cast<void>(self.unread); }
[[maybe_unused]] void read_logs(Self& self) { static_cast<void>(self.logs); }
[[maybe_unused]] void read_missing(Self& self) { static_cast<void>(self.missing); }
}
namespace of_PostmortemOptions {
using Self = PostmortemOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.logs = {}, .seeds = {}, .access = {}, .since = {}, .until = {}}); }
[[maybe_unused]] void read_logs(Self& self) { static_cast<void>(self.logs); }
[[maybe_unused]] void read_seeds(Self& self) { static_cast<void>(self.seeds); }
[[maybe_unused]] void read_access(Self& self) { static_cast<void>(self.access); }
[[maybe_unused]] void read_since(Self& self) { static_cast<void>(self.since); }
[[maybe_unused]] void read_until(Self& self) { static_cast<void>(self.until); }
}
[[maybe_unused]] void call_286(const PostmortemOptions & a0) { static_cast<void>(run_postmortem(static_cast<decltype(a0)&&>(a0))); }
namespace of_SimulatedStore {
[[maybe_unused]] constexpr auto etcd2_ = SimulatedStore::etcd2;
[[maybe_unused]] constexpr auto etcd3_ = SimulatedStore::etcd3;
}
namespace of_SimulatedSync {
[[maybe_unused]] constexpr auto off_ = SimulatedSync::off;
[[maybe_unused]] constexpr auto sync_ = SimulatedSync::sync;
[[maybe_unused]] constexpr auto quorum_ = SimulatedSync::quorum;
}
namespace of_SimulatedMember {
using Self = SimulatedMember;
[[maybe_unused]] void read_name(Self& self) { static_cast<void>(self.name); }
[[maybe_unused]] void read_tags(Self& self) { static_cast<void>(self.tags); }
[[maybe_unused]] void call_287(const char * a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_288(std::string a0, Value a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
}
namespace of_SimulatedTimings {
using Self = SimulatedTimings;
[[maybe_unused]] void make() { static_cast<void>(Self{.stop = {}, .start = {}, .promotion = {}, .connect = {}, .copy = {}}); }
[[maybe_unused]] void read_stop(Self& self) { static_cast<void>(self.stop); }
[[maybe_unused]] void read_start(Self& self) { static_cast<void>(self.start); }
[[maybe_unused]] void read_promotion(Self& self) { static_cast<void>(self.promotion); }
[[maybe_unused]] void read_connect(Self& self) { static_cast<void>(self.connect); }
[[maybe_unused]] void read_copy(Self& self) { static_cast<void>(self.copy); }
}
namespace of_SimulatedCluster {
using Self = SimulatedCluster;
[[maybe_unused]] void make() { static_cast<void>(Self{.scope = {}, .patroni_version = {}, .members = {}, .store = {}, .standby_of = {}, .name_space = {}, .ttl = {}, .loop_wait = {}, .retry_timeout = {}, .automatic_failover = {}, .rest_user = {}, .rest_password = {}, .timings = {}, .system_identifier = {}}); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_patroni_version(Self& self) { static_cast<void>(self.patroni_version); }
[[maybe_unused]] void read_members(Self& self) { static_cast<void>(self.members); }
[[maybe_unused]] void read_store(Self& self) { static_cast<void>(self.store); }
[[maybe_unused]] void read_standby_of(Self& self) { static_cast<void>(self.standby_of); }
[[maybe_unused]] void read_name_space(Self& self) { static_cast<void>(self.name_space); }
[[maybe_unused]] void read_ttl(Self& self) { static_cast<void>(self.ttl); }
[[maybe_unused]] void read_loop_wait(Self& self) { static_cast<void>(self.loop_wait); }
[[maybe_unused]] void read_retry_timeout(Self& self) { static_cast<void>(self.retry_timeout); }
[[maybe_unused]] void read_automatic_failover(Self& self) { static_cast<void>(self.automatic_failover); }
[[maybe_unused]] void read_rest_user(Self& self) { static_cast<void>(self.rest_user); }
[[maybe_unused]] void read_rest_password(Self& self) { static_cast<void>(self.rest_password); }
[[maybe_unused]] void read_timings(Self& self) { static_cast<void>(self.timings); }
[[maybe_unused]] void read_system_identifier(Self& self) { static_cast<void>(self.system_identifier); }
}
namespace of_SimulatedTime {
[[maybe_unused]] constexpr auto manual_ = SimulatedTime::manual;
[[maybe_unused]] constexpr auto real_ = SimulatedTime::real;
}
namespace of_SimulatedTraffic {
using Self = SimulatedTraffic;
[[maybe_unused]] void make() { static_cast<void>(Self{.connections = {}, .open = {}, .open_at_most = {}, .requests = {}, .unused = {}}); }
[[maybe_unused]] void read_connections(Self& self) { static_cast<void>(self.connections); }
[[maybe_unused]] void read_open(Self& self) { static_cast<void>(self.open); }
[[maybe_unused]] void read_open_at_most(Self& self) { static_cast<void>(self.open_at_most); }
[[maybe_unused]] void read_requests(Self& self) { static_cast<void>(self.requests); }
[[maybe_unused]] void read_unused(Self& self) { static_cast<void>(self.unused); }
}
namespace of_Fault {
using Self = Fault;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .bytes = {}, .interval = {}, .path = {}, .times = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_bytes(Self& self) { static_cast<void>(self.bytes); }
[[maybe_unused]] void read_interval(Self& self) { static_cast<void>(self.interval); }
[[maybe_unused]] void read_path(Self& self) { static_cast<void>(self.path); }
[[maybe_unused]] void read_times(Self& self) { static_cast<void>(self.times); }
namespace in_Kind {
[[maybe_unused]] constexpr auto refuse_ = Fault::Kind::refuse;
[[maybe_unused]] constexpr auto silent_ = Fault::Kind::silent;
[[maybe_unused]] constexpr auto reset_on_accept_ = Fault::Kind::reset_on_accept;
[[maybe_unused]] constexpr auto reset_after_request_ = Fault::Kind::reset_after_request;
[[maybe_unused]] constexpr auto empty_reply_ = Fault::Kind::empty_reply;
[[maybe_unused]] constexpr auto slow_ = Fault::Kind::slow;
[[maybe_unused]] constexpr auto stall_ = Fault::Kind::stall;
[[maybe_unused]] constexpr auto truncate_ = Fault::Kind::truncate;
[[maybe_unused]] constexpr auto reset_within_ = Fault::Kind::reset_within;
[[maybe_unused]] constexpr auto garbage_ = Fault::Kind::garbage;
[[maybe_unused]] constexpr auto double_response_ = Fault::Kind::double_response;
[[maybe_unused]] constexpr auto endless_head_ = Fault::Kind::endless_head;
[[maybe_unused]] constexpr auto endless_body_ = Fault::Kind::endless_body;
[[maybe_unused]] constexpr auto many_headers_ = Fault::Kind::many_headers;
}
[[maybe_unused]] void call_289() { static_cast<void>(Self::refuse()); }
[[maybe_unused]] void call_290() { static_cast<void>(Self::silent()); }
[[maybe_unused]] void call_291() { static_cast<void>(Self::reset_on_accept()); }
[[maybe_unused]] void call_292() { static_cast<void>(Self::reset_after_request()); }
[[maybe_unused]] void call_293() { static_cast<void>(Self::empty_reply()); }
[[maybe_unused]] void call_294(std::size_t a0, std::chrono::milliseconds a1) { static_cast<void>(Self::slow(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_295(std::size_t a0) { static_cast<void>(Self::stall(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_296(std::size_t a0) { static_cast<void>(Self::truncate(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_297(std::size_t a0) { static_cast<void>(Self::reset_within(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_298() { static_cast<void>(Self::garbage()); }
[[maybe_unused]] void call_299() { static_cast<void>(Self::double_response()); }
[[maybe_unused]] void call_300() { static_cast<void>(Self::endless_head()); }
[[maybe_unused]] void call_301() { static_cast<void>(Self::endless_body()); }
[[maybe_unused]] void call_302(std::size_t a0) { static_cast<void>(Self::many_headers()); static_cast<void>(Self::many_headers(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_303(const Self& self, std::string_view a0) { static_cast<void>(self.on(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_304(const Self& self) { static_cast<void>(self.once()); }
}
namespace of_SimulatedTls {
[[maybe_unused]] constexpr auto off_ = SimulatedTls::off;
[[maybe_unused]] constexpr auto valid_ = SimulatedTls::valid;
[[maybe_unused]] constexpr auto expired_ = SimulatedTls::expired;
[[maybe_unused]] constexpr auto wrong_name_ = SimulatedTls::wrong_name;
[[maybe_unused]] constexpr auto unknown_ca_ = SimulatedTls::unknown_ca;
[[maybe_unused]] constexpr auto expires_soon_ = SimulatedTls::expires_soon;
}
namespace of_Simulator {
using Self = Simulator;
using Options [[maybe_unused]] = Self::Options;
namespace in_Options {
namespace of_Simulator_Options {
using Self = Simulator::Options;
[[maybe_unused]] void make() { static_cast<void>(Self{.time = {}, .time_scale = {}}); }
[[maybe_unused]] void read_time(Self& self) { static_cast<void>(self.time); }
[[maybe_unused]] void read_time_scale(Self& self) { static_cast<void>(self.time_scale); }
}
}
[[maybe_unused]] void call_305() { static_cast<void>(Self()); }
[[maybe_unused]] void call_306(Options a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_307() { static_cast<void>(Self::versions()); }
[[maybe_unused]] void call_308(std::string_view a0) { static_cast<void>(Self::is_verified(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_309(Self& self, SimulatedCluster a0) { static_cast<void>(self.add_cluster(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_310(Self& self, SimulatedMember a0, std::string_view a1) { static_cast<void>(self.add_member(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.add_member(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_311(const Self& self, std::string_view a0) { static_cast<void>(self.api(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_312(const Self& self, std::string_view a0) { static_cast<void>(self.postgres(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_313(const Self& self) { static_cast<void>(self.etcd()); }
[[maybe_unused]] void call_314(const Self& self, std::string_view a0) { static_cast<void>(self.leader()); static_cast<void>(self.leader(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_315(const Self& self, std::string_view a0) { static_cast<void>(self.traffic(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_316(const Self& self) { static_cast<void>(self.etcd_traffic()); }
[[maybe_unused]] void call_317(Self& self, std::string_view a0) { static_cast<void>(self.kill(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_318(Self& self, std::string_view a0) { static_cast<void>(self.start(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_319(Self& self, std::string_view a0) { static_cast<void>(self.promote(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_320(Self& self, std::string_view a0, bool a1) { static_cast<void>(self.silence(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.silence(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_321(Self& self, std::string_view a0, const Fault & a1) { static_cast<void>(self.fault(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_322(Self& self, const Fault & a0) { static_cast<void>(self.fault_etcd(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_323(Self& self, std::string_view a0) { static_cast<void>(self.clear_fault(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_324(Self& self) { static_cast<void>(self.clear_etcd_fault()); }
[[maybe_unused]] void call_325(Self& self, std::string_view a0, SimulatedTls a1) { static_cast<void>(self.tls(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_326(Self& self, SimulatedTls a0) { static_cast<void>(self.tls_etcd(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_327(const Self& self) { static_cast<void>(self.ca_certificate()); }
[[maybe_unused]] void call_328(Self& self) { static_cast<void>(self.silent_name_server()); }
[[maybe_unused]] void call_329(Self& self, std::string_view a0) { static_cast<void>(self.stop_postgres(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_330(Self& self, std::string_view a0, std::uint64_t a1, std::uint64_t a2) { static_cast<void>(self.lag(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.lag(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_331(Self& self, std::string_view a0, bool a1) { static_cast<void>(self.pause_replay(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.pause_replay(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_332(Self& self, std::string_view a0, bool a1) { static_cast<void>(self.stall_replication(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.stall_replication(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_333(Self& self, std::uint64_t a0, std::string_view a1) { static_cast<void>(self.write(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.write(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_334(Self& self, SimulatedSync a0, std::string_view a1) { static_cast<void>(self.sync_mode(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.sync_mode(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_335(Self& self, std::string_view a0, Value a1) { static_cast<void>(self.tags(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_336(Self& self, bool a0, std::string_view a1) { static_cast<void>(self.maintenance()); static_cast<void>(self.maintenance(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.maintenance(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_337(Self& self, std::string_view a0) { static_cast<void>(self.crash_postgres(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_338(Self& self, std::string_view a0, bool a1) { static_cast<void>(self.hang_postgres(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.hang_postgres(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_339(Self& self, std::string_view a0, bool a1) { static_cast<void>(self.fail_starts(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.fail_starts(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_340(Self& self, std::string_view a0) { static_cast<void>(self.partition(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_341(Self& self, std::string_view a0) { static_cast<void>(self.heal(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_342(Self& self, std::string_view a0, bool a1) { static_cast<void>(self.hang(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.hang(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_343(Self& self, unsigned int a0, std::string_view a1) { static_cast<void>(self.conflict()); static_cast<void>(self.conflict(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.conflict(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_344(Self& self, std::string_view a0, std::string_view a1, std::string_view a2, std::string_view a3) { static_cast<void>(self.pending_restart(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.pending_restart(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.pending_restart(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); static_cast<void>(self.pending_restart(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_345(Self& self, std::string_view a0, std::int64_t a1) { static_cast<void>(self.lag_rate(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_346(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.advance(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_347(Self& self, double a0) { static_cast<void>(self.run_real_time()); static_cast<void>(self.run_real_time(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_348(Self& self) { static_cast<void>(self.stop_time()); }
[[maybe_unused]] void call_349(const Self& self) { static_cast<void>(self.now()); }
[[maybe_unused]] void call_350(Self& self, const std::function<bool ()> & a0, std::chrono::milliseconds a1) { static_cast<void>(self.wait_until(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.wait_until(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_351(Self& self) { static_cast<void>(self.expire()); }
[[maybe_unused]] void call_352(Self& self, bool a0) { static_cast<void>(self.etcd_quorum(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_353(Self& self) { static_cast<void>(self.compact_etcd()); }
[[maybe_unused]] void call_354(Self& self, std::string_view a0, std::string_view a1, std::string_view a2) { static_cast<void>(self.require_etcd_login(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.require_etcd_login(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_355(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.etcd_login_time(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_356(Self& self) { static_cast<void>(self.forget_etcd_tokens()); }
[[maybe_unused]] void call_357(Self& self) { static_cast<void>(self.cut_etcd_watches()); }
[[maybe_unused]] void call_358(Self& self, std::string_view a0, std::string_view a1) { static_cast<void>(self.register_in_etcd(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.register_in_etcd(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_359(Self& self, SimulatedStore a0, std::string_view a1, std::string_view a2) { static_cast<void>(self.put(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_360(Self& self, SimulatedStore a0, std::string_view a1) { static_cast<void>(self.remove(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
}
namespace of_KeyChange {
using Self = KeyChange;
[[maybe_unused]] void make() { static_cast<void>(Self{.key = {}, .before = {}, .now = {}}); }
[[maybe_unused]] void read_key(Self& self) { static_cast<void>(self.key); }
[[maybe_unused]] void read_before(Self& self) { static_cast<void>(self.before); }
[[maybe_unused]] void read_now(Self& self) { static_cast<void>(self.now); }
}
namespace of_StoreEvent {
using Self = StoreEvent;
using Kind [[maybe_unused]] = Self::Kind;
[[maybe_unused]] void make() { static_cast<void>(Self{.kind = {}, .scope = {}, .group = {}, .cluster = {}, .changes = {}, .revision = {}, .endpoint = {}, .error = {}, .problems = {}}); }
[[maybe_unused]] void read_kind(Self& self) { static_cast<void>(self.kind); }
[[maybe_unused]] void read_scope(Self& self) { static_cast<void>(self.scope); }
[[maybe_unused]] void read_group(Self& self) { static_cast<void>(self.group); }
[[maybe_unused]] void read_cluster(Self& self) { static_cast<void>(self.cluster); }
[[maybe_unused]] void read_changes(Self& self) { static_cast<void>(self.changes); }
[[maybe_unused]] void read_revision(Self& self) { static_cast<void>(self.revision); }
[[maybe_unused]] void read_endpoint(Self& self) { static_cast<void>(self.endpoint); }
[[maybe_unused]] void read_error(Self& self) { static_cast<void>(self.error); }
[[maybe_unused]] void read_problems(Self& self) { static_cast<void>(self.problems); }
namespace in_Kind {
[[maybe_unused]] constexpr auto connected_ = StoreEvent::Kind::connected;
[[maybe_unused]] constexpr auto lost_ = StoreEvent::Kind::lost;
[[maybe_unused]] constexpr auto gap_ = StoreEvent::Kind::gap;
[[maybe_unused]] constexpr auto cluster_ = StoreEvent::Kind::cluster;
[[maybe_unused]] constexpr auto keys_ = StoreEvent::Kind::keys;
[[maybe_unused]] constexpr auto current_ = StoreEvent::Kind::current;
[[maybe_unused]] constexpr auto ended_ = StoreEvent::Kind::ended;
}
}
[[maybe_unused]] void call_361(StoreEvent::Kind a0) { static_cast<void>(to_string(static_cast<decltype(a0)&&>(a0))); }
namespace of_WatchOptions {
using Self = WatchOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.raw = {}, .silence = {}}); }
[[maybe_unused]] void read_raw(Self& self) { static_cast<void>(self.raw); }
[[maybe_unused]] void read_silence(Self& self) { static_cast<void>(self.silence); }
}
namespace of_StoreOptions {
using Self = StoreOptions;
[[maybe_unused]] void make() { static_cast<void>(Self{.writable = {}, .trace = {}, .log = {}}); }
[[maybe_unused]] void read_writable(Self& self) { static_cast<void>(self.writable); }
[[maybe_unused]] void read_trace(Self& self) { static_cast<void>(self.trace); }
[[maybe_unused]] void read_log(Self& self) { static_cast<void>(self.log); }
}
namespace of_Store {
using Self = Store;
[[maybe_unused]] void call_362(std::string_view a0, StoreOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_363(Seeds a0, StoreOptions a1) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_364(Runtime & a0, Seeds a1, StoreOptions a2) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(Self(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_365(Store && a0) { static_cast<void>(Self(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_366(const Self& self, std::string_view a0, std::optional<int> a1) { static_cast<void>(self.path(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.path(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_367(Self& self, std::string_view a0, std::chrono::milliseconds a1) { static_cast<void>(self.clusters(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.clusters(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_368(Self& self, std::string_view a0, std::chrono::milliseconds a1) { static_cast<void>(self.snapshot(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.snapshot(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_369(Self& self, std::chrono::milliseconds a0) { static_cast<void>(self.fleet()); static_cast<void>(self.fleet(static_cast<decltype(a0)&&>(a0))); }
[[maybe_unused]] void call_370(Self& self, StoreWrite a0, std::chrono::milliseconds a1) { static_cast<void>(self.write(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.write(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_371(Self& self, std::string_view a0, std::optional<int> a1, std::chrono::milliseconds a2) { static_cast<void>(self.remove_cluster(static_cast<decltype(a0)&&>(a0))); static_cast<void>(self.remove_cluster(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); static_cast<void>(self.remove_cluster(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_372(Self& self, std::string_view a0, std::chrono::milliseconds a1, Callback<void (Result<std::vector<Cluster>>)> a2) { static_cast<void>(self.start_clusters(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_373(Self& self, std::chrono::milliseconds a0, Callback<void (Result<Fleet>)> a1) { static_cast<void>(self.start_fleet(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1))); }
[[maybe_unused]] void call_374(Self& self, StoreWrite a0, std::chrono::milliseconds a1, Callback<void (Result<StoreOutcome>)> a2) { static_cast<void>(self.start_write(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
[[maybe_unused]] void call_375(Self& self, std::string_view a0, std::optional<int> a1, std::chrono::milliseconds a2, Callback<void (Result<StoreOutcome>)> a3) { static_cast<void>(self.start_remove_cluster(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2), static_cast<decltype(a3)&&>(a3))); }
[[maybe_unused]] void call_376(Self& self, std::string_view a0, WatchOptions a1, Callback<void (const StoreEvent &)> a2) { static_cast<void>(self.start_watch(static_cast<decltype(a0)&&>(a0), static_cast<decltype(a1)&&>(a1), static_cast<decltype(a2)&&>(a2))); }
}

}  // namespace
}  // namespace patroni::uses
