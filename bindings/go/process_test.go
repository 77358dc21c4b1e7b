package patroni

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

// TestMain makes the test binary a faulty patctl if $FAKE is set. $FAKE selects the fault.
func TestMain(m *testing.M) {
	if os.Getenv("STOPPED") != "" {
		watchWhileStopped()
		return
	}
	if how := os.Getenv("FAKE"); how != "" {
		fake(how)
		return
	}
	os.Exit(m.Run())
}

const (
	alive   = `{"format":"patroni.follow/1","revision":1,"event":"alive","at":"2030-01-31T03:00:00Z"}`
	current = `{"format":"patroni.follow/1","revision":1,"event":"current","at":"2030-01-31T03:00:00Z","scope":"demo","cluster":{"writable":"pg1"}}`
)

func fake(how string) {
	switch how {
	case "nonsense":
		fmt.Println("Hello, I am another program.")
	case "patroni.follow/0", "patroni.follow/2":
		fmt.Println(`{"format":"` + how + `","event":"alive"}`)
	case "fails":
		fmt.Fprintln(os.Stderr, "patctl: config: the file is not there")
		os.Exit(2)
	case "exits":
		fmt.Println(alive)
		fmt.Println(current)
		time.Sleep(100 * time.Millisecond)
		return
	case "warns":
		fmt.Fprint(os.Stderr, "patctl: warning: a password in an argument\npatctl: config: ")
		fmt.Println(alive)
		time.Sleep(100 * time.Millisecond)
		fmt.Fprintln(os.Stderr, "the rest")
		os.Exit(2)
	case "works":
		for fmt.Println(current); ; time.Sleep(100 * time.Millisecond) {
			fmt.Println(alive)
		}
	case "hangs":
		signal.Ignore(syscall.SIGTERM)
		fmt.Println(alive)
		fmt.Println(current)
	}
	time.Sleep(time.Hour)
}

func maxSilence(limit time.Duration) WatchOption {
	return watchOption(func(settings *watchSettings) { settings.maxSilence = limit })
}

func TestStartFails(t *testing.T) {
	for how, kind := range map[string]Kind{"nonsense": ErrProtocol, "fails": ErrConfig, "silent": ErrTimeout} {
		t.Setenv("FAKE", how)
		if _, err := Watch(within(t, time.Second), "", Program(os.Args[0])); !errors.Is(err, kind) {
			t.Errorf("%s: %v", how, err)
		}
	}
	for _, program := range []string{"/nowhere/patctl", "no-such-patctl"} {
		_, err := Watch(within(t, time.Second), "", Program(program))
		if !errors.Is(err, ErrConfig) || !strings.Contains(err.Error(), "Install patctl") {
			t.Error(err)
		}
	}
}

func TestALateReadCanBeRepeated(t *testing.T) {
	t.Setenv("FAKE", "works")
	w := watch(t, "", Program(os.Args[0]))
	_, err := w.Prepare(within(t, 100*time.Millisecond), "switchover")
	if !errors.Is(err, ErrTimeout) || OutcomeIsUnknown(err) || !ErrorIsRetryable(err) {
		t.Error(err)
	}
}

func TestRestart(t *testing.T) {
	for _, how := range []string{"exits", "hangs"} {
		t.Run(how, func(t *testing.T) {
			t.Setenv("FAKE", how)
			w := watch(t, "", Program(os.Args[0]), maxSilence(300*time.Millisecond))
			events := w.Events(within(t, 20*time.Second))
			for number := 0; number < 3; number++ {
				if event, isOpen := <-events; !isOpen || event.Kind != "current" {
					t.Fatal(number, event)
				}
			}
			if _, err := w.Select(within(t, time.Second), Primary); !errors.Is(err, ErrTimeout) {
				t.Error(err)
			}
			if _, err := (&Plan{watcher: w}).Apply(within(t, 10*time.Second)); !errors.Is(err, ErrReset) || err.(*Error).Delivery != MayHaveBeenSent {
				t.Error("a change is never repeated: ", err)
			}
		})
	}
}

