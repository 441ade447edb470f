package operation_test

import (
	"maps"
	"net"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

func TestFakeTelegramPorts(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	p := proctest.StartProcess(t, nil, "fake-telegram", "--listen=127.0.0.1:0", "--control="+ln.Addr().String())
	if status := p.WaitExit(); status != 1 || !strings.Contains(p.Log(), ln.Addr().String()) || strings.Count(strings.TrimSpace(p.Log()), "\n") > 0 {
		t.Errorf("the fake Telegram was started on a port in use: exit code %d\n%s", status, p.Log())
	}
	for _, args := range [][]string{
		{"fake-telegram", "--listen=0.0.0.0:0"},
		{"fake-telegram", "--control=0.0.0.0:0"},
		{"fake-telegram", "--dcs=two"},
		{"fake-telegram", "--bots=-1"},
		{"fake-telegram", "--listen=127.0.0.1:0", "--profile=fast"},
		{"fake-telegram", "--listen=127.0.0.1:0", "--rate=7"},
		{"fake-telegram", "--flood=2"},
		{"fake-telegram", "--reference-ttl=-1s"},
		{"demo", "--bots=0"},
		{"demo", "--rtt=-1s"},
		{"no-such-command"},
		{"serve", "--no-such-flag"},
	} {
		if status, _, stderr := proctest.RunCommand(t, nil, args...); status != 2 || strings.TrimSpace(stderr) == "" {
			t.Errorf("the invalid command line %v has the exit code %d and the message %q, want 2 and a message", args, status, stderr)
		}
	}
}

func TestFakeTelegramFlags(t *testing.T) {
	t.Parallel()
	f := proctest.StartTelegram(t, "--flood=0.25", "--reference-ttl=90s", "--realistic-addresses")
	var limits struct {
		GetFile struct{ Probability float64 } `json:"get_file"`
	}
	var settings struct {
		TTL string `json:"reference_ttl"`
	}
	f.GetJSON(t, "/limits", &limits)
	f.GetJSON(t, "/settings", &settings)
	var info struct {
		DCs []struct{ Addr string }
	}
	f.GetJSON(t, "/info", &info)
	if last := info.DCs[len(info.DCs)-1].Addr; !strings.HasPrefix(last, "[::1]:") {
		t.Errorf("the last data centre address of the fake Telegram is %s, want the IPv6 address ::1", last)
	}
	if limits.GetFile.Probability != 0.25 || settings.TTL != "1m30s" {
		t.Errorf("the fake Telegram has the limits %+v and the settings %+v, want those of the flags", limits, settings)
	}
}

func TestVersionAndHelp(t *testing.T) {
	if status, out, _ := proctest.RunCommand(t, nil, "version"); status != 0 || !strings.HasPrefix(out, "teleplay ") {
		t.Errorf("teleplay version has the exit code %d and the output %q", status, out)
	}
	if status, out, _ := proctest.RunCommand(t, nil, "--help"); status != 0 || !strings.Contains(out, "fake-telegram") {
		t.Errorf("teleplay --help has the exit code %d and the output %q", status, out)
	}
}

func TestAllProblemsAtOnce(t *testing.T) {
	status, _, stderr := proctest.RunCommand(t, []string{"AUTH_USERS=bad-entry", "JWT_SECRET=tiny"}, "serve")
	if status != 2 {
		t.Errorf("teleplay serve with wrong settings ended with exit code %d, want 2", status)
	}
	for _, name := range []string{"TELEGRAM_API_ID", "TELEGRAM_API_HASH", "TELEGRAM_STORAGE_CHANNEL_ID", "TELEGRAM_BOT_TOKEN", "JWT_SECRET", "AUTH_USERS"} {
		if !strings.Contains(stderr, name) {
			t.Errorf("teleplay serve reports no problem with %s:\n%s", name, stderr)
		}
	}
	if strings.Contains(stderr, "bad-entry") || strings.Contains(stderr, "tiny") {
		t.Errorf("teleplay serve prints the value of a setting:\n%s", stderr)
	}
}

// validSettings returns settings without a problem.
func validSettings() map[string]string {
	return map[string]string{
		"TELEGRAM_API_ID": "1", "TELEGRAM_API_HASH": "hash", "TELEGRAM_STORAGE_CHANNEL_ID": "-1001700000001",
		"TELEGRAM_BOT_TOKEN": "7000001:AAAAAAAAAAAAAAAA", "JWT_SECRET": strings.Repeat("k", 32), "AUTH_USERS": "1",
	}
}

func envList(m map[string]string) (list []string) {
	for k, v := range m {
		list = append(list, k+"="+v)
	}
	return list
}

func TestFakeTelegramNetwork(t *testing.T) {
	t.Parallel()
	f := proctest.StartTelegram(t, "--profile=bench", "--rtt=80ms", "--account-rate=9000000", "--no-slow-start")
	var got struct{ Default map[string]any }
	f.GetJSON(t, "/network", &got)
	want := map[string]any{"rtt": "80ms", "jitter": "0s", "rate": 5e6, "account_rate": 9e6, "uplink": 0.0, "downlink": 0.0,
		"queue": "0s", "foreign_up": "0s", "foreign_down": "0s", "slow_start": false, "think": "0s"}
	if !maps.Equal(got.Default, want) {
		t.Errorf("the fake Telegram simulates the network %v, want %v", got.Default, want)
	}
}

func TestLongOutputNeedsNoReader(t *testing.T) {
	p := proctest.StartProcess(t, nil, "--help")
	if status := p.WaitExit(); status != 0 || len(p.Lines) < 70 {
		t.Errorf("teleplay --help has the exit code %d and %d lines, want 0 and at least 70", status, len(p.Lines))
	}
}
