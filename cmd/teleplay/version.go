package main

import (
	"fmt"
	"runtime"
	"runtime/debug"
)

type versionCommand struct{}

func (versionCommand) Run(p *program) error {
	_, err := fmt.Fprintln(p.stdout, "teleplay", version(), runtime.GOOS+"/"+runtime.GOARCH, runtime.Version())
	return err
}

// packageVersion is the version in the names of the packages. "make package" sets it with the
// linker's flag -X.
var packageVersion = ""

// version returns the version of TelePlay, or the commit from which the program was built. After
// "go install", it is the module's version: a tag, or the time and the hash of the commit. If
// nothing is known, version returns "development" or "unknown".
func version() string {
	if packageVersion != "" {
		return packageVersion
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}
	v := info.Main.Version
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" && (v == "" || v == "(devel)") {
			v = s.Value
		}
	}
	if v == "" || v == "(devel)" {
		return "development"
	}
	return v
}
