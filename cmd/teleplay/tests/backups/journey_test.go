package backups_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestJourney follows a household from its set-up to the restore after the loss of its machines.
func TestJourney(t *testing.T) {
	t.Parallel()
	tg := proctest.StartTelegram(t, "--dcs=2")
	j := &journey{BackupFixture: &proctest.BackupFixture{
		Fixture:  &proctest.Fixture{T: t, Telegram: tg, Data: t.TempDir(), Port: freeport.For(t)},
		BotToken: tg.Bots[0].Token,
	}}
	j.URL = fmt.Sprintf("http://127.0.0.1:%d", j.Port)
	j.Client = demo.Client{Control: tg.Control, Node: j.URL, User: tg.Users[0].ID, Bot: tg.Bots[0].ID}
	j.People = []*demo.Client{&j.Client}

	t.Log("the set-up")
	j.setUp()

	t.Log("a file to the bot, and a seek")
	film := j.SendSynthetic(1, journeyFilmSize, 0)
	j.seek(j.URL, film, 1, 0)
	j.seek(j.URL, film, 1, 90)

	t.Log("a second node")
	j.Node.Stop()
	j.Seed = fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cluster := proctest.ClusterSettings(j.Seed)
	j.startFirstNode(cluster...)
	second, secondURL := j.JoinNode(fmt.Sprintf("127.0.0.1:%d", freeport.For(t)))
	j.seek(secondURL, film, 1, 50)

	t.Log("kill -9")
	j.Call(j.People[0], "PATCH", "/api/files/"+film, map[string]any{"file_name": "Holiday.bin"}, nil)
	saved := j.Contents()
	second.Kill()
	j.seek(j.URL, film, 1, 30)
	j.Node.Kill()
	j.startFirstNode()
	j.CheckHas(saved)

	t.Log("a restore")
	j.Key = strings.TrimSpace(j.Run(0, "", "recovery-key"))
	j.BackUp()
	j.SendSynthetic(2, journeyFilmSize, 0)
	j.Node.Kill()
	j.RestoreOnNewMachine()
	j.startFirstNode()
	j.CheckHas(saved)
	j.Must(j.Login(t.Context()))
	j.seek(j.URL, film, 1, 70)
	wait.Until(t, "the file from after the backup is back", func() bool { return len(j.Rows(`SELECT id FROM files`)) == 2 })
	j.seek(j.URL, j.Rows(`SELECT id FROM files WHERE id <> ` + film)[0], 2, 70)
}

const journeyFilmSize = 100_000_000

type journey struct{ *proctest.BackupFixture }

// setUp answers the questions of "teleplay setup", lets it start the node, and logs in.
func (j *journey) setUp() {
	s := proctest.StartSetup(j.T, j.Machine())
	s.Answer(fmt.Sprintf("%d\n%s\n%s", j.Telegram.APIID, j.Telegram.APIHash, j.BotToken), "Waiting for the bot to be added")
	j.InTelegram("POST", proctest.ChannelPosts, map[string]any{"items": []any{map[string]any{"text": "hello"}}}, nil)
	s.Want("Type 1 for")
	s.Answer("1", "Waiting for your message")
	start := "/start " + regexp.MustCompile(`\?start=(\w+)`).FindStringSubmatch(s.Printed)[1]
	chat := fmt.Sprintf("/users/%d/chats/%d", j.User, j.Bot)
	j.InTelegram("POST", chat+"/messages", map[string]any{"text": start}, nil)
	s.Want("Type 1 for: User 1")
	s.Answer("1\n\n\n\ny", "/auth#k=")
	saved, _, _ := config.Read(j.Machine(), j.T.TempDir())
	j.Node, j.Secret = s.Process, saved.Vars["JWT_SECRET"]
	proctest.WaitNode(j.T, j.Node, j.Port)
	var login struct {
		AccessToken string `json:"access_token"`
	}
	key := regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.Printed)[1]
	j.Must(httpcall.JSON(j.T.Context(), http.MethodPost, j.URL+"/api/auth/web-link", "", map[string]any{"key": key}, &login))
	j.Token = login.AccessToken
	wait.Until(j.T, "the bot greets the administrator", func() bool {
		var seen struct{ Messages []struct{ Text string } }
		j.InTelegram("GET", chat+"?after_rev=0", nil, &seen)
		return strings.Contains(fmt.Sprint(seen), "Hello")
	})
}

func (j *journey) startFirstNode(settings ...string) {
	j.T.Helper()
	j.Node = proctest.StartProcess(j.T, append(j.Machine(), settings...), "serve")
	proctest.WaitNode(j.T, j.Node, j.Port)
}

// seek reads 2 MB of a synthetic film from the node with this URL, and compares them.
func (j *journey) seek(url, film string, seed uint32, percent int64) {
	j.T.Helper()
	at := *j.Fixture
	at.URL = url
	from := journeyFilmSize * percent / 100
	want := &proctest.SyntheticReader{Seed: seed, At: from, End: from + 2_000_000}
	got := sha256.New()
	status, _, err := at.Get(film, fmt.Sprintf("bytes=%d-%d", from, want.End-1), got)
	if err != nil || status != http.StatusPartialContent || !bytes.Equal(got.Sum(nil), proctest.SHA256Of(want).Sum(nil)) {
		j.T.Fatalf("a seek to %d %% at %s got HTTP status %d and the error %v, or wrong bytes", percent, url, status, err)
	}
}
