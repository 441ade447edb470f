// These tests check how the Makefile and the scripts in .ci run the parts of "make test-all".
package parts_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const root = "../../.."

// tree is a working tree with a copy of the scripts.
type tree struct {
	t   *testing.T
	dir string
}

func newTree(t *testing.T, makefile string) tree {
	w := tree{t, t.TempDir()}
	if err := os.CopyFS(filepath.Join(w.dir, ".ci"), os.DirFS(root+"/.ci")); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(w.dir, "Makefile"), []byte(makefile), 0o644); err != nil {
		t.Fatal(err)
	}
	return w
}

func (w tree) run(script string) (string, error) {
	c := exec.CommandContext(w.t.Context(), "bash", "-ec", script)
	c.Dir = w.dir
	c.Env = []string{"PATH=" + w.dir + "/bin:" + os.Getenv("PATH"), "GOCACHE=" + w.dir + "/bin/cache", "GOPATH=" + w.dir + "/bin/gopath"}
	out, err := c.CombinedOutput()
	return string(out), err
}

func (w tree) must(script string) string {
	w.t.Helper()
	out, err := w.run(script)
	if err != nil {
		w.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return out
}

func TestPartsEndWithATable(t *testing.T) {
	w := newTree(t, "first:\n\t@echo made first\ngoal-good: first\n\t@echo made good\nbad:\n\t@exit 3\nlast:\n\t@echo made last\n")
	for _, c := range []struct {
		stage, table string
		passes       bool
	}{
		{"2 goal-good", "CPU first T T goal-good T T last T T total T T", true},
		{"1 bad goal-good", "CPU first T T bad T T FAILED goal-good T T last - - not run total T T failed: bad", false},
	} {
		out, err := w.run(".ci/parts.sh goal make '1 first' 2 '" + c.stage + "' '1 last'")
		before, table, _ := strings.Cut(regexp.MustCompile(`\d+:\d\d`).ReplaceAllString(out, "T"), "min:s")
		if (err == nil) != c.passes || strings.Join(strings.Fields(table), " ") != c.table {
			t.Errorf("%s: error %v, want the table %q at the end of:\n%s", c.stage, err, c.table, out)
		}
		if strings.Count(before, "made first") != 1 || !strings.Contains(before, "== goal-good: started\nmade good\n== goal-good: done in T\n") {
			t.Errorf("%s: want each part announced and made once:\n%s", c.stage, out)
		}
	}
}

// newRepository returns a tree under git, with quick stand-ins for the programs whose versions are inputs.
func newRepository(t *testing.T, makefile string) tree {
	w := newTree(t, makefile)
	w.must(`git init -q; printf 'bin\ntarget\n' >.gitignore; mkdir bin web; echo 1 >web/a.ts; git add .
		for name in node dpkg-query; do echo 'echo 1' >bin/$name; done; chmod +x bin/*`)
	return w
}

func TestPartRunsUnlessItHasPassedWithItsInputs(t *testing.T) {
	w := newRepository(t, "build:\n\t@eval \"$$BUILD\"\nlint-web:\n\t@echo it ran; eval \"$$LINT\"\n")
	for _, step := range []struct {
		name, change string
		runs         bool
	}{
		{"a clean clone", "", true},
		{"no input changes", "touch web/a.ts server.go web/target", false},
		{"a content changes, but not its time", "cp -p web/a.ts bin/old; echo 2 >web/a.ts; touch -r bin/old web/a.ts", true},
		{"an untracked file", "touch 'web/é b.ts'", true},
		{"git adds that file", "git add .", false},
		{"a deleted file", "rm web/é*", true},
		{"another tool", "echo 'echo 2' >bin/node", true},
		{"a variable", "export TELEPLAY_SEED=1", true},
		{"a failure", "export LINT=false", true},
		{"after the failure, a skip", `export LINT='echo a test >>$TELEPLAY_SKIPPED'`, true},
		{"after the skip, an edit during an earlier part", "export BUILD='echo 3 >web/a.ts'", true},
		{"after that, an edit during the part", "export LINT='echo 4 >web/a.ts'", true},
		{"that edit is undone", "echo 3 >web/a.ts", true},
		{"after a whole run", "", false},
		{"no repository", "rm -rf .git; .ci/inputs.sh note; .ci/inputs.sh passed lint-web", true},
	} {
		out, _ := w.run(step.change + "\n.ci/inputs.sh note; .ci/parts.sh test make '1 build lint-web'")
		if strings.Contains(out, "it ran") != step.runs || strings.Contains(out, "unchanged") == step.runs {
			t.Fatalf("%s: want that the part runs: %t\n%s", step.name, step.runs, out)
		}
	}
}

func TestWhichPartsDependOnAFile(t *testing.T) {
	const parts = "lint-web e2e test-android check-android test-honesty test-rest lint-go lint-workflows"
	dependent := map[string]string{
		"Makefile":                                 parts,
		"node/node.go":                             "e2e test-android test-rest lint-go",
		"node/node_test.go":                        "test-rest lint-go",
		"internal/teleplay/chunk.go":               "e2e test-android test-honesty test-rest lint-go", // the fake imports it
		"internal/telegram/fake/honesty/judge.py":  "e2e test-android test-honesty test-rest",
		"node/api/openapi.json":                    "lint-web e2e test-android test-rest",
		"internal/texts/languages/es.po":           "lint-web e2e test-android check-android test-honesty test-rest",
		"internal/texts/languages/template.pot":    "lint-web e2e test-android check-android test-honesty test-rest",
		"web/src/main.tsx":                         "lint-web e2e test-rest",
		"android/core/src/A.kt":                    "test-android check-android",
		"android/core/target/test-classes/A.class": "check-android",
		"docs/USE.md":                              "test-rest",
	}
	w := newRepository(t, "")
	for file := range dependent {
		w.must("mkdir -p " + filepath.Dir(file) + "; echo package a >" + file)
	}
	w.must(`echo module example.com/a >go.mod; echo 'package fake; import _ "example.com/a/internal/teleplay"' >internal/telegram/fake/fake.go
		.ci/inputs.sh note; for part in ` + parts + `; do .ci/inputs.sh passed $part; .ci/inputs.sh unchanged $part; done`)
	for file, want := range dependent {
		got := slices.DeleteFunc(strings.Fields(parts), func(part string) bool {
			return !slices.Contains(strings.Fields(readFile(t, w.dir+"/bin/test/"+part+".passed")), file)
		})
		if strings.Join(got, " ") != want {
			t.Errorf("%s is an input of %v, want %s", file, got, want)
		}
	}
}

func TestJobsOfTheWorkflowRunAllParts(t *testing.T) {
	w := newTree(t, readFile(t, root+"/Makefile"))
	w.must(`echo 'shift 2; printf "%s\n" $* | sed "/^[0-9]/d" >>parts' >.ci/parts.sh`)
	partsOf := func(areas string) string {
		return w.must(`rm -f parts; for area in ` + areas + `; do .ci/run --old-file=toolchain GO=true AREA=$area >log; done; sort -u parts`)
	}
	areas := regexp.MustCompile(`area: \[(.*)\]`).FindStringSubmatch(readFile(t, root+"/.github/workflows/checks.yml"))
	if areas == nil {
		t.Fatal("the workflow names no areas")
	}
	all := partsOf("''")
	if got := partsOf(strings.ReplaceAll(areas[1], ",", "")); got != all {
		t.Errorf("the jobs run\n%swant\n%s", got, all)
	}
	if web := partsOf("web"); !strings.Contains(web, "e2e") || strings.Contains(web, "test-go") {
		t.Errorf("the area web has the parts\n%s", web)
	}
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
