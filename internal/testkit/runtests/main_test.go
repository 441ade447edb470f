package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// sample runs the tests in testdata with the real "go test".
type sample struct {
	plan, log string
	output    strings.Builder
}

func newSample(t *testing.T, fault string) *sample {
	if _, err := os.Stat("testdata/sample/sample_test.go"); err != nil { // so Go's test cache notices a change of it
		t.Fatal(err)
	}
	s := &sample{plan: filepath.Join(t.TempDir(), "plan"), log: filepath.Join(t.TempDir(), "log")}
	for name, value := range map[string]string{"SAMPLE_LOG": s.log, "SAMPLE_FAULT": fault, "CI": "true", "TELEPLAY_SOAK": "", "TELEPLAY_BENCH": ""} {
		t.Setenv(name, value)
	}
	return s
}

// run returns the names of the tests that have run.
func (s *sample) run(mode string, folders ...string) (string, error) {
	args := []string{mode, s.plan, "go", "test", "-vet=off", "-count=1"}
	if mode == "first" {
		args = append(args, "./testdata/sample")
	}
	err := run(&s.output, append(args, folders...))
	names, _ := os.ReadFile(s.log)
	_ = os.Remove(s.log)
	return strings.Join(strings.Fields(string(names)), " "), err
}

func TestEachTestRunsWhereItBelongs(t *testing.T) {
	s := newSample(t, "")
	check := func(mode, want string, folders ...string) {
		t.Helper()
		if got, err := s.run(mode, folders...); got != want || err != nil {
			t.Errorf("%s ran %q, want %q; error %v\n%s", mode, got, want, err, &s.output)
		}
	}
	check("first", "TestFilmName TestConcurrent TestMixed/a")
	check("rest", "TestFilm TestOwnClock TestMixed/a|b_(c/d", ".", "./internal/testkit/runtests/testdata/sample")
	if got, err := s.run("rest", "./node"); got != "" || err == nil {
		t.Errorf("a run for another folder ran %q with the error %v, want no test and an error", got, err)
	}
	check("race", "TestConcurrent")
	t.Setenv("TELEPLAY_BENCH", "1")
	check("idle", "TestTimed")
	check("summary", "")
	for _, want := range []string{"ok  \t", "CPU \t", "Passed: 6 Go tests", "need ffmpeg (2), real processes (1).", "repeats 1 with"} {
		if !strings.Contains(s.output.String(), want) {
			t.Errorf("the output lacks %q:\n%s", want, &s.output)
		}
	}
}

func TestFaultsFailTheRun(t *testing.T) {
	for _, c := range []struct{ fault, mode, want string }{
		{"failure", "first", "the reason"},
		{"crash", "first", "panic: the reason"},
		{"skip", "first", "was skipped"},
		{"right", "rest", "the reason"},
		{"changing name", "rest", "did not run"},
	} {
		t.Run(c.fault, func(t *testing.T) {
			s := newSample(t, c.fault)
			_, err := s.run("first")
			if c.mode != "first" {
				if err != nil {
					t.Fatalf("the first run failed: %v\n%s", err, &s.output)
				}
				_, err = s.run(c.mode)
			}
			if said := fmt.Sprint(&s.output, err); err == nil || !strings.Contains(said, c.want) || strings.Contains(said, "good test") {
				t.Errorf("want an error, %q, and no output of good tests:\n%s", c.want, said)
			}
		})
	}
}

func TestErrorRepeatsWhyATestFailed(t *testing.T) {
	if _, err := newSample(t, "failure").run("first"); err == nil || !strings.Contains(err.Error(), "the reason") {
		t.Errorf("the error is %v, want one with the test's message", err)
	}
}
