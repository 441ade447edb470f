package telegram

import "github.com/teleplay/teleplay/internal/telegram/internal/dial"

// Proxy is a proxy for all connections to Telegram: an MTProxy or a SOCKS5 proxy. The zero value means
// none.
type Proxy struct{ proxy dial.Proxy }

// ParseProxy reads the address of a proxy as people copy it: a link like tg://proxy?server=… or
// https://t.me/socks?server=…, or socks5://USER:PASSWORD@HOST:PORT. Its errors continue a sentence that
// begins with the name of the setting. They never contain a part of the address.
func ParseProxy(s string) (Proxy, error) {
	p, err := dial.ParseProxy(s)
	return Proxy{p}, err
}

// String returns the kind and the address of the proxy, without its secret and login.
func (p Proxy) String() string { return p.proxy.String() }

// OnlyLocal reports whether the proxy's address is localhost or a loopback address, which other
// machines cannot reach.
func (p Proxy) OnlyLocal() bool { return p.proxy.OnlyLocal() }