// watchWhileStopped runs in a process that is suspended between its two lines of output. The second line has the number of starts of patctl.
func watchWhileStopped() {
	os.Unsetenv("STOPPED")
	os.Setenv("FAKE", "works")
	w, err := Watch(context.Background(), "", Program(os.Args[0]), maxSilence(time.Second))
	if err != nil {
		fmt.Println(err)
		return
	}
	defer w.Close()
	fmt.Println("watches")
	fmt.Scanln()
	time.Sleep(300 * time.Millisecond)
	w.mu.Lock()
	defer w.mu.Unlock()
	fmt.Println(w.process.number, w.lastErr)
}

func TestWarningIsLogged(t *testing.T) {
	var logged bytes.Buffer
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&logged, nil)))
	t.Setenv("FAKE", "warns")
	w := newWatcher(nil, nil, watchSettings{})
	err := newProcess(1, defaultSilence).run(w.life, []string{os.Args[0]}, nil, w.settings.log, func(line) {})
	if err == nil || err.Error() != "patroni: config: the rest" {
		t.Error(err)
	}
	if text := logged.String(); strings.Count(text, "\n") != 1 || !strings.Contains(text, `level=WARN msg="patctl: warning: a password in an argument"`) {
		t.Error(text)
	}
}

// All users of a host can read the arguments of a process.
func TestPasswordIsNoArgument(t *testing.T) {
	t.Setenv("FAKE", "hangs")
	const source = "etcd3://root:secret@127.0.0.1:1"
	w := watch(t, source, Program(os.Args[0]), Scope("demo"))
	if command := strings.Join(w.command, " "); strings.Contains(command, "secret") || !strings.HasSuffix(command, " follow -- demo") {
		t.Error(command)
	}
	isSeen := false
	for _, child := range children(t) {
		variables, _ := os.ReadFile("/proc/" + child + "/environ")
		isSeen = isSeen || strings.Contains(string(variables), "PATCTL_SOURCE="+source)
	}
	if !isSeen {
		t.Error("patctl does not get its source")
	}
	if _, err := Watch(within(t, time.Second), "root:secret@127.0.0.1:1"); !errors.Is(err, ErrConfig) || strings.Contains(err.Error(), "secret") {
		t.Error(err)
	}
}

func TestKilled(t *testing.T) {
	w := startSimulator(t).watch()
	old, err := w.Select(within(t, 10*time.Second), Primary)
	if err != nil {
		t.Fatal(err)
	}
	for _, child := range children(t) {
		if pid, _ := strconv.Atoi(child); isFollow(pid) {
			if follow, err := os.FindProcess(pid); err == nil {
				_ = follow.Kill()
			}
		}
	}
	eventually(t, "old connections are stale", func() bool { return !w.IsCurrent(old) })
	if next, err := w.Select(within(t, 10*time.Second), Primary); err != nil || next.Host != old.Host || !w.IsCurrent(next) {
		t.Error(next, err)
	}
}

func isFollow(pid int) bool {
	arguments, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	return bytes.Contains(arguments, []byte("\x00follow\x00"))
}

func TestCloseReleasesEverything(t *testing.T) {
	s := startSimulator(t)
	goroutines, files, processes := runtime.NumGoroutine(), openFiles(t), len(children(t))
	w := s.watch()
	events := w.Events(context.Background())
	<-events
	failed := make(chan error)
	go func() {
		_, err := w.Select(context.Background(), Primary, Names("nosuch"))
		failed <- err
	}()
	time.Sleep(100 * time.Millisecond)
	start := time.Now()
	w.Close()
	if err := <-failed; !errors.Is(err, ErrClosed) {
		t.Error(err)
	}
	for range events {
	}
	if _, err := w.Select(context.Background(), Primary); !errors.Is(err, ErrClosed) {
		t.Error(err)
	}
	if took := time.Since(start); took > time.Second {
		t.Error("Close took ", took)
	}
	eventually(t, "all goroutines, files and processes have ended", func() bool {
		return runtime.NumGoroutine() <= goroutines && openFiles(t) <= files && len(children(t)) <= processes
	})
}

func openFiles(t *testing.T) int {
	files, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Skip(err)
	}
	return len(files)
}
