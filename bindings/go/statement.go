package patroni

import (
	"context"
	"database/sql/driver"
	"errors"
	"io"
	"reflect"
)

// stmt is a prepared statement of a conn.
type stmt struct {
	driver.Stmt
	conn  *conn
	query string
}

func (s *stmt) CheckNamedValue(value *driver.NamedValue) error {
	if inner, isChecker := s.Stmt.(driver.NamedValueChecker); isChecker {
		return inner.CheckNamedValue(value)
	}
	return s.conn.CheckNamedValue(value)
}

func (s *stmt) ExecContext(ctx context.Context, args []driver.NamedValue) (driver.Result, error) {
	ctx, done, err := s.conn.beginStatement(ctx, s.query)
	if err != nil {
		return nil, err
	}
	if inner, hasContext := s.Stmt.(driver.StmtExecContext); hasContext {
		result, err := inner.ExecContext(ctx, args)
		return result, done(err)
	}
	//lint:ignore SA1019 Such a driver has no other function.
	result, err := s.Stmt.Exec(valuesOf(args))
	return result, done(err)
}

func (s *stmt) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	ctx, done, err := s.conn.beginStatement(ctx, s.query)
	if err != nil {
		return nil, err
	}
	if inner, hasContext := s.Stmt.(driver.StmtQueryContext); hasContext {
		return newRows(done)(inner.QueryContext(ctx, args))
	}
	//lint:ignore SA1019 Such a driver has no other function.
	return newRows(done)(s.Stmt.Query(valuesOf(args)))
}

func valuesOf(args []driver.NamedValue) []driver.Value {
	values := make([]driver.Value, len(args))
	for i, arg := range args {
		values[i] = arg.Value
	}
	return values
}

// rows keeps the statement's context until the last row, and reports errors until then.
type rows struct {
	driver.Rows
	done func(error) error // nil after the call.
}

func newRows(done func(error) error) func(driver.Rows, error) (driver.Rows, error) {
	return func(inner driver.Rows, err error) (driver.Rows, error) {
		if err != nil {
			return nil, done(err)
		}
		return withScanner(&rows{inner, done}), nil
	}
}

func (r *rows) finish(err error) error {
	if r.done == nil {
		return err
	}
	done := r.done
	r.done = nil
	return done(err)
}

func (r *rows) Close() error { return r.finish(r.Rows.Close()) }

func (r *rows) Next(values []driver.Value) error { return r.check(r.Rows.Next(values)) }

func (r *rows) check(err error) error {
	if err != nil && !errors.Is(err, io.EOF) {
		return r.finish(err)
	}
	return err
}

// The following functions describe columns. If the driver lacks one, the result is the default of database/sql.

func (r *rows) HasNextResultSet() bool {
	inner, isSet := r.Rows.(driver.RowsNextResultSet)
	return isSet && inner.HasNextResultSet()
}

func (r *rows) NextResultSet() error {
	if inner, isSet := r.Rows.(driver.RowsNextResultSet); isSet {
		return inner.NextResultSet()
	}
	return io.EOF
}

func (r *rows) ColumnTypeScanType(column int) reflect.Type {
	if inner, isKnown := r.Rows.(driver.RowsColumnTypeScanType); isKnown {
		return inner.ColumnTypeScanType(column)
	}
	return reflect.TypeOf(new(any)).Elem()
}

func (r *rows) ColumnTypeDatabaseTypeName(column int) string {
	if inner, isKnown := r.Rows.(driver.RowsColumnTypeDatabaseTypeName); isKnown {
		return inner.ColumnTypeDatabaseTypeName(column)
	}
	return ""
}

func (r *rows) ColumnTypeLength(column int) (int64, bool) {
	if inner, isKnown := r.Rows.(driver.RowsColumnTypeLength); isKnown {
		return inner.ColumnTypeLength(column)
	}
	return 0, false
}

func (r *rows) ColumnTypeNullable(column int) (nullable, ok bool) {
	if inner, isKnown := r.Rows.(driver.RowsColumnTypeNullable); isKnown {
		return inner.ColumnTypeNullable(column)
	}
	return false, false
}

func (r *rows) ColumnTypePrecisionScale(column int) (precision, scale int64, ok bool) {
	if inner, isKnown := r.Rows.(driver.RowsColumnTypePrecisionScale); isKnown {
		return inner.ColumnTypePrecisionScale(column)
	}
	return 0, 0, false
}
