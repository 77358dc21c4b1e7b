"""Four Debian hosts with systemd, and Debian's own Patroni. See README.md."""
