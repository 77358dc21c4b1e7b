package patroni_test

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"log"
	"time"

	"libpatroni.internal/patroni"
)

func Example() {
	watcher, err := patroni.Watch(context.Background(), "http://10.0.0.1:8008")
	if err != nil {
		log.Fatal(err)
	}
	defer watcher.Close()

	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	primary, err := watcher.Select(ctx, patroni.Primary)
	if errors.Is(err, patroni.ErrTimeout) {
		log.Fatal("there is no primary: ", err)
	} else if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("writes go to %s at %s:%d\n", primary.Member.Name, primary.Host, primary.Port)
}

func ExampleNewConnector() {
	watcher, err := patroni.Watch(context.Background(), "etcd3://10.0.0.1", patroni.Scope("demo"))
	if err != nil {
		log.Fatal(err)
	}
	defer watcher.Close()

	// In a real program: pq.NewConnector, or new(stdlib.Driver).OpenConnector of pgx.
	var open func(dsn string) (driver.Connector, error)
	connector, err := patroni.NewConnector(watcher, open, "postgres://app@/shop", patroni.Replica, patroni.MaxLagSeconds(10))
	if err != nil {
		log.Fatal(err)
	}
	db := sql.OpenDB(connector)
	defer db.Close()
}

func ExampleWatcher_Events() {
	watcher, err := patroni.Watch(context.Background(), "etcd3://10.0.0.1")
	if err != nil {
		log.Fatal(err)
	}
	defer watcher.Close()
	for event := range watcher.Events(context.Background()) {
		fmt.Println(event.Cluster.Scope, event.Kind, event.Member, event.Why)
	}
}

func ExampleWatcher_Plan() {
	ctx := context.Background()
	watcher, err := patroni.Watch(ctx, "etcd3://10.0.0.1", patroni.Scope("demo"))
	if err != nil {
		log.Fatal(err)
	}
	defer watcher.Close()
	plan, err := watcher.Plan(ctx, patroni.Switchover{Candidate: "pg2"})
	if err != nil {
		log.Fatal(err)
	}
	for _, step := range plan.Steps {
		fmt.Println(step.Summary, step.Warnings)
	}
	result, err := plan.Apply(ctx)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("the leader is", result.NewLeader)
}
