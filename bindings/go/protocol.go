package patroni

import (
	"encoding/json"
	"math"
	"time"
)

const (
	format   = "patroni.follow/1"
	revision = 1 // The oldest one that has all fields and questions which this package uses.
)

// line is a line of the output of `patctl follow`: docs/schema/follow-1.json.
type line struct {
	Format   string          `json:"format"`
	Revision int             `json:"revision"`
	Event    string          `json:"event"`
	At       time.Time       `json:"at"`
	ID       *uint64         `json:"id"`
	Scope    string          `json:"scope"`
	Group    *int            `json:"group"`
	Member   string          `json:"member"`
	Why      string          `json:"why"`
	Cluster  *Cluster        `json:"cluster"`
	Clear    *clearing       `json:"clear"`
	Answer   json.RawMessage `json:"answer"`
	Error    *Error          `json:"error"`

	IsLasting       bool     `json:"is_lasting"`
	WritePermission *float64 `json:"write_permission"` // Seconds.
}

type clearing struct {
	Target     string  `json:"target"`
	Postgres   Address `json:"postgres"`
	Generation uint64  `json:"generation"`
	CutInUse   bool    `json:"cut_in_use"`
}

// request is a line of its input.
type request struct {
	ID          uint64            `json:"id"`
	Ask         string            `json:"ask"`
	Scope       string            `json:"scope,omitempty"`
	Group       *int              `json:"group,omitempty"`
	Member      string            `json:"member,omitempty"`
	Target      Target            `json:"target,omitempty"`
	MaxLagBytes *uint64           `json:"max_lag_bytes,omitempty"`
	Tags        map[string]string `json:"tags,omitempty"`
	Names       []string          `json:"names,omitempty"`
	OrPrimary   *bool             `json:"or_primary,omitempty"`
	Pooler      bool              `json:"pooler,omitempty"`
	Reuse       bool              `json:"reuse,omitempty"`
	Wait        *float64          `json:"wait,omitempty"` // Seconds.
	Postgres    *server           `json:"postgres,omitempty"`
	Generation  *uint64           `json:"generation,omitempty"`
	SQLState    string            `json:"sqlstate,omitempty"`
	Command     []string          `json:"command,omitempty"`
	Replicas    *bool             `json:"replicas,omitempty"`
	Path        string            `json:"path,omitempty"`
	MinMembers  int               `json:"min_members,omitempty"`

	SystemIdentifier string `json:"system_identifier,omitempty"`

	MaxLagSeconds *ageLimit `json:"max_lag_seconds,omitempty"`
	BackendPort   *int      `json:"backend_port,omitempty"`

	maxHang time.Duration // It is not sent.
}

// ageLimit is in seconds.
type ageLimit float64

// MarshalJSON writes infinity as "off", because JSON has no such number.
func (l ageLimit) MarshalJSON() ([]byte, error) {
	if math.IsInf(float64(l), 1) {
		return json.Marshal("off")
	}
	return json.Marshal(float64(l))
}

// server is the field postgres or address of a selection.
type server struct {
	Address
	IP string `json:"ip,omitempty"`
}

// requestAbout names the pool and the server of a connection.
func requestAbout(ask string, selection Selection) request {
	r := request{Ask: ask, Target: Replica, Scope: selection.pool.scope, Postgres: &server{selection.pool.postgres, selection.postgresIP}}
	if selection.pool.isForWrites {
		r.Target = Primary
	}
	if selection.pool.group >= 0 {
		r.Group = &selection.pool.group
	}
	return r
}

// observeRequest has the ID 0, for which no caller waits.
func observeRequest(replicas bool) request { return request{Ask: "observe", Replicas: &replicas} }
