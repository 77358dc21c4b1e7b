package patroni

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"sync/atomic"
	"testing"
	"time"
)

// After a short freeze, the permission is still valid, and the news of a failover are unread.
func TestMayWriteHandlesWaitingLinesFirst(t *testing.T) {
	output, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer writer.Close()
	w, p := newWatcher(nil, nil, watchSettings{logger: quiet}), newProcess(1, time.Hour)
	ctx, end := context.WithCancelCause(context.Background())
	defer end(nil)
	handled := make(chan struct{}, 2)
	go p.exchange(ctx, end, io.Discard, output, func(received line) {
		time.Sleep(10 * time.Millisecond)
		w.handle(p, received)
		handled <- struct{}{}
	})
	hour := 3600.0
	_ = json.NewEncoder(writer).Encode(line{Format: format, Revision: revision, Event: "alive", At: time.Now(), WritePermission: &hour})
	<-handled

	selection := Selection{Generation: 1, Scope: "demo", Member: Member{Name: "pg1"}, pool: poolKey{clusterKey: keyOf("demo", nil), isForWrites: true}}
	selection.cluster, selection.permit = w.lifetimeOf("demo"), w.permission.onSelected(selection.pool.clusterKey)
	var isCut atomic.Bool
	defer w.OnCut(selection, func() { isCut.Store(true) })()
	_ = json.NewEncoder(writer).Encode(line{Format: format, Revision: revision, Event: "writable", Scope: "demo", Cluster: &Cluster{Writable: "pg2"}})
	if w.MayWrite(selection) && !isCut.Load() {
		t.Error("the commit would go to the former primary")
	}
}
