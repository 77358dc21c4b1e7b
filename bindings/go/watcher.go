package patroni

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"libpatroni.internal/patroni/internal/socket"
)

const (
	firstDelay   = 100 * time.Millisecond // Before a restart of patctl. The delay doubles after each restart.
	longestDelay = 10 * time.Second
	socketDelay  = 500 * time.Millisecond // The longest one for a shared patctl follow, because an attempt costs almost nothing.
	resetAfter   = time.Minute            // After this run time, the next delay is the first one again.
)

// Watcher follows one cluster, or all clusters in a DCS, for any number of pools and goroutines.
type Watcher struct {
	command   []string
	variables func() []string // Added to the environment of patctl. A function, so that package fmt cannot print a password in them.
	settings  watchSettings
	life      context.Context
	end       context.CancelFunc
	work      sync.WaitGroup // Its goroutines.
	lastID    atomic.Uint64
	epoch     atomic.Uint64                // Increases whenever the answers to earlier calls of Select must no longer be reused.
	probes    sync.Map                     // The *lastProbe of each probeKey.
	inbox     atomic.Pointer[socket.Inbox] // That of process, for use without the lock.

	observed    chan struct{} // Closed when the program first uses the cluster state or the events.
	observeOnce sync.Once

	storeWarning string // Why patctl works without its DCS, or empty. Only the goroutine that reads the lines uses it.

	mu       sync.Mutex
	process  *process      // The last one with output.
	lastErr  error         // Why it has ended, or nil while it is running.
	changed  chan struct{} // Closed when one of these two changes.
	run      uint64        // The last process that reported a cluster.
	clusters map[clusterKey]*Cluster
	cleared  map[poolKey]cleared
	sessions map[*session]struct{}
	readers  map[*reader]struct{}

	permission writePermission
	lifetimes  map[string]*lifetime // By scope.
	forgotten  atomic.Uint64        // The number of forgotten clusters. It changes only with the lock held.
}

type clusterKey struct {
	scope string
	group int // -1: none
}

func keyOf(scope string, group *int) clusterKey {
	if group == nil {
		return clusterKey{scope, -1}
	}
	return clusterKey{scope, *group}
}

// WatchOption is an option of Watch: Scope, APICredentials, DCSCredentials, ConsulToken, Logger,
// Addresses, KnownFile, SQL, TestWrite, Program or Arguments.
type WatchOption interface{ watch(*watchSettings) }

type watchSettings struct {
	program     string
	arguments   []string
	knownFile   string
	credentials credentials
	socket      string   // The path of a shared patctl follow, or empty for a child process.
	server      *Address // Of the source postgres://, or nil.
	scope       string
	logger      *slog.Logger
	maxSilence  time.Duration
}

type watchOption func(*watchSettings)

func (o watchOption) watch(settings *watchSettings) { o(settings) }

// Program is the path of patctl. The default is $PATCTL, then the one in PATH.
func Program(path string) WatchOption {
	return watchOption(func(settings *watchSettings) { settings.program = path })
}

// Arguments are further options of patctl, such as "--cacert=/etc/patroni/ca.pem".
func Arguments(arguments ...string) WatchOption {
	return watchOption(func(settings *watchSettings) { settings.arguments = append(settings.arguments, arguments...) })
}

// Addresses replaces published addresses that do not work on this host. It maps the name of a member to "HOST:POSTGRES_PORT[:REST_PORT]", and
// stands for Arguments("--address=NAME=...").
func Addresses(addresses map[string]string) WatchOption {
	var arguments []string
	for member, address := range addresses {
		arguments = append(arguments, "--address="+member+"="+address)
	}
	return Arguments(arguments...)
}

// SQL makes Status also log in to each primary, with PGUSER and ~/.pgpass. It stands for Arguments("--sql").
// See docs/operations/write-checks.md.
func SQL() WatchOption { return Arguments("--sql") }

// TestWrite implies SQL, and makes Status also commit a transaction that changes no data.
func TestWrite() WatchOption { return Arguments("--test-write") }

