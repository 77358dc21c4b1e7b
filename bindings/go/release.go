package patroni

import (
	"encoding/json"
	"fmt"
	"strings"
)

const sameRelease = "install both from one release"

// parseLine accepts the output of a patctl of this release or a later one. No request is sent before the first line has passed.
func parseLine(text []byte) (line, *Error) {
	var received line
	err := json.Unmarshal(text, &received)
	switch {
	case received.Format != format && strings.HasPrefix(received.Format, "patroni.follow/"):
		return line{}, releaseError(fmt.Sprintf("patctl uses the format %.40q, but this package needs %q", received.Format, format))
	case err != nil || received.Format != format:
		return line{}, &Error{Kind: ErrProtocol, Message: fmt.Sprintf("not a line of patctl follow: %.100q", text), Delivery: Answered}
	case received.Revision < revision:
		return line{}, releaseError("patctl is older than this package")
	}
	return received, nil
}

func releaseError(problem string) *Error {
	return &Error{Kind: ErrProtocol, Message: problem + ": " + sameRelease, Delivery: NotSent, isLasting: true}
}
