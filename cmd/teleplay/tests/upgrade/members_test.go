package upgrade_test

import (
	"fmt"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// openLibrary is a library of a release whose AUTH_USERS is empty. Its first person has created the storage channel.
type openLibrary struct {
	*proctest.Fixture
	members           []*proctest.Fixture
	removed, stranger *proctest.Fixture
	links             []string
	child, childsFilm string // the token of a child's login, and the path of a film that it may play
}

func (l *openLibrary) person(i int) *proctest.Fixture {
	p := *l.Fixture
	p.User = l.Telegram.Users[i].ID
	return &p
}

func newOpenLibrary(t *testing.T, old release) *openLibrary {
	// Only a library with a list can remove people.
	l := &openLibrary{Fixture: proctest.NewFixtureUnder(t, old.instead(t), []string{"AUTH_USERS=777000001"}, "--bots=1", "--users=4")}
	l.removed, l.stranger = l.AllowStranger("Rex"), l.person(3)
	l.SayToBot("/people")
	l.PressButton("These people have asked", "1. Rex")
	l.PressButton("Remove ends this person's access", "Remove")
	l.removed.WaitForBot("you may not use this library")
	l.Node.Stop()
	l.Start()

	var folder, profile struct{ ID int32 }
	for i := range 3 {
		m := l.person(i)
		check.OK(t, m.Login(t.Context()))
		film := m.SendSynthetic(uint32(i), 1000, 0)
		var link struct {
			URL string `json:"public_stream_url"`
		}
		m.Call(http.MethodPost, "/api/folders", map[string]any{"name": "Films"}, &folder)
		m.Call(http.MethodPatch, "/api/files/"+film, map[string]any{"folder_id": folder.ID}, nil)
		m.Call(http.MethodPost, "/api/files/"+film+"/share", nil, &link)
		l.members, l.links, l.childsFilm = append(l.members, m), append(l.links, link.URL), "/api/stream/"+film
	}
	var switched login
	tv := l.person(2)
	check.OK(t, tv.Login(t.Context()))
	tv.Call(http.MethodPost, "/api/profiles", map[string]any{"name": "Mia", "folder_ids": []int32{folder.ID}}, &profile)
	tv.Call(http.MethodPost, "/api/auth/profile", map[string]any{"profile_id": profile.ID}, &switched)
	l.child = switched.Access
	return l
}

func (l *openLibrary) wantStatus(want int, token, url string) {
	l.T.Helper()
	if strings.HasPrefix(url, "/") {
		url = l.URL + url
	}
	var header []string
	if token != "" {
		header = []string{"Authorization", "Bearer " + token}
	}
	if res, body := l.GetWith(url, header...); res.StatusCode != want {
		l.T.Errorf("%s gives the HTTP status %d and %.200q, want %d", url, res.StatusCode, body, want)
	}
}

// checkAccess checks that the members and their links work, and that only the creator administers.
func (l *openLibrary) checkAccess() {
	l.T.Helper()
	for i, m := range l.members {
		check.OK(l.T, m.Login(l.T.Context()))
		l.wantStatus(http.StatusOK, m.Token, "/api/files")
		l.wantStatus(http.StatusOK, "", l.links[i])
		var me struct {
			Admin bool
		}
		m.Call(http.MethodGet, "/api/auth/me", nil, &me)
		check.Equal(l.T, me.Admin, i == 0)
	}
}

// countInChat counts the messages with a text in a person's chat. A login first waits for the bot's earlier messages.
func countInChat(p *proctest.Fixture, text string) (n int) {
	check.OK(p.T, p.Login(p.T.Context()))
	var chat struct{ Messages []demo.ChatMessage }
	p.CallChat(http.MethodGet, "", nil, &chat)
	for _, m := range chat.Messages {
		if strings.Contains(m.Text, text) {
			n++
		}
	}
	return n
}

// testUpgradeOfAnOpenLibrary checks that the members of a library with an empty AUTH_USERS stay, and nobody else: after the
// upgrade, and after the restore of a backup of the release.
func testUpgradeOfAnOpenLibrary(t *testing.T, old release) {
	const question = "May this person stay?"
	l := newOpenLibrary(t, old)
	l.Node.Stop()
	saved, env := filepath.Join(t.TempDir(), "backup"), l.Telegram.NodeSettings(l.Data, l.Port)
	proctest.StartProcessUnder(t, l.Before, env, "backup", saved).Finish(0, "")
	key := strings.TrimSpace(proctest.StartProcessUnder(t, l.Before, env, "recovery-key").Finish(0, ""))

	l.Before = ":"
	l.Start()
	for _, m := range l.members {
		l.wantStatus(http.StatusOK, m.Token, "/api/files")
	}
	l.wantStatus(http.StatusOK, l.child, l.childsFilm)
	l.wantStatus(http.StatusForbidden, l.removed.Token, "/api/files")
	l.checkAccess()
	l.stranger.SayToBot("/start")
	l.stranger.WaitForBot("This library is private")

	l.Node.Stop()
	l.Start()
	check.Equal(t, countInChat(l.members[0], question), 2)
	l.PressButton(fmt.Sprintf("Telegram id %d\n", l.members[1].User), "Remove")
	l.members[1].WaitForBot("you may not use this library")

	l.Node.Stop()
	l.Data = t.TempDir()
	l.Telegram.StoreKeys(t, l.Data)
	proctest.StartProcess(t, append(l.Telegram.NodeSettings(l.Data, l.Port), "RECOVERY_KEY="+key), "restore", saved).Finish(0, "")
	l.Start()
	l.checkAccess()
	var people []struct{ Name string }
	l.members[0].Call(http.MethodGet, "/api/people", nil, &people)
	check.Equal(t, len(people), 2)
}