// Scope is the name of a cluster. Watch then follows this one only, and Select chooses it from several.
type Scope string

func (s Scope) watch(settings *watchSettings) { settings.scope = string(s) }
func (s Scope) choose(r *request)             { r.Scope = string(s) }

// Watch starts patctl, and returns when it is running or has failed, without waiting for the cluster. The context limits the start only.
//
// The source is a URL ("etcd3://10.0.0.1", "http://10.0.0.1:8008", "registrator+etcd://10.0.0.1/DIRECTORY"), the path of a Patroni configuration
// file, or "" for the file that patctl finds by default.
//
// The source "unix:/PATH" connects to a shared `patctl follow SOURCE --listen unix:/PATH` instead of starting patctl. Program, Arguments,
// KnownFile and credentials are then an error. Changes, ForgetMember and ForgetCluster return ErrUnsupported. A lost connection counts as a restart of patctl.
//
// The source "postgres://HOST:PORT" is one server without Patroni, for development. It needs no patctl. Every selection returns that server, and its
// status is "unknown". Program, Arguments, KnownFile and credentials are ignored.
func Watch(ctx context.Context, source string, options ...WatchOption) (*Watcher, error) {
	settings := watchSettings{maxSilence: defaultSilence}
	for _, option := range options {
		option.watch(&settings)
	}
	var command, variables []string
	var err error
	switch {
	case strings.HasPrefix(source, "unix:"):
		settings.socket, err = socketPath(source, settings)
	case strings.HasPrefix(source, "postgres://"), strings.HasPrefix(source, "postgresql://"):
		settings.server, err = serverAddress(source)
	default:
		command, variables, err = commandFor(source, settings)
	}
	if err != nil {
		return nil, err
	}

	w := newWatcher(command, variables, settings)
	w.work.Go(w.keepRunning)
	w.work.Go(w.enforcePermission)
	if _, err := w.running(ctx, true); err != nil {
		w.Close()
		return nil, err
	}
	return w, nil
}

// commandFor returns the command line of patctl, and the variables to add to its environment.
func commandFor(source string, settings watchSettings) (command, variables []string, err error) {
	if settings.program == "" {
		settings.program = os.Getenv("PATCTL")
	}
	if settings.program == "" {
		settings.program = "patctl"
	}
	command = []string{settings.program, "follow"}
	if settings.credentials.areGiven() {
		if err := settings.credentials.checkEncoding(); err != nil {
			return nil, nil, err
		}
		command = append(command, "--credentials-on-stdin")
	}
	if settings.knownFile != "" {
		path, err := filepath.Abs(settings.knownFile) // The working directory can change before a restart of patctl.
		if err != nil {
			return nil, nil, &Error{Kind: ErrConfig, Message: "KnownFile: " + err.Error() + ". Use an absolute path", Delivery: NotSent}
		}
		command = append(command, "--known-file="+path)
	}
	command = append(command, settings.arguments...)
	var positional []string
	switch {
	case source == "":
	case !strings.Contains(source, "://"):
		if _, err := os.Stat(source); err != nil {
			shown := source[strings.LastIndex(source, "@")+1:] // It may be a URL without a scheme, but with a password.
			message := shown + ": " + errors.Unwrap(err).Error() + ". A URL begins with its scheme, such as etcd3:// or http://"
			return nil, nil, &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
		}
		command = append(command, "--config-file="+source)
	case strings.Contains(source, "@"): // All users of this host can read the arguments of a process, but not its environment.
		variables = append(variables, "PATCTL_SOURCE="+source)
	default:
		positional = append(positional, source)
	}
	if settings.scope != "" {
		positional = append(positional, settings.scope)
	}
	if len(positional) > 0 {
		command = append(append(command, "--"), positional...)
	}
	return command, variables, nil
}

