package wording_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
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
		{&teleplay.Error{Detail: "No room.", Message: full}, texts.New("No room.")},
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

func TestFileLabels(t *testing.T) {
	l := texts.NewLanguage(texts.Options{Tag: "ru", Translations: map[string][]string{
		"Part {number}": {"Часть {number}"}, "E{episode}": {"серия {episode}"}, "S{season} E{episode}": {"{season}×{episode}"},
	}})
	for want, f := range map[string]teleplay.File{
		"Tide (2001) · Часть 2": {Name: "cd2.mkv", Work: &teleplay.FileWork{Role: teleplay.RolePart, Title: "Tide", Year: 2001, Part: 2}},
		"Tide Part 2 (2001)":    {Name: "Tide Part 2 (2001).mkv"},
		"Tide (2001) CD1":       {Name: "Tide (2001) CD1.mkv"},
		"Dark · 1×2–3 · Lies":   {Name: "Dark S01E02 Lies.mkv", Work: &teleplay.FileWork{Episode: 2, LastEpisode: 3}},
		"серия 3":               {Name: "Episode 3.mkv"},
	} {
		f.Kind = teleplay.Video
		if got, english := wording.FileLabel(l, f, strings.TrimSpace), wording.FileLabel(nil, f, strings.TrimSpace); got != want || english != f.Label() {
			t.Errorf("got %q and %q, want %q and %q", got, english, want, f.Label())
		}
	}
}
