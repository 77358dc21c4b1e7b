package patroni

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

var allCredentials = []WatchOption{
	APICredentials("admin", "secret \"1\"\n"), DCSCredentials("app", "secret-2"), ConsulToken("secret-3"),
}

// recordingProgram returns a patctl that appends its arguments and its first line of input to the
// file PATH.log. It exits when it receives a request after observe.
func recordingProgram(t *testing.T) string {
	t.Helper()
	const script = `#!/bin/sh
echo '` + alive + `'
read -r line
printf '%s %s\n' "$*" "$line" >>"$0.log"
read -r observe
read -r request
`
	path := filepath.Join(t.TempDir(), "patctl")
	if err := os.WriteFile(path, []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestEachStartGetsTheCredentialsFirst(t *testing.T) {
	program := recordingProgram(t)
	w := watch(t, "", append(allCredentials, Program(program))...)
	var starts []string
	eventually(t, "patctl has started three times", func() bool {
		_, _ = w.Pause(within(t, 10*time.Second)) // Ends the program.
		text, _ := os.ReadFile(program + ".log")
		starts = strings.Split(string(text), "\n")
		return len(starts) > 3
	})
	const expected = `follow --credentials-on-stdin {"api_user":"admin","api_password":"secret \"1\"\n",` +
		`"dcs_user":"app","dcs_password":"secret-2","consul_token":"secret-3"}`
	for _, start := range starts[:3] {
		if start != expected {
			t.Error(start)
		}
	}
}

func TestNoOptionWithoutCredentials(t *testing.T) {
	w := startSimulator(t).watch(APICredentials("", ""), ConsulToken(""))
	if slices.Contains(w.command, "--credentials-on-stdin") {
		t.Error(w.command)
	}
	if _, err := w.Select(within(t, 10*time.Second), Primary); err != nil {
		t.Error(err)
	}
}

func TestCredentialsAreNeverPrinted(t *testing.T) {
	var printed bytes.Buffer
	logger := slog.New(slog.NewTextHandler(&printed, nil))
	w := watch(t, "http://admin:secret-4@127.0.0.1:1", append(allCredentials, Program(recordingProgram(t)), Logger(logger))...)
	_, err := w.Status(within(t, 300*time.Millisecond))
	w.Close()
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q"} {
		for _, value := range []any{allCredentials, w, w.process, err} {
			fmt.Fprintf(&printed, verb, value)
		}
	}
	if strings.Contains(printed.String(), "secret") {
		t.Error(printed.String())
	}
}

func TestEachWatcherHasItsOwnCredentials(t *testing.T) {
	s := startSimulator(t)
	s.do("login app secret")
	right, wrong := s.watch(DCSCredentials("app", "secret")), s.watch(DCSCredentials("app", "other-secret"))
	ctx := within(t, time.Minute)
	if _, err := right.Switchover(ctx, Switchover{Candidate: "pg2"}); err != nil {
		t.Error(err)
	}
	_, err := wrong.Config(ctx, Scope("demo"))
	if !errors.Is(err, ErrUnauthorized) || strings.Contains(err.Error(), "secret") {
		t.Error(err)
	}
}

func TestWrongCredentials(t *testing.T) {
	source := startSimulator(t).source()
	for _, wrong := range []struct {
		source   string
		option   WatchOption
		expected string
	}{
		{source, APICredentials("", "secret"), "api_user"},
		{source, ConsulToken("secret"), "not Consul"},
		{source, DCSCredentials("app", "secret\xff"), "UTF-8"},
		{"unix:" + newSocketPath(t), APICredentials("admin", "secret"), "do not apply"},
	} {
		_, err := Watch(within(t, 10*time.Second), wrong.source, wrong.option)
		if !errors.Is(err, ErrConfig) || !strings.Contains(err.Error(), wrong.expected) || strings.Contains(err.Error(), "secret") {
			t.Error(wrong.expected, err)
		}
	}
}

func TestSingleServerIgnoresCredentials(t *testing.T) {
	w := watch(t, "postgres://localhost", allCredentials...)
	if _, err := w.Select(within(t, time.Second), Primary); err != nil {
		t.Error(err)
	}
}