func newWatcher(command, variables []string, settings watchSettings) *Watcher {
	life, end := context.WithCancel(context.Background())
	return &Watcher{
		command: command, variables: func() []string { return variables }, settings: settings, life: life, end: end, changed: make(chan struct{}),
		clusters: map[clusterKey]*Cluster{}, cleared: map[poolKey]cleared{}, sessions: map[*session]struct{}{}, readers: map[*reader]struct{}{},
		observed: make(chan struct{}), lifetimes: map[string]*lifetime{},
	}
}

// Close ends patctl (or the connection to a shared one) and all waiting calls, and returns when both have ended. A running change may have been carried out. Close the pools first:
// afterwards they only return ErrClosed.
func (w *Watcher) Close() error {
	w.end()
	w.work.Wait()
	return nil
}

// keepRunning starts patctl or connects to it, and does so again after its end.
func (w *Watcher) keepRunning() {
	delay, longest := firstDelay, longestDelay
	if w.settings.socket != "" {
		longest = socketDelay
	}
	for number := uint64(1); w.life.Err() == nil; number++ {
		start := time.Now()
		p := newProcess(number, w.settings.maxSilence)
		p.observed = w.observed
		handle := func(received line) { w.handle(p, received) }
		var err error
		switch {
		case w.settings.socket != "":
			err = p.connect(w.life, w.settings.socket, handle)
		case w.settings.server != nil:
			err = p.serveSingleServer(w.life, *w.settings.server, w.settings.scope, handle)
		default:
			p.credentials = w.settings.credentials
			err = p.run(w.life, w.command, w.variables(), w.settings.log, handle)
		}
		w.mu.Lock()
		isNew := w.lastErr == nil || w.lastErr.Error() != err.Error()
		w.lastErr = err
		hasStarted := w.process != nil // Otherwise Watch returns the error.
		w.notifyChanged()
		w.mu.Unlock()
		if time.Since(start) > resetAfter {
			delay = firstDelay
		}
		if hasStarted && isNew && w.life.Err() == nil {
			w.settings.log().Warn("patroni: lost patctl follow, trying again", "error", err, "delay", delay)
		}
		select {
		case <-time.After(delay):
		case <-w.life.Done():
		}
		delay = min(delay*2, longest)
	}
}

// notifyChanged is called with the lock held.
func (w *Watcher) notifyChanged() {
	close(w.changed)
	w.changed = make(chan struct{})
}

// running waits for a process that responds. At the start of the Watcher, it waits only for the first one, and returns its error. It does not
// wait for the replacement of a patctl of another release.
func (w *Watcher) running(ctx context.Context, isStart bool) (*process, error) {
	for {
		w.mu.Lock()
		process, lastErr, changed := w.process, w.lastErr, w.changed
		w.mu.Unlock()
		if process != nil && lastErr == nil && !process.hasEnded() {
			return process, nil
		}
		if failure, isOwn := lastErr.(*Error); isStart && lastErr != nil || isOwn && failure.isLasting {
			return nil, lastErr
		}
		select {
		case <-changed:
		case <-w.life.Done():
			return nil, errClosed
		case <-ctx.Done():
			message := "patctl follow has printed nothing yet"
			if lastErr != nil {
				message = "patctl follow is not running: " + lastErr.Error()
			}
			return nil, contextError(ctx, NotSent, message)
		}
	}
}

var errClosed = &Error{Kind: ErrClosed, Message: "the Watcher was closed", Delivery: NotSent}

// ask sends a request. If the process ends before its response, and the request can be repeated, it is sent to the next process. ask also returns
// the number of the process.
func (w *Watcher) ask(ctx context.Context, r request, canRepeat bool) (line, uint64, error) {
	if r.Scope == "" && r.Ask != "status" && r.Ask != "known" { // These questions have no scope.
		r.Scope = w.sharedScope()
	}
	for {
		process, err := w.running(ctx, false)
		if err != nil {
			return line{}, 0, err
		}
		r.ID = w.lastID.Add(1)
		if r.Ask == "select" || r.Ask == "wait" {
			r.Wait = remainingWait(ctx)
		}
		answer, answered, err := process.send(ctx, r)
		switch {
		case answered:
			return answer, process.number, err
		case w.life.Err() != nil:
			return line{}, 0, &Error{Kind: ErrClosed, Message: errClosed.Message, Delivery: MayHaveBeenSent}
		case !canRepeat:
			return line{}, 0, &Error{Kind: ErrReset, Message: "patctl follow exited before its response", Delivery: MayHaveBeenSent}
		}
	}
}

