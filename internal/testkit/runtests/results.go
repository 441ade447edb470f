package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const passed, failed, skipped = "pass", "fail", "skip"

// result is the result of a test or a subtest.
type result struct {
	Package, Test string
	Outcome       string            // "" = its process has ended before it
	Needs         map[string]string `json:",omitempty"` // by the attributes of package needs
	opening       []string          // the first lines that the test has logged
}

// openingLines is how many lines of a failed test are repeated at the end of a run, below the long logs of its processes.
const openingLines = 5

func (r *result) add(e event) {
	switch e.Action {
	case "attr":
		r.Needs[e.Key] = e.Value
	case "output":
		if len(r.opening) < openingLines && strings.HasPrefix(e.Output, " ") {
			r.opening = append(r.opening, strings.TrimRight(e.Output, "\n"))
		}
	case passed, failed, skipped:
		r.Outcome = e.Action
	}
}

func (r *result) String() string { return r.Test + " in " + r.Package }

// leftOut reports whether a mark has ended the test. Outcome does not tell that inside synctest.Test.
func (r *result) leftOut() bool {
	return cmp.Or(r.Needs[needs.AttrRest], r.Needs[needs.AttrSoak], r.Needs[needs.AttrRight]) != ""
}

type results []*result

func readResults(file string) (all results, err error) {
	b, err := os.ReadFile(file)
	if err == nil {
		err = json.Unmarshal(b, &all)
	}
	return all, err
}

func (all results) write(file string) error {
	b, err := json.Marshal(all)
	if err != nil {
		return err
	}
	return os.WriteFile(file, b, 0o644)
}

func (all results) where(ok func(*result) bool) results {
	return slices.DeleteFunc(slices.Clone(all), func(r *result) bool { return !ok(r) })
}

func (all results) marked(attr string) results {
	return all.where(func(r *result) bool { return r.Needs[attr] != "" })
}

func (all results) byPackage() map[string]results {
	packages := map[string]results{}
	for _, r := range all {
		packages[r.Package] = append(packages[r.Package], r)
	}
	return packages
}

// pattern returns the value of the flag -run that selects exactly these tests.
func (all results) pattern() string {
	var names []string
	for _, r := range all {
		names = append(names, "^"+strings.ReplaceAll(regexp.QuoteMeta(r.Test), "/", "$/^")+"$")
	}
	return strings.Join(names, "|")
}

// check names the tests that have failed, and those that no command would ever run. A fuzz target may skip an input.
func (all results) check() error {
	var errs []error
	for _, r := range all {
		isFuzzInput := strings.HasPrefix(r.Test, "Fuzz") && strings.Contains(r.Test, "/")
		switch {
		case r.Outcome == failed:
			errs = append(errs, fmt.Errorf("%v has failed\n%s", r, strings.Join(r.opening, "\n")))
		case r.Outcome == skipped && !r.leftOut() && !isFuzzInput:
			errs = append(errs, fmt.Errorf("%v was skipped: let it say with internal/testkit/needs what it needs", r))
		}
	}
	return errors.Join(errs...)
}

func (all results) checkContains(planned results) error {
	var errs []error
	for _, p := range planned {
		if !slices.ContainsFunc(all, func(r *result) bool { return r.Package == p.Package && r.Test == p.Test }) {
			errs = append(errs, fmt.Errorf("%v did not run: a test must have the same name in each run", p))
		}
	}
	return errors.Join(errs...)
}

func (all results) count(outcome string) int {
	return len(all.where(func(r *result) bool { return r.Outcome == outcome && !r.leftOut() }))
}

func (all results) counts() string {
	return fmt.Sprintf("%d passed, %d failed", all.count(passed), all.count(failed))
}

func (all results) summary() string {
	rest := map[string]int{}
	for _, r := range all.marked(needs.AttrRest) {
		rest[r.Needs[needs.AttrRest]]++
	}
	var kinds []string
	for _, need := range slices.Sorted(maps.Keys(rest)) {
		kinds = append(kinds, fmt.Sprintf("%s (%d)", need, rest[need]))
	}
	return fmt.Sprintf("Passed: %d Go tests and subtests in %d packages.\n", all.count(passed), len(all.byPackage())) +
		fmt.Sprintf("\"make test-all\" adds the Go tests that need %s.\n", strings.Join(kinds, ", ")) +
		fmt.Sprintf("It repeats %d with the race detector.\n", len(all.marked(needs.AttrRace)))
}
