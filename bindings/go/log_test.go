package patroni

import (
	"log/slog"
	"os"
	"strings"
	"sync"
	"testing"
	"time"
)

type logText struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logText) Write(text []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(text)
}

func (l *logText) count(part string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return strings.Count(l.text.String(), part)
}

func (l *logText) option() WatchOption { return Logger(slog.New(slog.NewTextHandler(l, nil))) }

func TestFailoverIsLogged(t *testing.T) {
	s := startSimulator(t)
	var logged logText
	w := s.watch(logged.option())
	for number := 0; number < 2; number++ {
		old, err := w.Select(within(t, 10*time.Second), Primary)
		if err != nil {
			t.Fatal(err)
		}
		defer w.OnCut(old, func() {})()
	}
	s.do("run 10")
	s.do("kill pg1")
	eventually(t, "the next primary is logged", func() bool { return logged.count("new primary") == 2 })
	w.Close()
	for part, expected := range map[string]int{
		`level=INFO msg="patroni: new primary" cluster=demo member=pg1`:                                              1,
		`level=WARN msg="patroni: no writable primary" cluster=demo reason="`:                                        1,
		`level=WARN msg="patroni: closed connections, because their writes could be lost" cluster=demo member=pg1 a`: 1,
		" count=2\n": 1,
		"\n":         4,
	} {
		if logged.count(part) != expected {
			t.Errorf("%q is not %d times in:\n%s", part, expected, &logged.text)
		}
	}
}

func TestWrongNamespaceIsLogged(t *testing.T) {
	s := startSimulator(t)
	var logged logText
	watch(t, s.source()+"/other", logged.option())
	eventually(t, "the cause is logged", func() bool { return logged.count("Check the namespace") == 1 })
}

func TestRestartIsLogged(t *testing.T) {
	t.Setenv("FAKE", "warns")
	var logged logText
	watch(t, "", Program(os.Args[0]), logged.option())
	eventually(t, "the warning and the restart are logged", func() bool {
		return logged.count(`WARN msg="patctl: warning: `) > 0 && logged.count(`WARN msg="patroni: lost patctl follow, trying again" error="patroni: config: the rest"`) > 0
	})
}

func TestRejectedDCSPasswordIsLoggedOnce(t *testing.T) {
	s := startSimulator(t)
	s.do("login app first /service/")
	var logged logText
	w := s.watch(logged.option(), DCSCredentials("app", "first"))
	if _, err := w.Select(within(t, 10*time.Second), Primary); err != nil {
		t.Fatal(err)
	}
	s.do("login app second /service/")
	s.do("cut")
	eventually(t, "the reason is logged", func() bool { return logged.count("password is wrong") > 0 })
	s.do("login app first /service/")
	eventually(t, "the return is logged", func() bool { return logged.count("the DCS can be read again") == 1 })
	if count := logged.count("password is wrong"); count != 1 {
		t.Errorf("the reason was logged %d times", count)
	}
}
