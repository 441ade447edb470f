package proctest

import (
	"context"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Telegram is a fake Telegram in its own process.
type Telegram struct {
	*Process
	demo.FakeReady
	Control demo.ControlAPI
}

func StartTelegram(t *testing.T, args ...string) *Telegram {
	t.Helper()
	key := filepath.Join(t.TempDir(), "telegram.pem")
	command := []string{"fake-telegram", "--json", "--listen=127.0.0.1:0", "--control=127.0.0.1:0", "--public-key-out=" + key}
	p := StartProcess(t, nil, append(command, args...)...)
	f := &Telegram{Process: p}
	p.ReadLine(&f.FakeReady)
	f.Control = demo.ControlAPI{Base: f.ControlURL}
	return f
}

// NodeSettings returns the environment variables for a node that uses this fake Telegram.
func (f *Telegram) NodeSettings(dir string, port int) []string {
	var helpers []string
	for _, b := range f.Bots[1:] {
		helpers = append(helpers, b.Token)
	}
	return slices.Clip(append(f.machineSettings(dir, port),
		fmt.Sprintf("TELEGRAM_API_ID=%d", f.APIID), "TELEGRAM_API_HASH="+f.APIHash,
		fmt.Sprintf("TELEGRAM_STORAGE_CHANNEL_ID=%d", f.ChannelID),
		"TELEGRAM_BOT_TOKEN="+f.Bots[0].Token, "TELEGRAM_HELPER_BOT_TOKENS="+strings.Join(helpers, ","),
		"JWT_SECRET="+Secret, fmt.Sprintf("WEB_BASE_URL=http://127.0.0.1:%d", port)))
}

// machineSettings returns those of NodeSettings that a follower does not get from its leader.
func (f *Telegram) machineSettings(dir string, port int) []string {
	return []string{
		"TELEGRAM_DC_ADDR=" + f.DCAddrs[0], "TELEGRAM_PUBLIC_KEY_FILE=" + f.PublicKeyFile, "FFMPEG_PATH=off", "DATA_DIR=" + dir,
		"SERVER_HOST=127.0.0.1", fmt.Sprint("SERVER_PORT=", port), "PRIVATE_BIND=127.0.0.1:0", "CACHE_MEMORY=64MiB", "CACHE_DISK_SIZE=0",
	}
}

// StoreKeys gives a node's data directory the auth keys of all bots, so that the node need not log them in.
func (f *Telegram) StoreKeys(t *testing.T, dir string) {
	t.Helper()
	check.OK(t, demo.StoreAuthKeys(t.Context(), f.Control, f.FakeReady, dir, Secret))
}

func (f *Telegram) GetJSON(t *testing.T, path string, out any) {
	t.Helper()
	check.OK(t, f.Control.Do(t.Context(), http.MethodGet, path, nil, out))
}

// CountCalls returns the number of successful calls of a method by the main bot.
func (f *Telegram) CountCalls(t *testing.T, method string) int {
	t.Helper()
	var stats struct {
		Accounts map[int64]struct{ Methods map[string]struct{ OK int } }
	}
	f.GetJSON(t, "/stats", &stats)
	return stats.Accounts[f.Bots[0].ID].Methods[method].OK
}

// AsChannelOwner calls the fake Telegram's control API, and then lets all file references expire.
func (f *Fixture) AsChannelOwner(method, path string, body any) {
	f.T.Helper()
	check.OK(f.T, f.Telegram.Control.Do(f.T.Context(), method, path, body, nil))
	check.OK(f.T, f.Telegram.Control.Do(f.T.Context(), http.MethodPost, "/references/expire", struct{}{}, nil))
}

// SetTelegram starts or stops both data centres of the fake Telegram.
func (f *Fixture) SetTelegram(up bool) {
	f.T.Helper()
	state := map[string]any{"up": up}
	if !up {
		state["how"] = "refuse"
	}
	for _, dc := range []string{"/dcs/2", "/dcs/4"} {
		check.OK(f.T, f.Control.Do(f.T.Context(), http.MethodPut, dc, state, nil))
	}
}

// Downloaded returns the bytes of all downloads of the films.
func (f *Fixture) Downloaded(films ...SyntheticFilm) (n int64) {
	f.T.Helper()
	for _, r := range f.Downloads(films...) {
		n += r.Limit
	}
	return n
}

// Downloads returns the ranges of the films that the nodes have downloaded from Telegram so far. It leaves out
// the first chunk, which the leader's jobs for new files read at times of their own.
func (f *Fixture) Downloads(films ...SyntheticFilm) []FetchedRange {
	f.T.Helper()
	var channel struct {
		Messages []struct {
			Media struct {
				Document string `json:"document_id"`
				Source   struct{ Seed uint32 }
			}
		}
	}
	f.Telegram.GetJSON(f.T, fmt.Sprintf("/channels/%d/messages", -f.Telegram.ChannelID-1_000_000_000_000), &channel)
	documents := map[string]bool{}
	for _, m := range channel.Messages {
		documents[m.Media.Document] = slices.ContainsFunc(films, func(f SyntheticFilm) bool { return f.Seed == m.Media.Source.Seed })
	}
	return slices.DeleteFunc(f.Fetched(f.T.Context()), func(r FetchedRange) bool { return !documents[r.Document] || r.Offset < 1<<20 })
}

type FetchedRange struct {
	Document string `json:"document_id"`
	Offset   int64  `json:"offset"`
	Limit    int64  `json:"limit"`
}

// Fetched returns the ranges of files that the bots have downloaded from the fake Telegram.
func (f *Fixture) Fetched(ctx context.Context) (list []FetchedRange) {
	f.T.Helper()
	after := int64(0)
	for {
		var out struct {
			Calls []struct {
				Seq    int64        `json:"seq"`
				Result string       `json:"result"`
				Args   FetchedRange `json:"args"`
			} `json:"calls"`
		}
		check.OK(f.T, f.Telegram.Control.Do(ctx, http.MethodGet, fmt.Sprintf("/calls?method=upload.getFile&after=%d", after), nil, &out))
		if len(out.Calls) == 0 {
			return list
		}
		for _, c := range out.Calls {
			after = c.Seq
			if c.Result == "ok" {
				list = append(list, c.Args)
			}
		}
	}
}
