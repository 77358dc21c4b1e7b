package transaction

import (
	"os"
	"strings"
	"testing"
)

func TestACommitIsFoundAsInTheTable(t *testing.T) {
	table, err := os.ReadFile("../../../../conformance/own_commits.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range strings.Split(strings.TrimSpace(string(table)), "\n")[1:] {
		commits, statement, _ := strings.Cut(row, " ")
		if HasCommit(strings.ReplaceAll(statement, "~", "\n")) != (commits == "yes") {
			t.Error(row)
		}
	}
}
