package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// lossSite is three nodes with disks. Each of three people has uploaded the folders Kept and Other.
type lossSite struct {
	*backupFixture
	site      *homeSite
	originals []string // the directory of each person
	files     []*lossFile
}

type lossFile struct {
	id         string
	person     int
	path, link string
	kept       bool
	content    []byte
}

const lossSegmentSize = 1 << 20

func newLossSite(t *testing.T, files int) *lossSite {
	site := &homeSite{leaderAddress: fmt.Sprint("127.0.0.1:", freeport.For(t)), settings: []string{"CLUSTER_SECRET=" + testClusterSecret, "CACHE_DISK_SIZE=256MiB", "KEEP_SIZE=100MiB"}}
	site.fixture = newFixtureUnder(t, ":", append(site.leaderSettings(), "AUTH_USERS=777000001,777000002,777000003", "UPLOAD_SEGMENT_SIZE=1MiB"), "--bots=1", "--users=3")
	s := &lossSite{site: site, backupFixture: &backupFixture{fixture: site.fixture, key: site.recoveryKey()}}
	site.join(":")
	site.join(":")
	for _, u := range s.tg.Users {
		s.people = append(s.people, &demoClient{control: s.tg.control, node: s.url, user: u.ID, bot: s.tg.Bots[0].ID})
		s.originals = append(s.originals, t.TempDir())
	}
	for i := range files {
		// Only the first person has files that are not kept, so one upload can bring them back.
		f, size := &lossFile{kept: i%2 == 0, path: fmt.Sprintf("Home/Other/%d.zip", i)}, 1000+i
		if f.kept {
			f.person, f.path = i%3, fmt.Sprintf("Home/Kept/%d.zip", i)
		}
		if i%10 == 0 || !f.kept { // a small file would be wholly in some cache
			size += 2 * lossSegmentSize
		}
		f.content = make([]byte, size)
		rand.NewChaCha8([32]byte{byte(i)}).Read(f.content)
		path := filepath.Join(s.originals[f.person], f.path)
		s.must(os.MkdirAll(filepath.Dir(path), 0o700))
		s.must(os.WriteFile(path, f.content, 0o600))
		s.must(os.Chtimes(path, time.Time{}, time.Now().Add(-time.Hour)))
		s.files = append(s.files, f)
	}
	for person := range s.people {
		s.uploadOriginals(person).wantEnd(0)
	}
	site.waitOwners(3)
	site.waitLimit(201 << 20)
	return s
}

func (s *lossSite) as(person int) *fixture {
	return &fixture{t: s.t, tg: s.tg, url: s.url, demoClient: *s.people[person]}
}

func (s *lossSite) uploadOriginals(person int) *uploadRun {
	run := &uploadRun{process: startProcess(s.t, []string{"XDG_CONFIG_HOME=" + s.t.TempDir()}, "upload", filepath.Join(s.originals[person], "Home"), "--server", s.url)}
	s.as(person).sayToBot(run.waitLine(`Send the code (\d+)`))
	s.as(person).pressButton("Which number", run.waitLine(`Choose the number (\d+)`))
	return run
}

