// Package dsn reads and changes settings in data source names.
package dsn

import (
	"errors"
	"net"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// PgxMode is the setting for how pgx sends statements.
const PgxMode = "default_query_exec_mode"

var (
	scheme     = regexp.MustCompile(`^\s*[\w+.-]+://`)
	urlSetting = regexp.MustCompile(`[?&]\s*(\w+)\s*=([^&]*)`)
	setting    = regexp.MustCompile(`(\w+)\s*=\s*('(?:\\.|[^'\\])*'|(?:\\.|[^\s\\])*)`)
)

// find returns where the value of each occurrence of a setting starts and ends. A value such as a password does not match.
func find(dsn, name string) (values [][]int) {
	pattern := setting
	if scheme.MatchString(dsn) {
		pattern = urlSetting
	}
	for _, match := range pattern.FindAllStringSubmatchIndex(dsn, -1) {
		if dsn[match[2]:match[3]] == name {
			values = append(values, match[4:6])
		}
	}
	return values
}

// Has reports whether a data source name has a setting.
func Has(dsn, name string) bool { return len(find(dsn, name)) > 0 }

// Value returns the last value of a setting that is a single word, or "".
func Value(dsn, name string) (value string) {
	for _, place := range find(dsn, name) {
		value = strings.Trim(dsn[place[0]:place[1]], "'")
	}
	return value
}

// With adds or replaces a setting whose value is a single word.
func With(dsn, name, value string) string {
	places := find(dsn, name)
	slices.Reverse(places)
	for _, place := range places {
		dsn = dsn[:place[0]] + value + dsn[place[1]:]
	}
	switch {
	case len(places) > 0:
		return dsn
	case !scheme.MatchString(dsn):
		return name + "=" + value + " " + dsn
	case !strings.Contains(dsn, "?"):
		dsn += "?"
	case !strings.HasSuffix(dsn, "?") && !strings.HasSuffix(dsn, "&"):
		dsn += "&"
	}
	return dsn + name + "=" + value
}

// WithAddress sets host and port in a data source name, which is a URL or a list of key=value. Its errors never repeat the name.
func WithAddress(dsn, host string, port int) (string, error) {
	if Has(dsn, "hostaddr") {
		return "", errors.New("hostaddr in the data source name is not supported, because it overrides the member's address. Remove it")
	}
	if !scheme.MatchString(dsn) {
		quoted := strings.NewReplacer(`\`, `\\`, `'`, `\'`).Replace(host)
		return strings.TrimSpace(dsn + " host='" + quoted + "' port=" + strconv.Itoa(port)), nil
	}
	// url.Parse rejects several hosts, which drivers accept. The options are not rewritten, because drivers differ in the meaning of plus signs.
	prefix, rest, _ := strings.Cut(dsn, "://")
	rest, options, _ := strings.Cut(rest, "?")
	authority, database, _ := strings.Cut(rest, "/")
	var kept []string
	for _, option := range strings.Split(options, "&") {
		text, err := url.QueryUnescape(option)
		if err != nil {
			return "", errors.New("the data source name has an option with a wrong % escape. Write % as %25")
		}
		if name, _, _ := strings.Cut(text, "="); name != "host" && name != "port" {
			kept = append(kept, option)
		}
	}
	user := authority[:strings.LastIndex(authority, "@")+1]
	return prefix + "://" + user + net.JoinHostPort(host, strconv.Itoa(port)) + "/" + database + "?" + strings.Join(kept, "&"), nil
}

// MayVerifyHost is false if neither the data source name nor the environment can demand a certificate for the name of the host.
func MayVerifyHost(dsn string) bool {
	if decoded, err := url.PathUnescape(dsn); err == nil {
		dsn = decoded
	}
	return verifyingSetting.MatchString(dsn) || os.Getenv("PGSSLMODE") == "verify-full" || os.Getenv("PGSSLROOTCERT") == "system" ||
		os.Getenv("PGSERVICE") != ""
}

// sslrootcert=system implies verify-full, and a service file can have any setting.
var verifyingSetting = regexp.MustCompile(`verify-full|\bsslrootcert\s*=\s*'?system\b|\bservice\s*=`)
