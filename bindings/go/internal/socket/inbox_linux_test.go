package socket

import (
	"os"
	"testing"
	"time"
)

func TestInbox(t *testing.T) {
	source, writer, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer writer.Close()
	inbox, now := NewInbox(source), time.Now()
	isEmpty := func() bool {
		now = now.Add(recheckTime)
		return inbox.IsEmpty(now)
	}
	if !isEmpty() {
		t.Error("nothing has arrived")
	}
	if _, _ = writer.WriteString("line\n"); isEmpty() {
		t.Error("the line is unread")
	}
	if size, err := inbox.Read(make([]byte, 10)); size != 5 || isEmpty() {
		t.Error("the line is not handled yet: ", err)
	}
	ended := make(chan error)
	go func() {
		_, err := inbox.Read(make([]byte, 10))
		ended <- err
	}()
	for !isEmpty() {
		time.Sleep(time.Millisecond)
	}
	source.Close()
	if err := <-ended; err == nil || !isEmpty() {
		t.Error("the source is closed: ", err)
	}
}
