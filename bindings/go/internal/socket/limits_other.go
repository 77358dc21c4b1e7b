//go:build !linux

package socket

func limitWaits(int) {}
