package main

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// event is a line from "go test -json".
type event struct {
	Action, Package, Test string
	Output                string
	Key, Value            string // of an attribute
}

// runGoTest runs a command that begins with "go test", with one more environment variable.
func runGoTest(out io.Writer, goTest []string, variable string) (got results, cpu time.Duration, err error) {
	cmd := exec.Command(goTest[0], slices.Concat(goTest[1:2], []string{"-json"}, goTest[2:])...)
	cmd.Env, cmd.Stderr = append(os.Environ(), variable), os.Stderr
	events, err := cmd.StdoutPipe()
	if err != nil {
		return nil, 0, err
	}
	if err := cmd.Start(); err != nil {
		return nil, 0, err
	}
	got, err = readEvents(out, events)
	_, _ = io.Copy(out, events) // something is left only after an error
	err = errors.Join(err, cmd.Wait())
	return got, cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), err
}

// readEvents returns the result of each test. It prints a line for each package, and the output of what has failed.
func readEvents(out io.Writer, events io.Reader) (results, error) {
	var all results
	packages := map[string]*packageRun{}
	for decoder := json.NewDecoder(events); ; {
		var e event
		if err := decoder.Decode(&e); errors.Is(err, io.EOF) {
			return all, nil
		} else if err != nil {
			return all, err
		}
		if packages[e.Package] == nil {
			packages[e.Package] = &packageRun{tests: map[string]*result{}}
		}
		p := packages[e.Package]
		if e.Action == "output" {
			p.output = append(p.output, e)
		}
		switch {
		case e.Action == "build-output":
			_, _ = io.WriteString(out, e.Output)
		case e.Test != "":
			if p.tests[e.Test] == nil {
				p.tests[e.Test] = &result{Package: e.Package, Test: e.Test, Needs: map[string]string{}}
				all = append(all, p.tests[e.Test])
			}
			p.tests[e.Test].add(e)
		case e.Action == passed:
			_, _ = io.WriteString(out, p.output[len(p.output)-1].Output)
		case e.Action == failed:
			_, _ = io.WriteString(out, p.failures())
		}
	}
}

// packageRun collects the results and the output of the tests of one package.
type packageRun struct {
	tests  map[string]*result
	output []event
}

// failures returns the output of the package, without that of the tests that have passed or were skipped.
func (p *packageRun) failures() string {
	var text strings.Builder
	for _, e := range p.output {
		if test := p.tests[e.Test]; test == nil || (test.Outcome != passed && test.Outcome != skipped) {
			text.WriteString(e.Output)
		}
	}
	return text.String()
}
