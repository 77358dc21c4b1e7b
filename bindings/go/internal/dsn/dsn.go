// Package dsn changes the address in data source names.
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

var (
	scheme     = regexp.MustCompile(`^\s*[\w+.-]+://`)
	urlSetting = regexp.MustCompile(`[?&]\s*(\w+)\s*=`)
	setting    = regexp.MustCompile(`(\w+)\s*=\s*(?:'(?:\\.|[^'\\])*'|(?:\\.|[^\s\\])*)`)
)

// Has reports whether a data source name has a setting. A value such as a password does not match.
func Has(dsn, name string) bool {
	pattern := setting
	if scheme.MatchString(dsn) {
		pattern = urlSetting
	}
	return slices.ContainsFunc(pattern.FindAllStringSubmatch(dsn, -1), func(match []string) bool { return match[1] == name })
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
