package socket

import (
	"context"
	"errors"
	"net"
	"os"
	"time"
)

// CancelTime is how long a server may take to accept a request to cancel a statement.
const CancelTime = 2 * time.Second

// DialToCancel opens the connection for a request to cancel a statement. It calls failed if the server does not accept the request in time. The
// caller should then close the connection of the statement, because the driver or the pool would wait indefinitely.
func DialToCancel(ctx context.Context, dial func(context.Context) (net.Conn, error), failed func(error)) (net.Conn, error) {
	end := time.Now().Add(CancelTime)
	ctx, cancel := context.WithDeadline(ctx, end)
	defer cancel()
	connection, err := dial(ctx)
	if err != nil {
		failed(err)
		return nil, err
	}
	_ = connection.SetDeadline(end)
	return &cancelRequest{connection, failed}, nil
}

// AwaitCancel waits for CleanupDone of a connection that pgx has closed. pgx cancels the statement in the background. If the program exited
// before that, the statement would continue, and could commit much later.
func AwaitCancel(done <-chan struct{}) {
	limit := time.NewTimer(CancelTime)
	defer limit.Stop()
	select {
	case <-done:
	case <-limit.C:
	}
}

type cancelRequest struct {
	net.Conn
	failed func(error)
}

func (c *cancelRequest) Read(buffer []byte) (int, error) {
	size, err := c.Conn.Read(buffer)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		c.failed(err)
	}
	return size, err
}
