package cluster

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestOriginOfAnotherNodeIsCheckedAndForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := openMember(t)
		h, handle := c.HTTPS, c.callHandler(string(originCall))
		tell := func(body string) error { _, err := handle(t.Context(), [32]byte{1}, []byte(body)); return err }
		check.OK(t, tell(`"https://films.duckdns.org:8443"`))
		for _, body := range []string{`7`, `"http://films.duckdns.org"`, `"https://a; script-src b"`, `"https://*"`} {
			check.Error(t, tell(body), teleplay.ErrInvalid, "")
		}
		check.Equal(t, h.Origins(), []string{"https://films.duckdns.org:8443"})
		time.Sleep(originLife)
		check.Equal(t, len(h.Origins()), 0)
	})
}
