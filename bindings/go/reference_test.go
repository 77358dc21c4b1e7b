package patroni

import (
	"os"
	"os/exec"
	"testing"
)

// The result must not depend on the module cache or the network, so the test has neither.
func TestReferenceIsUpToDate(t *testing.T) {
	write := exec.Command("./write-reference", "--print")
	write.Env = append(os.Environ(), "GOMODCACHE="+t.TempDir(), "GOPROXY=off")
	write.Stderr = os.Stderr
	expected, err := write.Output()
	if err != nil {
		t.Fatal(err)
	}
	written, err := os.ReadFile("REFERENCE.md")
	if err != nil || string(written) != string(expected) {
		t.Error("run ./write-reference: ", err)
	}
}
