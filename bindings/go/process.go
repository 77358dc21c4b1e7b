package patroni

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"libpatroni.internal/patroni/internal/socket"
)

const (
	defaultSilence = 15 * time.Second // patctl prints a line at least every five seconds.
	killDelay      = 2 * time.Second  // From SIGTERM to SIGKILL.
	longestLine    = 64 << 20
	maxUnwritten   = 256 // Requests.
)

// process is one run of `patctl follow`, or one connection to a shared one.
type process struct {
	number     uint64
	maxSilence time.Duration // Without output for this time, the program counts as hung.
	requests   chan request
	ended      chan struct{} // Closed when there are no more responses.
	isSilent   atomic.Bool   // There was no output since this was set.
	inbox      *socket.Inbox // Its output. It is set before the first line.

	credentials credentials     // If they are given, they are written before the first request.
	observed    <-chan struct{} // See Watcher.observed.

	mu      sync.Mutex
	waiting map[uint64]chan line
	changes map[uint64]bool // The changes without an answer, even if their callers have left.
}

func newProcess(number uint64, maxSilence time.Duration) *process {
	return &process{
		number: number, maxSilence: maxSilence,
		requests: make(chan request, maxUnwritten), ended: make(chan struct{}), waiting: map[uint64]chan line{}, changes: map[uint64]bool{},
	}
}

func (p *process) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// run starts the program with these variables in its environment, and passes each line of its output to handle. It returns the reason for the
// end of the program.
func (p *process) run(ctx context.Context, command, variables []string, log func() *slog.Logger, handle func(line)) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)

	output, writer, err := os.Pipe()
	if err != nil {
		return &Error{Kind: ErrConfig, Message: err.Error(), Delivery: NotSent}
	}
	errorText := errorOutput{log: log}
	cmd := exec.CommandContext(ctx, command[0], command[1:]...)
	cmd.Stdout, cmd.Stderr = writer, &errorText
	cmd.Env = append(os.Environ(), variables...)
	cmd.Cancel = func() error { return p.terminate(cmd.Process) }
	cmd.WaitDelay = killDelay
	setOwnGroup(cmd)
	input, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	writer.Close()
	if err != nil {
		output.Close()
		return startError(command[0], err)
	}
	// patctl exits when its output is closed. This also works behind a script, where a signal would only end the script.
	wait, err := p.exchange(ctx, end, input, output, handle)
	// The program has closed its output, so it must exit soon.
	kill := time.AfterFunc(killDelay, func() { end(nil) })
	waited := cmd.Wait()
	kill.Stop()
	end(nil)
	wait()
	if err == nil {
		err = errorText.explain(command[0], waited)
	}
	return err
}

// terminate sends SIGTERM. The program then stops its changes and withdraws their announcements, so it must not be killed too early.
func (p *process) terminate(program *os.Process) error {
	err := program.Signal(syscall.SIGTERM)
	p.mu.Lock()
	hasChanges := len(p.changes) > 0
	p.mu.Unlock()
	if err != nil || !hasChanges {
		return err
	}
	for end := time.Now().Add(stopLimit); time.Now().Before(end) && program.Signal(syscall.Signal(0)) == nil; {
		time.Sleep(20 * time.Millisecond)
	}
	return nil
}

// exchange writes requests and reads lines until the output or the context ends, and closes the output. The error is nil if patctl has closed it.
// Call wait after the end of the context.
func (p *process) exchange(
	ctx context.Context, end context.CancelCauseFunc, input io.Writer, output io.ReadCloser, handle func(line),
) (wait func(), err error) {
	stop := context.AfterFunc(ctx, func() { output.Close() })
	var helpers sync.WaitGroup
	helpers.Go(func() { p.write(ctx, json.NewEncoder(input)) })
	helpers.Go(func() { p.endIfHung(ctx, end) })

	p.inbox = socket.NewInbox(output)
	err = p.read(p.inbox, handle, end)
	if cause := context.Cause(ctx); cause != nil {
		err = cause
	}
	if stop() {
		output.Close()
	}
	return helpers.Wait, err
}

// read returns nil when the program has closed its output.
func (p *process) read(output io.Reader, handle func(line), end context.CancelCauseFunc) error {
	defer close(p.ended)
	lines := bufio.NewScanner(output)
	lines.Buffer(nil, longestLine)
	for lines.Scan() {
		p.isSilent.Store(false)
		received, wrong := parseLine(lines.Bytes())
		if wrong != nil {
			end(wrong)
			return wrong
		}
		if received.Event == "answer" {
			p.answer(received)
		} else {
			handle(received)
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		wrong := &Error{Kind: ErrProtocol, Message: "patctl follow printed a line of more than 64 MiB", Delivery: Answered}
		end(wrong)
		return wrong
	}
	return nil
}

// endIfHung ends a hung program. It counts parts of the time, because this process may have been suspended itself, for example by SIGSTOP. Then at
// most two parts have passed, and there is unread output of patctl.
func (p *process) endIfHung(ctx context.Context, end context.CancelCauseFunc) {
	const parts = 5
	part := time.NewTicker(p.maxSilence / parts)
	defer part.Stop()
	for silent := 0; silent < parts; {
		select {
		case <-part.C:
			if p.isSilent.Swap(true) {
				silent++
			} else {
				silent = 0
			}
		case <-ctx.Done():
			return
		}
	}
	end(&Error{Kind: ErrTimeout, Message: fmt.Sprintf("patctl follow printed nothing for %v", p.maxSilence), Delivery: MayHaveBeenSent})
}

// write runs in a separate goroutine, so that a program that does not read cannot block the callers.
func (p *process) write(ctx context.Context, input *json.Encoder) {
	if p.credentials.areGiven() {
		if input.Encode(p.credentials) != nil {
			return
		}
	}
	observed := p.observed
	select {
	case <-observed:
	default:
		if input.Encode(observeRequest(false)) != nil {
			return
		}
	}
	for {
		select {
		case <-observed:
			observed = nil
			if input.Encode(observeRequest(true)) != nil {
				return
			}
		case next := <-p.requests:
			if input.Encode(next) != nil {
				return
			}
		case <-ctx.Done():
			return
		}
	}
}

func (p *process) answer(received line) {
	if received.ID == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.changes, *received.ID)
	if caller := p.waiting[*received.ID]; caller != nil {
		caller <- received
		delete(p.waiting, *received.ID)
	}
}

