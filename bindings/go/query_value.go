package patroni

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"strconv"
)

// queryValue is for PoolSelector.CheckIdentity.
func (c *conn) queryValue(ctx context.Context, query string) (string, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(c.life, cancel)()
	stop := context.AfterFunc(ctx, c.dialer.close)
	c.guard.Begin()
	value, err := c.firstValue(ctx, query)
	c.guard.End()
	isInTime := stop()
	switch {
	case c.life.Err() != nil:
		return "", &Error{Kind: ErrReset, Message: messageOf(context.Cause(c.life)), Delivery: NotSent}
	case !isInTime:
		return "", loginError{ctx.Err()}
	case err != nil && !c.hasSurvived(err):
		return "", loginError{err}
	}
	return value, nil
}

// hasSurvived judges by the error if the driver hides its socket.
func (c *conn) hasSurvived(err error) bool {
	if c.socket != nil {
		return c.isOpen()
	}
	return !OutcomeIsUnknown(err)
}

// firstValue uses the simple protocol, which works in every mode of PgBouncer. lib/pq does so for each query without arguments.
func (c *conn) firstValue(ctx context.Context, query string) (string, error) {
	if c.pgx != nil {
		return firstValueOfPgx(ctx, c.pgx, query)
	}
	inner, isQueryer := c.Conn.(driver.QueryerContext)
	if !isQueryer {
		return "", nil
	}
	rows, err := inner.QueryContext(ctx, query, nil)
	if err != nil {
		return "", err
	}
	values := make([]driver.Value, len(rows.Columns()))
	if err = rows.Next(values); err == io.EOF {
		err = nil
	}
	text := ""
	if len(values) > 0 {
		text = textOf(values[0])
	}
	return text, errors.Join(err, rows.Close())
}

func textOf(value driver.Value) string {
	switch typed := value.(type) {
	case int64:
		return strconv.FormatInt(typed, 10)
	case []byte:
		return string(typed)
	case string:
		return typed
	}
	return ""
}
