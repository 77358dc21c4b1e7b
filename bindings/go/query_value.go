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

func (c *conn) firstValue(ctx context.Context, query string) (string, error) {
	rows, err := driver.Rows(nil), driver.ErrSkip
	if inner, isQueryer := c.Conn.(driver.QueryerContext); isQueryer {
		rows, err = inner.QueryContext(ctx, query, nil)
	}
	if errors.Is(err, driver.ErrSkip) { // The driver runs only prepared statements.
		var prepared driver.Stmt
		if prepared, err = c.Conn.Prepare(query); err != nil {
			return "", err
		}
		defer prepared.Close()
		//lint:ignore SA1019 Such a driver may have no other function.
		rows, err = prepared.Query(nil)
	}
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
