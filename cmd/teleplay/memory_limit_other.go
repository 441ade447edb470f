//go:build !darwin

package main

// macMemory returns noLimit, because this machine is no Mac.
func macMemory() int64 { return noLimit }
