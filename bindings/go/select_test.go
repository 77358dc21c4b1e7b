package patroni

import (
	"testing"
	"time"
)

func TestLongWaitLeavesTimeForItsReason(t *testing.T) {
	if wait := *remainingWait(within(t, time.Hour)); wait > 3599 || wait < 3570 {
		t.Errorf("patctl waits for %v s of an hour", wait)
	}
}
