package patroni

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestCompilerRejectsWrongComparisons(t *testing.T) {
	accepted := []string{
		`member.Role == patroni.MemberRolePrimary`,
		`member.Role == patroni.MemberRole("witness")`,
		`failure.Kind == patroni.ErrTimeout`,
		`failure.Delivery == patroni.NotSent`,
		`patroni.Result{} == patroni.Result{}`,
		`patroni.HistoryEntry{} == patroni.HistoryEntry{}`,
		`patroni.Event{} == patroni.Event{}`,
	}
	rejected := []string{
		`strings.ToUpper(member.Role) == "PRIMARY"`,
		`member.Role == member.Name`,
		`member.Role == patroni.MemberRolePrimry`,
		`member.Role == patroni.VerdictUnknown`,
		`member.Role == member.State`,
		`failure.Reason == patroni.ErrConflict`,
		`member.ReplayedAt == ""`,
	}
	program := `package main
import "strings"
import "libpatroni.internal/patroni"
var member patroni.MemberStatus
var failure patroni.Error
func main() {}
`
	lineOf := map[string]int{}
	for _, comparison := range append(accepted, rejected...) {
		program += "var _ = " + comparison + "\n"
		lineOf[comparison] = strings.Count(program, "\n")
	}
	file := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(file, []byte(program), 0o600); err != nil {
		t.Fatal(err)
	}
	output, _ := exec.Command("go", "build", "-gcflags=-e", "-o", os.DevNull, file).CombinedOutput()
	for comparison, number := range lineOf {
		isRejected := strings.Contains(string(output), fmt.Sprintf("main.go:%d:", number))
		if isRejected != slices.Contains(rejected, comparison) {
			t.Errorf("%s: rejected is %v\n%s", comparison, isRejected, output)
		}
	}
}

func TestUnknownValueKeepsItsText(t *testing.T) {
	var member MemberStatus
	if err := json.Unmarshal([]byte(`{"role": "witness", "reasons": ["new"]}`), &member); err != nil {
		t.Fatal(err)
	}
	role := member.Role
	if role == MemberRoleUnknown || role != MemberRole("witness") || fmt.Sprint(role) != "witness" {
		t.Error(role)
	}
	if reasons := member.Reasons; len(reasons) != 1 || reasons[0] != "new" {
		t.Error(reasons)
	}
}

func TestTypedValuesOfACluster(t *testing.T) {
	w := startSimulator(t).watch()
	ctx := within(t, defaultWait)
	if event := <-w.Events(ctx); event.Kind != EventCurrent {
		t.Error(event)
	}
	primary, err := w.Select(ctx, Primary)
	if err != nil {
		t.Fatal(err)
	}
	if primary.Member.Role != MemberRolePrimary || primary.Member.State != StateRunning {
		t.Error(primary.Member)
	}
	if cluster := w.Cluster("demo"); cluster.Kind != ClusterWithLeader {
		t.Error(cluster)
	}
	status, err := w.Status(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if status.Source != SourceEtcd3 || status.Clusters[0].Verdict != VerdictOK {
		t.Error(status)
	}
	replica := status.Clusters[0].Members[1]
	if replica.ReplicationState != StateStreaming || replica.LagSource != FactLive {
		t.Error(replica)
	}
	if replica.PostmasterStartTime.Time.IsZero() {
		t.Error(replica.PostmasterStartTime)
	}
}

// typeOfProperty has the Go type of each property with an "enum", by the end of its path.
var typeOfProperty = map[string]string{
	"follow.event":        "EventKind",
	"follow.cluster.kind": "ClusterKind",
	".clear.target":       "Target",
	".result.kind":        "OutcomeKind",
	".outcome.kind":       "OutcomeKind",
	".delivery":           "Delivery",
	".verdict":            "Verdict",
	".write_evidence":     "WriteEvidence",
	".sync.mode":          "SyncMode",
	".synchronous_mode":   "SyncSetting",
	".severity":           "Severity",
	".role":               "MemberRole",
	".role_source":        "FactSource",
	".lag_source":         "FactSource",
}

func TestConstantsCoverTheSchemas(t *testing.T) {
	for _, name := range []string{"follow", "status", "history", "operation", "config"} {
		var root any
		if err := json.Unmarshal([]byte(projectFile(t, "docs/schema/"+name+"-1.json")), &root); err != nil {
			t.Fatal(err)
		}
		checkEnums(t, name, root)
	}
}

func checkEnums(t *testing.T, path string, node any) {
	object, _ := node.(map[string]any)
	for key, inner := range object {
		switch key {
		case "enum":
			checkEnum(t, path, inner.([]any))
		case "properties", "items", "$defs":
			checkEnums(t, path, inner)
		default:
			checkEnums(t, path+"."+key, inner)
		}
	}
}

func checkEnum(t *testing.T, path string, values []any) {
	handledByWatcher := []string{"alive", "answer", "clear", "reselect"} // These lines never become an Event.
	var texts []string
	for _, value := range values {
		text, isText := value.(string)
		isHidden := path == "follow.event" && slices.Contains(handledByWatcher, text)
		if isText && !isHidden {
			texts = append(texts, text)
		}
	}
	for end, goType := range typeOfProperty {
		if strings.HasSuffix(path, end) {
			expectConstants(t, goType, texts)
			return
		}
	}
	t.Errorf("%s has no Go type", path)
}

func TestConstantsCoverTheHeaders(t *testing.T) {
	for _, one := range []struct{ header, enum, goType string }{
		{"error.hpp", "ErrorKind", "Kind"},
		{"error.hpp", "Delivery", "Delivery"},
		{"outcome.hpp", "OutcomeKind", "OutcomeKind"},
		{"outcome.hpp", "Reason", "Reason"},
		{"types/member_status.hpp", "Role", "MemberRole"},
		{"status.hpp", "Verdict", "Verdict"},
		{"status.hpp", "Severity", "Severity"},
	} {
		header := projectFile(t, "include/patroni/"+one.header)
		_, body, _ := strings.Cut(header, "enum class "+one.enum+" {")
		body, _, _ = strings.Cut(body, "};")
		expectConstants(t, one.goType, firstGroups(`(?m)^\s*(\w+),`, body))
	}
}

func TestConstantsCoverTheProblems(t *testing.T) {
	page := projectFile(t, "docs/reference/problems.md")
	page, _, _ = strings.Cut(page, "\n## Problems that only the console reports\n")
	expectConstants(t, "ProblemKind", firstGroups("(?m)^### `(\\w+)`$", page))
}

func expectConstants(t *testing.T, goType string, values []string) {
	t.Helper()
	if len(values) == 0 {
		t.Errorf("the test has found no values for %s", goType)
	}
	var code string
	for _, name := range []string{"enum.go", "errors.go", "select.go"} {
		code += projectFile(t, "bindings/go/"+name)
	}
	constants := firstGroups(`(?m)^\t\w+ +`+goType+` = "(.*?)"`, code)
	for _, value := range values {
		if !slices.Contains(constants, value) {
			t.Errorf("%s has no constant for %q", goType, value)
		}
	}
}

func firstGroups(pattern, text string) []string {
	var groups []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		groups = append(groups, match[1])
	}
	return groups
}

func projectFile(t *testing.T, path string) string {
	t.Helper()
	if _, err := os.Stat("../../docs"); err != nil {
		t.Skip("the schemas and headers are not part of the module")
	}
	text, err := os.ReadFile("../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
