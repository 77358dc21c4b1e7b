package patroni

import (
	"encoding/json"
	"strings"
	"time"
)

// Timestamp is a time that Patroni or PostgreSQL has written.
type Timestamp struct {
	Time time.Time // Zero if there is no Text, or if its time zone is unknown.
	Text string    // As it was reported, or empty.
}

func (t Timestamp) String() string { return t.Text }

// MarshalText returns the Text.
func (t Timestamp) MarshalText() ([]byte, error) { return []byte(t.Text), nil }

// UnmarshalText accepts any text.
func (t *Timestamp) UnmarshalText(text []byte) error {
	*t = timestampOf(string(text))
	return nil
}

// ScheduledRestart is a restart that Patroni will perform later.
type ScheduledRestart struct {
	At     Timestamp
	Fields map[string]any // All that Patroni has reported, including the conditions of the restart.
}

// MarshalJSON returns the Fields.
func (r ScheduledRestart) MarshalJSON() ([]byte, error) { return json.Marshal(r.Fields) }

// UnmarshalJSON accepts any object.
func (r *ScheduledRestart) UnmarshalJSON(text []byte) error {
	*r = ScheduledRestart{}
	err := json.Unmarshal(text, &r.Fields)
	schedule, _ := r.Fields["schedule"].(string)
	r.At = timestampOf(schedule)
	return err
}

// timeLayouts are the forms of ISO 8601 with a time zone. Go accepts fractions after the seconds.
var timeLayouts = []string{
	"2006-01-02T15:04:05Z07:00", "2006-01-02T15:04:05Z0700", "2006-01-02T15:04:05Z07",
	"2006-01-02T15:04Z07:00", "2006-01-02T15:04Z0700", "2006-01-02T15:04Z07",
}

// timestampOf never guesses a time zone. An abbreviation such as IST can stand for several zones.
func timestampOf(text string) Timestamp {
	iso := strings.Replace(text, " ", "T", 1)
	for _, layout := range timeLayouts {
		if parsed, err := time.Parse(layout, iso); err == nil {
			return Timestamp{parsed, text}
		}
	}
	return Timestamp{Text: text}
}
