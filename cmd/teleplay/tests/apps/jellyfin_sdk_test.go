package apps_test

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"os/exec"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func testTypeScriptSDK(f *proctest.Fixture) {
	ctx, cancel := context.WithTimeout(f.T.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, "node", "--input-type=module", "-e",
		proctest.ReadRepoFile(f.T, "cmd/teleplay/tests/apps/testdata/jellyfin/browse.mjs"), f.URL+"/jellyfin")
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr, cmd.Env = jellyfinSDKs, &stderr, append(os.Environ(), "no_proxy=*")
	stdout, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		f.T.Fatalf("%v (\"make deps\" installs the SDK)", err)
	}
	end := func() { cancel(); _ = cmd.Wait() }
	defer end()
	printed := json.NewDecoder(stdout)
	read := func(out any) {
		if err := printed.Decode(out); err != nil {
			end()
			f.T.Fatalf("the SDK has failed: %v\n%.4000s", err, &stderr)
		}
	}
	var code string
	read(&code)
	confirmCode(f, code, "TypeScript SDK")
	var got map[string]string
	read(&got)
	want := map[string]string{
		"issues":      "",
		"films":       "Harbour, Storm",
		"film":        "2019, A ship comes home., Drama, 600",
		"episodes":    "S1E1 S1E2, S2E1",
		"artists":     "The Oscillators",
		"songs":       "Up the Stairs, Home Again",
		"search":      "Storm",
		"poster":      "200 image/jpeg",
		"afterLogout": "false",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.T.Errorf("the SDK has found (-want +got):\n%s", diff)
	}
}
