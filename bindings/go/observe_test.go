package patroni

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// observingPatctl appends each observe to the file PATH.log and answers it. It exits at any other request.
const observingPatctl = `#!/bin/sh
echo '` + current + `'
while read -r line && echo "$line" | grep observe >>"$0.log"; do
	echo '{"format":"patroni.follow/1","revision":1,"event":"answer","id":0,"answer":{}}'
done
`

func TestTheFirstUseObservesTheReplicas(t *testing.T) {
	for name, use := range map[string]func(*Watcher){
		"Cluster": func(w *Watcher) { w.Cluster("") },
		"Events":  func(w *Watcher) { w.Events(w.life) },
	} {
		t.Run(name, func(t *testing.T) {
			program := filepath.Join(t.TempDir(), "patctl")
			if err := os.WriteFile(program, []byte(observingPatctl), 0o700); err != nil {
				t.Fatal(err)
			}
			w := watch(t, "", Program(program))
			restart := func() { _, _ = w.Pause(within(t, time.Minute)) }
			expected := ""
			expect := func(replicas bool) {
				t.Helper()
				expected += fmt.Sprintf(`{"id":0,"ask":"observe","replicas":%t}`+"\n", replicas)
				eventually(t, "patctl has received "+expected, func() bool {
					text, _ := os.ReadFile(program + ".log")
					return string(text) == expected
				})
			}

			expect(false)
			restart()
			expect(false)
			use(w)
			use(w)
			expect(true)
			restart()
			expect(true)
		})
	}
}
