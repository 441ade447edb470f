// Command runtests runs "go test" for the Makefile, so that each test runs once, in the command that has what it needs.
//
//	runtests first PLAN go test FLAGS PACKAGES   runs the tests that need only Go, and notes in the file PLAN what others need
//	runtests rest PLAN go test FLAGS             runs the tests that the first run has left out
//	runtests race PLAN go test FLAGS             runs those that need the race detector
//	runtests idle PLAN go test FLAGS             runs those that need an idle machine, one package at a time
//	runtests summary PLAN                        says what the first run has passed and left out
//
// If folders such as ./node follow the flags of a later run, it has only their packages, in this order. It prints their CPU times.
// A run fails if a test is skipped without a mark of package needs, or if a planned test does not run.
package main

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func main() {
	if err := run(os.Stdout, os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(out io.Writer, args []string) error {
	if len(args) < 2 || (args[0] != "summary" && len(args) < 4) {
		return errors.New("usage: runtests first|rest|race|idle PLAN go test FLAGS, or runtests summary PLAN")
	}
	mode, file, goTest := args[0], args[1], args[2:]
	if mode == "first" {
		return runFirst(out, file, goTest)
	}
	plan, err := readResults(file)
	if err != nil {
		return fmt.Errorf(`%w: run "make test" first`, err)
	}
	if mode == "summary" {
		_, err := io.WriteString(out, plan.summary())
		return err
	}
	return runMarked(out, plan, mode, goTest)
}

func runFirst(out io.Writer, file string, goTest []string) error {
	got, _, err := runGoTest(out, goTest, needs.OnlyGo+"=1")
	fmt.Fprintln(out, got.counts())
	return errors.Join(err, got.check(), got.write(file))
}

// runMarked runs the tests that have this attribute. Each package gets a "go test" of its own, because tests in
// different packages can have the same name.
func runMarked(out io.Writer, plan results, attr string, goTest []string) error {
	packages := plan.marked(attr).byPackage()
	goTest, names := cutPackages(goTest)
	if len(names) == 0 {
		names = slices.Sorted(maps.Keys(packages))
	}
	names = slices.DeleteFunc(names, func(name string) bool { return packages[name] == nil })
	planned := plan.marked(attr).where(func(r *result) bool { return slices.Contains(names, r.Package) })
	if len(planned) == 0 {
		return fmt.Errorf("no test is marked for the run %q", attr)
	}
	var (
		group errgroup.Group
		mu    sync.Mutex
		all   results
	)
	group.SetLimit(runtime.GOMAXPROCS(0))
	if attr == needs.AttrIdle {
		group.SetLimit(1)
	}
	for _, name := range names {
		group.Go(func() error {
			got, cpu, err := runGoTest(out, slices.Concat(goTest, []string{"-run", packages[name].pattern(), name}), needs.OnlyGo+"=")
			mu.Lock()
			defer mu.Unlock()
			fmt.Fprintf(out, "CPU \t%s\t%.0fs, with compiling\n", name, cpu.Seconds())
			all = append(all, got...)
			return err
		})
	}
	err := group.Wait()
	fmt.Fprintln(out, all.counts())
	if err != nil {
		return errors.Join(err, all.check())
	}
	return errors.Join(all.check(), all.checkContains(planned))
}

// cutPackages returns a command without its folders, and the import paths of these. A folder is relative to the module.
func cutPackages(goTest []string) (command, packages []string) {
	for _, arg := range goTest {
		if arg == "." || strings.HasPrefix(arg, "./") {
			packages = append(packages, path.Join("github.com/teleplay/teleplay", arg))
		} else {
			command = append(command, arg)
		}
	}
	return command, packages
}
