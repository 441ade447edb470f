package telegram

import (
	"sync/atomic"

	"github.com/gotd/td/exchange"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/telegram/internal/dial"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
	"github.com/teleplay/teleplay/internal/telegram/internal/wire"
)

// connector holds what the connections of a MainBot or a Pool share: the options, the dialer, the servers' public
// keys, and the clock.
type connector struct {
	Options
	dialer     *dial.Dialer
	clock      *dial.Clock
	serverKeys []exchange.PublicKey // public keys of Telegram's servers; nil = those in gotd
	firstDC    int                  // data centre for a bot whose home data centre is not known yet
	frames     wire.FramePool
	meter      flow.Meter
	accepted   recent.Map[int32, int64]      // for each storage message, the document that checkOriginal has accepted
	members    membership.Table              // for the posts that are elsewhere
	moved      atomic.Pointer[posts.Storage] // from Pool.SetStorage; nil = Options.Channel is the only storage channel
}

func newConnector(o Options) (*connector, error) {
	o = o.withDefaults()
	list, first, err := o.initialServers()
	if err != nil {
		return nil, err
	}
	c := &connector{Options: o, clock: dial.NewClock(o.Now), firstDC: first, accepted: recent.Map[int32, int64]{Max: maxDocuments}}
	for _, k := range o.PublicKeys {
		c.serverKeys = append(c.serverKeys, exchange.PublicKey{RSA: k})
	}
	c.dialer, err = dial.New(dial.Options{
		Servers:    list,
		Proxy:      o.Proxy.proxy,
		Dial:       o.Dial,
		Now:        o.Now,
		Rand:       o.Rand,
		Frames:     &c.frames,
		DataCentre: o.Keys.dataCentre,
	})
	return c, err
}

// logOutage logs that a bot cannot do something. If the operator has to act, it logs an error with
// a hint, otherwise a warning.
func (c *connector) logOutage(what string, bot int64, err error, more ...any) {
	more = append([]any{"bot", bot, "err", err.Error()}, more...)
	if hint := errpolicy.OperatorHint(err); hint != "" {
		c.Log.Error(what, append(more, "hint", hint)...)
		return
	}
	c.Log.Warn(what, more...)
}
