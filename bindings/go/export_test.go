package patroni

import "testing"

// Simulate is for the tests in package patroni_test, which can import patronitest.
func Simulate(t *testing.T) (watcher *Watcher, do func(command string)) {
	s := startSimulator(t)
	return s.watch(), s.do
}
