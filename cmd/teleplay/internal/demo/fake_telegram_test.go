package demo

import (
	"slices"
	"testing"

	"github.com/alecthomas/kong"
)

// TestNetworkFlagArgs checks that the demo passes its flags for the simulated network unchanged to
// the process of the fake Telegram.
func TestNetworkFlagArgs(t *testing.T) {
	for _, args := range [][]string{
		{"--profile=none"},
		{"--profile=bench", "--rtt=80ms", "--jitter=1ms", "--rate=0", "--account-rate=9000000", "--slow-start=false"},
	} {
		var f networkFlags
		parser, err := kong.New(&f)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := parser.Parse(args); err != nil {
			t.Fatal(err)
		}
		if got := f.args(); !slices.Equal(got, args) {
			t.Errorf("the demo passes the flags %q, want %q", got, args)
		}
	}
}
