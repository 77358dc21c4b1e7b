package patroni

import (
	"context"
	"time"
)

const defaultMembersWait = 5 * time.Minute

// Discovery has the members that the source lists.
type Discovery struct {
	Members  []DiscoveredMember `json:"members"` // Sorted by scope and name.
	Problems []SourceProblem    `json:"problems"`
	Source   SourceKind         `json:"source"`
}

// DiscoveredMember is a member as the source lists it. Unknown values are nil or empty.
type DiscoveredMember struct {
	Name        string     `json:"name"` // With registrator, that of the container. host:port if the source has no names.
	Scope       string     `json:"scope"`
	APIURL      string     `json:"api_url"`
	Host        string     `json:"host"` // Of its REST API.
	Port        *int       `json:"port"`
	Registrator *Container `json:"registrator"`
	Postgres    *Address   `json:"postgres"`
}

// Response is the result of Get.
type Response struct {
	Status int    `json:"status"` // The HTTP status code.
	Text   string `json:"text"`   // The body. Its control characters are not escaped.
}

// Discover lists the members and their addresses as the source has them, like `patctl discover`. Its option is Scope.
func (w *Watcher) Discover(ctx context.Context, options ...SelectOption) (*Discovery, error) {
	discovery, _, err := query[Discovery](ctx, w, requestWith("discover", options), true)
	return discovery, err
}

// Get sends GET to the REST API of one member, like `patctl api`. The path can have a query: "/replica?lag=1MB". An HTTP status such as 503 is a
// result, not an error. Each call first finds the member in the source. The options are Scope and Group.
func (w *Watcher) Get(ctx context.Context, member, path string, options ...SelectOption) (*Response, error) {
	r := requestWith("get", options)
	r.Member, r.Path = member, path
	response, _, err := query[Response](ctx, w, r, true)
	return response, err
}

// WaitForMembers waits until the cluster has a primary, and at least this many healthy members including it. It waits until the context's deadline,
// or five minutes without one. ErrTimeout has the last state. The options are Scope and Group.
func (w *Watcher) WaitForMembers(ctx context.Context, count int, options ...SelectOption) error {
	if _, hasEnd := ctx.Deadline(); !hasEnd {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, defaultMembersWait)
		defer cancel()
	}
	r := requestWith("wait", options)
	r.MinMembers = count
	_, _, err := w.ask(ctx, r, true)
	return err
}
