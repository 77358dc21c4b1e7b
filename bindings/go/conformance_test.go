package patroni

import (
	"bufio"
	"encoding/json"
	"os"
	"testing"
)

// The scenarios of conformance/ with the output of `patctl follow`: checks the primary and the generations.
func TestScenarios(t *testing.T) {
	file, err := os.Open(os.Getenv("FOLLOW_STORIES"))
	if err != nil {
		t.Skip("$FOLLOW_STORIES is not set. test_unit --gtest_filter=Conformance.ThroughFollow creates the file")
	}
	defer file.Close()
	phases := bufio.NewScanner(file)
	phases.Buffer(nil, longestLine)
	var w *Watcher
	last, count := "", 0
	for phases.Scan() {
		var phase struct {
			Story       string            `json:"story"`
			Lines       []line            `json:"lines"`
			Writable    string            `json:"writable"`
			Generations map[string]uint64 `json:"generations"`
		}
		if err := json.Unmarshal(phases.Bytes(), &phase); err != nil {
			t.Fatal(err)
		}
		if phase.Story != last {
			w = newWatcher(nil, nil, watchSettings{logger: quiet})
			last, count = phase.Story, count+1
		}
		for _, received := range phase.Lines {
			w.handle(newProcess(1, defaultSilence), received)
		}
		cluster := w.Cluster("demo")
		if cluster == nil || cluster.Writable != phase.Writable || len(cluster.Members) != len(phase.Generations) {
			t.Fatalf("%s: %+v, expected %+v", phase.Story, cluster, phase)
		}
		for _, member := range cluster.Members {
			if member.Generation != phase.Generations[member.Name] {
				t.Errorf("%s: %s has generation %d", phase.Story, member.Name, member.Generation)
			}
		}
	}
	if count < 150 {
		t.Errorf("only %d scenarios", count)
	}
}
