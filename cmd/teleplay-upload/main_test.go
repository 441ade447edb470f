package main

import (
	"os"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

// A check of the types takes seconds. Compiling Go's library for Windows would take a minute.
func TestProgramCompilesForWindows(t *testing.T) {
	program, err := packages.Load(&packages.Config{Mode: packages.LoadAllSyntax, Env: append(os.Environ(), "GOOS=windows", "GOARCH=amd64", "CGO_ENABLED=0")},
		".")
	if err != nil {
		t.Fatal(err)
	}
	forWindows := false
	for p := range packages.Postorder(program) {
		forWindows = forWindows || p.PkgPath == "golang.org/x/sys/windows"
		if strings.HasPrefix(p.PkgPath, "github.com/gotd/") {
			t.Fatalf("the program imports %s, which takes minutes to compile", p.PkgPath)
		}
		for _, err := range p.Errors {
			t.Error(err)
		}
	}
	if !forWindows {
		t.Error("the packages were not loaded for Windows")
	}
}
