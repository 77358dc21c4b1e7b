package transaction

import (
	"context"
	"sync/atomic"
)

// call is one call of Loop.Run. A call within its function finds it in the context.
type call struct {
	outer          *call       // nil unless this call is within the function of another one.
	hasInnerCommit atomic.Bool // Another run of the function would commit that transaction twice.
}

type callKey struct{}

func beginCall(ctx context.Context) (context.Context, *call) {
	outer, _ := ctx.Value(callKey{}).(*call)
	own := &call{outer: outer}
	return context.WithValue(ctx, callKey{}, own), own
}

// noteCommit is called if the transaction of this call may be committed.
func (c *call) noteCommit() {
	for outer := c.outer; outer != nil; outer = outer.outer {
		outer.hasInnerCommit.Store(true)
	}
}
