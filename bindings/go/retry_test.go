package patroni

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"
)

// drivertest has the errors of the real drivers.
func TestErrorClasses(t *testing.T) {
	for class, all := range map[errorClass][]error{
		otherError: {nil, errors.New("conn closed"), sql.ErrNoRows, errClosed, sqlError("23505"), sqlError("28P01"), &Error{Kind: ErrUnsupported, Delivery: NotSent}},
		notCommitted: {
			&Error{Kind: ErrTimeout, Delivery: NotSent}, sqlError("40001"), sqlError("40P01"), sqlError("25006"), sqlError("57P03"),
			&net.OpError{Op: "dial", Err: io.EOF}, loginError{context.DeadlineExceeded}, &Error{Kind: "connect_refused", Delivery: NotSent},
		},
		mayBeCommitted: {
			CutError(Selection{}), driver.ErrBadConn, io.ErrUnexpectedEOF, context.DeadlineExceeded, context.Canceled, sqlError("57P01"),
			sqlError("57014"), sqlError("57P05"), sqlError("08006"), sqlError("40003"), &net.OpError{Op: "read", Err: io.EOF}, errors.Join(sqlError("40001"), io.EOF),
		},
	} {
		for _, one := range all {
			for _, err := range []error{one, fmt.Errorf("order 42: %w", one)} {
				if ErrorIsRetryable(err) != (class == notCommitted) || OutcomeIsUnknown(err) != (class == mayBeCommitted) {
					t.Errorf("%v: retryable %v, unknown %v", err, ErrorIsRetryable(err), OutcomeIsUnknown(err))
				}
			}
		}
	}
	if ErrorIsRetryable(loginError{context.Canceled}) {
		t.Error("the caller has cancelled")
	}
}

func TestUnansweredSelectIsRetryable(t *testing.T) {
	t.Setenv("FAKE", "works")
	if _, err := watch(t, "", Program(os.Args[0])).Select(within(t, 50*time.Millisecond), Primary); !ErrorIsRetryable(err) {
		t.Error(err)
	}
}

type errorWithSeverity struct {
	sqlError
	Severity string
}

func TestErrorsOfACommit(t *testing.T) {
	table, err := os.ReadFile("../../conformance/sqlstates.txt")
	if err != nil {
		t.Skip("the table is not part of the module")
	}
	for _, row := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		columns := strings.Fields(row)
		err, meaning := errorWithSeverity{sqlError(columns[0]), columns[1]}, columns[2]
		isUnknown := meaning == "unknown"
		if ErrorIsRetryable(err) != (!isUnknown && meaning != "failed") || OutcomeIsUnknown(err) != isUnknown {
			t.Errorf("%s: retryable %v, unknown %v", row, ErrorIsRetryable(err), OutcomeIsUnknown(err))
		}
	}
}
