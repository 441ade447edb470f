package dial

import (
	"strings"
	"testing"
)

// TestParseProxy reads addresses in the forms in which people copy them.
func TestParseProxy(t *testing.T) {
	const (
		hexSecret = "fbefbe00112233445566778899aabbff"
		secret    = "\xfb\xef\xbe\x00\x11\x22\x33\x44\x55\x66\x77\x88\x99\xaa\xbb\xff"
		website   = "\xee" + secret + "example.org"
	)
	mtproxy := Proxy{host: "proxy.example", port: 443, secret: secret}
	tls, padded := mtproxy, mtproxy
	tls.secret, padded.secret = website, "\xdd"+secret
	socks := Proxy{host: "10.0.0.1", port: 1080}
	login := Proxy{host: "10.0.0.1", port: 1080, user: "me", password: "p@ss"}
	for s, want := range map[string]Proxy{
		"tg://proxy?server=proxy.example&port=443&secret=" + hexSecret:                                           mtproxy,
		"tg:proxy?server=proxy.example&port=443&secret=" + strings.ToUpper(hexSecret):                            mtproxy,
		"https://t.me/proxy?server=proxy.example&port=443&secret=dd" + hexSecret:                                 padded,
		" t.me/proxy?server=proxy.example&amp;port=443&amp;secret=ee" + hexSecret + "6578616d706c652e6f7267\n":   tls,
		"http://telegram.me/proxy?port=443&secret=7vvvvgARIjNEVWZ3iJmqu/9leGFtcGxlLm9yZw==&server=proxy.example": tls,
		"\"https://t.me/proxy?server=proxy.example&port=443&secret=7vvvvgARIjNEVWZ3iJmqu_9leGFtcGxlLm9yZw\"":     tls,
		"“t.me/proxy?server=proxy.example&port=443&secret=%2B%2B%2B%2BABEiM0RVZneImaq7%2Fw%3D%3D”":               mtproxy,
		"t.me/proxy?server=proxy.example&port=443&secret=++++ABEiM0RVZneImaq7/w":                                 mtproxy,
		"socks5://10.0.0.1:1080":                                           socks,
		"'socks5h://me:p%40ss@10.0.0.1:1080/'":                             login,
		"tg://socks?server=10.0.0.1&port=1080":                             socks,
		"tg://socks?server=10.0.0.1&port=1080&user=me&pass=p%40ss":         login,
		"https://t.me/socks?server=10.0.0.1&port=1080&user=me&pass=p%40ss": login,
	} {
		if got, err := ParseProxy(s); err != nil || got != want {
			t.Errorf("ParseProxy(%q) returned %#v and error %v, want %#v", s, got, err, want)
		}
	}
	for s, want := range map[string]string{
		"http://10.0.0.1:8080":                                              "neither",
		"10.0.0.1:1080":                                                     "neither",
		"https://t.me/proxies":                                              "neither",
		"socks5://10.0.0.1":                                                 "server and port",
		"socks5://me:hidden#word@10.0.0.1:1080":                             "%40",
		"tg://proxy?server=proxy.example&secret=" + hexSecret:               "server and port",
		"tg://proxy?port=443&secret=" + hexSecret:                           "server and port",
		"tg://proxy?server=proxy.example&port=0&secret=" + hexSecret:        "server and port",
		"tg://proxy?server=proxy.example&port=443":                          "secret",
		"tg://proxy?server=proxy.example&port=443&secret=" + hexSecret[:30]: "secret",
		"tg://proxy?server=proxy.example&port=443&secret=ee" + hexSecret:    "secret",
		"tg://proxy?server=proxy.example&port=443&secret=hidden!word":       "secret",
		"tg://proxy?server=proxy.example&port=443&secret=%hidden":           "copy the whole link",
	} {
		_, err := ParseProxy(s)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hidden") || strings.Contains(err.Error(), hexSecret[:30]) {
			t.Errorf("ParseProxy(%q) returned error %v, want one that contains %q but no secret", s, err, want)
		}
	}
}
