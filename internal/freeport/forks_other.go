//go:build !linux

package freeport

// holdForks does nothing: Windows does not fork, and on macOS taking the lock twice can deadlock, because package net takes it too.
func holdForks() (release func()) { return func() {} }
