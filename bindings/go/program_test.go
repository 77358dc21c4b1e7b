package patroni

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestProgramThatCannotStart(t *testing.T) {
	for _, one := range []struct {
		content string
		mode    os.FileMode
		remedy  string
	}{
		{"#!/bin/sh\n", 0o644, "chmod +x"},
		{"#!/no/such/loader\n", 0o755, "without glibc"},
		{"\x7fELF", 0o755, "for this platform"},
		{"#!/bin/sh\necho \"patctl: libc.so.6: version 'GLIBC_2.99' not found (required by patctl)\" >&2; exit 1", 0o755, "static patctl"},
	} {
		directory := t.TempDir()
		file := filepath.Join(directory, "patctl")
		if err := os.WriteFile(file, []byte(one.content), one.mode); err != nil {
			t.Fatal(err)
		}
		t.Setenv("PATH", directory)
		for _, program := range []string{file, "patctl"} {
			_, err := Watch(within(t, time.Minute), "etcd3://127.0.0.1:1", Program(program))
			if !errors.Is(err, ErrConfig) || !strings.Contains(err.Error(), one.remedy) {
				t.Error(one.remedy, err)
			}
		}
	}
}

func TestQuotedTextIsNoLoaderError(t *testing.T) {
	output := errorOutput{text: []byte("patctl: not_found: there is no cluster 'Error relocating'")}
	if err := output.explain("patctl", nil); !errors.Is(err, ErrNotFound) {
		t.Error(err)
	}
}
