package convert

import (
	"context"
	"io"
	"testing"

	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestMeter(t *testing.T) {
	for err, want := range map[error]playing.Supply{
		nil:              {Sent: playing.Sources{Disk: 900}, Bytes: 900, Seconds: 4},
		ErrBusy:          {Waits: playing.Converter, Failed: true},
		context.Canceled: {Failed: true},
		teleplay.Fail(teleplay.ErrUnavailable, "upstream_timeout", ""):  {Waits: playing.Telegram, Failed: true},
		&teleplay.Error{Kind: teleplay.ErrUnavailable, FloodWait: true}: {Waits: playing.FloodWait, Failed: true},
	} {
		var m Meter
		response, _ := m.Get(t.Context(), Request{Kind: Fragment, File: teleplay.File{Duration: 40}}, func(context.Context, Request) (Response, error) {
			check.Equal(t, m.TakeSupply(), playing.Supply{Waits: playing.Converter})
			return Response{Segments: 10}.withBytes(make([]byte, 900)), err
		})
		check.Must(io.ReadAll(response.Body))(t)
		check.Equal(t, m.TakeSupply(), want)
	}
}
