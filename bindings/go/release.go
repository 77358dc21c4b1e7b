package patroni

import (
	"encoding/json"
	"fmt"
	"strings"
)

const sameRelease = "install both from one release"

// rejectedField is how an older patctl answers the newest field of a question.
const rejectedField = `"reuse" is not a field`

// olderPatctlError is the error for output that lacks a field which this package needs.
func olderPatctlError(delivery Delivery) *Error {
	return &Error{Kind: ErrProtocol, Message: "patctl is older than this package: " + sameRelease, Delivery: delivery, isLasting: true}
}

// parseLine accepts the output of a patctl of this release or a later one.
func parseLine(text []byte) (line, *Error) {
	var received line
	err := json.Unmarshal(text, &received)
	switch {
	case received.Format != format && strings.HasPrefix(received.Format, "patroni.follow/"):
		message := fmt.Sprintf("patctl uses the format %.40q, but this package needs %q: %s", received.Format, format, sameRelease)
		return line{}, &Error{Kind: ErrProtocol, Message: message, Delivery: Answered, isLasting: true}
	case err != nil || received.Format != format:
		return line{}, &Error{Kind: ErrProtocol, Message: fmt.Sprintf("not a line of patctl follow: %.100q", text), Delivery: Answered}
	case received.Cluster != nil && lacksNewestField(text), received.Error != nil && strings.Contains(received.Error.Message, rejectedField):
		return line{}, olderPatctlError(Answered)
	}
	return received, nil
}

// lacksNewestField recognizes an older patctl by its members, because the lines have no version.
func lacksNewestField(text []byte) bool {
	var received struct {
		Cluster struct {
			Members []struct {
				Newest json.RawMessage `json:"lag_seconds_at_least"`
			} `json:"members"`
		} `json:"cluster"`
	}
	return json.Unmarshal(text, &received) == nil && len(received.Cluster.Members) > 0 && received.Cluster.Members[0].Newest == nil
}
