// Command teleplay is the program of TelePlay. Its command serve runs a node, setup asks for its settings,
// status shows all nodes, doctor finds problems in the settings and on the machine, import copies the library of an
// older TelePlay, and demo starts a sample library. backup, restore, rebuild, move and recovery-key keep a library
// from being lost. upload sends files from any machine. fake-telegram runs the fake Telegram server that the demo and the tests use.
//
// The commands are in cmd/teleplay/internal, the settings in internal/config, and the running node in internal/server.
package main

import (
	"runtime/debug"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/commands"
)

func main() { commands.Main(version()) }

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
