package join

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/cluster/invitation"
	"github.com/teleplay/teleplay/internal/cluster/network"
	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// restartTime is how long a leader is tried that does not answer. It may be restarting for this invitation.
	restartTime, retryPause = 15 * time.Second, 250 * time.Millisecond
	connectTimeout          = 5 * time.Second
	maxAnswer               = 1 << 20
)

var errOtherKey = errors.New("another key")

func unreachable(line invitation.Line, err error) error {
	return setup.Refusef("This machine does not reach the leader at %v on %d/tcp (%v). Check that the leader runs, and that its ports %s are open. "+
		"Between houses, the VPN must run on both machines.",
		line.Leader.Addr(), network.RequestPort(line.Leader).Port(), err, strings.Join(network.PortNames(line.Leader.Port()), ", "))
}

// ask sends a request to the node with the key of the invitation, and to no other.
func ask(ctx context.Context, line invitation.Line, r invitation.Request) (invitation.Answer, error) {
	for began := time.Now(); ; {
		switch a, err := askOnce(ctx, line, r); {
		case errors.Is(err, errOtherKey):
			return a, setup.Refusef("The machine at %v is not the one that has made this invitation, so nothing was sent to it. "+
				"The invitation was altered, or another machine has that address in this network.", line.Leader.Addr())
		case err == nil && a.Refusal != "":
			return a, setup.Refusal(cli.Printable(a.Refusal))
		case err == nil:
			return a, nil
		case time.Since(began) >= restartTime, sleep.For(ctx, retryPause) != nil:
			return a, unreachable(line, err)
		}
	}
}

func askOnce(ctx context.Context, line invitation.Line, r invitation.Request) (a invitation.Answer, _ error) {
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: connectTimeout}, Config: &tls.Config{
		MinVersion: tls.VersionTLS13, ServerName: invitation.ServerName,
		InsecureSkipVerify: true, // a home has no certificate authority, so only the key counts
		VerifyConnection: func(s tls.ConnectionState) error {
			if key, ok := s.PeerCertificates[0].PublicKey.(ed25519.PublicKey); !ok || sha256.Sum256(key) != line.Key {
				return errOtherKey
			}
			return nil
		},
	}}
	ctx, cancel := context.WithTimeout(ctx, httpcall.Timeout)
	defer cancel()
	body, _ := json.Marshal(r) // it never fails
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+network.RequestPort(line.Leader).String(), bytes.NewReader(body))
	if err != nil {
		return a, err
	}
	resp, err := (&http.Transport{DialTLSContext: dialer.DialContext, DisableKeepAlives: true}).RoundTrip(req)
	if err != nil {
		return a, err
	}
	defer resp.Body.Close()
	if resp.StatusCode == http.StatusOK {
		err = json.NewDecoder(io.LimitReader(resp.Body, maxAnswer)).Decode(&a)
	}
	if err == nil && a.Refusal == "" && ((r.Accept && len(a.Settings) == 0) || (!r.Accept && len(a.Nodes) == 0)) {
		err = errors.New("the node answers, but its library is not open")
	}
	return a, err
}
