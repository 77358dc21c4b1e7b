package drivertest

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"libpatroni.internal/patroni"
)

// TestMain makes the test binary a `patctl follow` for $FAKE_MEMBERS: the addresses of the primary and of the replicas, sorted by distance.
func TestMain(m *testing.M) {
	if members := os.Getenv("FAKE_MEMBERS"); members != "" {
		follow(strings.Split(members, ","))
		return
	}
	os.Exit(m.Run())
}

func follow(members []string) {
	var mu sync.Mutex
	send := func(event string, fields map[string]any) {
		line := map[string]any{"format": "patroni.follow/1", "revision": 1, "event": event, "at": time.Now(), "scope": "demo"}
		for name, value := range fields {
			line[name] = value
		}
		text, _ := json.Marshal(line)
		mu.Lock()
		defer mu.Unlock()
		fmt.Println(string(text))
	}
	send("current", map[string]any{"cluster": map[string]any{"writable": members[0]}})
	go func() {
		for range time.Tick(time.Second) {
			send("alive", nil)
		}
	}()
	unreachable := map[int]bool{}
	for requests := bufio.NewScanner(os.Stdin); requests.Scan(); {
		var request struct {
			ID         int
			Ask        string
			Target     patroni.Target
			Generation int
			Postgres   patroni.Address
			SQLState   string
		}
		if err := json.Unmarshal(requests.Bytes(), &request); err != nil {
			panic(err)
		}
		var answer any = map[string]any{}
		if request.Ask == "report" && request.Generation == 0 && (request.Target != patroni.Primary || request.SQLState == "") {
			unreachable[request.Postgres.Port] = true
		}
		if request.Ask == "report" && request.Generation != 0 && request.SQLState == "" {
			send("clear", map[string]any{"clear": map[string]any{"target": request.Target, "postgres": request.Postgres, "generation": request.Generation}})
		}
		var failure any
		if request.Ask == "select" {
			failure = patroni.Error{Kind: patroni.ErrTimeout, Message: "no member matches", Delivery: patroni.NotSent}
			for i, member := range members {
				address := net.TCPAddr{}
				fmt.Sscanf(member, "127.0.0.1:%d", &address.Port)
				if (i == 0) == (request.Target == patroni.Primary) && !unreachable[address.Port] {
					postgres := map[string]any{"host": "127.0.0.1", "port": address.Port}
					if pod := os.Getenv("FAKE_POD"); pod != "" {
						postgres["host"], postgres["ip"] = pod, "127.0.0.1"
					}
					answer = map[string]any{"scope": "demo", "postgres": postgres, "address": postgres, "generation": request.ID,
						"member": map[string]any{"name": member}}
					failure = nil
					break
				}
			}
		}
		send("answer", map[string]any{"id": request.ID, "answer": answer, "error": failure})
	}
}

func watch(t testing.TB, members ...*server) *patroni.Watcher {
	t.Helper()
	var addresses []string
	for _, one := range members {
		addresses = append(addresses, one.listener.Addr().String())
	}
	t.Setenv("FAKE_MEMBERS", strings.Join(addresses, ","))
	watcher, err := patroni.Watch(t.Context(), "", patroni.Program(os.Args[0]))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { watcher.Close() })
	return watcher
}

const all = math.MaxInt

// server is a simulated PostgreSQL. It accepts every login, and returns an empty result for every statement. The statement "sleep" takes 300 ms,
// "hang" never ends, "fail SQLSTATE" fails, and "exit" and "COMMIT" close the session without a response.
// hang(true) makes the server itself unresponsive.
type server struct {
	listener net.Listener

	mu       sync.Mutex
	hangs    bool
	sessions []net.Conn
	exits    int                                 // The number of sessions that a statement has closed.
	trials   int                                 // The logins that were followed by a logout at once.
	refusals []pgproto3.ErrorResponse            // For the next logins.
	failures map[string][]pgproto3.ErrorResponse // For the next statements with this first word. COMMIT succeeds after its failures.
	started  []map[string]string                 // The parameters of each login.
}

func serve(t testing.TB) *server {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &server{listener: listener}
	go func() {
		for {
			session, err := listener.Accept()
			if err != nil {
				return
			}
			s.mu.Lock()
			s.sessions = append(s.sessions, session)
			s.mu.Unlock()
			go s.talk(session)
		}
	}()
	t.Cleanup(func() {
		listener.Close()
		s.end("", all)
	})
	return s
}

func (s *server) isHung() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.hangs
}

// hang makes the server unresponsive. The kernel still accepts connections.
func (s *server) hang(hangs bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hangs = hangs
}

// logins returns the number of logins so far, without the successful trial logins of pgxhook.
func (s *server) logins() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.started) - s.trials
}

// end terminates sessions with this SQLSTATE, the oldest first, and returns their number.
func (s *server) end(state string, most int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	ended := s.sessions[:min(most, len(s.sessions))]
	for _, session := range ended {
		if state != "" {
			text, _ := (&pgproto3.ErrorResponse{Severity: "FATAL", SeverityUnlocalized: "FATAL", Code: state, Message: "terminating connection"}).Encode(nil)
			_, _ = session.Write(text)
		}
		session.Close()
	}
	s.sessions = s.sessions[len(ended):]
	return len(ended)
}

