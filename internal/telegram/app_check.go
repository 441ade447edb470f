package telegram

import (
	"context"
	"errors"
	"time"

	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// appCheckTimeout is long, because CheckApp makes an auth key, which takes many seconds on a small machine.
const appCheckTimeout = 30 * time.Second

// CheckApp asks Telegram whether o.APIID and o.APIHash belong together. It needs no bot: it requests
// the token for a login by QR code, and does not use it. It fails with ErrDenied if Telegram refuses the
// values, with ErrInvalid if the options or the key store do not work, and with another error if
// Telegram does not respond.
func CheckApp(ctx context.Context, o Options) error {
	c, err := newConnector(o)
	if err != nil {
		return err
	}
	const noBot = 0
	l := newLane(c, noBot, c.firstDC)
	ended := make(chan error, 1)
	go func() {
		defer l.close()
		ended <- l.run(ctx)
	}()
	err = l.call(ctx, appCheckTimeout, &tg.AuthExportLoginTokenRequest{APIID: o.APIID, APIHash: o.APIHash}, &tg.AuthLoginTokenBox{})
	l.close()
	if laneErr := <-ended; laneErr != nil {
		err = laneErr
	}
	if errpolicy.IsWrongApp(err) {
		err = teleplay.Fail(teleplay.ErrDenied, "wrong_app", "Telegram does not accept this API id with this API hash.")
	} else if _, responded := tgerr.As(err); responded {
		err = nil // other errors say nothing about the values; the first login of a bot checks them again
	} else if hint := errpolicy.OperatorHint(err); hint != "" {
		failed := teleplay.Fail(teleplay.ErrInvalid, "", "No auth key can be made: "+err.Error())
		failed.Hint, err = hint, failed
	}
	return errors.Join(err, o.Keys.Forget(noBot))
}
