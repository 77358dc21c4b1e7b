//go:build unix

package patroni

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"
)

// After a suspend of this process or its machine, there was no output for a long time, but patctl is not hung.
func TestSuspended(t *testing.T) {
	stopped := exec.Command(os.Args[0])
	stopped.Env = append(os.Environ(), "STOPPED=1")
	input, _ := stopped.StdinPipe()
	output, _ := stopped.StdoutPipe()
	if err := stopped.Start(); err != nil {
		t.Fatal(err)
	}
	defer stopped.Wait()
	defer input.Close()
	lines := bufio.NewScanner(output)
	if lines.Scan(); lines.Text() != "watches" {
		t.Fatal(lines.Text())
	}
	_ = stopped.Process.Signal(syscall.SIGSTOP)
	time.Sleep(3 * time.Second)
	_ = stopped.Process.Signal(syscall.SIGCONT)
	fmt.Fprintln(input)
	if lines.Scan(); lines.Text() != "1 <nil>" {
		t.Error("patctl was started again: ", lines.Text())
	}
}
