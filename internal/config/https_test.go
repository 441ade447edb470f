package config

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

const testDuckToken = "a7c4d0ad-114e-40ef-ba1d-d217904a50f2"

func readHTTPS(t *testing.T, env ...string) (Settings, string) {
	base := []string{"CLUSTER_SECRET=" + strings.Repeat("A", 43), "HTTPS_NAME=films", "DUCKDNS_TOKEN=" + testDuckToken}
	for _, setting := range env {
		base = slices.DeleteFunc(base, func(s string) bool { return strings.HasPrefix(s, strings.SplitAfter(setting, "=")[0]) })
	}
	s, _, problems := Read(append(base, env...), t.TempDir())
	return s, strings.Join(problems, "; ")
}

func TestHTTPSSettings(t *testing.T) {
	s, problems := readHTTPS(t, "HTTPS_ADDRESS=192.168.1.20")
	check.Equal(t, []any{problems, s.HTTPSOrigin(), s.HTTPSBind(), s.Scheme()}, []any{"", "https://films.duckdns.org:8443", "0.0.0.0:8443", "http"})
	check.Equal(t, []any{len(s.ForFollowers), fmt.Sprint(s.DuckToken), s.DuckToken.Reveal()}, []any{0, "***", testDuckToken})
	s, _ = readHTTPS(t, "HTTPS_PORT=443")
	check.Equal(t, s.HTTPSOrigin(), "https://films.duckdns.org")

	for setting, want := range map[string]string{
		"HTTPS_NAME=films.example.org":                   "is not a name at DuckDNS",
		"HTTPS_NAME=a.films.duckdns.org":                 "is not a name at DuckDNS",
		"HTTPS_NAME=films.duckdns.org:8443":              "without a port",
		"HTTPS_NAME=" + strings.ToUpper(testDuckToken):   "looks like a token",
		"DUCKDNS_TOKEN=":                                 "DUCKDNS_TOKEN is missing",
		"DUCKDNS_TOKEN=token " + testDuckToken:           "is not a token",
		"TLS_CERT_FILE=cert.pem":                         "both turn on HTTPS",
		"HTTPS_PORT=8000":                                "choose another port",
		"HTTPS_PORT=8001":                                "choose another port",
		"HTTPS_ADDRESS=fd00::1":                          "is not an IPv4 address",
		"HTTPS_ADDRESS=0.0.0.0":                          "is not an IPv4 address",
		"ACME_URL=http://acme.example.org/dir":           "is not the URL of an ACME directory",
		"DUCKDNS_URL=https://dns.test/?" + testDuckToken: "is not the origin",
	} {
		if _, problems := readHTTPS(t, setting); !strings.Contains(problems, want) || strings.Contains(problems, testDuckToken) {
			t.Errorf("%s has the problems %q, want %q and no token", setting, problems, want)
		}
	}
}

func TestPastedNamesAreAccepted(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(list ...string) string { return list[random.IntN(len(list))] }
	for range 1000 {
		label := pick("a", "7", "Z")
		for range random.IntN(20) {
			label += pick("", "-") + pick("b", "0", "X")
		}
		text := pick("", " ") + pick("", "https://", "HTTP://") + label + pick("", ".duckdns.org", ".DuckDNS.org", ".duckdns.org.") + pick("", "/", "/ ")
		var name duckName
		check.OK(t, name.UnmarshalText([]byte(text)))
		check.Equal(t, string(name), strings.ToLower(label)+".duckdns.org")
	}
}

// FuzzDuckName checks that an accepted name is one host at DuckDNS, and is read again as itself.
func FuzzDuckName(f *testing.F) {
	for _, seed := range []string{"films", "HTTPS://Films.duckdns.org/", "a,b", "../x", ".duckdns.org", "a&clear=true", testDuckToken} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var name, again duckName
		if name.UnmarshalText([]byte(text)) != nil {
			return
		}
		check.OK(t, again.UnmarshalText([]byte(name)))
		check.Equal(t, []any{again, url.QueryEscape(string(name)), strings.Count(string(name), ".")}, []any{name, string(name), 2})
	})
}
