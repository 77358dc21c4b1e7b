package patroni

import (
	"testing"
	"time"
)

// typedTimes has each method that reads a time from text.
var typedTimes = []func(text string) (time.Time, bool){
	func(text string) (time.Time, bool) { return ScheduledSwitchover{At: text}.TypedAt() },
	func(text string) (time.Time, bool) { return HistoryEntry{Timestamp: text}.TypedTimestamp() },
	func(text string) (time.Time, bool) { return MemberStatus{ReplayedAt: text}.TypedReplayedAt() },
	func(text string) (time.Time, bool) {
		return MemberStatus{PostmasterStartTime: text}.TypedPostmasterStartTime()
	},
	func(text string) (time.Time, bool) {
		return MemberStatus{ScheduledRestart: map[string]any{"schedule": text}}.TypedScheduledRestart()
	},
}

func TestTimeWithZone(t *testing.T) {
	expected := time.Date(2030, 1, 31, 3, 0, 0, 0, time.UTC)
	for _, text := range []string{
		"2030-01-31T03:00:00.000Z", "2030-01-31T04:00:00.000000+01:00", "2030-01-31 04:00:00+01",
		"2030-01-31T01:30:00-0130", "2030-01-31T04:00+01:00", "2030-01-31T03:00Z",
	} {
		for number, read := range typedTimes {
			if at, isKnown := read(text); !isKnown || !at.Equal(expected) {
				t.Error(number, text, at)
			}
		}
	}
}

func TestTimeWithoutZoneIsUnknown(t *testing.T) {
	for _, text := range []string{"", "soon", "2030-01-31T03:00:00", "2030-01-31 03:00:00.000 IST"} {
		for number, read := range typedTimes {
			if at, isKnown := read(text); isKnown || !at.IsZero() {
				t.Error(number, text, at)
			}
		}
	}
	if at, isKnown := (MemberStatus{}).TypedScheduledRestart(); isKnown {
		t.Error(at)
	}
}
