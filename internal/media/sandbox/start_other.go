//go:build !linux

package sandbox

import (
	"errors"
	"os/exec"
)

// Check returns why this machine cannot confine a program.
func Check() error { return errors.New("only Linux has Landlock") }

// Start fails, as Check does.
func (Policy) Start(*exec.Cmd) error { return Check() }
