package patroni

import "unicode/utf8"

// credentials is the first line of the input of `patctl follow --credentials-on-stdin`. The fields
// are pointers, so that package fmt prints only their addresses, whatever the verb.
type credentials struct {
	APIUser     *string `json:"api_user,omitempty"`
	APIPassword *string `json:"api_password,omitempty"`
	DCSUser     *string `json:"dcs_user,omitempty"`
	DCSPassword *string `json:"dcs_password,omitempty"`
	ConsulToken *string `json:"consul_token,omitempty"`
}

// APICredentials sets the user and password for Patroni's REST API, for all changes of the Watcher.
// The option Login of a single change takes precedence.
//
// Like DCSCredentials and ConsulToken, it passes its values to patctl through a pipe. They appear in
// no argument, environment variable, file or log. An empty value counts as not given.
func APICredentials(user, password string) WatchOption {
	return watchOption(func(settings *watchSettings) {
		settings.credentials.APIUser = nilIfEmpty(user)
		settings.credentials.APIPassword = nilIfEmpty(password)
	})
}

// DCSCredentials sets the user and password for etcd or ZooKeeper.
func DCSCredentials(user, password string) WatchOption {
	return watchOption(func(settings *watchSettings) {
		settings.credentials.DCSUser = nilIfEmpty(user)
		settings.credentials.DCSPassword = nilIfEmpty(password)
	})
}

// ConsulToken sets the ACL token for Consul.
func ConsulToken(token string) WatchOption {
	return watchOption(func(settings *watchSettings) { settings.credentials.ConsulToken = nilIfEmpty(token) })
}

func nilIfEmpty(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func (c credentials) areGiven() bool { return c != credentials{} }

// checkEncoding refuses the bytes that package json would silently replace.
func (c credentials) checkEncoding() error {
	for _, value := range []*string{c.APIUser, c.APIPassword, c.DCSUser, c.DCSPassword, c.ConsulToken} {
		if value != nil && !utf8.ValidString(*value) {
			return &Error{Kind: ErrConfig, Message: "a user, password or token is not valid UTF-8", Delivery: NotSent}
		}
	}
	return nil
}
