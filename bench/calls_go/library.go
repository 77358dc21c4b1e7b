package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strconv"

	"libpatroni.internal/patroni"
)

var scope = patroni.Scope(setting("SCOPE"))

func watch() *patroni.Watcher {
	var options []patroni.WatchOption
	if followed := setting("FOLLOWED"); followed != "" {
		options = append(options, patroni.Scope(followed))
	}
	if file := setting("CA"); file != "" {
		options = append(options, patroni.Arguments("--cacert="+file))
	}
	return must(patroni.Watch(ctx, setting("SOURCE"), options...))
}

func addressOfPrimary(watcher *patroni.Watcher) string {
	selection := must(watcher.Select(ctx, patroni.Primary, scope))
	return fmt.Sprintf("%s:%d", selection.Host, selection.Port)
}

// withWatcher prepares a call on a Watcher that has found the primary.
func withWatcher(run func(*patroni.Watcher) string) func() call {
	return func() call {
		watcher := watch()
		addressOfPrimary(watcher)
		return func() string { return run(watcher) }
	}
}

func healthyMembers(watcher *patroni.Watcher) string {
	count := 0
	for _, cluster := range must(watcher.Status(ctx)).Clusters {
		for _, member := range cluster.Members {
			if member.Healthy && cluster.Verdict == patroni.VerdictOK {
				count++
			}
		}
	}
	return strconv.Itoa(count)
}

var libraryCalls = calls{
	"discover": withWatcher(func(watcher *patroni.Watcher) string {
		return strconv.Itoa(len(must(watcher.Discover(ctx)).Members))
	}),
	"status": withWatcher(healthyMembers),
	"get": withWatcher(func(watcher *patroni.Watcher) string {
		var status memberStatus
		check(json.Unmarshal([]byte(must(watcher.Get(ctx, setting("MEMBER"), "/patroni", scope)).Text), &status))
		return status.Role
	}),
	"config": withWatcher(func(watcher *patroni.Watcher) string {
		return fmt.Sprint(must(watcher.Config(ctx, scope)).Settings["ttl"])
	}),
	"primary": withWatcher(addressOfPrimary),
	"start": func() call {
		return func() string {
			watcher := watch()
			defer watcher.Close()
			return addressOfPrimary(watcher)
		}
	},
	"switchover": withWatcher(func(watcher *patroni.Watcher) string {
		return cmp.Or(must(watcher.Plan(ctx, patroni.Switchover{}, scope)).Refusal, "possible")
	}),
}
