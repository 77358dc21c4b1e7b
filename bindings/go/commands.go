package patroni

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
)

// Change is one of Switchover, CancelSwitchover, Failover, Restart, CancelRestart, RollingRestart,
// Drain, Reinit, Reload, Pause, Resume and EditConfig. Pass it to the method of that name, or to
// Watcher.Plan.
//
// Announce informs the pools that much earlier, so that their new transactions wait instead of
// failing. That works only for pools with a DCS as their source. Anyway overrides the checks of
// patctl, and can lose commits.
type Change interface{ command() (arguments, error) }

// Role selects the members of a Restart, CancelRestart or Reload. The role that a member reports
// is a MemberRole.
type Role string

const (
	RoleLeader  Role = "leader"
	RoleReplica Role = "replica"
)

// Switchover is the argument of Watcher.Switchover.
type Switchover struct {
	Candidate string    // Empty: the healthiest replica.
	Leader    string    // If it is set, the change is rejected if another member is the leader.
	At        time.Time // Zero: now.
	Announce  time.Duration
	Anyway    bool

	AcceptDataLoss bool // Even if the leader does not respond, so that a loss is unknown.
}

func (c Switchover) command() (arguments, error) {
	return arguments{"switchover"}.text("candidate", c.Candidate).text("leader", c.Leader).scheduled(c.At).seconds("announce", c.Announce).
		flag("accept-data-loss", c.AcceptDataLoss).flag("anyway", c.Anyway), nil
}

// CancelSwitchover is the Change of Watcher.CancelSwitchover.
type CancelSwitchover struct{}

func (CancelSwitchover) command() (arguments, error) { return arguments{"flush", "switchover"}, nil }

// Failover is the argument of Watcher.Failover.
type Failover struct {
	Candidate string // Required.
	Anyway    bool

	AcceptDataLoss bool // Even if the candidate is known to lack commits.
}

func (c Failover) command() (arguments, error) {
	return arguments{"failover"}.text("candidate", c.Candidate).flag("accept-data-loss", c.AcceptDataLoss).flag("anyway", c.Anyway), nil
}

// Restart is the argument of Watcher.Restart.
type Restart struct {
	Members  []string // nil: all members. An empty list is an error.
	Role     Role
	Pending  bool      // Only members with a pending restart.
	At       time.Time // Zero: now.
	Announce time.Duration
	Anyway   bool

	AcceptDowntime bool // Even if At or Announce restarts all members at one time.
}

func (c Restart) command() (arguments, error) {
	return arguments{"restart"}.text("role", string(c.Role)).flag("pending", c.Pending).scheduled(c.At).seconds("announce", c.Announce).
		flag("accept-downtime", c.AcceptDowntime).flag("anyway", c.Anyway).members(c.Members)
}

// CancelRestart is the argument of Watcher.CancelRestart.
type CancelRestart struct {
	Members []string // As in Restart.
	Role    Role
}

func (c CancelRestart) command() (arguments, error) {
	return arguments{"flush", "restart"}.text("role", string(c.Role)).members(c.Members)
}

// RollingRestart is the argument of Watcher.RollingRestart.
type RollingRestart struct {
	Pending  bool // Only members with a pending restart.
	Resume   bool // Skip members that were restarted within the last hour.
	Announce time.Duration
	Anyway   bool
}

func (c RollingRestart) command() (arguments, error) {
	return arguments{"restart", "--rolling"}.flag("pending", c.Pending).flag("resume", c.Resume).seconds("announce", c.Announce).flag("anyway", c.Anyway), nil
}

// Drain is the argument of Watcher.Drain.
type Drain struct {
	Host     string // A host, a member or a Kubernetes node.
	Announce time.Duration
	Anyway   bool
}

func (c Drain) command() (arguments, error) {
	if c.Host == "" {
		return nil, errors.New("the Drain has no Host. Name a host or a member")
	}
	return append(arguments{"drain"}.seconds("announce", c.Announce).flag("anyway", c.Anyway), "--", c.Host), nil
}

// Reinit is the argument of Watcher.Reinit.
type Reinit struct {
	Member     string // Required.
	FromLeader bool   // Needs Patroni 4.1.
	Anyway     bool   // Even if the member is busy. Implies AcceptDataLoss.

	AcceptDataLoss bool // Even if the member may have commits that the leader lacks.
}

func (c Reinit) command() (arguments, error) {
	return arguments{"reinit"}.flag("from-leader", c.FromLeader).flag("accept-data-loss", c.AcceptDataLoss).flag("anyway", c.Anyway).members([]string{c.Member})
}

