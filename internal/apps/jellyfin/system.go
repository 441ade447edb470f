package jellyfin

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"net/netip"

	"github.com/teleplay/teleplay/internal/teleplay"

	"github.com/teleplay/teleplay/node/api"
)

// productName must be Jellyfin's, because apps refuse other servers. They show serverName.
const productName = "Jellyfin Server"

// welcome answers somebody who opens the address in a browser.
func welcome(_ context.Context, q *request) (any, error) {
	q.SetContentType("text/plain; charset=utf-8")
	q.SetBodyString(
		"Type this address into a Jellyfin app. Apps that load their screens from the server do not work: use TelePlay's web app, at this address without /jellyfin.\n")
	return sent{}, nil
}

// branding has the text that apps show on their login screens. Most of them do not show why a login was refused.
func branding(_ context.Context, q *request) (any, error) {
	out := object{"SplashscreenEnabled": false}
	if refusal, ok := errors.AsType[*teleplay.Error](q.CheckNewLogin()); ok {
		out["LoginDisclaimer"] = refusal.Detail
	}
	return out, nil
}

func (s *server) identity() object {
	return object{"Id": s.id, "ServerName": serverName, "ProductName": productName, "Version": version, "StartupWizardCompleted": true}
}

func (s *server) publicInfo(context.Context, *request) (any, error) { return s.identity(), nil }

func (s *server) info(_ context.Context, q *request) (any, error) {
	info := s.identity()
	info["LocalAddress"], info["WebSocketPortNumber"] = q.Origin()+prefix, 0
	info["HasPendingRestart"], info["IsShuttingDown"], info["SupportsLibraryMonitor"] = false, false, false
	info["CastReceiverApplications"] = []any{} // the settings of Samsung's app hang without this list
	return info, nil
}

// endpoint tells an app whether it is at home. Elsewhere it asks for a lower bitrate.
func endpoint(_ context.Context, q *request) (any, error) {
	return object{"IsLocal": q.ClientAddress().IsLoopback(), "IsInNetwork": isLocal(q.ClientAddress())}, nil
}

func isLocal(a netip.Addr) bool {
	a = a.Unmap()
	return a.IsPrivate() || a.IsLoopback() || a.IsLinkLocalUnicast()
}

// bitrateTest sends bytes that no proxy can compress. Apps measure how fast they arrive.
func bitrateTest(_ context.Context, q *request) (any, error) {
	const usual, largest = 100 << 10, 100_000_000
	size := q.count("size", usual)
	if size > largest {
		return nil, badRequest("The parameter size may be at most %d.", largest)
	}
	q.SetContentType("application/octet-stream")
	q.SetBodyStream(io.LimitReader(rand.Reader, int64(size)), size)
	return sent{}, nil
}

// serveSocket keeps a WebSocket open, because some apps hang without one. It has no messages about the library.
func serveSocket(_ context.Context, c api.Call) error {
	const timeout = 60 // seconds; apps send KeepAlive twice in this time
	message := func(m object) []byte {
		m["MessageId"] = randomID()
		b, _ := json.Marshal(m) // texts and numbers cannot fail
		return b
	}
	return c.ServeSocket(message(object{"MessageType": "ForceKeepAlive", "Data": timeout}), func(received []byte) []byte {
		var in struct{ MessageType string }
		if json.Unmarshal(received, &in) != nil || in.MessageType != "KeepAlive" {
			return nil
		}
		return message(object{"MessageType": "KeepAlive"})
	})
}

func randomID() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // it never fails
	return hex.EncodeToString(b[:])
}
