// Package certificatetest runs what automatic HTTPS needs, on loopback addresses: a stand-in for DuckDNS, and the test authority Pebble.
package certificatetest

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/miekg/dns"

	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The only account has this token and these two names.
const (
	Token      = "a7c4d0ad-114e-40ef-ba1d-d217904a50f2"
	WrongToken = "064a0540-864c-4f0f-8bf5-23857452b0c1"

	Name, SecondName = "films.duckdns.org", "attic.duckdns.org"
)

// routerAddress is what DuckDNS takes from a request that names no address. It is reserved for examples, and nothing connects to it.
const routerAddress = "203.0.113.1"

// DuckDNS follows duckdns.org/spec.jsp: each name has one address and one TXT record, and a refusal is "KO" with status 200.
type DuckDNS struct {
	URL  string
	Down atomic.Bool // true = requests get no answer

	nameServer string
	mu         sync.Mutex
	records    map[string]*Records
}

// Records are those of one name.
type Records struct{ Address, TXT string }

// StartDuckDNS starts the service and its DNS server.
func StartDuckDNS(t *testing.T) *DuckDNS {
	d := &DuckDNS{nameServer: fmt.Sprint("127.0.0.1:", freeport.For(t)), records: map[string]*Records{Name: {}, SecondName: {}}}
	web := httptest.NewServer(http.HandlerFunc(d.update))
	t.Cleanup(web.Close)
	d.URL = web.URL
	udp, tcp := check.Must(net.ListenPacket("udp", d.nameServer))(t), check.Must(net.Listen("tcp", d.nameServer))(t)
	for _, server := range []*dns.Server{{PacketConn: udp}, {Listener: tcp}} {
		started := make(chan struct{})
		server.Handler, server.NotifyStartedFunc = dns.HandlerFunc(d.answer), func() { close(started) }
		go server.ActivateAndServe()
		<-started
		t.Cleanup(func() { _ = server.Shutdown() })
	}
	return d
}

// Records returns what the DNS server answers for a name.
func (d *DuckDNS) Records(name string) Records {
	d.mu.Lock()
	defer d.mu.Unlock()
	if r := d.records[name]; r != nil {
		return *r
	}
	return Records{}
}

func (d *DuckDNS) update(w http.ResponseWriter, r *http.Request) {
	if d.Down.Load() {
		panic(http.ErrAbortHandler)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	query := r.URL.Query()
	records, clears := d.records[query.Get("domains")+".duckdns.org"], query.Get("clear") == "true"
	switch {
	case r.URL.Path != "/update" || records == nil || query.Get("token") != Token:
		fmt.Fprint(w, "KO")
		return
	case query.Has("txt") && clears:
		records.TXT = ""
	case query.Has("txt"):
		records.TXT = query.Get("txt")
	case clears:
		records.Address = ""
	case net.ParseIP(query.Get("ip")).To4() == nil:
		records.Address = routerAddress
	default:
		records.Address = query.Get("ip")
	}
	fmt.Fprint(w, "OK")
}

func (d *DuckDNS) answer(w dns.ResponseWriter, query *dns.Msg) {
	reply := new(dns.Msg).SetReply(query)
	for _, q := range query.Question {
		records := d.Records(strings.TrimPrefix(strings.TrimSuffix(strings.ToLower(q.Name), "."), "_acme-challenge."))
		header := dns.RR_Header{Name: q.Name, Rrtype: q.Qtype, Class: dns.ClassINET, Ttl: 60}
		if q.Qtype == dns.TypeTXT {
			reply.Answer = append(reply.Answer, &dns.TXT{Hdr: header, Txt: []string{records.TXT}})
		} else if q.Qtype == dns.TypeA && records.Address != "" {
			reply.Answer = append(reply.Answer, &dns.A{Hdr: header, A: net.ParseIP(records.Address)})
		}
	}
	_ = w.WriteMsg(reply)
}
