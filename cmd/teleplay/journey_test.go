package main

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// journeyName is the name of the only test with real processes that "make test" runs.
const journeyName = "TestJourney"

// TestJourney follows a household from its set-up to the restore after the loss of its machines.
func TestJourney(t *testing.T) {
	t.Parallel()
	tg := startTelegram(t, "--dcs=2")
	j := &journey{backupFixture: &backupFixture{
		fixture:  &fixture{t: t, tg: tg, data: t.TempDir(), port: freeport.For(t)},
		botToken: tg.Bots[0].Token,
	}}
	j.url = fmt.Sprintf("http://127.0.0.1:%d", j.port)
	j.demoClient = demoClient{control: tg.control, node: j.url, user: tg.Users[0].ID, bot: tg.Bots[0].ID}
	j.people = []*demoClient{&j.demoClient}

	t.Log("the set-up")
	j.setUp()

	t.Log("a file to the bot, and a seek")
	film := j.sendSynthetic(1, journeyFilmSize, 0)
	j.seek(j.url, film, 1, 0)
	j.seek(j.url, film, 1, 90)

	t.Log("a second node")
	j.node.stop()
	j.seed = fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	cluster := []string{"CLUSTER_SECRET=" + testClusterSecret, "CLUSTER_BIND=" + j.seed, "CLUSTER_ADVERTISE=127.0.0.1"}
	j.startFirstNode(cluster...)
	second, secondURL := j.joinNode(fmt.Sprintf("127.0.0.1:%d", freeport.For(t)))
	j.seek(secondURL, film, 1, 50)

	t.Log("kill -9")
	j.call(j.people[0], "PATCH", "/api/files/"+film, map[string]any{"file_name": "Holiday.bin"}, nil)
	saved := j.contents()
	second.kill()
	j.seek(j.url, film, 1, 30)
	j.node.kill()
	j.startFirstNode()
	j.checkHas(saved)

	t.Log("a restore")
	j.key = strings.TrimSpace(j.run(0, "", "recovery-key"))
	j.backUp()
	j.sendSynthetic(2, journeyFilmSize, 0)
	j.node.kill()
	j.restoreOnNewMachine()
	j.startFirstNode()
	j.checkHas(saved)
	j.must(j.login(t.Context()))
	j.seek(j.url, film, 1, 70)
	wait.Until(t, "the file from after the backup is back", func() bool { return len(j.rows(`SELECT id FROM files`)) == 2 })
	j.seek(j.url, j.rows(`SELECT id FROM files WHERE id <> ` + film)[0], 2, 70)
}

const journeyFilmSize = 100_000_000

type journey struct{ *backupFixture }

// setUp answers the questions of "teleplay setup", lets it start the node, and logs in.
func (j *journey) setUp() {
	s := startSetup(j.t, j.machine())
	s.answer(fmt.Sprintf("%d\n%s\n%s", j.tg.APIID, j.tg.APIHash, j.botToken), "Waiting for the bot to be added")
	j.inTelegram("POST", channelPosts, map[string]any{"items": []any{map[string]any{"text": "hello"}}}, nil)
	s.want("Type 1 for")
	s.answer("1", "Waiting for your message")
	start := "/start " + regexp.MustCompile(`\?start=(\w+)`).FindStringSubmatch(s.printed)[1]
	chat := fmt.Sprintf("/users/%d/chats/%d", j.user, j.bot)
	j.inTelegram("POST", chat+"/messages", map[string]any{"text": start}, nil)
	s.want("Type 1 for: User 1")
	s.answer("1\n\n\n\ny", "/auth#k=")
	saved, _, _ := config.Read(j.machine(), j.t.TempDir())
	j.node, j.secret = s.process, saved.Vars["JWT_SECRET"]
	waitNode(j.t, j.node, j.port)
	var login struct {
		AccessToken string `json:"access_token"`
	}
	key := regexp.MustCompile(`#k=(\w+)`).FindStringSubmatch(s.printed)[1]
	j.must(callJSON(j.t.Context(), http.MethodPost, j.url+"/api/auth/web-link", "", map[string]any{"key": key}, &login))
	j.token = login.AccessToken
	wait.Until(j.t, "the bot greets the administrator", func() bool {
		var seen struct{ Messages []struct{ Text string } }
		j.inTelegram("GET", chat+"?after_rev=0", nil, &seen)
		return strings.Contains(fmt.Sprint(seen), "Hello")
	})
}

func (j *journey) startFirstNode(settings ...string) {
	j.t.Helper()
	j.node = startProcess(j.t, append(j.machine(), settings...), "serve")
	waitNode(j.t, j.node, j.port)
}

// seek reads 2 MB of a synthetic film from the node with this URL, and compares them.
func (j *journey) seek(url, film string, seed uint32, percent int64) {
	j.t.Helper()
	at := *j.fixture
	at.url = url
	from := journeyFilmSize * percent / 100
	want := &syntheticReader{seed: seed, at: from, end: from + 2_000_000}
	got := sha256.New()
	status, _, err := at.get(film, fmt.Sprintf("bytes=%d-%d", from, want.end-1), got)
	if err != nil || status != http.StatusPartialContent || !bytes.Equal(got.Sum(nil), sha256Of(want).Sum(nil)) {
		j.t.Fatalf("a seek to %d %% at %s got HTTP status %d and the error %v, or wrong bytes", percent, url, status, err)
	}
}
