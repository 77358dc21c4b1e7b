"""A HAProxy that patroni-router controls, with the configuration from docs/operations/router.md."""

CONFIGURATION = """global
    stats socket {socket} level admin
defaults
    mode tcp
    timeout client 30m
    timeout server 30m
    timeout connect 1s
listen primary
    bind 127.0.0.1:{port}
    retries 300
    option redispatch 1
    server primary 127.0.0.1:1 on-marked-down shutdown-sessions
listen replicas
    bind 127.0.0.1:{replica_port}
    server r1 127.0.0.1:1 disabled
    server r2 127.0.0.1:1 disabled
    server r3 127.0.0.1:1 disabled
"""
