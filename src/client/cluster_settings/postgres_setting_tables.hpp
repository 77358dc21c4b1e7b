// scripts/generate/postgres_settings writes the lists of this file. Each name has a blank behind
// it.
#pragma once

#include "cluster_settings/postgres_settings.hpp"

#include <cstdint>
#include <string_view>

namespace patroni::cluster_settings::tables {

/// Settings with the same SettingRule.
struct Group {
    SettingType type;
    std::int64_t since;
    std::int64_t till;
    std::string_view words;
    std::string_view names;
    double min_value = 0;
    double max_value = 0;
    std::string_view unit = {};
};

inline constexpr Group k_groups[] = {
    {SettingType::any, 0, 160000, "", "promote_trigger_file trigger_file "},
    {SettingType::any, 90300, 0, "",
     "application_name archive_cleanup_command archive_command bonjour_name client_encoding "
     "config_file data_directory datestyle default_tablespace default_text_search_config "
     "dynamic_library_path event_source external_pid_file hba_file ident_file "
     "krb_server_keyfile lc_messages lc_monetary lc_numeric lc_time listen_addresses "
     "local_preload_libraries log_destination log_directory log_filename log_line_prefix "
     "log_timezone primary_conninfo recovery_end_command recovery_target_time "
     "recovery_target_timeline recovery_target_xid restore_command search_path "
     "shared_preload_libraries ssl_ca_file ssl_cert_file ssl_ciphers ssl_crl_file ssl_key_file"
     " synchronous_standby_names syslog_ident temp_tablespaces timezone timezone_abbreviations"
     " unix_socket_directories unix_socket_group "},
    {SettingType::any, 90300, 90400, "", "krb_srvname "},
    {SettingType::any, 90300, 150000, "", "stats_temp_directory "},
    {SettingType::any, 90400, 0, "",
     "primary_slot_name recovery_target_name session_preload_libraries "},
    {SettingType::any, 90400, 180000, "", "ssl_ecdh_curve "},
    {SettingType::any, 90500, 0, "", "cluster_name "},
    {SettingType::any, 100000, 0, "",
     "recovery_target_lsn ssl_dh_params_file wal_consistency_checking "},
    {SettingType::any, 110000, 0, "", "jit_provider ssl_passphrase_command "},
    {SettingType::any, 120000, 0, "", "default_table_access_method "},
    {SettingType::any, 120020, 120099, "", "restrict_nonsystem_relation_kind "},
    {SettingType::any, 130000, 0, "", "backtrace_functions "},
    {SettingType::any, 130016, 130099, "", "restrict_nonsystem_relation_kind "},
    {SettingType::any, 140000, 0, "", "ssl_crl_dir "},
    {SettingType::any, 140000, 180000, "", "extension_destdir "},
    {SettingType::any, 140013, 140099, "", "restrict_nonsystem_relation_kind "},
    {SettingType::any, 140024, 140099, "", "output_plugin_libraries "},
    {SettingType::any, 150000, 0, "", "archive_library "},
    {SettingType::any, 150008, 150099, "", "restrict_nonsystem_relation_kind "},
    {SettingType::any, 150019, 150099, "", "output_plugin_libraries "},
    {SettingType::any, 160000, 0, "", "createrole_self_grant debug_io_direct "},
    {SettingType::any, 160004, 0, "", "restrict_nonsystem_relation_kind "},
    {SettingType::any, 160015, 160099, "", "output_plugin_libraries "},
    {SettingType::any, 170000, 0, "", "synchronized_standby_slots "},
    {SettingType::any, 170011, 170099, "", "output_plugin_libraries "},
    {SettingType::any, 180000, 0, "",
     "extension_control_path log_connections oauth_validator_libraries ssl_groups "
     "ssl_tls13_ciphers "},
    {SettingType::any, 180005, 0, "", "output_plugin_libraries "},
    {SettingType::boolean, 90300, 0, "",
     "allow_system_table_mods array_nulls autovacuum bonjour check_function_bodies "
     "debug_pretty_print debug_print_parse debug_print_plan debug_print_rewritten "
     "default_transaction_deferrable default_transaction_read_only enable_bitmapscan "
     "enable_hashagg enable_hashjoin enable_indexonlyscan enable_indexscan enable_material "
     "enable_mergejoin enable_nestloop enable_seqscan enable_sort enable_tidscan "
     "escape_string_warning exit_on_error fsync full_page_writes geqo hot_standby "
     "hot_standby_feedback ignore_checksum_failure ignore_system_indexes krb_caseins_users "
     "lo_compat_privileges log_checkpoints log_disconnections log_duration log_executor_stats "
     "log_hostname log_lock_waits log_parser_stats log_planner_stats log_statement_stats "
     "log_truncate_on_rotation logging_collector quote_all_identifiers "
     "recovery_target_inclusive restart_after_crash ssl standard_conforming_strings "
     "synchronize_seqscans trace_notify trace_sort track_activities track_counts "
     "track_io_timing transaction_deferrable transaction_read_only transform_null_equals "
     "update_process_title zero_damaged_pages "},
    {SettingType::boolean, 90300, 90500, "", "archive_mode pause_at_recovery_target "},
    {SettingType::boolean, 90300, 100000, "", "password_encryption sql_inheritance "},
    {SettingType::boolean, 90300, 120000, "", "default_with_oids standby_mode "},
    {SettingType::boolean, 90300, 170000, "", "db_user_namespace "},
    {SettingType::boolean, 90300, 180000, "", "log_connections "},
    {SettingType::boolean, 90400, 0, "",
     "data_sync_retry ssl_prefer_server_ciphers wal_log_hints "},
    {SettingType::boolean, 90500, 0, "",
     "log_replication_commands row_security track_commit_timestamp "},
    {SettingType::boolean, 90500, 140000, "", "operator_precedence_warning "},
    {SettingType::boolean, 90500, 150000, "", "wal_compression "},
    {SettingType::boolean, 90600, 0, "", "syslog_sequence_numbers syslog_split_messages "},
    {SettingType::boolean, 100000, 0, "", "enable_gathermerge "},
    {SettingType::boolean, 100022, 100099, "", "allow_in_place_tablespaces "},
    {SettingType::boolean, 110000, 0, "",
     "enable_parallel_append enable_parallel_hash enable_partition_pruning "
     "enable_partitionwise_aggregate enable_partitionwise_join jit jit_debugging_support "
     "jit_dump_bitcode jit_expressions jit_profiling_support jit_tuple_deforming "
     "parallel_leader_participation ssl_passphrase_command_supports_reload "},
    {SettingType::boolean, 110017, 110099, "", "allow_in_place_tablespaces "},
    {SettingType::boolean, 120000, 0, "", "wal_init_zero wal_recycle "},
    {SettingType::boolean, 120012, 120099, "", "allow_in_place_tablespaces "},
    {SettingType::boolean, 130000, 0, "",
     "enable_incremental_sort ignore_invalid_pages wal_receiver_create_temp_slot "},
    {SettingType::boolean, 130008, 130099, "", "allow_in_place_tablespaces "},
    {SettingType::boolean, 140000, 0, "",
     "enable_async_append enable_memoize log_recovery_conflict_waits "
     "remove_temp_files_after_crash track_wal_io_timing "},
    {SettingType::boolean, 140005, 0, "", "allow_in_place_tablespaces "},
    {SettingType::boolean, 160000, 0, "",
     "enable_presorted_aggregate gss_accept_delegation send_abort_for_crash "
     "send_abort_for_kill "},
    {SettingType::boolean, 170000, 0, "",
     "allow_alter_system enable_group_by_reordering event_triggers summarize_wal "
     "sync_replication_slots trace_connection_negotiation "},
    {SettingType::boolean, 180000, 0, "",
     "enable_distinct_reordering enable_self_join_elimination log_lock_failures "
     "md5_password_warnings track_cost_delay_timing vacuum_truncate "},
    {SettingType::integer, 90300, 0, "", "autovacuum_vacuum_cost_limit ", -1, 10000, ""},
    {SettingType::integer, 90300, 0, "", "log_temp_files temp_file_limit ", -1, 2147483647, "kB"},
    {SettingType::integer, 90300, 0, "",
     "log_autovacuum_min_duration log_min_duration_statement max_standby_archive_delay "
     "max_standby_streaming_delay ",
     -1, 2147483647, "ms"},
    {SettingType::integer, 90300, 0, "", "wal_buffers ", -1, 262143, "8kB"},
    {SettingType::integer, 90300, 0, "", "extra_float_digits ", -15, 3, ""},
    {SettingType::integer, 90300, 0, "", "commit_siblings effective_io_concurrency ", 0, 1000, ""},
    {SettingType::integer, 90300, 0, "",
     "vacuum_cost_page_dirty vacuum_cost_page_hit vacuum_cost_page_miss ", 0, 10000, ""},
    {SettingType::integer, 90300, 0, "", "commit_delay ", 0, 100000, ""},
    {SettingType::integer, 90300, 0, "", "vacuum_freeze_min_age vacuum_multixact_freeze_min_age ",
     0, 1000000000, ""},
    {SettingType::integer, 90300, 0, "", "archive_timeout ", 0, 1073741823, "s"},
    {SettingType::integer, 90300, 0, "",
     "vacuum_freeze_table_age vacuum_multixact_freeze_table_age ", 0, 2000000000, ""},
    {SettingType::integer, 90300, 0, "", "post_auth_delay ", 0, 2147, "s"},
    {SettingType::integer, 90300, 0, "", "wal_receiver_status_interval ", 0, 2147483, "s"},
    {SettingType::integer, 90300, 0, "",
     "autovacuum_analyze_threshold autovacuum_vacuum_threshold geqo_generations geqo_pool_size"
     " gin_fuzzy_search_limit tcp_keepalives_count ",
     0, 2147483647, ""},
    {SettingType::integer, 90300, 0, "",
     "lock_timeout statement_timeout wal_receiver_timeout wal_sender_timeout ", 0, 2147483647,
     "ms"},
    {SettingType::integer, 90300, 0, "",
     "checkpoint_warning tcp_keepalives_idle tcp_keepalives_interval ", 0, 2147483647, "s"},
    {SettingType::integer, 90300, 0, "", "log_rotation_age ", 0, 35791394, "min"},
    {SettingType::integer, 90300, 0, "", "log_file_mode unix_socket_permissions ", 0, 511, ""},
    {SettingType::integer, 90300, 0, "", "pre_auth_delay ", 0, 60, "s"},
    {SettingType::integer, 90300, 0, "", "geqo_effort ", 1, 10, ""},
    {SettingType::integer, 90300, 0, "", "default_statistics_target vacuum_cost_limit ", 1, 10000,
     ""},
    {SettingType::integer, 90300, 0, "", "wal_writer_delay ", 1, 10000, "ms"},
    {SettingType::integer, 90300, 0, "", "autovacuum_naptime ", 1, 2147483, "s"},
    {SettingType::integer, 90300, 0, "", "from_collapse_limit join_collapse_limit ", 1, 2147483647,
     ""},
    {SettingType::integer, 90300, 0, "", "effective_cache_size ", 1, 2147483647, "8kB"},
    {SettingType::integer, 90300, 0, "", "deadlock_timeout ", 1, 2147483647, "ms"},
    {SettingType::integer, 90300, 0, "", "authentication_timeout ", 1, 600, "s"},
    {SettingType::integer, 90300, 0, "", "port ", 1, 65535, ""},
    {SettingType::integer, 90300, 0, "", "bgwriter_delay ", 10, 10000, "ms"},
    {SettingType::integer, 90300, 0, "",
     "max_locks_per_transaction max_pred_locks_per_transaction ", 10, 2147483647, ""},
    {SettingType::integer, 90300, 0, "", "temp_buffers ", 100, 1073741823, "8kB"},
    {SettingType::integer, 90300, 0, "", "max_stack_depth ", 100, 2147483647, "kB"},
    {SettingType::integer, 90300, 0, "", "autovacuum_multixact_freeze_max_age ", 10000, 2000000000,
     ""},
    {SettingType::integer, 90300, 0, "", "autovacuum_freeze_max_age ", 100000, 2000000000, ""},
    {SettingType::integer, 90300, 0, "", "shared_buffers ", 16, 1073741823, "8kB"},
    {SettingType::integer, 90300, 0, "", "geqo_threshold ", 2, 2147483647, ""},
    {SettingType::integer, 90300, 0, "", "work_mem ", 64, 2147483647, "kB"},
    {SettingType::integer, 90300, 90500, "", "ssl_renegotiation_limit ", 0, 2147483647, "kB"},
    {SettingType::integer, 90300, 90500, "", "checkpoint_segments ", 1, 2147483647, ""},
    {SettingType::integer, 90300, 90600, "",
     "max_prepared_transactions max_wal_senders superuser_reserved_connections ", 0, 8388607, ""},
    {SettingType::integer, 90300, 90600, "", "autovacuum_max_workers max_connections ", 1, 8388607,
     ""},
    {SettingType::integer, 90300, 90600, "", "checkpoint_timeout ", 30, 3600, "s"},
    {SettingType::integer, 90300, 100000, "", "bgwriter_lru_maxpages ", 0, 1000, ""},
    {SettingType::integer, 90300, 110000, "", "track_activity_query_size ", 100, 102400, ""},
    {SettingType::integer, 90300, 120000, "", "autovacuum_vacuum_cost_delay ", -1, 100, "ms"},
    {SettingType::integer, 90300, 120000, "", "vacuum_cost_delay ", 0, 100, "ms"},
    {SettingType::integer, 90300, 130000, "", "wal_keep_segments ", 0, 2147483647, ""},
    {SettingType::integer, 90300, 130000, "", "max_files_per_process ", 25, 2147483647, ""},
    {SettingType::integer, 90300, 160000, "", "vacuum_defer_cleanup_age ", 0, 1000000, ""},
    {SettingType::integer, 90300, 170000, "", "maintenance_work_mem ", 1024, 2147483647, "kB"},
    {SettingType::integer, 90300, 180000, "", "log_rotation_size ", 0, 2097151, "kB"},
    {SettingType::integer, 90400, 0, "", "autovacuum_work_mem ", -1, 2147483647, "kB"},
    {SettingType::integer, 90400, 0, "", "recovery_min_apply_delay ", 0, 2147483647, "ms"},
    {SettingType::integer, 90400, 90600, "", "max_replication_slots ", 0, 8388607, ""},
    {SettingType::integer, 90400, 90600, "", "max_worker_processes ", 1, 8388607, ""},
    {SettingType::integer, 90500, 0, "", "wal_retrieve_retry_interval ", 1, 2147483647, "ms"},
    {SettingType::integer, 90500, 0, "", "gin_pending_list_limit ", 64, 2147483647, "kB"},
    {SettingType::integer, 90500, 100000, "", "max_wal_size min_wal_size ", 2, 2147483647, "16MB"},
    {SettingType::integer, 90600, 0, "", "max_parallel_workers_per_gather ", 0, 1024, ""},
    {SettingType::integer, 90600, 0, "", "wal_writer_flush_after ", 0, 2147483647, "8kB"},
    {SettingType::integer, 90600, 0, "", "idle_in_transaction_session_timeout ", 0, 2147483647,
     "ms"},
    {SettingType::integer, 90600, 0, "",
     "backend_flush_after bgwriter_flush_after checkpoint_flush_after ", 0, 256, "8kB"},
    {SettingType::integer, 90600, 0, "",
     "max_prepared_transactions max_replication_slots max_wal_senders max_worker_processes "
     "superuser_reserved_connections ",
     0, 262143, ""},
    {SettingType::integer, 90600, 0, "", "autovacuum_max_workers max_connections ", 1, 262143, ""},
    {SettingType::integer, 90600, 0, "", "checkpoint_timeout ", 30, 86400, "s"},
    {SettingType::integer, 90600, 100000, "", "min_parallel_relation_size ", 0, 715827882, "8kB"},
    {SettingType::integer, 90600, 110000, "", "replacement_sort_tuples ", 0, 2147483647, ""},
    {SettingType::integer, 90600, 170000, "", "old_snapshot_threshold ", -1, 86400, "min"},
    {SettingType::integer, 100000, 0, "", "max_pred_locks_per_relation ", -2147483648, 2147483647,
     ""},
    {SettingType::integer, 100000, 0, "", "max_parallel_workers ", 0, 1024, ""},
    {SettingType::integer, 100000, 0, "", "bgwriter_lru_maxpages ", 0, 1073741823, ""},
    {SettingType::integer, 100000, 0, "", "max_pred_locks_per_page ", 0, 2147483647, ""},
    {SettingType::integer, 100000, 0, "",
     "max_logical_replication_workers max_sync_workers_per_subscription ", 0, 262143, ""},
    {SettingType::integer, 100000, 0, "",
     "min_parallel_index_scan_size min_parallel_table_scan_size ", 0, 715827882, "8kB"},
    {SettingType::integer, 100000, 0, "", "max_wal_size min_wal_size ", 2, 2147483647, "MB"},
    {SettingType::integer, 110000, 0, "", "max_parallel_maintenance_workers ", 0, 1024, ""},
    {SettingType::integer, 110000, 130000, "", "track_activity_query_size ", 100, 102400, "B"},
    {SettingType::integer, 120000, 0, "", "tcp_user_timeout ", 0, 2147483647, "ms"},
    {SettingType::integer, 130000, 0, "",
     "log_parameter_max_length log_parameter_max_length_on_error ", -1, 1073741823, "B"},
    {SettingType::integer, 130000, 0, "", "autovacuum_vacuum_insert_threshold ", -1, 2147483647,
     ""},
    {SettingType::integer, 130000, 0, "", "max_slot_wal_keep_size ", -1, 2147483647, "MB"},
    {SettingType::integer, 130000, 0, "", "log_min_duration_sample ", -1, 2147483647, "ms"},
    {SettingType::integer, 130000, 0, "", "maintenance_io_concurrency ", 0, 1000, ""},
    {SettingType::integer, 130000, 0, "", "wal_keep_size ", 0, 2147483647, "MB"},
    {SettingType::integer, 130000, 0, "", "wal_skip_threshold ", 0, 2147483647, "kB"},
    {SettingType::integer, 130000, 0, "", "track_activity_query_size ", 100, 1048576, "B"},
    {SettingType::integer, 130000, 0, "", "max_files_per_process ", 64, 2147483647, ""},
    {SettingType::integer, 130000, 0, "", "logical_decoding_work_mem ", 64, 2147483647, "kB"},
    {SettingType::integer, 140000, 0, "", "vacuum_failsafe_age vacuum_multixact_failsafe_age ", 0,
     2100000000, ""},
    {SettingType::integer, 140000, 0, "", "min_dynamic_shared_memory ", 0, 2147483647, "MB"},
    {SettingType::integer, 140000, 0, "", "huge_page_size ", 0, 2147483647, "kB"},
    {SettingType::integer, 140000, 0, "", "client_connection_check_interval idle_session_timeout ",
     0, 2147483647, "ms"},
    {SettingType::integer, 150000, 0, "", "debug_discard_caches ", 0, 0, ""},
    {SettingType::integer, 150000, 0, "", "log_startup_progress_interval ", 0, 2147483647, "ms"},
    {SettingType::integer, 150000, 0, "", "wal_decode_buffer_size ", 65536, 1073741823, "B"},
    {SettingType::integer, 160000, 0, "", "max_parallel_apply_workers_per_subscription ", 0, 1024,
     ""},
    {SettingType::integer, 160000, 0, "", "vacuum_buffer_usage_limit ", 0, 16777216, "kB"},
    {SettingType::integer, 160000, 0, "", "reserved_connections ", 0, 262143, ""},
    {SettingType::integer, 160000, 0, "", "scram_iterations ", 1, 2147483647, ""},
    {SettingType::integer, 170000, 0, "",
     "commit_timestamp_buffers subtransaction_buffers transaction_buffers ", 0, 131072, "8kB"},
    {SettingType::integer, 170000, 0, "", "transaction_timeout ", 0, 2147483647, "ms"},
    {SettingType::integer, 170000, 0, "", "wal_summary_keep_time ", 0, 35791394, "min"},
    {SettingType::integer, 170000, 0, "",
     "multixact_member_buffers multixact_offset_buffers notify_buffers serializable_buffers ", 16,
     131072, "8kB"},
    {SettingType::integer, 170000, 0, "", "max_notify_queue_pages ", 64, 2147483647, ""},
    {SettingType::integer, 170000, 0, "", "maintenance_work_mem ", 64, 2147483647, "kB"},
    {SettingType::integer, 170000, 180000, "", "io_combine_limit ", 1, 32, "8kB"},
    {SettingType::integer, 180000, 0, "", "io_max_concurrency ", -1, 1024, ""},
    {SettingType::integer, 180000, 0, "", "autovacuum_vacuum_max_threshold ", -1, 2147483647, ""},
    {SettingType::integer, 180000, 0, "", "log_rotation_size ", 0, 2147483647, "kB"},
    {SettingType::integer, 180000, 0, "", "idle_replication_slot_timeout ", 0, 2147483647, "s"},
    {SettingType::integer, 180000, 0, "", "max_active_replication_origins ", 0, 262143, ""},
    {SettingType::integer, 180000, 0, "", "io_combine_limit io_max_combine_limit ", 1, 128, "8kB"},
    {SettingType::integer, 180000, 0, "", "autovacuum_worker_slots ", 1, 262143, ""},
    {SettingType::integer, 180000, 0, "", "io_workers ", 1, 32, ""},
    {SettingType::real, 90300, 0, "",
     "checkpoint_completion_target cursor_tuple_fraction geqo_seed ", 0, 1, ""},
    {SettingType::real, 90300, 0, "",
     "cpu_index_tuple_cost cpu_operator_cost cpu_tuple_cost random_page_cost seq_page_cost ", 0,
     1.79769e+308, ""},
    {SettingType::real, 90300, 0, "", "bgwriter_lru_multiplier ", 0, 10, ""},
    {SettingType::real, 90300, 0, "",
     "autovacuum_analyze_scale_factor autovacuum_vacuum_scale_factor ", 0, 100, ""},
    {SettingType::real, 90300, 0, "", "geqo_selection_bias ", 1.5, 2, ""},
    {SettingType::real, 90600, 0, "", "parallel_setup_cost parallel_tuple_cost ", 0, 1.79769e+308,
     ""},
    {SettingType::real, 110000, 0, "",
     "jit_above_cost jit_inline_above_cost jit_optimize_above_cost ", -1, 1.79769e+308, ""},
    {SettingType::real, 110000, 140000, "", "vacuum_cleanup_index_scale_factor ", 0, 10000000000.0,
     ""},
    {SettingType::real, 120000, 0, "", "autovacuum_vacuum_cost_delay ", -1, 100, "ms"},
    {SettingType::real, 120000, 0, "", "log_transaction_sample_rate ", 0, 1, ""},
    {SettingType::real, 120000, 0, "", "vacuum_cost_delay ", 0, 100, "ms"},
    {SettingType::real, 130000, 0, "", "log_statement_sample_rate ", 0, 1, ""},
    {SettingType::real, 130000, 0, "", "autovacuum_vacuum_insert_scale_factor ", 0, 100, ""},
    {SettingType::real, 130000, 0, "", "hash_mem_multiplier ", 1, 1000, ""},
    {SettingType::real, 150000, 0, "", "recursive_worktable_factor ", 0.001, 1000000.0, ""},
    {SettingType::real, 180000, 0, "", "vacuum_max_eager_freeze_failure_rate ", 0, 1, ""},
    {SettingType::word, 90300, 0, "base64,hex", "xmlbinary "},
    {SettingType::word, 90300, 0, "content,document", "xmloption "},
    {SettingType::word, 90300, 0,
     "debug5,debug4,debug3,debug2,debug1,info,notice,warning,error,log,fatal,panic",
     "log_min_error_statement log_min_messages "},
    {SettingType::word, 90300, 0, "debug5,debug4,debug3,debug2,debug1,log,notice,warning,error",
     "client_min_messages "},
    {SettingType::word, 90300, 0, "escape,hex", "bytea_output "},
    {SettingType::word, 90300, 0, "fsync,fdatasync,open_sync,open_datasync", "wal_sync_method "},
    {SettingType::word, 90300, 0, "local0,local1,local2,local3,local4,local5,local6,local7",
     "syslog_facility "},
    {SettingType::word, 90300, 0, "none,ddl,mod,all", "log_statement "},
    {SettingType::word, 90300, 0, "none,pl,all", "track_functions "},
    {SettingType::word, 90300, 0, "origin,replica,local", "session_replication_role "},
    {SettingType::word, 90300, 0, "postgres,postgres_verbose,sql_standard,iso_8601",
     "intervalstyle "},
    {SettingType::word, 90300, 0, "serializable,repeatable read,read committed,read uncommitted",
     "default_transaction_isolation transaction_isolation "},
    {SettingType::word, 90300, 0, "terse,default,verbose", "log_error_verbosity "},
    {SettingType::word, 90300, 90400, "minimal,archive,hot_standby", "wal_level "},
    {SettingType::word, 90300, 170000,
     "debug5,debug4,debug3,debug2,debug1,log,notice,warning,error", "trace_recovery_messages "},
    {SettingType::word, 90400, 0, "immediate,", "recovery_target "},
    {SettingType::word, 90400, 90600, "minimal,archive,hot_standby,logical", "wal_level "},
    {SettingType::word, 90400, 120000, "posix,sysv,mmap,none", "dynamic_shared_memory_type "},
    {SettingType::word, 90500, 0, "pause,promote,shutdown", "recovery_target_action "},
    {SettingType::word, 90600, 0, "minimal,replica,logical", "wal_level "},
    {SettingType::word, 100000, 0, "md5,scram-sha-256", "password_encryption "},
    {SettingType::word, 120000, 0, ",tlsv1,tlsv1.1,tlsv1.2,tlsv1.3", "ssl_max_protocol_version "},
    {SettingType::word, 120000, 0, "auto,force_generic_plan,force_custom_plan", "plan_cache_mode "},
    {SettingType::word, 120000, 0, "posix,sysv,mmap", "dynamic_shared_memory_type "},
    {SettingType::word, 120000, 0, "sysv,mmap", "shared_memory_type "},
    {SettingType::word, 120000, 0, "tlsv1,tlsv1.1,tlsv1.2,tlsv1.3", "ssl_min_protocol_version "},
    {SettingType::word, 140000, 0, "fsync,syncfs", "recovery_init_sync_method "},
    {SettingType::word, 140000, 0, "pglz,lz4", "default_toast_compression "},
    {SettingType::word, 150000, 0, "none,cache,snapshot", "stats_fetch_consistency "},
    {SettingType::word, 160000, 0,
     "disabled,debug5,debug4,debug3,debug2,debug1,log,notice,warning,error",
     "icu_validation_level "},
    {SettingType::word, 160000, 170000, "buffered,immediate", "logical_replication_mode "},
    {SettingType::word, 170000, 0, "buffered,immediate", "debug_logical_replication_streaming "},
    {SettingType::word, 180000, 0, "copy,clone", "file_copy_method "},
    {SettingType::word, 180000, 0, "sync,worker,io_uring", "io_method "},
    {SettingType::word_or_boolean, 90300, 0, "partition", "constraint_exclusion "},
    {SettingType::word_or_boolean, 90300, 0, "safe_encoding", "backslash_quote "},
    {SettingType::word_or_boolean, 90300, 90600, "local,remote_write", "synchronous_commit "},
    {SettingType::word_or_boolean, 90400, 0, "try", "huge_pages "},
    {SettingType::word_or_boolean, 90500, 0, "always", "archive_mode "},
    {SettingType::word_or_boolean, 90600, 0, "local,remote_write,remote_apply",
     "synchronous_commit "},
    {SettingType::word_or_boolean, 90600, 160000, "regress", "force_parallel_mode "},
    {SettingType::word_or_boolean, 140000, 150000, "auto", "compute_query_id "},
    {SettingType::word_or_boolean, 150000, 0, "auto,regress", "compute_query_id "},
    {SettingType::word_or_boolean, 150000, 0, "pglz,lz4,zstd", "wal_compression "},
    {SettingType::word_or_boolean, 150000, 0, "try", "recovery_prefetch "},
    {SettingType::word_or_boolean, 160000, 0, "regress", "debug_parallel_query "},
};

inline constexpr std::string_view k_need_restart =
    "archive_mode autovacuum_freeze_max_age autovacuum_max_workers "
    "autovacuum_multixact_freeze_max_age autovacuum_worker_slots bonjour bonjour_name "
    "cluster_name commit_timestamp_buffers data_directory data_sync_retry debug_io_direct "
    "dynamic_shared_memory_type event_source external_pid_file hba_file hot_standby "
    "huge_page_size huge_pages ident_file io_max_combine_limit io_max_concurrency io_method "
    "jit_provider listen_addresses logging_collector max_active_replication_origins "
    "max_connections max_files_per_process max_locks_per_transaction "
    "max_logical_replication_workers max_notify_queue_pages max_pred_locks_per_transaction "
    "max_prepared_transactions max_replication_slots max_wal_senders max_worker_processes "
    "min_dynamic_shared_memory multixact_member_buffers multixact_offset_buffers "
    "notify_buffers old_snapshot_threshold port recovery_target recovery_target_action "
    "recovery_target_inclusive recovery_target_lsn recovery_target_name recovery_target_time "
    "recovery_target_timeline recovery_target_xid reserved_connections serializable_buffers "
    "shared_buffers shared_memory_type shared_preload_libraries subtransaction_buffers "
    "superuser_reserved_connections track_activity_query_size track_commit_timestamp "
    "transaction_buffers unix_socket_directories unix_socket_group unix_socket_permissions "
    "wal_buffers wal_decode_buffer_size wal_level wal_log_hints ";

inline constexpr std::string_view k_time_zones =
    "Africa/Abidjan Africa/Accra Africa/Addis_Ababa Africa/Algiers Africa/Asmara "
    "Africa/Asmera Africa/Bamako Africa/Bangui Africa/Banjul Africa/Bissau Africa/Blantyre "
    "Africa/Brazzaville Africa/Bujumbura Africa/Cairo Africa/Casablanca Africa/Ceuta "
    "Africa/Conakry Africa/Dakar Africa/Dar_es_Salaam Africa/Djibouti Africa/Douala "
    "Africa/El_Aaiun Africa/Freetown Africa/Gaborone Africa/Harare Africa/Johannesburg "
    "Africa/Juba Africa/Kampala Africa/Khartoum Africa/Kigali Africa/Kinshasa Africa/Lagos "
    "Africa/Libreville Africa/Lome Africa/Luanda Africa/Lubumbashi Africa/Lusaka "
    "Africa/Malabo Africa/Maputo Africa/Maseru Africa/Mbabane Africa/Mogadishu "
    "Africa/Monrovia Africa/Nairobi Africa/Ndjamena Africa/Niamey Africa/Nouakchott "
    "Africa/Ouagadougou Africa/Porto-Novo Africa/Sao_Tome Africa/Timbuktu Africa/Tripoli "
    "Africa/Tunis Africa/Windhoek America/Adak America/Anchorage America/Anguilla "
    "America/Antigua America/Araguaina America/Argentina/Buenos_Aires "
    "America/Argentina/Catamarca America/Argentina/ComodRivadavia America/Argentina/Cordoba "
    "America/Argentina/Jujuy America/Argentina/La_Rioja America/Argentina/Mendoza "
    "America/Argentina/Rio_Gallegos America/Argentina/Salta America/Argentina/San_Juan "
    "America/Argentina/San_Luis America/Argentina/Tucuman America/Argentina/Ushuaia "
    "America/Aruba America/Asuncion America/Atikokan America/Atka America/Bahia "
    "America/Bahia_Banderas America/Barbados America/Belem America/Belize "
    "America/Blanc-Sablon America/Boa_Vista America/Bogota America/Boise America/Buenos_Aires"
    " America/Cambridge_Bay America/Campo_Grande America/Cancun America/Caracas "
    "America/Catamarca America/Cayenne America/Cayman America/Chicago America/Chihuahua "
    "America/Ciudad_Juarez America/Coral_Harbour America/Cordoba America/Costa_Rica "
    "America/Coyhaique America/Creston America/Cuiaba America/Curacao America/Danmarkshavn "
    "America/Dawson America/Dawson_Creek America/Denver America/Detroit America/Dominica "
    "America/Edmonton America/Eirunepe America/El_Salvador America/Ensenada "
    "America/Fort_Nelson America/Fort_Wayne America/Fortaleza America/Glace_Bay "
    "America/Godthab America/Goose_Bay America/Grand_Turk America/Grenada America/Guadeloupe "
    "America/Guatemala America/Guayaquil America/Guyana America/Halifax America/Havana "
    "America/Hermosillo America/Indiana/Indianapolis America/Indiana/Knox "
    "America/Indiana/Marengo America/Indiana/Petersburg America/Indiana/Tell_City "
    "America/Indiana/Vevay America/Indiana/Vincennes America/Indiana/Winamac "
    "America/Indianapolis America/Inuvik America/Iqaluit America/Jamaica America/Jujuy "
    "America/Juneau America/Kentucky/Louisville America/Kentucky/Monticello America/Knox_IN "
    "America/Kralendijk America/La_Paz America/Lima America/Los_Angeles America/Louisville "
    "America/Lower_Princes America/Maceio America/Managua America/Manaus America/Marigot "
    "America/Martinique America/Matamoros America/Mazatlan America/Mendoza America/Menominee "
    "America/Merida America/Metlakatla America/Mexico_City America/Miquelon America/Moncton "
    "America/Monterrey America/Montevideo America/Montreal America/Montserrat America/Nassau "
    "America/New_York America/Nipigon America/Nome America/Noronha "
    "America/North_Dakota/Beulah America/North_Dakota/Center America/North_Dakota/New_Salem "
    "America/Nuuk America/Ojinaga America/Panama America/Pangnirtung America/Paramaribo "
    "America/Phoenix America/Port-au-Prince America/Port_of_Spain America/Porto_Acre "
    "America/Porto_Velho America/Puerto_Rico America/Punta_Arenas America/Rainy_River "
    "America/Rankin_Inlet America/Recife America/Regina America/Resolute America/Rio_Branco "
    "America/Rosario America/Santa_Isabel America/Santarem America/Santiago "
    "America/Santo_Domingo America/Sao_Paulo America/Scoresbysund America/Shiprock "
    "America/Sitka America/St_Barthelemy America/St_Johns America/St_Kitts America/St_Lucia "
    "America/St_Thomas America/St_Vincent America/Swift_Current America/Tegucigalpa "
    "America/Thule America/Thunder_Bay America/Tijuana America/Toronto America/Tortola "
    "America/Vancouver America/Virgin America/Whitehorse America/Winnipeg America/Yakutat "
    "America/Yellowknife Antarctica/Casey Antarctica/Davis Antarctica/DumontDUrville "
    "Antarctica/Macquarie Antarctica/Mawson Antarctica/McMurdo Antarctica/Palmer "
    "Antarctica/Rothera Antarctica/South_Pole Antarctica/Syowa Antarctica/Troll "
    "Antarctica/Vostok Arctic/Longyearbyen Asia/Aden Asia/Almaty Asia/Amman Asia/Anadyr "
    "Asia/Aqtau Asia/Aqtobe Asia/Ashgabat Asia/Ashkhabad Asia/Atyrau Asia/Baghdad "
    "Asia/Bahrain Asia/Baku Asia/Bangkok Asia/Barnaul Asia/Beirut Asia/Bishkek Asia/Brunei "
    "Asia/Calcutta Asia/Chita Asia/Choibalsan Asia/Chongqing Asia/Chungking Asia/Colombo "
    "Asia/Dacca Asia/Damascus Asia/Dhaka Asia/Dili Asia/Dubai Asia/Dushanbe Asia/Famagusta "
    "Asia/Gaza Asia/Harbin Asia/Hebron Asia/Ho_Chi_Minh Asia/Hong_Kong Asia/Hovd Asia/Irkutsk"
    " Asia/Istanbul Asia/Jakarta Asia/Jayapura Asia/Jerusalem Asia/Kabul Asia/Kamchatka "
    "Asia/Karachi Asia/Kashgar Asia/Kathmandu Asia/Katmandu Asia/Khandyga Asia/Kolkata "
    "Asia/Krasnoyarsk Asia/Kuala_Lumpur Asia/Kuching Asia/Kuwait Asia/Macao Asia/Macau "
    "Asia/Magadan Asia/Makassar Asia/Manila Asia/Muscat Asia/Nicosia Asia/Novokuznetsk "
    "Asia/Novosibirsk Asia/Omsk Asia/Oral Asia/Phnom_Penh Asia/Pontianak Asia/Pyongyang "
    "Asia/Qatar Asia/Qostanay Asia/Qyzylorda Asia/Rangoon Asia/Riyadh Asia/Saigon "
    "Asia/Sakhalin Asia/Samarkand Asia/Seoul Asia/Shanghai Asia/Singapore Asia/Srednekolymsk "
    "Asia/Taipei Asia/Tashkent Asia/Tbilisi Asia/Tehran Asia/Tel_Aviv Asia/Thimbu "
    "Asia/Thimphu Asia/Tokyo Asia/Tomsk Asia/Ujung_Pandang Asia/Ulaanbaatar Asia/Ulan_Bator "
    "Asia/Urumqi Asia/Ust-Nera Asia/Vientiane Asia/Vladivostok Asia/Yakutsk Asia/Yangon "
    "Asia/Yekaterinburg Asia/Yerevan Atlantic/Azores Atlantic/Bermuda Atlantic/Canary "
    "Atlantic/Cape_Verde Atlantic/Faeroe Atlantic/Faroe Atlantic/Jan_Mayen Atlantic/Madeira "
    "Atlantic/Reykjavik Atlantic/South_Georgia Atlantic/St_Helena Atlantic/Stanley "
    "Australia/ACT Australia/Adelaide Australia/Brisbane Australia/Broken_Hill "
    "Australia/Canberra Australia/Currie Australia/Darwin Australia/Eucla Australia/Hobart "
    "Australia/LHI Australia/Lindeman Australia/Lord_Howe Australia/Melbourne Australia/NSW "
    "Australia/North Australia/Perth Australia/Queensland Australia/South Australia/Sydney "
    "Australia/Tasmania Australia/Victoria Australia/West Australia/Yancowinna Brazil/Acre "
    "Brazil/DeNoronha Brazil/East Brazil/West CET CST6CDT Canada/Atlantic Canada/Central "
    "Canada/Eastern Canada/Mountain Canada/Newfoundland Canada/Pacific Canada/Saskatchewan "
    "Canada/Yukon Chile/Continental Chile/EasterIsland Cuba EET EST EST5EDT Egypt Eire "
    "Etc/GMT Etc/GMT+0 Etc/GMT+1 Etc/GMT+10 Etc/GMT+11 Etc/GMT+12 Etc/GMT+2 Etc/GMT+3 "
    "Etc/GMT+4 Etc/GMT+5 Etc/GMT+6 Etc/GMT+7 Etc/GMT+8 Etc/GMT+9 Etc/GMT-0 Etc/GMT-1 "
    "Etc/GMT-10 Etc/GMT-11 Etc/GMT-12 Etc/GMT-13 Etc/GMT-14 Etc/GMT-2 Etc/GMT-3 Etc/GMT-4 "
    "Etc/GMT-5 Etc/GMT-6 Etc/GMT-7 Etc/GMT-8 Etc/GMT-9 Etc/GMT0 Etc/Greenwich Etc/UCT Etc/UTC"
    " Etc/Universal Etc/Zulu Europe/Amsterdam Europe/Andorra Europe/Astrakhan Europe/Athens "
    "Europe/Belfast Europe/Belgrade Europe/Berlin Europe/Bratislava Europe/Brussels "
    "Europe/Bucharest Europe/Budapest Europe/Busingen Europe/Chisinau Europe/Copenhagen "
    "Europe/Dublin Europe/Gibraltar Europe/Guernsey Europe/Helsinki Europe/Isle_of_Man "
    "Europe/Istanbul Europe/Jersey Europe/Kaliningrad Europe/Kiev Europe/Kirov Europe/Kyiv "
    "Europe/Lisbon Europe/Ljubljana Europe/London Europe/Luxembourg Europe/Madrid "
    "Europe/Malta Europe/Mariehamn Europe/Minsk Europe/Monaco Europe/Moscow Europe/Nicosia "
    "Europe/Oslo Europe/Paris Europe/Podgorica Europe/Prague Europe/Riga Europe/Rome "
    "Europe/Samara Europe/San_Marino Europe/Sarajevo Europe/Saratov Europe/Simferopol "
    "Europe/Skopje Europe/Sofia Europe/Stockholm Europe/Tallinn Europe/Tirane Europe/Tiraspol"
    " Europe/Ulyanovsk Europe/Uzhgorod Europe/Vaduz Europe/Vatican Europe/Vienna "
    "Europe/Vilnius Europe/Volgograd Europe/Warsaw Europe/Zagreb Europe/Zaporozhye "
    "Europe/Zurich Factory GB GB-Eire GMT GMT+0 GMT-0 GMT0 Greenwich HST Hongkong Iceland "
    "Indian/Antananarivo Indian/Chagos Indian/Christmas Indian/Cocos Indian/Comoro "
    "Indian/Kerguelen Indian/Mahe Indian/Maldives Indian/Mauritius Indian/Mayotte "
    "Indian/Reunion Iran Israel Jamaica Japan Kwajalein Libya MET MST MST7MDT "
    "Mexico/BajaNorte Mexico/BajaSur Mexico/General NZ NZ-CHAT Navajo PRC PST8PDT "
    "Pacific/Apia Pacific/Auckland Pacific/Bougainville Pacific/Chatham Pacific/Chuuk "
    "Pacific/Easter Pacific/Efate Pacific/Enderbury Pacific/Fakaofo Pacific/Fiji "
    "Pacific/Funafuti Pacific/Galapagos Pacific/Gambier Pacific/Guadalcanal Pacific/Guam "
    "Pacific/Honolulu Pacific/Johnston Pacific/Kanton Pacific/Kiritimati Pacific/Kosrae "
    "Pacific/Kwajalein Pacific/Majuro Pacific/Marquesas Pacific/Midway Pacific/Nauru "
    "Pacific/Niue Pacific/Norfolk Pacific/Noumea Pacific/Pago_Pago Pacific/Palau "
    "Pacific/Pitcairn Pacific/Pohnpei Pacific/Ponape Pacific/Port_Moresby Pacific/Rarotonga "
    "Pacific/Saipan Pacific/Samoa Pacific/Tahiti Pacific/Tarawa Pacific/Tongatapu "
    "Pacific/Truk Pacific/Wake Pacific/Wallis Pacific/Yap Poland Portugal ROC ROK Singapore "
    "Turkey UCT US/Alaska US/Aleutian US/Arizona US/Central US/East-Indiana US/Eastern "
    "US/Hawaii US/Indiana-Starke US/Michigan US/Mountain US/Pacific US/Samoa UTC Universal "
    "W-SU WET Zulu ";

}  // namespace patroni::cluster_settings::tables
