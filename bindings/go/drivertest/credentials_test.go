package drivertest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"libpatroni.internal/patroni"
)

const apiPassword = "s3cret" // Of the lab's REST API.

func TestCredentialsWithRegistrator(t *testing.T) {
	l := startLab(t)
	source := l.do("register")
	l.watcher.Close() // From now on, the test has one patctl at a time.
	ctx := within(t, 3*time.Minute)

	anonymous, err := patroni.Watch(ctx, source)
	if err != nil {
		t.Fatal(err)
	}
	_, err = anonymous.Reload(ctx, patroni.Reload{})
	anonymous.Close()
	expectRefusedLogin(t, err)

	watcher, err := patroni.Watch(ctx, source, patroni.APICredentials("admin", apiPassword))
	if err != nil {
		t.Fatal(err)
	}
	defer watcher.Close()
	standby, err := watcher.Select(ctx, patroni.Sync)
	if err != nil {
		t.Fatal(err)
	}
	result, err := watcher.Switchover(ctx, patroni.Switchover{Candidate: standby.Member.Alias})
	if err != nil {
		t.Fatal(err)
	}
	if result.NewLeader != standby.Member.PatroniName || result.NewLeaderAlias != standby.Member.Alias {
		t.Error(result, standby.Member)
	}
	if !strings.HasPrefix(result.NewLeader, "node") || !strings.HasPrefix(result.NewLeaderAlias, "cf-") {
		t.Error(result)
	}

	follow := followProcess(t)
	for _, name := range []string{"cmdline", "environ"} {
		text, err := os.ReadFile("/proc/" + strconv.Itoa(follow.Pid) + "/" + name)
		if err != nil || len(text) == 0 || strings.Contains(string(text), apiPassword) {
			t.Errorf("%s is unreadable or has the password: %v", name, err)
		}
	}

	// The next patctl gets the credentials again.
	events := watcher.Events(ctx)
	<-events
	if err := follow.Kill(); err != nil {
		t.Fatal(err)
	}
	for event := range events {
		if event.Kind == patroni.EventCurrent {
			break
		}
	}
	if _, err := watcher.EditConfig(ctx, patroni.EditConfig{Parameters: map[string]any{"work_mem": "8MB"}}); err != nil {
		t.Error(err)
	}

	// The Login of a call takes precedence.
	file := filepath.Join(t.TempDir(), "password")
	if err := os.WriteFile(file, []byte("wrong\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err = watcher.Reload(ctx, patroni.Reload{}, patroni.Login("admin", file))
	expectRefusedLogin(t, err)
}

func expectRefusedLogin(t *testing.T, err error) {
	t.Helper()
	var failure *patroni.Error
	if !errors.As(err, &failure) || failure.Reason != patroni.ReasonNotAuthenticated {
		t.Error("expected a refused login: ", err)
	}
}

// followProcess returns the child process that has received credentials.
func followProcess(t *testing.T) *os.Process {
	t.Helper()
	threads, _ := filepath.Glob("/proc/self/task/*/children")
	for _, thread := range threads {
		children, _ := os.ReadFile(thread)
		for _, child := range strings.Fields(string(children)) {
			arguments, _ := os.ReadFile("/proc/" + child + "/cmdline")
			if strings.Contains(string(arguments), "--credentials-on-stdin") {
				pid, _ := strconv.Atoi(child)
				process, _ := os.FindProcess(pid) // It never fails on Unix.
				return process
			}
		}
	}
	t.Fatal("patctl is not running")
	return nil
}

// Runs the program in the section "Change a cluster" of README.md.
func TestReadmeChangesWithRegistrator(t *testing.T) {
	readme, err := os.ReadFile("../README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(readme), "\n## Change a cluster\n")
	_, example, _ := strings.Cut(section, "```go\n")
	example, _, _ = strings.Cut(example, "```")
	file := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(file, []byte(example), 0o600); err != nil {
		t.Fatal(err)
	}
	run := exec.Command("go", "run", file, startLab(t).do("register"))
	run.Env = append(os.Environ(), "API_PASSWORD="+apiPassword)
	output, err := run.CombinedOutput()
	if err != nil || !strings.Contains(string(output), "new leader: node") {
		t.Errorf("%v\n%s", err, output)
	}
}
