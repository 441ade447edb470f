package teleplay_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

// The label of a piece of a split file is its whole name, so that the pieces can be told apart.
func TestLabelOfPiece(t *testing.T) {
	for _, name := range strings.Split(
		"Dune (2021) 2160p.mkv.001, Film.7z.002, Film.001, Film.z01, Film.r00, Film.mkv.part1, Film.part2.rar, Film.mp4.aa, Film.mp4.ab, Film.mkv.01", ", ") {
		for _, kind := range []teleplay.FileKind{teleplay.Video, teleplay.Document} {
			if got := (teleplay.File{Name: name, Kind: kind}).Label(); got != name {
				t.Errorf("the label of the %s %s is %q, want the whole name", kind, name, got)
			}
		}
	}
	for _, name := range strings.Split("Shoah.Part1.mkv, Film.rar, Film.mkv, Kite.E02, Film.2023, Match.ts, Film.tar.gz, Show.S01E01, film.en.srt", ", ") {
		if title.IsSplitFile(name) {
			t.Errorf("IsSplitFile(%q) returned true, though this is the name of a whole file", name)
		}
	}
}

func TestDeviceName(t *testing.T) {
	for agent, want := range map[string]string{
		"Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0":                                                        "Firefox on Linux",
		"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36":                         "Chrome on Linux",
		"Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36 Edg/140.0.0.0": "Edge on Windows",
		"Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Mobile Safari/537.36":                  "Chrome on Android",
		"Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 " +
			"Mobile/15E148 Safari/604.1": "Safari on iPhone",
		"Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.0 Safari/605.1.15":       "Safari on Mac",
		"Mozilla/5.0 (Web0S; Linux/SmartTV) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/108.0.5359.211 Safari/537.36 WebAppManager": "Chrome on LG TV",
		// older versions of TelePlay stored only the beginning of a long User-Agent
		"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like ": "Browser on Linux",
		"Mozilla/5.0 (": "Browser on an unknown system",
		"okhttp/4.12.0": "okhttp/4.12.0",
		"":              "",
	} {
		if got := teleplay.DeviceName(agent); got != want {
			t.Errorf("DeviceName(%q) returned %q, want %q", agent, got, want)
		}
	}
}

// TestFormatSize has the same values as the test of formatSize in web/src/lib/format.test.ts.
func TestFormatSize(t *testing.T) {
	for n, want := range map[int64]string{
		0: "0 bytes", 1: "1 byte", 1023: "1023 bytes", 1024: "1.0 KB", 10_239: "10 KB",
		41_300_000: "39 MB", 734_003_200: "700 MB", 1<<30 - 1: "1.0 GB", 1<<32 - 1: "4.0 GB",
	} {
		if got := teleplay.FormatSize(n); got != want {
			t.Errorf("FormatSize(%d) returned %q, want %q", n, got, want)
		}
	}
}
