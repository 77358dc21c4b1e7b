//go:build !linux

package socket

const showsInput = false

func hasInput(uintptr) bool { return true }
