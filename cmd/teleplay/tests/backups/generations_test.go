package backups_test

import (
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// secondMachine returns a machine with an empty data directory, at which only the administrator will log in.
func secondMachine(first *proctest.BackupFixture) *proctest.BackupFixture {
	admin, port := *first.People[0], freeport.For(first.T)
	admin.Node = fmt.Sprint("http://127.0.0.1:", port)
	return &proctest.BackupFixture{
		Fixture: &proctest.Fixture{T: first.T, Telegram: first.Telegram, Data: first.T.TempDir(), Port: port, URL: admin.Node},
		Key:     first.Key, BotToken: first.BotToken, Random: first.Random, Sent: first.Sent, People: []*demo.Client{&admin},
	}
}

func saveSettings(f *proctest.BackupFixture, settings []string) {
	values := map[string]string{}
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		values[name] = value
	}
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), values))
}

// openSupersededPage waits until a node offers its set-up page, and returns a function that calls the page's API.
func openSupersededPage(f *proctest.BackupFixture, byRecoveryKey bool) (call func(method, name, body string) string) {
	t, printed := f.T, proctest.SetupTerminal{Process: f.Node}
	printed.Want("this machine no longer leads")
	printed.Want("#k=")
	browser := http.Client{Jar: check.Must(cookiejar.New(nil))(t)}
	call = func(method, name, body string) string {
		req := check.Must(http.NewRequestWithContext(t.Context(), method, f.URL+"/api/setup/"+name, strings.NewReader(body)))(t)
		req.Header.Set("Origin", f.URL)
		resp := check.Must(browser.Do(req))(t)
		defer resp.Body.Close()
		return string(check.Must(io.ReadAll(resp.Body))(t))
	}
	if byRecoveryKey {
		call("POST", "open", fmt.Sprintf(`{"code":"%s"}`, f.Key))
	} else {
		call("POST", "open", `{"key":"`+proctest.FindAll(t, `#k=(\w+)`, printed.Printed, 1)[0]+`"}`)
	}
	proctest.WantText(t, call("GET", "step", ""), "Join by invitation", "Make this library current")
	return call
}

// TestTheOldLeaderReturns restores on the follower, switches the old machine on, and restarts both as after a power cut.
func TestTheOldLeaderReturns(t *testing.T) {
	t.Parallel()
	old := proctest.NewBackupFixture(t, 1, "")
	next := secondMachine(old)
	first, second := fmt.Sprint("127.0.0.1:", freeport.For(t)), fmt.Sprint("127.0.0.2:", freeport.For(t))
	saveSettings(old, proctest.ClusterSettings(first))
	saveSettings(next, proctest.ClusterSettings(second, "CLUSTER_SEEDS="+first))
	old.Node.Kill()
	old.Serve()
	next.Serve()

	old.People = old.People[:1]
	old.SendAndWait(1)
	tape, tapePost := old.Rows(`SELECT id FROM files`)[0], old.Posts()[0]
	var folder struct{ ID int32 }
	old.Call(old.People[0], "POST", "/api/folders", map[string]any{"name": "Shared"}, &folder)
	shares := fmt.Sprintf("/api/folders/%d/shares", folder.ID)
	old.Call(old.People[0], "PUT", shares, map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
	old.Call(old.People[0], "DELETE", "/api/files/"+tape, nil, nil)
	old.BackUp()
	old.Node.Kill()
	db := check.Must(sql.Open("sqlite", filepath.Join(old.Data, config.DefaultDatabase)))(t)
	_, err := db.Exec(`UPDATE files SET deleted_at = deleted_at - 31 * 24 * 3600 * 1000`)
	old.Must(errors.Join(err, db.Close()))
	oldContents := old.Contents()

	next.Node.Kill()
	next.Run(0, fmt.Sprintf("%s\n%d\n%s\n%s\n", old.Key, old.Telegram.APIID, old.Telegram.APIHash, old.BotToken), "restore")
	next.Serve()
	admin := next.People[0]
	next.Must(admin.Login(t.Context()))
	next.Call(admin, "POST", "/api/trash/restore", map[string]any{"file_ids": []json.Number{json.Number(tape)}}, nil)
	next.Call(admin, "PUT", shares, map[string]any{"shares": []any{}}, nil)
	next.Call(admin, "POST", "/api/folders", map[string]any{"name": "Later"}, nil)

	var page func(method, name, body string) string
	for _, powerCut := range []bool{false, true} {
		if powerCut {
			old.Node.Kill()
			next.Node.Kill()
		}
		old.Node = proctest.StartProcess(t, old.Machine(), "serve", "--no-limits")
		page = openSupersededPage(old, powerCut)
		if powerCut {
			next.Serve()
		}
		var folders, shared json.RawMessage
		next.Call(admin, "GET", "/api/files/"+tape, nil, nil)
		next.Call(admin, "GET", "/api/folders", nil, &folders)
		next.Call(admin, "GET", shares, nil, &shared)
		proctest.WantText(t, string(folders), "Later")
		check.Equal(t, string(shared), "[]")
		check.Equal(t, slices.Contains(old.Posts(), tapePost), true)
		check.Equal(t, old.Contents(), oldContents)
	}

	page("POST", "answer", `{"step":1}`)
	wait.Until(t, "the old library is current", func() bool { return strings.Contains(page("GET", "step", ""), "This library is current") })
	page("POST", "answer", `{"step":2}`)
	proctest.WaitNode(t, old.Node, old.Port)
	openSupersededPage(next, false)
	old.CheckHas(oldContents)
	check.Equal(t, old.Rows(`SELECT count(*) FROM restored_trash`), []string{"1"})
}
