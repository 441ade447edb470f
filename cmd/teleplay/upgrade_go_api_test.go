package main

import (
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestExportedAPIStillCompiles checks that programs which import packages of the last release also compile with this version.
func TestExportedAPIStillCompiles(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	for _, change := range apidiff.ModuleChanges(importablePackages(t, lastRelease.source(t)), importablePackages(t, "../..")).Changes {
		if !change.Compatible {
			t.Errorf("%s: keep the released name as a forwarder, and put new methods into a new interface", change.Message)
		}
	}
}

// importablePackages returns the types of the module in a directory, without programs and internal packages.
func importablePackages(t *testing.T, dir string) *apidiff.Module {
	t.Helper()
	m := &apidiff.Module{Path: "github.com/teleplay/teleplay"}
	all, err := packages.Load(&packages.Config{Context: t.Context(), Dir: dir, Mode: packages.NeedName}, "./...")
	var paths []string
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") {
			paths = append(paths, p.PkgPath)
		}
	}
	if err == nil {
		all, err = packages.Load(&packages.Config{Context: t.Context(), Dir: dir, Mode: packages.NeedName | packages.NeedTypes}, paths...)
	}
	if err != nil || packages.PrintErrors(all) > 0 || len(all) < 25 {
		t.Fatalf("%s has %d importable packages, want at least 25 without errors: %v", dir, len(all), err)
	}
	for _, p := range all {
		m.Packages = append(m.Packages, p.Types)
	}
	return m
}
