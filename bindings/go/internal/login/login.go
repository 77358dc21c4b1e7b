// Package login has the steps of a login that Connector and pgxhook share.
package login

import (
	"context"
	"time"
)

// DefaultWait limits the wait for a member if the context has no deadline.
const DefaultWait = 30 * time.Second

const checkInterval = 100 * time.Millisecond

// WhileCurrent runs the first query of a connection, and cancels it if the connection becomes stale. PgBouncer accepts a login while its
// PostgreSQL is down, and can then hold the query for minutes.
func WhileCurrent(ctx context.Context, isCurrent func() bool, query func(context.Context) error) (isStillCurrent bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	hasCancelled := make(chan bool, 1)
	checks := time.AfterFunc(checkInterval, func() { // Most queries end before the first check, and need no goroutine.
		defer cancel()
		for isCurrent() {
			select {
			case <-time.After(checkInterval):
			case <-ctx.Done():
				hasCancelled <- false
				return
			}
		}
		hasCancelled <- true
	})
	err = query(ctx)
	cancel()
	return (checks.Stop() || !<-hasCancelled) && isCurrent(), err
}

// StaleMessage is for a connection that was not current after WhileCurrent.
func StaleMessage(member string) string {
	return "the new connection to " + member + " became stale before its first use"
}
