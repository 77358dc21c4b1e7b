"""Real etcd, PostgreSQL and Patroni servers on the loopback address, for tests and benchmarks."""
