package config

import (
	"cmp"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"
)

// settingDoc is the documentation of one setting.
type settingDoc struct{ part, name, about, value string }

func settingDocs() (list []settingDoc) {
	part := ""
	for f := range reflect.TypeFor[Settings]().Fields() {
		if p := f.Tag.Get("part"); p != "" {
			part = p
			continue
		}
		name, required, _ := strings.Cut(f.Tag.Get("env"), ",")
		if name == "" {
			continue
		}
		s := settingDoc{part, name, f.Tag.Get("about"), name + "=" + f.Tag.Get("envDefault")}
		if required == "" {
			s.value = "#" + s.value
		}
		if f.Tag.Get("file") != "" {
			s.about += " *"
		}
		list = append(list, s)
	}
	return list
}

// exampleFile returns the content of .env.example.
func exampleFile() string {
	b := strings.Builder{}
	b.WriteString("# The settings of TelePlay. Copy this file to .env in the working directory of the node. Environment variables have\n" +
		"# priority over this file. A setting marked with * can also be stored in a file of its own: NAME_FILE=PATH.\n")
	part := ""
	for _, s := range settingDocs() {
		if s.part != part {
			part = s.part
			fmt.Fprintf(&b, "\n## %s\n", part)
		}
		fmt.Fprintf(&b, "\n# %s\n%s\n", s.about, s.value)
	}
	return b.String()
}

// TestGenerated checks that .env.example matches the tags of the type Settings. With TELEPLAY_GEN=1
// it writes the file first; "make gen" does that.
func TestGenerated(t *testing.T) {
	const file = "../../.env.example"
	want := exampleFile()
	if cmp.Or(os.Getenv("TELEPLAY_GEN"), "0") != "0" {
		if err := os.WriteFile(file, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if have, err := os.ReadFile(file); err != nil || string(have) != want {
		t.Errorf("%s does not match the tags of Settings: run make gen (%v)", file, err)
	}
}

// TestExampleFileIsValid checks that .env.example is a valid file .env when only the required
// settings are filled in.
func TestExampleFileIsValid(t *testing.T) {
	dir, text := t.TempDir(), exampleFile()
	for name, value := range validSettings() {
		text = regexp.MustCompile("(?m)^#?"+name+"=$").ReplaceAllString(text, name+"="+value)
	}
	if err := os.WriteFile(dir+"/.env", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, warnings, problems := Read(nil, dir); len(problems)+len(warnings) != 0 {
		t.Errorf(".env.example with the required settings has the problems %q and the warnings %q", problems, warnings)
	}
	// The defaults are comments in .env.example. They must also be valid when they are turned into
	// settings.
	text = regexp.MustCompile("(?m)^#([A-Z])").ReplaceAllString(text, "$1")
	if err := os.WriteFile(dir+"/.env", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, warnings, problems := Read(nil, dir); len(problems)+len(warnings) != 0 {
		t.Errorf(".env.example with all its default values has the problems %q and the warnings %q", problems, warnings)
	}
}
