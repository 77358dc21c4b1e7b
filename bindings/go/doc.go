// Package patroni connects a program to the primary or a replica of a PostgreSQL cluster run by Patroni, also after a failover.
//
// A [Watcher] runs one process, `patctl follow`, for any number of pools and goroutines:
//
//	watcher, err := patroni.Watch(ctx, "etcd3://10.0.0.1,10.0.0.2", patroni.Scope("demo"))
//	primary, err := watcher.Select(ctx, patroni.Primary)
//
// [NewConnector] makes a database/sql pool follow the cluster, with any driver. The module pgxhook does so for pgxpool. Other pools can use
// [Watcher.IsCurrent], [Watcher.OnCut] and [Watcher.ReportError]. The package patronitest has a fake cluster for tests.
package patroni
