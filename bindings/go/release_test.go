package patroni

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// writePatctl writes a program that has this field in each line. It answers each select after an unknown event, and exits at any other request.
func writePatctl(t *testing.T, path, field string) {
	t.Helper()
	const address, member = `{"host":"127.0.0.1","port":1}`, `{"name":"pg1","role":"new","new":true}`
	start := `{"format":"patroni.follow/1",` + field + `,"new":[1],`
	script := `#!/bin/sh
echo '` + start + `"event":"alive"}'
read -r observe
while read -r request && echo "$request" | grep -q select; do
	echo '` + start + `"event":"current","scope":"demo","cluster":{"writable":"pg1","new":{},"members":[` + member + `]}}'
	echo '` + start + `"event":"new","scope":"demo"}'
	echo '` + start + `"event":"answer",'"$(echo "$request" | grep -o '"id":[0-9]*')"',"answer":{"scope":"demo","new":1,"generation":1,` +
		`"postgres":` + address + `,"address":` + address + `,"member":` + member + `}}'
done
`
	if err := errors.Join(os.WriteFile(path+".new", []byte(script), 0o700), os.Rename(path+".new", path)); err != nil {
		t.Fatal(err)
	}
}

const olderMessage = "patroni: protocol: patctl is older than this package: install both from one release"

func TestOlderPatctlIsRefused(t *testing.T) {
	for _, field := range []string{`"id":null`, `"revision":0`} {
		path := filepath.Join(t.TempDir(), "patctl")
		writePatctl(t, path, field)
		if _, err := Watch(within(t, time.Minute), "", Program(path)); err == nil || err.Error() != olderMessage || ErrorIsRetryable(err) {
			t.Error(field, err)
		}
	}
}

func TestNoChangeIsSentAfterADowngrade(t *testing.T) {
	path, ctx := filepath.Join(t.TempDir(), "patctl"), within(t, time.Minute)
	writePatctl(t, path, fmt.Sprint(`"revision":`, revision))
	w := watch(t, "", Program(path))
	writePatctl(t, path, `"id":null`)
	if _, err := w.Pause(ctx); !errors.Is(err, ErrReset) {
		t.Fatal("the first process must exit: ", err)
	}
	if _, err := w.Pause(ctx); err == nil || err.Error() != olderMessage || err.(*Error).Delivery != NotSent {
		t.Error(err)
	}
}

func TestNewerPatctlWorks(t *testing.T) {
	path := filepath.Join(t.TempDir(), "patctl")
	writePatctl(t, path, fmt.Sprint(`"revision":`, revision+1))
	if selection, err := watch(t, "", Program(path)).Select(within(t, time.Minute), Primary); err != nil || selection.Member.Role != "new" {
		t.Error(selection, err)
	}
}

func TestOtherFormatIsRefused(t *testing.T) {
	for _, other := range []string{"patroni.follow/0", "patroni.follow/2"} {
		t.Setenv("FAKE", other)
		_, err := Watch(within(t, time.Minute), "", Program(os.Args[0]))
		if !errors.Is(err, ErrProtocol) || !strings.Contains(err.Error(), other) || !strings.HasSuffix(err.Error(), sameRelease) {
			t.Error(err)
		}
	}
}
