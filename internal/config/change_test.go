package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestWhyASettingIsFixed(t *testing.T) {
	const name, line = "TELEGRAM_HELPER_BOT_TOKENS", "TELEGRAM_HELPER_BOT_TOKENS=2:abcdefghijk"
	for _, c := range []struct{ env, dotEnv, saved, edited, why string }{
		{},
		{saved: line},
		{env: name + "=", saved: line},
		{env: line, saved: line, why: "in the environment"},
		{env: name + "_FILE=tokens", why: "in the environment"},
		{dotEnv: line, why: "the file .env"},
		{saved: name + "_FILE=tokens", why: "_FILE names"},
		{edited: line, why: "has edited"},
	} {
		dir := t.TempDir()
		write := func(file, text string) { check.OK(t, os.WriteFile(filepath.Join(dir, file), []byte(text), 0o600)) }
		write(".env", c.dotEnv)
		write(SavedFile, c.saved)
		s, _, _ := Read([]string{"DATA_DIR=" + dir, c.env}, dir)
		write(SavedFile, c.saved+c.edited)
		if got := s.WhyFixed(name); (got == "") != (c.why == "") || !strings.Contains(got, c.why) {
			t.Errorf("%+v: got %q", c, got)
		}
	}
	check.Equal(t, new(Settings).WhyFixed(name), "This program has no file for its settings.")
}

func TestWithChangesOnlyTheCopy(t *testing.T) {
	const name = "JELLYFIN_APPS"
	s, _, _ := Read(nil, t.TempDir())
	next, _ := s.With(map[string]string{name: "on"})
	check.Equal(t, []any{bool(next.JellyfinApps), next.Text(name), next.ForFollowers[name]}, []any{true, "on", "on"})
	check.Equal(t, []any{bool(s.JellyfinApps), s.Text(name), s.ForFollowers[name]}, []any{false, "off", ""})
}
