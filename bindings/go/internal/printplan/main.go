// Printplan prints the plan of a change for tests/unit/entries:
//
//	printplan SOURCE COMMAND [OPTION]
package main

import (
	"context"
	"encoding/json"
	"log"
	"os"

	"libpatroni.internal/patroni"
)

func main() {
	if err := printPlan(context.Background(), os.Args[1], os.Args[2:]); err != nil {
		log.Fatal(err)
	}
}

func printPlan(ctx context.Context, source string, command []string) error {
	watcher, err := patroni.Watch(ctx, source)
	if err != nil {
		return err
	}
	defer watcher.Close()
	plan, err := watcher.PrepareFor(ctx, "demo", command...)
	if err != nil {
		return err
	}
	if plan.IsDoubtful { // The other entries have only warnings for such a plan.
		plan.Refusal = ""
	}
	var warnings, notes []string
	for _, step := range plan.Steps {
		warnings = append(append(warnings, step.Notices...), step.Warnings...)
		notes = append(notes, step.Notes...)
	}
	return json.NewEncoder(os.Stdout).Encode(map[string]any{"refusal": plan.Refusal, "warnings": warnings, "notes": notes})
}
