// The calls of bench/compare.py in Go:  calls_go library|by_hand|sql
//
// `Calls` in bench/features/sides.py describes the input and the output.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
)

// A call is the work that is timed. It returns its result as text.
type call func() string

// calls has, by name, the functions that prepare a call.
type calls map[string]func() call

var ctx = context.Background()

// setting is described at `Input.settings` in bench/features/inputs.py.
func setting(name string) string { return os.Getenv("BENCH_" + name) }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	groups := map[string]calls{"library": libraryCalls, "by_hand": callsByHand, "sql": sqlCalls}
	run, expected := groups[os.Args[1]][setting("CALL")](), setting("EXPECTED")
	for {
		var count int
		if _, err := fmt.Scanln(&count); err != nil {
			return
		}
		for range count {
			if result := run(); result != expected {
				log.Fatal("unexpected result: ", result)
			}
		}
		fmt.Println("done")
	}
}
