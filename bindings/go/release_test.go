package patroni

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// patctlWith returns a program that prints a cluster with this member, and an unknown event, after its first request. It then answers each select.
func patctlWith(t *testing.T, member string) WatchOption {
	t.Helper()
	const start, address = `{"format":"patroni.follow/1","new":[1],`, `{"host":"127.0.0.1","port":1}`
	script := `#!/bin/sh
echo '` + alive + `'
read -r observe
while read -r request; do
	echo '` + start + `"event":"current","scope":"demo","cluster":{"writable":"pg1","new":{},"members":[` + member + `]}}'
	echo '` + start + `"event":"new","scope":"demo"}'
	echo '` + start + `"event":"answer",'"$(echo "$request" | grep -o '"id":[0-9]*')"',"answer":{"scope":"demo","new":1,"generation":1,` +
		`"postgres":` + address + `,"address":` + address + `,"member":` + member + `}}'
done
`
	path := filepath.Join(t.TempDir(), "patctl")
	if err := os.WriteFile(path, []byte(script), 0o700); err != nil {
		t.Fatal(err)
	}
	return Program(path)
}

func TestOlderPatctlIsRefused(t *testing.T) {
	w, ctx := watch(t, "", patctlWith(t, `{"name":"pg1"}`)), within(t, time.Minute)
	const expected = "patroni: protocol: patctl is older than this package: install both from one release"
	if _, err := w.Select(ctx, Primary); err == nil || err.Error() != expected || ErrorIsRetryable(err) {
		t.Error(err)
	}
	if _, err := w.Pause(ctx); err == nil || err.Error() != expected || err.(*Error).Delivery != MayHaveBeenSent {
		t.Error("the change was sent before the first member showed the release: ", err)
	}
}

func TestNewerPatctlWorks(t *testing.T) {
	w := watch(t, "", patctlWith(t, `{"name":"pg1","role":"new","lag_seconds_at_least":0,"new":true}`))
	if selection, err := w.Select(within(t, time.Minute), Primary); err != nil || selection.Member.Role != "new" {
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