// query is ask for an answer of the type T. It also returns the answer as JSON.
func query[T any](ctx context.Context, w *Watcher, r request, canRepeat bool) (*T, json.RawMessage, error) {
	received, _, err := w.ask(ctx, r, canRepeat)
	if err != nil {
		return nil, nil, err
	}
	answer := new(T)
	if err := json.Unmarshal(received.Answer, answer); err != nil {
		return nil, nil, &Error{Kind: ErrProtocol, Message: err.Error(), Delivery: Answered}
	}
	return answer, received.Answer, nil
}

// handle processes a line that is not a response.
func (w *Watcher) handle(from *process, received line) {
	if received.Event == "reselect" {
		w.epoch.Add(1)
		return
	}
	if w.isOtherCluster(received.Scope) {
		return
	}
	w.mu.Lock()
	if w.process != from {
		w.process, w.lastErr = from, nil
		w.inbox.Store(from.inbox)
		w.notifyChanged()
	}
	var event Event
	switch received.Event {
	case "alive":
		w.permission.onAlive(from.number, received.At, received.WritePermission)
	case "clear":
		w.clear(received)
	default:
		event = w.update(from, received)
	}
	lost := w.takeSessions(w.isLostInUse)
	w.mu.Unlock()
	w.cut(lost)
	if event.Cluster != nil && event.Cluster.Writable != "" { // After the cuts, so that no connection to a former primary gets the permission.
		w.mu.Lock()
		w.permission.onWritable(keyOf(received.Scope, received.Group))
		w.mu.Unlock()
	}
	w.logEvent(event)
	if received.Event == "alive" {
		w.logStoreWarning(received.Why)
	}
}

func (w *Watcher) update(from *process, received line) Event {
	if received.Event == "current" && w.run != from.number {
		w.run = from.number
		w.clusters, w.cleared = map[clusterKey]*Cluster{}, map[poolKey]cleared{}
	}
	key := keyOf(received.Scope, received.Group)
	isOnlyCluster := len(w.clusters) == 1 && w.clusters[key] != nil
	if received.Cluster != nil {
		w.dropPlaceholder()
		received.Cluster.Scope, received.Cluster.Group = received.Scope, received.Group
		w.clusters[key] = received.Cluster
	}
	now := w.clusters[key]
	if now == nil {
		now = &Cluster{Scope: received.Scope, Group: received.Group, Kind: ClusterUnknown}
	}
	event := Event{Kind: EventKind(received.Event), At: received.At, Member: received.Member, Why: received.Why, Cluster: now}
	if received.Event == "forgotten" {
		w.dropCluster(key, isOnlyCluster)
	}
	w.publish(event)
	return event
}

// observeReplicas makes this patctl and each later one keep the state of the replicas current.
func (w *Watcher) observeReplicas() {
	w.observeOnce.Do(func() { close(w.observed) })
}

// Cluster returns the last known state of a cluster, or nil. An empty scope selects the only cluster. The default group of a Citus cluster is the
// coordinator's.
//
// Without a DCS, a Watcher that only selects the primary does not poll the replicas. The first call of Cluster or Events starts those polls, so
// its state of a replica can be outdated.
func (w *Watcher) Cluster(scope string, group ...int) *Cluster {
	w.observeReplicas()
	w.mu.Lock()
	defer w.mu.Unlock()
	var found *Cluster
	for key, cluster := range w.clusters {
		isGroup := key.group <= 0
		if len(group) > 0 {
			isGroup = key.group == group[0]
		}
		if isGroup && (scope == "" || key.scope == scope) {
			if found != nil {
				return nil
			}
			found = cluster
		}
	}
	return found
}
