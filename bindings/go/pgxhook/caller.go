package pgxhook

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/multitracer"
	"github.com/jackc/pgx/v5/pgxpool"

	"libpatroni.internal/patroni/internal/login"
	"libpatroni.internal/patroni/internal/socket"
)

// backgroundRetries limits the repeated logins for MinConns. Pool.Close waits for them, and the pool's next health check tries again.
const backgroundRetries = 5 * time.Second

// callerTracer stores the context of Acquire as a value of itself. BeforeConnect gets the values of that context, but not its deadline.
type callerTracer struct {
	*multitracer.Tracer
	own pgx.QueryTracer // The program's tracer, or nil.
}

type callerKey struct{}

func (t callerTracer) TraceAcquireStart(ctx context.Context, pool *pgxpool.Pool, data pgxpool.TraceAcquireStartData) context.Context {
	return asCaller(t.Tracer.TraceAcquireStart(ctx, pool, data))
}

// TraceRelease delays the end of a call until its statement is cancelled.
func (t callerTracer) TraceRelease(pool *pgxpool.Pool, data pgxpool.TraceReleaseData) {
	t.Tracer.TraceRelease(pool, data)
	if !data.Conn.IsClosed() {
		return
	}
	if s := sessionOf(data.Conn); s != nil && s.isForWrites && s.cutError() == nil {
		socket.AwaitCancel(data.Conn.PgConn().CleanupDone())
	}
}

func asCaller(ctx context.Context) context.Context { return context.WithValue(ctx, callerKey{}, ctx) }

// forwardTo returns a tracer with all methods. It calls those of the program's own, which can be nil.
func forwardTo(own pgx.QueryTracer) *multitracer.Tracer {
	if own == nil {
		return multitracer.New()
	}
	return multitracer.New(own)
}

// callerOf returns the context of Acquire. If that is unknown, it returns ctx.
func callerOf(ctx context.Context) (caller context.Context, isKnown bool) {
	if caller, isKnown = ctx.Value(callerKey{}).(context.Context); isKnown {
		return caller, true
	}
	return ctx, false
}

// endOfWait returns the time until which a new connection waits for a member.
func endOfWait(ctx context.Context) time.Time {
	caller, _ := callerOf(ctx)
	if end, hasEnd := caller.Deadline(); hasEnd {
		return end
	}
	return time.Now().Add(login.DefaultWait)
}

// withCaller returns a context that ends with that of the pool, with that of Acquire, and at this time.
func withCaller(ctx context.Context, end time.Time) (context.Context, context.CancelFunc) {
	caller, _ := callerOf(ctx)
	both, cancel := context.WithDeadline(caller, end)
	stop := context.AfterFunc(ctx, cancel)
	return both, func() {
		stop()
		cancel()
	}
}
