package backup

import (
	"errors"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestChannelSize(t *testing.T) {
	l := newLibrary(t, nil)
	k := NewScheduler(Options{Catalog: l})
	for _, c := range []struct {
		post int32
		text string
		err  error
	}{
		{499_999, "", nil},
		{500_000, "from post 800000 on", nil},
		{799_999, "from post 800000 on", nil},
		{800_000, "so the library takes no new files", teleplay.ErrDenied},
	} {
		l.files = c.post - 1001
		l.addFiles(1)
		err := k.CheckRoom(t.Context())
		if text := ChannelSizeText(k.Status().NewestPost); !errors.Is(err, c.err) || !strings.Contains(text, c.text) || (text == "") != (c.text == "") {
			t.Errorf("at post %d the error is %v, and the alarm %q", c.post, err, text)
		}
	}
}
