package jellyfin

import (
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
)

func TestAuthorizationHeaders(t *testing.T) {
	for header, want := range map[string]authorization{
		`MediaBrowser Client="Android+TV", Version="0.19", DeviceId="a%3D", Device="Ada%27s%20TV", Token="t"`: {"t", "Android TV", "0.19", "Ada's TV", "a="},
		`MediaBrowser DeviceId=tvOS_1, Device=Apple TV, Client=Swiftfin tvOS, Token=t`:                        {"t", "Swiftfin tvOS", "", "Apple TV", "tvOS_1"},
		`mediabrowser token = "t" ,UserId="", device="Den, Token=x 100%"`:                                     {"t", "", "", "Den, Token=x 100%", ""},
		`MediaBrowser , nonsense, Token="t`:                                                                   {token: "t"},
		`Bearer Token="t"`:                                                                                    {},
	} {
		if got := parseAuthorization(header); got != want {
			t.Errorf("%s gives %+v, want %+v", header, got, want)
		}
	}
}

// checkAuthorization writes a token and a device name as an app does, and reads them again.
func checkAuthorization(t *testing.T, token, device, quote string, deviceFirst bool) {
	fields := []string{"Token=" + quote + url.QueryEscape(token) + quote, "Device=" + quote + url.QueryEscape(device) + quote}
	if deviceFirst {
		fields[0], fields[1] = fields[1], fields[0]
	}
	header := "MediaBrowser " + strings.Join(fields, ", ")
	if got, want := parseAuthorization(header), (authorization{token: strings.TrimSpace(token), device: strings.TrimSpace(device)}); got != want {
		t.Errorf("%s gives %+v, want %+v", header, got, want)
	}
}

func TestAuthorizationKeepsAnyText(t *testing.T) {
	random, letters := rand.New(rand.NewPCG(1, 2)), []rune(`ab, ="%+é`)
	text := func() (s string) {
		for range random.IntN(12) {
			s += string(letters[random.IntN(len(letters))])
		}
		return s
	}
	for i := range 2000 {
		checkAuthorization(t, text(), text(), `"`[:i%2], i%4 < 2)
	}
}

func FuzzAuthorization(f *testing.F) {
	f.Add(`Token="t", Device=a`, "TV")
	f.Fuzz(func(t *testing.T, token, device string) {
		parseAuthorization("MediaBrowser " + token)
		checkAuthorization(t, token, device, `"`, true)
	})
}
