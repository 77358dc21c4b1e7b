package patroni

import (
	"context"
	"errors"
	"os"
	"path/filepath"
)

// KnownFile is a file from Watcher.SaveKnown. patctl reads it at each start, in addition to its
// cache. A missing file means a first run. For an invalid file, Watch returns ErrConfig.
func KnownFile(path string) WatchOption {
	return watchOption(func(settings *watchSettings) { settings.knownFile = path })
}

// ForgetMember stops reporting a member that you have removed for good, until it responds again.
// The member is any of its names, or host:port of its REST API. The options are Scope and Group.
//
// It queries the members first, and returns false if this one is unknown or responds. A name
// that fits two unreachable members is ErrConfig. The call does not change the cluster, and is safe
// to repeat. It can still take effect after its context has ended.
func (w *Watcher) ForgetMember(ctx context.Context, member string, options ...SelectOption) (bool, error) {
	type response struct {
		Forgotten bool `json:"forgotten"`
	}
	r := requestWith("forget", options)
	r.Member = member
	answer, _, err := query[response](ctx, w, r, true)
	if err != nil {
		return false, err
	}
	return answer.Forgotten, nil
}

// SaveKnown saves what the Watcher remembers about the members, for KnownFile. It replaces the file
// atomically, with mode 0600, or returns ErrConfig. The file has no secrets.
func (w *Watcher) SaveKnown(ctx context.Context, path string) error {
	type response struct {
		Known string `json:"known"`
	}
	answer, _, err := query[response](ctx, w, request{Ask: "known"}, true)
	if err != nil {
		return err
	}
	if err := replaceFile(path, answer.Known); err != nil {
		message := "cannot write " + path + ": " + err.Error() + ". Use a file in a writable directory"
		return &Error{Kind: ErrConfig, Message: message, Delivery: NotSent}
	}
	return nil
}

// replaceFile leaves the old text or the new one in the file, even after a crash.
func replaceFile(path, text string) error {
	file, err := os.CreateTemp(filepath.Dir(path), ".libpatroni-")
	if err != nil {
		return err
	}
	_, err = file.WriteString(text)
	err = errors.Join(err, file.Sync(), file.Close())
	if err == nil {
		err = os.Rename(file.Name(), path)
	}
	if err != nil {
		os.Remove(file.Name())
	}
	return err
}
