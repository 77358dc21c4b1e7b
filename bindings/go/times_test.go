package patroni

import (
	"encoding/json"
	"fmt"
	"reflect"
	"testing"
	"time"
)

// timesOf returns each field with a time, from documents that have this text there.
func timesOf(t *testing.T, text string) []Timestamp {
	t.Helper()
	document := fmt.Appendf(nil, `{"at": %[1]q, "timestamp": %[1]q, "replayed_at": %[1]q, "postmaster_start_time": %[1]q,
		"scheduled_restart": {"schedule": %[1]q}}`, text)
	var switchover ScheduledSwitchover
	var entry HistoryEntry
	var member MemberStatus
	for _, value := range []any{&switchover, &entry, &member} {
		if err := json.Unmarshal(document, value); err != nil {
			t.Fatal(err)
		}
	}
	return []Timestamp{switchover.At, entry.Timestamp, member.ReplayedAt, member.PostmasterStartTime, member.ScheduledRestart.At}
}

func TestTimeWithZone(t *testing.T) {
	expected := time.Date(2030, 1, 31, 3, 0, 0, 0, time.UTC)
	for _, text := range []string{
		"2030-01-31T03:00:00.000Z", "2030-01-31T04:00:00.000000+01:00", "2030-01-31 04:00:00+01",
		"2030-01-31T01:30:00-0130", "2030-01-31T04:00+01:00", "2030-01-31T03:00Z",
	} {
		for number, at := range timesOf(t, text) {
			if at.Text != text || !at.Time.Equal(expected) {
				t.Error(number, text, at)
			}
		}
	}
}

func TestTimeWithoutZoneIsUnknown(t *testing.T) {
	for _, text := range []string{"", "soon", "2030-01-31T03:00:00", "2030-01-31 03:00:00.000 IST"} {
		for number, at := range timesOf(t, text) {
			if at.Text != text || !at.Time.IsZero() {
				t.Error(number, text, at)
			}
		}
	}
}

func TestTimesSurviveJSON(t *testing.T) {
	for _, document := range []string{
		`{"replayed_at": null, "scheduled_restart": null}`,
		`{"replayed_at": "2030-01-31 03:00 IST", "scheduled_restart": {"schedule": "2030-01-31T03:00Z", "role": "replica"}}`,
		`{"scheduled_restart": {"schedule": 5}}`,
	} {
		var member, copied MemberStatus
		if err := json.Unmarshal([]byte(document), &member); err != nil {
			t.Fatal(err)
		}
		text, _ := json.Marshal(member)
		if err := json.Unmarshal(text, &copied); err != nil || !reflect.DeepEqual(copied, member) {
			t.Error(document, string(text), err)
		}
	}
}
