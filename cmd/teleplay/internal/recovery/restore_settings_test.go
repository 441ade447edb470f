package recovery

import (
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestOnlyAnOpenLibraryKeepsItsPeople(t *testing.T) {
	for _, c := range []struct {
		inBackup, own, answered string
		want                    bool
	}{{want: true}, {own: "1", answered: "1", want: true}, {own: "1"}, {own: "*"}, {inBackup: "1"}} {
		own, old := map[string]string{"AUTH_USERS": c.own}, map[string]string{"AUTH_USERS": c.inBackup}
		r := &RestoreSettings{Settings: config.Settings{Vars: own}, Added: map[string]string{}}
		if c.answered != "" {
			r.Added["AUTH_USERS"] = c.answered
		}
		inCopy := (&config.Settings{Vars: old, ForFollowers: old}).ForBackup()
		check.OK(t, r.AddFromBackup(inCopy))
		if got := r.wasOpen(inCopy); got != c.want {
			t.Errorf("with %+v the people stay: %v", c, got)
		}
	}
}
