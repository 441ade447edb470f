package main

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"os/exec"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

func testTypeScriptSDK(f *fixture) {
	ctx, cancel := context.WithTimeout(f.t.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, "node", "--input-type=module", "-e", readRepoFile(f.t, "cmd/teleplay/testdata/jellyfin/browse.mjs"), f.url+"/jellyfin")
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr, cmd.Env = jellyfinSDKs, &stderr, append(os.Environ(), "no_proxy=*")
	stdout, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		f.t.Fatalf("%v (\"make deps\" installs the SDK)", err)
	}
	end := func() { cancel(); _ = cmd.Wait() }
	defer end()
	printed := json.NewDecoder(stdout)
	read := func(out any) {
		if err := printed.Decode(out); err != nil {
			end()
			f.t.Fatalf("the SDK has failed: %v\n%.4000s", err, &stderr)
		}
	}
	var code string
	read(&code)
	f.confirmCode(code, "TypeScript SDK")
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
		f.t.Errorf("the SDK has found (-want +got):\n%s", diff)
	}
}
