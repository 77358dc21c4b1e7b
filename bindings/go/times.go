package patroni

import (
	"strings"
	"time"
)

// timeLayouts are the forms of ISO 8601 with a time zone. Go accepts fractions after the seconds.
var timeLayouts = []string{
	"2006-01-02T15:04:05Z07:00", "2006-01-02T15:04:05Z0700", "2006-01-02T15:04:05Z07",
	"2006-01-02T15:04Z07:00", "2006-01-02T15:04Z0700", "2006-01-02T15:04Z07",
}

// parseTime never guesses a time zone. An abbreviation such as IST can stand for several zones.
func parseTime(text string) (time.Time, bool) {
	text = strings.Replace(text, " ", "T", 1)
	for _, layout := range timeLayouts {
		if parsed, err := time.Parse(layout, text); err == nil {
			return parsed, true
		}
	}
	return time.Time{}, false
}

// TypedAt returns At, or false if its time zone is unknown.
func (s ScheduledSwitchover) TypedAt() (time.Time, bool) { return parseTime(s.At) }

// TypedTimestamp returns Timestamp, or false if it is empty or its time zone is unknown.
func (e HistoryEntry) TypedTimestamp() (time.Time, bool) { return parseTime(e.Timestamp) }

// TypedReplayedAt returns ReplayedAt, or false if it is empty or its time zone is unknown.
func (m MemberStatus) TypedReplayedAt() (time.Time, bool) { return parseTime(m.ReplayedAt) }

// TypedPostmasterStartTime returns PostmasterStartTime, or false if it is empty or its time zone is
// unknown.
func (m MemberStatus) TypedPostmasterStartTime() (time.Time, bool) {
	return parseTime(m.PostmasterStartTime)
}

// TypedScheduledRestart returns the time in ScheduledRestart, or false if no restart is scheduled.
func (m MemberStatus) TypedScheduledRestart() (time.Time, bool) {
	text, _ := m.ScheduledRestart["schedule"].(string)
	return parseTime(text)
}
