// Works like tour.py:  tour SOURCE [SCOPE]
//
// It is built in the module bindings/go.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"

	"libpatroni.internal/patroni"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func scopeOf(response *patroni.Response) string {
	var status struct{ Patroni struct{ Scope string } }
	if err := json.Unmarshal([]byte(response.Text), &status); err != nil {
		log.Fatal(err)
	}
	return status.Patroni.Scope
}

func main() {
	ctx := context.Background()
	var options []patroni.WatchOption
	if len(os.Args) > 2 {
		options = append(options, patroni.Scope(os.Args[2]))
	}
	watcher := must(patroni.Watch(ctx, os.Args[1], options...))
	defer watcher.Close()
	health := map[bool]string{true: "healthy", false: "unhealthy"}
	for input := bufio.NewScanner(os.Stdin); input.Scan(); fmt.Println("end") {
		switch input.Text() {
		case "status":
			for _, cluster := range must(watcher.Status(ctx)).Clusters {
				for _, member := range cluster.Members {
					fmt.Println(cluster.Scope, member.Name, member.Role, health[member.Healthy])
				}
			}
		case "list":
			for _, container := range must(watcher.Discover(ctx)).Members {
				fmt.Println(container.Name)
			}
		case "get":
			for _, container := range must(watcher.Discover(ctx)).Members {
				fmt.Println(container.Name, scopeOf(must(watcher.Get(ctx, container.Name, "/patroni"))))
			}
		}
	}
}
