package dsn

import (
	"strings"
	"testing"
)

func TestAddress(t *testing.T) {
	for dsn, expected := range map[string]string{
		"":                                     "host='::1' port=5433",
		"user=app host=old":                    "user=app host=old host='::1' port=5433",
		"postgres://app:pw@old:1,older/shop":   "postgres://app:pw@[::1]:5433/shop?",
		"postgres:///shop?host=/run&sslmode=a": "postgres://[::1]:5433/shop?sslmode=a",
		"dbname=hostaddr password='a://b hostaddr=c'": "dbname=hostaddr password='a://b hostaddr=c' host='::1' port=5433",
		// Drivers differ in the meaning of a plus sign.
		"postgres:///shop?p%6Frt=1&options=-c%20a=b+c&c=%2B": "postgres://[::1]:5433/shop?options=-c%20a=b+c&c=%2B",
	} {
		if dsn, err := WithAddress(dsn, "::1", 5433); dsn != expected || err != nil {
			t.Error(dsn, err)
		}
	}
	for _, wrong := range []string{"hostaddr=127.0.0.1", "user='a' hostaddr = 127.0.0.1", "postgres:///shop?a=b&hostaddr=127.0.0.1", "postgres://app@/shop?password=secret%zz"} {
		if _, err := WithAddress(wrong, "::1", 5433); err == nil || strings.Contains(err.Error(), "secret") {
			t.Error(wrong, err)
		}
	}
}

func TestMayVerifyHost(t *testing.T) {
	for _, name := range []string{"PGSSLMODE", "PGSSLROOTCERT", "PGSERVICE"} {
		t.Setenv(name, "")
	}
	for dsn, expected := range map[string]bool{
		"postgres://app@/service?sslmode=verify-ca": false, "sslmode=verify-full": true, "postgres://app@/shop?sslmode=verify%2Dfull": true,
		"sslrootcert = 'system'": true, "service=shop": true,
	} {
		if MayVerifyHost(dsn) != expected {
			t.Error(dsn, "is not", expected)
		}
	}
	t.Setenv("PGSSLMODE", "verify-full")
	if !MayVerifyHost("dbname=shop") {
		t.Error("the environment is ignored")
	}
}

func TestWith(t *testing.T) {
	for before, after := range map[string]string{
		"postgres://app@/shop":              "postgres://app@/shop?mode=new",
		"postgres://app@/shop?a=b":          "postgres://app@/shop?a=b&mode=new",
		"postgres://app@/shop?mode=old&a=b": "postgres://app@/shop?mode=new&a=b",
		"password='x mode=old'":             "mode=new password='x mode=old'",
		"mode = 'old' user=app mode=older":  "mode = new user=app mode=new",
	} {
		if got := With(before, "mode", "new"); got != after || Value(got, "mode") != "new" {
			t.Errorf("%s: %s", before, got)
		}
	}
}
