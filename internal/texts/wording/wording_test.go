package wording_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

func TestMessageOfAnError(t *testing.T) {
	full := texts.Plural(21, "You have {count} playlist.", "You have {count} playlists.")
	withValues := wording.Fail(teleplay.ErrConflict, "no_room", full)
	for _, c := range []struct {
		err  error
		want texts.Message
	}{
		{fmt.Errorf("add: %w", withValues.After(time.Second)), full},
		{wording.Reword(withValues, texts.New("No room.")), texts.New("No room.")},
		{errors.Join(errors.New("other"), teleplay.Fail(teleplay.ErrDenied, "", "Log in first.")), texts.New("Log in first.")},
		{errors.New("/secret/path"), texts.Message{}},
		{nil, texts.Message{}},
	} {
		if got := wording.OfError(c.err); got != c.want {
			t.Errorf("%v: got %#v, want %#v", c.err, got, c.want)
		}
	}
	if withValues.Detail != "You have 21 playlists." || !errors.Is(withValues, teleplay.ErrConflict) {
		t.Errorf("got %#v", withValues)
	}
}

func TestDeviceNames(t *testing.T) {
	for _, browser := range []string{"Edg", "OPR/", "SamsungBrowser/", "Firefox/", "Chrome/", "Safari/", ""} {
		for _, system := range []string{"Tizen", ""} {
			name := teleplay.DeviceName("Mozilla/5.0 " + system + " " + browser)
			m, _ := wording.DeviceName(name)
			if err := textstest.Check(m, name); err != nil {
				t.Error(err)
			}
			if shown := textstest.Language().Text(m); strings.Contains(shown, "Browser") || strings.Contains(shown, "unknown") {
				t.Errorf("%q has English words", shown)
			}
		}
	}
	for _, name := range []string{"", "Chrome", "Kodi on the sofa"} {
		if m, ok := wording.DeviceName(name); ok {
			t.Errorf("the chosen name %q is translated as %q", name, m.Key())
		}
	}
}
