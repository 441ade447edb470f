// Package bugreport has the report that people give to the developers, and writes it as text.
//
// People publish it, so its fields get only fixed words, kinds, codes, times and counts. The text of an error, an alarm or a
// setting never gets in, because nobody could remove all names, ids, paths and addresses from it.
package bugreport

import (
	"fmt"
	"runtime"
	"time"

	"github.com/teleplay/teleplay/internal/health/calltrace"
)

// Report describes an installation at one moment.
type Report struct {
	Checks    []Check   `json:"checks"`
	Problems  []Problem `json:"problems"` // nil = no node was asked
	Processes []Process `json:"processes"`
}

// Check is the result of a check of a node, of teleplay doctor, or of a step of the set-up.
type Check struct {
	By    string `json:"by"` // the label of a Process
	Name  string `json:"name"`
	State string `json:"state"`
	Note  string `json:"note"`
}

// Problem is one of the problems in the status.
type Problem struct {
	Node    string    `json:"node"` // the label of a Process
	Kind    string    `json:"kind"`
	Subject string    `json:"subject"`
	Since   time.Time `json:"since"`
	Until   time.Time `json:"until"`
}

// Process is a node, the set-up or teleplay doctor.
type Process struct {
	Label string              `json:"label"` // such as "node 2"
	Facts []string            `json:"facts"`
	Trace *calltrace.Snapshot `json:"trace"` // nil = the node has sent none
}

// SystemFacts describes the program and its machine.
func SystemFacts(version string) []string {
	return []string{fmt.Sprintf("TelePlay %s on %s/%s, %s, %d cores", version, runtime.GOOS, runtime.GOARCH, runtime.Version(), runtime.NumCPU())}
}
