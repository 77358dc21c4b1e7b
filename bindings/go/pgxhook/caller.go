package pgxhook

import (
	"context"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/multitracer"
	"github.com/jackc/pgx/v5/pgxpool"
)

// callerTracer stores the context of Acquire as a value of itself. BeforeConnect gets the values of that context, but not its deadline.
type callerTracer struct{}

type callerKey struct{}

func (callerTracer) TraceAcquireStart(ctx context.Context, _ *pgxpool.Pool, _ pgxpool.TraceAcquireStartData) context.Context {
	return context.WithValue(ctx, callerKey{}, ctx)
}

func (callerTracer) TraceAcquireEnd(context.Context, *pgxpool.Pool, pgxpool.TraceAcquireEndData) {}

// extensible returns a tracer that calls the program's own, which can be nil.
func extensible(own pgx.QueryTracer) *multitracer.Tracer {
	if own == nil {
		return multitracer.New()
	}
	return multitracer.New(own)
}

func withCallerTracer(own pgx.QueryTracer) pgx.QueryTracer {
	all := extensible(own)
	all.PoolAcquireTracers = append(all.PoolAcquireTracers, callerTracer{})
	return all
}

// withCaller returns a context that ends with that of BeforeConnect, and with that of Acquire. A connection for MinConns has no caller.
func withCaller(ctx context.Context) (context.Context, context.CancelFunc) {
	caller, hasCaller := ctx.Value(callerKey{}).(context.Context)
	if !hasCaller {
		return context.WithCancel(ctx)
	}
	both, cancel := context.WithCancel(caller)
	stop := context.AfterFunc(ctx, cancel)
	return both, func() {
		stop()
		cancel()
	}
}