// refuse makes the next logins fail.
func (s *server) refuse(count int, state, message string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refusals = slices.Repeat([]pgproto3.ErrorResponse{{Severity: "FATAL", SeverityUnlocalized: "FATAL", Code: state, Message: message}}, count)
}

// fail makes the next statements with this first word fail.
func (s *server) fail(command string, count int, state, severity string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.failures = map[string][]pgproto3.ErrorResponse{"commit": nil}
	s.failures[command] = slices.Repeat([]pgproto3.ErrorResponse{{Severity: severity, SeverityUnlocalized: severity, Code: state}}, count)
}

func (s *server) forgetTrial(session net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trials++
	s.sessions = slices.DeleteFunc(s.sessions, func(one net.Conn) bool { return one == session })
}

func (s *server) nextRefusal() (refusal *pgproto3.ErrorResponse) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.refusals) > 0 {
		refusal, s.refusals = &s.refusals[0], s.refusals[1:]
	}
	return refusal
}

func (s *server) nextFailure(command string) (failure *pgproto3.ErrorResponse, canCommit bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if left := s.failures[command]; len(left) > 0 {
		failure, s.failures[command] = &left[0], left[1:]
	}
	return failure, s.failures != nil
}

func (s *server) talk(session net.Conn) {
	backend := pgproto3.NewBackend(session, session)
	for {
		first, err := backend.ReceiveStartupMessage()
		if err != nil || s.isHung() {
			return
		}
		if started, isStart := first.(*pgproto3.StartupMessage); isStart {
			s.mu.Lock()
			s.started = append(s.started, started.Parameters)
			s.mu.Unlock()
			break
		}
		if _, isCancel := first.(*pgproto3.CancelRequest); isCancel {
			session.Close()
			return
		}
		_, _ = session.Write([]byte("N")) // TLS is not supported.
	}
	if refusal := s.nextRefusal(); refusal != nil {
		backend.Send(refusal)
		_ = backend.Flush()
		session.Close()
		return
	}
	backend.Send(&pgproto3.AuthenticationOk{})
	backend.Send(&pgproto3.ParameterStatus{Name: "client_encoding", Value: "UTF8"})
	backend.Send(&pgproto3.ParameterStatus{Name: "standard_conforming_strings", Value: "on"})
	backend.Send(&pgproto3.BackendKeyData{ProcessID: 1, SecretKey: []byte{0, 0, 0, 1}})
	backend.Send(&pgproto3.ReadyForQuery{TxStatus: 'I'})
	for status, isFirst := byte('I'), true; backend.Flush() == nil; isFirst = false {
		message, err := backend.Receive()
		if err != nil || s.isHung() {
			return
		}
		if _, isEnd := message.(*pgproto3.Terminate); isEnd { // pgx waits up to 15 s for the server to close.
			if isFirst {
				s.forgetTrial(session)
			}
			session.Close()
			return
		}
		query, isQuery := message.(*pgproto3.Query)
		if !isQuery || query.String == "hang" {
			continue
		}
		command, state, _ := strings.Cut(query.String, " ")
		command = strings.ToLower(command)
		failure, canCommit := s.nextFailure(command)
		if failure != nil {
			command = "failure of " + command
		} else if canCommit && command == "commit" {
			command = "successful commit"
		}
		switch command {
		case "failure of commit", "failure of insert":
			if backend.Send(failure); failure.Severity != "ERROR" {
				_ = backend.Flush()
				session.Close()
				return
			}
			status = map[string]byte{"failure of commit": 'I', "failure of insert": 'E'}[command]
		case "successful commit", "rollback":
			backend.Send(&pgproto3.CommandComplete{CommandTag: []byte(strings.ToUpper(query.String))})
			status = 'I'
		case "select": // pg_is_in_recovery()
			const boolean = 16
			backend.Send(&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("value"), DataTypeOID: boolean, DataTypeSize: 1}}})
			backend.Send(&pgproto3.DataRow{Values: [][]byte{[]byte("t")}})
			backend.Send(&pgproto3.CommandComplete{CommandTag: []byte("SELECT 1")})
		case "exit", "commit":
			s.mu.Lock()
			s.exits++
			s.mu.Unlock()
			session.Close()
			return
		case "begin":
			backend.Send(&pgproto3.CommandComplete{CommandTag: []byte("BEGIN")})
			status = 'T'
		case "skipping": // As a COMMIT after pg_cancel_backend.
			backend.Send(&pgproto3.NoticeResponse{Severity: "WARNING", Code: "01000", Routine: "SyncRepWaitForLSN"})
			backend.Send(&pgproto3.CommandComplete{CommandTag: []byte("COMMIT")})
			status = 'I'
		case "fail":
			backend.Send(&pgproto3.ErrorResponse{Severity: "ERROR", SeverityUnlocalized: "ERROR", Code: state})
		case "sleep":
			time.Sleep(300 * time.Millisecond)
			fallthrough
		default:
			backend.Send(&pgproto3.EmptyQueryResponse{})
		case "array":
			const textArray = 1009
			backend.Send(&pgproto3.RowDescription{Fields: []pgproto3.FieldDescription{{Name: []byte("array"), DataTypeOID: textArray, DataTypeSize: -1}}})
			backend.Send(&pgproto3.DataRow{Values: [][]byte{[]byte("{a,b}")}})
			backend.Send(&pgproto3.CommandComplete{CommandTag: []byte("SELECT 1")})
		}
		backend.Send(&pgproto3.ReadyForQuery{TxStatus: status})
	}
}