// use gives each file progress and a public link, and shares and keeps the folders Kept.
func (s *lossSite) use() {
	keptBytes := map[int]int64{}
	for i, f := range s.files {
		p, where := s.people[f.person], fmt.Sprint(` FROM files WHERE file_size = `, len(f.content))
		f.id = s.rows(`SELECT id` + where)[0]
		s.call(p, "PUT", "/api/files/"+f.id+"/progress", map[string]any{"position": 100 + i, "duration": 5000}, nil)
		var link struct{ URL string }
		s.call(p, "POST", "/api/links", map[string]any{"file_id": json.Number(f.id)}, &link)
		if f.link = strings.TrimPrefix(link.URL, s.url); !f.kept {
			continue
		}
		if keptBytes[f.person] == 0 {
			folder := s.rows(`SELECT folder_id` + where)[0]
			s.call(p, "PUT", "/api/folders/"+folder+"/shares", map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
			s.call(p, "POST", "/api/keeps", map[string]any{"folder_id": json.Number(folder)}, nil)
		}
		keptBytes[f.person] += int64(len(f.content))
	}
	s.site.waitStored(keptBytes[0] + keptBytes[1] + keptBytes[2])
}

// wantContent plays a file by its public link, and a kept one also as a member of its share.
func (s *lossSite) wantContent(node string, f *lossFile) {
	s.t.Helper()
	paths := []string{f.link + "?download=1"}
	if f.kept {
		paths = append(paths, s.as((f.person+1)%3).ticketPath(f.id))
	}
	for _, path := range paths {
		res := openURL(s.t, node+path)
		if got, err := io.ReadAll(res.Body); err != nil || !bytes.Equal(got, f.content) {
			s.t.Fatalf("%s has the status %d and %d bytes (%v): %.200q", f.path, res.StatusCode, len(got), err, got)
		}
	}
}

// wantPostedOnce checks that a channel has one post for each segment of the files, and no other file.
func (s *lossSite) wantPostedOnce(channel int64, files []*lossFile) {
	s.t.Helper()
	var got, want []int
	for _, f := range files {
		for segment := range slices.Chunk(f.content, lossSegmentSize) {
			want = append(want, len(segment))
		}
	}
	var page struct{ Messages []channelPost }
	s.inTelegram("GET", fmt.Sprintf("/channels/%d/messages?limit=1000", channel), nil, &page)
	for _, p := range page.Messages {
		if strings.Contains(p.Text, "Uploaded to TelePlay") {
			got = append(got, p.Media.Size)
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		s.t.Fatalf("the new channel has files of the sizes %v, want %v", got, want)
	}
}

func (n *homeNode) dataDir() string {
	return strings.TrimPrefix(n.env[slices.IndexFunc(n.env, func(v string) bool { return strings.HasPrefix(v, "DATA_DIR=") })], "DATA_DIR=")
}

// TestLossOfChannelBotAndLeader leaves only two followers and the recovery key.
func TestLossOfChannelBotAndLeader(t *testing.T) {
	t.Parallel()
	count := 20
	if needs.LongVariant() {
		count = 200
	}
	s := newLossSite(t, count)
	s.use()
	s.backUp()
	admin, next, other := s.people[0], s.site.followers[0], s.site.followers[1]
	wait.Until(t, "all nodes have the backup", func() bool {
		var status struct{ Nodes []string }
		s.call(admin, "GET", backupPath, nil, &status)
		return len(status.Nodes) == 3
	})
	saved := s.contents()

	s.replaceBot()
	s.inTelegram("DELETE", "/channels/1700000001", nil, nil)
	s.node.kill()
	s.must(os.RemoveAll(s.data))
	next.stop()
	channel := makeNextChannel(s.inTelegram, admin.bot)
	restore := &uploadRun{process: startProcess(t, slices.Concat(next.env, []string{
		"RECOVERY_KEY=" + s.key, "TELEGRAM_BOT_TOKEN=" + s.botToken, fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", channel.Peer),
	}), "restore")}
	restore.stdin.Close()
	restore.wantEnd(0, "it moves the files there")
	s.data, s.url, next.env = next.dataDir(), next.url, append(next.env, "WEB_BASE_URL="+next.url)

	start := func(n *homeNode) { n.process = startProcess(t, n.env, "serve", "--no-limits") }
	for _, method := range []string{"messages.sendMedia", "messages.uploadMedia"} { // Telegram does it, but the leader never learns that
		waitHeld := s.holdCall(method, count/5, true)
		start(next)
		waitHeld()
		next.kill()
	}
	if !needs.LongVariant() { // otherwise the move waits a minute for the lost node
		s.must(os.RemoveAll(filepath.Join(s.data, fmt.Sprintf("kept-%d.json", -s.tg.ChannelID))))
	}
	start(next)
	waitServing(t, next.process, next.url)
	for _, p := range s.people {
		p.node = next.url
		s.must(p.login(t.Context()))
	}
	var status struct {
		State, Problem    string
		Moved, Left, Lost int
	}
	defer func() { t.Logf("the move: %+v", status) }()
	wait.Until(t, "the move is done", func() bool {
		s.call(admin, "GET", "/api/admin/channel", nil, &status)
		return status.State == "done" && status.Moved >= count/2
	})
	if status.Moved != count/2 || status.Left != 0 || status.Lost != count/2 {
		t.Fatal("want one half of the files moved, and the other lost")
	}
	kept := slices.DeleteFunc(slices.Clone(s.files), func(f *lossFile) bool { return !f.kept })
	s.wantPostedOnce(channel.ID, kept)
	s.checkHas(saved)

	type lostFile struct{ Source string }
	var lost struct{ Files []lostFile }
	s.call(admin, "GET", "/api/lost-files?per_page=100", nil, &lost)
	for _, f := range s.files {
		if slices.ContainsFunc(lost.Files, func(l lostFile) bool { return strings.HasSuffix(l.Source, f.path) }) == f.kept {
			t.Fatalf("the list of lost files is wrong about %s: %v", f.path, lost.Files)
		}
	}
	s.uploadOriginals(0).wantEnd(0, fmt.Sprintf("Sent: %d files", count/2))
	s.wantPostedOnce(channel.ID, s.files)
	if s.call(admin, "GET", "/api/lost-files", nil, &lost); len(lost.Files) != 0 || len(s.contents()) != len(saved) {
		t.Fatalf("after the upload %v are lost, and the library has %d things, want %d", lost.Files, len(s.contents()), len(saved))
	}

	for _, n := range s.site.followers {
		n.kill()
		s.must(os.Rename(filepath.Join(n.dataDir(), "cache"), filepath.Join(t.TempDir(), "cache")))
	}
	start(next)
	start(other)
	waitServing(t, next.process, next.url)
	waitServing(t, other.process, other.url)
	for i, f := range s.files {
		s.wantContent(s.site.followers[i/2%2].url, f)
	}
}
