"""The configuration of the control: HAProxy with the checks and the timing of Patroni's documentation."""

import socket

from hosts.layout import CA, POSTGRES_PORT, REST_PORT
from hosts.machines import ADDRESS

FILE = "/etc/patroni/haproxy.cfg"
SOCKET = "/run/lab/haproxy.sock"
CHECKS = ("primary", "replica", "read-only")
HEAD = f"""global
    maxconn 100
    stats socket {SOCKET} level admin
defaults
    mode tcp
    retries 2
    timeout client 30m
    timeout connect 4s
    timeout server 30m
    timeout check 5s
"""
FRONTENDS = """frontend writes{site}
    bind 127.0.0.1:{write_port}
    default_backend primary{site}
frontend reads{site}
    bind 127.0.0.1:{read_port}
    use_backend replica{site} if {{ nbsrv(replica{site}) gt 0 }}
    default_backend read-only{site}
"""
BACKEND = """backend {check}{site}
    balance roundrobin
    option httpchk OPTIONS /{check}
    http-check expect status 200
    default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions {tls}
"""


def write_port(site):
    return 5100 + 10 * site


def read_port(site):
    return write_port(site) + 1


def configuration(sites, has_tls):
    """`sites` has the hosts of each site."""
    text, tls = HEAD, f"check-ssl ca-file {CA}" if has_tls else ""
    for site, hosts in enumerate(sites):
        text += FRONTENDS.format(site=site, write_port=write_port(site), read_port=read_port(site))
        for check in CHECKS:
            text += BACKEND.format(check=check, site=site, tls=tls)
            text += "".join(f"    server {host} {ADDRESS[host]}:{POSTGRES_PORT} check port {REST_PORT}\n" for host in hosts)
    return text


def set_state(lab, sites, hosts, state):
    """In the state "maint", a server gets neither checks nor connections. "ready" ends that."""
    commands = [f"set server {check}{site}/{host} state {state}" for site, members in enumerate(sites) for host in members if host in hosts for check in CHECKS]
    with socket.socket(socket.AF_UNIX) as link:
        link.settimeout(30)
        link.connect(str(lab.path("admin", SOCKET)))
        link.sendall(f"{';'.join(commands)}\n".encode())
        if response := link.makefile().read().strip():
            raise RuntimeError(f"HAProxy: {response}")
