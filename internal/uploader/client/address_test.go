package client_test

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/uploader/client"
)

func TestParseAddress(t *testing.T) {
	for typed, want := range map[string]string{
		"nas:8080": "http://nas:8080", "NAS": "http://nas:8000", "nas.local/": "http://nas.local:8000", `\\nas\`: "http://nas:8000",
		"127.0.0.1": "http://127.0.0.1:8000", "::1": "http://[::1]:8000", "[::1]:81": "http://[::1]:81", "http://[::1]": "http://[::1]",
		"films.example.org": "https://films.example.org", "nas:443": "https://nas", "nas:80": "http://nas",
		" HTTPS://Films.Example.org:443/folder/7?a#b ": "https://films.example.org", `http:\\nas:8080\`: "http://nas:8080",
		"": "", "http://": "", "http:/nas": "", "ftp://nas": "", "nas:port": "", "nas:0": "", "nas:70000": "", "my nas": "", "me:pw@nas": "",
	} {
		if got, err := client.ParseAddress(typed); got != want || (err != nil) != (want == "") {
			t.Errorf("%q gives %q and %v, want %q", typed, got, err, want)
		}
	}
}

// A saved address is parsed again, and must still name the server of its login.
func checkStable(t *testing.T, typed string) {
	if first, err := client.ParseAddress(typed); err == nil {
		if second, err := client.ParseAddress(first); second != first {
			t.Errorf("%q gives %q, and that gives %q and %v", typed, first, second, err)
		}
	}
}

func TestParsedAddressesStayTheSame(t *testing.T) {
	words := []string{"http", "https", "://", ":", "/", `\`, "nas", "A.b", "[", "]", "::1", "80", "443", "0", "@", "%", "é", " ", "."}
	random := rand.New(rand.NewPCG(1, 1))
	for range 20_000 {
		var typed strings.Builder
		for range random.IntN(7) {
			typed.WriteString(words[random.IntN(len(words))])
		}
		checkStable(t, typed.String())
	}
}

func FuzzParseAddress(f *testing.F) {
	f.Add("https://[::1]:443/a")
	f.Add("nas%ff")
	f.Fuzz(checkStable)
}