// Reload is the argument of Watcher.Reload.
type Reload struct {
	Members []string // As in Restart.
	Role    Role
}

func (c Reload) command() (arguments, error) {
	return arguments{"reload"}.text("role", string(c.Role)).members(c.Members)
}

// Pause is the Change of Watcher.Pause.
type Pause struct{}

func (Pause) command() (arguments, error) { return arguments{"pause"}, nil }

// Resume is the Change of Watcher.Resume.
type Resume struct {
	Anyway bool // Implies AcceptDataLoss.

	AcceptDataLoss bool // Even if a second primary loses its writes. Pass such a change to Watcher.Plan.
}

func (c Resume) command() (arguments, error) {
	return arguments{"resume"}.flag("accept-data-loss", c.AcceptDataLoss).flag("anyway", c.Anyway), nil
}

// EditConfig is the argument of Watcher.EditConfig. The value nil removes a setting. A time.Duration keeps its unit.
type EditConfig struct {
	Settings   map[string]any // Such as "ttl" or "postgresql.use_slots".
	Parameters map[string]any // Of PostgreSQL, such as "work_mem".
	Anyway     bool

	AcceptDataLoss bool // Even if a change of standby_cluster can lose commits.
}

func (c EditConfig) command() (arguments, error) {
	if len(c.Settings)+len(c.Parameters) == 0 {
		return nil, errors.New("the EditConfig has nothing to change. Set Settings or Parameters")
	}
	command, err := arguments{"edit-config"}.flag("accept-data-loss", c.AcceptDataLoss).flag("anyway", c.Anyway).assignments("set", c.Settings)
	if err != nil {
		return nil, err
	}
	return command.assignments("pg", c.Parameters)
}

// arguments is a command of patctl. Its methods add an option, unless the value is zero.
type arguments []string

func (a arguments) flag(option string, isSet bool) arguments {
	if !isSet {
		return a
	}
	return append(a, "--"+option)
}

func (a arguments) text(option, value string) arguments { return a.flag(option+"="+value, value != "") }

func (a arguments) seconds(option string, value time.Duration) arguments {
	return a.flag(fmt.Sprintf("%s=%.3f", option, value.Seconds()), value != 0)
}

func (a arguments) scheduled(at time.Time) arguments {
	return a.flag("scheduled="+at.Format(time.RFC3339), !at.IsZero())
}

// members refuses what patctl would take for all members.
func (a arguments) members(names []string) (arguments, error) {
	if names != nil && len(names) == 0 || slices.Contains(names, "") {
		return nil, errors.New("the name of a member is missing")
	}
	for _, name := range names {
		a = a.text("member", name)
	}
	return a, nil
}

// assignments writes each value as JSON, which patctl reads as YAML. They are sorted, so that equal changes have equal plans.
func (a arguments) assignments(option string, values map[string]any) (arguments, error) {
	begin := len(a)
	for name, value := range values {
		text, err := json.Marshal(withUnits(value, option == "pg" || takesUnit(name)))
		if err != nil {
			return nil, fmt.Errorf("the value of %s: %w", name, err)
		}
		a = a.text(option, name+"="+string(text))
	}
	slices.Sort(a[begin:])
	return a, nil
}

// takesUnit is true for the settings that PostgreSQL reads. Those of Patroni are plain seconds.
func takesUnit(name string) bool {
	return strings.Contains(name, "parameters") || strings.HasSuffix(name, "recovery_min_apply_delay")
}

// withUnits replaces each Duration, also in maps. JSON would have its nanoseconds.
func withUnits(value any, needsUnit bool) any {
	if duration, ok := value.(time.Duration); ok {
		return durationValue(duration, needsUnit)
	}
	settings := reflect.ValueOf(value)
	if settings.Kind() != reflect.Map || settings.Type().Key().Kind() != reflect.String || settings.IsNil() {
		return value
	}
	converted := map[string]any{}
	for _, name := range settings.MapKeys() {
		converted[name.String()] = withUnits(settings.MapIndex(name).Interface(), needsUnit || takesUnit(name.String()))
	}
	return converted
}

func durationValue(duration time.Duration, needsUnit bool) any {
	switch {
	case !needsUnit:
		return duration.Seconds()
	case duration%time.Second == 0:
		return fmt.Sprintf("%ds", duration/time.Second)
	case duration%time.Millisecond == 0:
		return fmt.Sprintf("%dms", duration.Milliseconds())
	default:
		return fmt.Sprintf("%dus", duration.Microseconds())
	}
}
