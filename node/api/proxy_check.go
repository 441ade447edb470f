package api

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/access"
)

// The command "teleplay doctor" checks the settings of a proxy in front of the node. It sends GET
// /health with the header ProxyCheckHeader, which proves that the sender knows JWT_SECRET. The node
// then describes in the response header ProxyReportHeader, as JSON, how the request arrived. Nobody
// else may learn this, because it says something about the network.
const (
	ProxyCheckHeader  = "X-TelePlay-Probe"
	ProxyReportHeader = "X-TelePlay-Seen"
)

// ProxyReport describes how a request has reached the node: directly or through a proxy.
type ProxyReport struct {
	Peer      string `json:"peer"`      // IP address and port of the client or proxy that opened the connection to the node
	Trusted   bool   `json:"trusted"`   // true = the connection comes from one of Options.TrustedProxies
	Forwarded bool   `json:"forwarded"` // true = the request has an X-Forwarded-For header, or the one in Options.ClientIPHeader
	HTTPS     bool   `json:"https"`     // true = the client has used HTTPS, as far as the node can tell
	Origin    string `json:"origin"`    // the origin of the URLs that the node would send to this client
	Client    string `json:"client"`    // the IP address that the node takes for the client's
}

// proxyCheckLife is how much the clocks of "teleplay doctor" and the node may differ. For the same
// time, somebody who has intercepted the header ProxyCheckHeader can use it again.
const proxyCheckLife = 5 * time.Minute

// ProxyCheck returns the value of the header ProxyCheckHeader that "teleplay doctor" sends with GET
// /health. The response then describes how the request has reached the node.
func ProxyCheck(jwtSecret []byte, now time.Time) string {
	at := strconv.FormatInt(now.Unix(), 10)
	sum := hmac.New(sha256.New, access.DeriveKey(jwtSecret, "probe/1", 32))
	sum.Write([]byte(at))
	return at + "." + base64.RawURLEncoding.EncodeToString(sum.Sum(nil))
}

func (rt nodeRoutes) answerProxyCheck(q *request) {
	probe, once := q.singleHeader(ProxyCheckHeader)
	at, _, _ := strings.Cut(probe, ".")
	seconds, err := strconv.ParseInt(at, 10, 64)
	if !once || err != nil || rt.now().Sub(time.Unix(seconds, 0)).Abs() > proxyCheckLife ||
		!hmac.Equal([]byte(probe), []byte(ProxyCheck(rt.shared().JWTSecret, time.Unix(seconds, 0)))) {
		return
	}
	report, err := json.Marshal(ProxyReport{
		Peer:      q.RemoteAddr().String(),
		Trusted:   rt.proxies.Trusts(q.RequestCtx),
		HTTPS:     q.https && rt.proxies.Visitor(q.RequestCtx).UsesHTTPS(),
		Forwarded: len(q.Request.Header.Peek(cmp.Or(rt.proxies.ClientHeader, "X-Forwarded-For"))) > 0,
		Origin:    rt.clientOrigin(q),
		Client:    rt.clientAddress(q).String(),
	})
	if err == nil {
		q.Response.Header.SetBytesV(ProxyReportHeader, report)
	}
}