// send sends a request and waits for the response. It returns false if the program ended before.
func (p *process) send(ctx context.Context, r request) (line, bool, error) {
	if r.Ask == "execute" && ctx.Err() != nil {
		return line{}, true, contextError(ctx, NotSent, "the context had ended before the change")
	}
	answer := make(chan line, 1)
	p.mu.Lock()
	p.waiting[r.ID] = answer
	if r.Ask == "execute" {
		p.changes[r.ID] = true
	}
	p.mu.Unlock()
	defer func() {
		p.mu.Lock()
		delete(p.waiting, r.ID)
		p.mu.Unlock()
	}()
	select {
	case p.requests <- r:
	case <-p.ended:
		return line{}, false, nil
	case <-ctx.Done():
		return line{}, true, contextError(ctx, NotSent, "patctl follow does not read requests")
	}
	select {
	case received := <-answer:
		if received.Error != nil {
			received.Error.isLasting = received.IsLasting
			return line{}, true, received.Error
		}
		return received, true, nil
	case <-p.ended:
		return line{}, false, nil
	case <-ctx.Done():
	}
	cancel := request{ID: r.ID, Ask: "cancel"}
	delivery := NotSent // Only "execute" can change a cluster.
	if r.Ask == "execute" {
		if received, ok := p.stopChange(cancel, answer); ok {
			return received, true, stoppedError(ctx, received)
		}
		delivery = MayHaveBeenSent
	} else if r.Ask == "select" || r.Ask == "wait" || r.Ask == "prepare" {
		select {
		case p.requests <- cancel:
		default: // It ends with its own timeout.
		}
	}
	return line{}, true, contextError(ctx, delivery, "patctl follow has not responded to "+r.Ask+" yet")
}

// stopLimit is the wait for the result of a stopped change. A withdrawal takes up to 5 s.
const stopLimit = 10 * time.Second

// stopChange returns the answer that says what a change has done until it was stopped, or false without one.
func (p *process) stopChange(cancel request, answer <-chan line) (line, bool) {
	limit := time.NewTimer(stopLimit)
	defer limit.Stop()
	requests := p.requests
	for {
		select {
		case requests <- cancel:
			requests = nil
		case received := <-answer:
			return received, true
		case <-p.ended:
			return line{}, false
		case <-limit.C:
			return line{}, false
		}
	}
}

// errorOutput is the standard error of a program. It logs warnings and keeps the end of the other text.
type errorOutput struct {
	log        func() *slog.Logger
	text       []byte
	unfinished []byte // The incomplete last line.
}

func (w *errorOutput) Write(text []byte) (int, error) {
	lines := bytes.SplitAfter(append(w.unfinished, text...), []byte("\n"))
	for _, line := range lines[:len(lines)-1] {
		if bytes.HasPrefix(line, []byte("patctl: warning: ")) {
			w.log().Warn(string(bytes.TrimSpace(line)))
		} else {
			w.text = tail(append(w.text, line...))
		}
	}
	w.unfinished = tail(lines[len(lines)-1])
	return len(text), nil
}

// tail returns a copy of the last bytes.
func tail(text []byte) []byte { return bytes.Clone(text[max(len(text)-4096, 0):]) }

// explain returns the reason for the end of the program.
func (w *errorOutput) explain(program string, exit error) error {
	text := strings.TrimSpace(string(w.text) + string(w.unfinished))
	if text == "" {
		return &Error{Kind: ErrReset, Message: fmt.Sprintf("patctl follow exited: %v", exit), Delivery: MayHaveBeenSent}
	}
	if err := loaderError(program, text); err != nil {
		return err
	}
	return errorOf(strings.TrimPrefix(text, "patctl: "))
}

// errorOf reads "KIND: MESSAGE" from the output of patctl.
func errorOf(text string) *Error {
	if kind, message, isFound := strings.Cut(text, ": "); isFound && !strings.Contains(kind, " ") {
		return &Error{Kind: Kind(kind), Message: message, Delivery: NotSent}
	}
	return &Error{Kind: ErrConfig, Message: text, Delivery: NotSent}
}
