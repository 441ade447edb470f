package config

import (
	"bytes"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/telegram"
)

// This file has the types of settings that are addresses, URLs or networks.
// values.go explains these types.

// listenHost is an IP address or host name to listen on, without a port.
type listenHost string

func (v *listenHost) UnmarshalText(b []byte) error {
	if bytes.HasPrefix(b, []byte("[")) && bytes.HasSuffix(b, []byte("]")) { // an IPv6 address, written as in a URL
		b = b[1 : len(b)-1]
	}
	_, err := netip.ParseAddr(string(b))
	valid := err == nil || !bytes.ContainsAny(b, ":/[] ")
	return accept(v, listenHost(b), valid, "is not an address without a port, like 0.0.0.0: set the port in SERVER_PORT")
}

// listenAddress is an address with a port to listen on. Port 0 means any free port.
type listenAddress string

func (v *listenAddress) UnmarshalText(b []byte) error {
	_, p, err := net.SplitHostPort(string(b))
	_, portErr := strconv.ParseUint(p, 10, 16)
	return accept(v, listenAddress(b), err == nil && portErr == nil, "is not an address with a port, like 127.0.0.1:8001")
}

func (v listenAddress) port() string {
	_, p, _ := net.SplitHostPort(string(v))
	return p
}

type port int

func (v *port) UnmarshalText(b []byte) error {
	n, err := strconv.ParseUint(string(b), 10, 16)
	return accept(v, port(n), err == nil && n > 0, "is not a port number from 1 to 65535")
}

type Origin string

func (v *Origin) UnmarshalText(b []byte) error {
	u, err := url.Parse(strings.TrimSuffix(string(b), "/"))
	isOfWebPage := err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != ""
	if !isOfWebPage || u.Path != "" || u.RawQuery != "" || u.Fragment != "" || u.User != nil {
		return reason("is not the origin of a web page, like https://films.example.org")
	}
	*v = Origin(u.Scheme + "://" + u.Host)
	return nil
}

// IsLocal reports whether the URL leads to the machine on which it is opened.
func (v Origin) IsLocal() bool {
	u, err := url.Parse(string(v))
	return err == nil && Loopback(net.JoinHostPort(u.Hostname(), "0"))
}

type origins []string

func (v *origins) UnmarshalText(b []byte) error {
	for part := range strings.SplitSeq(string(b), ",") {
		var o Origin
		if o.UnmarshalText([]byte(strings.TrimSpace(part))) != nil {
			return reason("has an entry that is not the origin of a web page, like https://films.example.org")
		}
		*v = append(*v, string(o))
	}
	return nil
}

type networks []netip.Prefix

func (v *networks) UnmarshalText(b []byte) error {
	for part := range strings.SplitSeq(string(b), ",") {
		p, err := netip.ParsePrefix(strings.TrimSpace(part))
		if err != nil {
			return reason("has an entry that is not a network like 10.0.0.0/8")
		}
		*v = append(*v, p.Masked())
	}
	return nil
}

// addressHeader is the name of a request header that holds one IP address.
type addressHeader string

var headerPattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9-]*$`)

func (v *addressHeader) UnmarshalText(b []byte) error {
	switch {
	case !headerPattern.Match(b):
		return reason("is not the name of one header, like X-Real-IP")
	case bytes.EqualFold(b, []byte("X-Forwarded-For")):
		return reason("names a header with a list of addresses: remove this setting, because the node reads that header by default")
	}
	*v = addressHeader(b)
	return nil
}

var dcPattern = regexp.MustCompile(`^[1-9][0-9]{0,3}=.+:[0-9]{1,5}$`)

type dcAddress string

func (v *dcAddress) UnmarshalText(b []byte) error {
	p := b[bytes.LastIndexByte(b, ':')+1:]
	valid := dcPattern.Match(b) && new(port).UnmarshalText(p) == nil
	return accept(v, dcAddress(b), valid, "is not the address of an MTProto server in the form ID=HOST:PORT")
}

// proxyLink is the proxy for the connections to Telegram. It may contain secrets, which its method
// String leaves out.
type proxyLink struct{ telegram.Proxy }

func (v *proxyLink) UnmarshalText(b []byte) error {
	if string(b) == "off" {
		return nil
	}
	p, err := telegram.ParseProxy(string(b))
	if err != nil {
		return reason(err.Error())
	}
	v.Proxy = p
	return nil
}
