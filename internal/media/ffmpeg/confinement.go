package ffmpeg

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"

	"github.com/teleplay/teleplay/internal/media/sandbox"
)

// confinement says how the processes of a program are kept from the node's data.
type confinement struct {
	policy sandbox.Policy
	none   error // why they are not confined; nil = they are
}

func newConfinement(o Options, programs ...string) confinement {
	c := confinement{sandbox.Policy{Programs: programs, Private: o.Private}, sandbox.Check()}
	if target, _ := filepath.EvalSymlinks(programs[0]); c.none == nil && target == "/usr/bin/snap" {
		c.none = errors.New("a snap cannot start inside another sandbox")
	}
	return c
}

// start starts a process that may connect to the port of its input. in may be nil.
func (c confinement) start(cmd *exec.Cmd, in *inputServer) error {
	if c.none != nil {
		return cmd.Start()
	}
	if in != nil {
		c.policy.Port = in.port()
	}
	return c.policy.Start(cmd)
}

// fit returns the confinement under which try succeeds: c, or else one that hides only the node's own files. A wrapper script may name a
// program or a driver anywhere. If both fail, fit returns c and its error. try must read no user's file, so that no such file can widen c.
func (c confinement) fit(try func(confinement) error) (confinement, error) {
	err := try(c)
	if err == nil || c.none != nil || c.policy.Wide || hasHung(err) {
		return c, err
	}
	wide := c
	wide.policy.Wide = true
	if try(wide) != nil {
		return c, err
	}
	return wide, nil
}

// hasHung reports whether a trial has run out of time, so that another one would take as long.
func hasHung(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) || errors.Is(err, ErrNoOutput)
}

// Unconfined returns why ffmpeg and ffprobe can read the node's data, or nil if they cannot.
func (p *Programs) Unconfined() error { return p.confinement.Load().none }

// Unconfined returns why vips can read the node's data, or nil if it cannot.
func (v *Vips) Unconfined() error { return v.confinement.Load().none }
