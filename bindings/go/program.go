package patroni

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
)

const useStatic = "Install the static patctl, and set $PATCTL to its path"

// loaderMessages are those of glibc and musl.
var loaderMessages = []string{"error while loading shared libraries", "' not found (required by", "Error relocating", "Error loading shared library"}

// errorOfPatctl matches "patctl: KIND: ". The rest of that message can quote any text.
var errorOfPatctl = regexp.MustCompile(`^patctl: [a-z_]+: `)

// startError explains why a program could not be started.
func startError(program string, err error) error {
	file, why := fileOf(program), ""
	isMissing := errors.Is(err, exec.ErrNotFound) || errors.Is(err, fs.ErrNotExist)
	switch {
	case errors.Is(err, fs.ErrPermission), errors.Is(err, exec.ErrNotFound) && file != "":
		why = "it is not an executable program. Run chmod +x on it, and check that its volume is not mounted with noexec"
	case errors.Is(err, syscall.ENOEXEC):
		why = "it is damaged, or made for another system. Install patctl for this platform"
	case isMissing && file != "": // The kernel cannot find the loader that the program names.
		why = "its loader is missing, as on a system without glibc. " + useStatic
	case isMissing && runtime.GOOS != "linux":
		why = "patctl needs Linux. Use the source postgres://HOST:PORT"
	case isMissing:
		why = "there is no such program. Install patctl, or set $PATCTL to its path"
	default:
		why = err.Error()
	}
	if file != "" {
		program = file
	}
	return &Error{Kind: ErrConfig, Message: program + " cannot be started: " + why, Delivery: NotSent}
}

// fileOf returns the path of a program, even if it is not executable, or "".
func fileOf(program string) string {
	directories := filepath.SplitList(os.Getenv("PATH"))
	if strings.ContainsRune(program, filepath.Separator) {
		directories = []string{""}
	}
	for _, directory := range directories {
		file := filepath.Join(directory, program)
		if _, err := os.Stat(file); err == nil {
			return file
		}
	}
	return ""
}

// loaderError returns nil unless this output of a program that has exited is from its loader.
func loaderError(program, output string) error {
	if errorOfPatctl.MatchString(output) || !slices.ContainsFunc(loaderMessages, func(message string) bool { return strings.Contains(output, message) }) {
		return nil
	}
	first, _, _ := strings.Cut(output, "\n")
	return &Error{Kind: ErrConfig, Message: program + " cannot be started: " + first + ". " + useStatic, Delivery: NotSent}
}
