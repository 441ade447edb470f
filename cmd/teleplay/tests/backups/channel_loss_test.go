package backups_test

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

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// lossSite is three nodes with disks. Each of three people has uploaded the folders Kept and Other.
type lossSite struct {
	*proctest.BackupFixture
	site      *proctest.HomeSite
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
	site := &proctest.HomeSite{LeaderAddress: fmt.Sprint("127.0.0.1:", freeport.For(t)),
		Settings: []string{"CLUSTER_SECRET=" + proctest.ClusterSecret, "CACHE_DISK_SIZE=256MiB", "KEEP_SIZE=100MiB"}}
	site.Fixture = proctest.NewFixtureUnder(t, ":", append(site.LeaderSettings(), "AUTH_USERS=777000001,777000002,777000003", "UPLOAD_SEGMENT_SIZE=1MiB"),
		"--bots=1", "--users=3")
	s := &lossSite{site: site, BackupFixture: &proctest.BackupFixture{Fixture: site.Fixture, Key: site.RecoveryKey()}}
	site.Join(":")
	site.Join(":")
	for _, u := range s.Telegram.Users {
		s.People = append(s.People, &demo.Client{Control: s.Telegram.Control, Node: s.URL, User: u.ID, Bot: s.Telegram.Bots[0].ID})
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
		s.Must(os.MkdirAll(filepath.Dir(path), 0o700))
		s.Must(os.WriteFile(path, f.content, 0o600))
		s.Must(os.Chtimes(path, time.Time{}, time.Now().Add(-time.Hour)))
		s.files = append(s.files, f)
	}
	for person := range s.People {
		s.uploadOriginals(person).WantEnd(0)
	}
	site.WaitOwners(3)
	site.WaitLimit(201 << 20)
	return s
}

func (s *lossSite) as(person int) *proctest.Fixture {
	return &proctest.Fixture{T: s.T, Telegram: s.Telegram, URL: s.URL, Client: *s.People[person]}
}

func (s *lossSite) uploadOriginals(person int) *proctest.UploadRun {
	run := &proctest.UploadRun{Process: proctest.StartProcess(s.T, []string{"XDG_CONFIG_HOME=" + s.T.TempDir()},
		"upload", filepath.Join(s.originals[person], "Home"), "--server", s.URL)}
	s.as(person).SayToBot(waitLine(run, `Send the code (\d+)`))
	s.as(person).PressButton("Which number", waitLine(run, `Choose the number (\d+)`))
	return run
}

// use gives each file progress and a public link, and shares and keeps the folders Kept.
func (s *lossSite) use() {
	keptBytes := map[int]int64{}
	for i, f := range s.files {
		p, where := s.People[f.person], fmt.Sprint(` FROM files WHERE file_size = `, len(f.content))
		f.id = s.Rows(`SELECT id` + where)[0]
		s.Call(p, "PUT", "/api/files/"+f.id+"/progress", map[string]any{"position": 100 + i, "duration": 5000}, nil)
		var link struct{ URL string }
		s.Call(p, "POST", "/api/links", map[string]any{"file_id": json.Number(f.id)}, &link)
		if f.link = strings.TrimPrefix(link.URL, s.URL); !f.kept {
			continue
		}
		if keptBytes[f.person] == 0 {
			folder := s.Rows(`SELECT folder_id` + where)[0]
			s.Call(p, "PUT", "/api/folders/"+folder+"/shares", map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
			s.Call(p, "POST", "/api/keeps", map[string]any{"folder_id": json.Number(folder)}, nil)
		}
		keptBytes[f.person] += int64(len(f.content))
	}
	s.site.WaitStored(keptBytes[0] + keptBytes[1] + keptBytes[2])
}

// wantContent plays a file by its public link, and a kept one also as a member of its share.
func (s *lossSite) wantContent(node string, f *lossFile) {
	s.T.Helper()
	paths := []string{f.link + "?download=1"}
	if f.kept {
		paths = append(paths, s.as((f.person+1)%3).TicketPath(f.id))
	}
	for _, path := range paths {
		res := proctest.OpenURL(s.T, node+path)
		if got, err := io.ReadAll(res.Body); err != nil || !bytes.Equal(got, f.content) {
			s.T.Fatalf("%s has the status %d and %d bytes (%v): %.200q", f.path, res.StatusCode, len(got), err, got)
		}
	}
}

// wantPostedOnce checks that a channel has one post for each segment of the files, and no other file.
func (s *lossSite) wantPostedOnce(channel int64, files []*lossFile) {
	s.T.Helper()
	var got, want []int
	for _, f := range files {
		for segment := range slices.Chunk(f.content, lossSegmentSize) {
			want = append(want, len(segment))
		}
	}
	var page struct{ Messages []proctest.ChannelPost }
	s.InTelegram("GET", fmt.Sprintf("/channels/%d/messages?limit=1000", channel), nil, &page)
	for _, p := range page.Messages {
		if strings.Contains(p.Text, "Uploaded to TelePlay") {
			got = append(got, p.Media.Size)
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		s.T.Fatalf("the new channel has files of the sizes %v, want %v", got, want)
	}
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
	s.BackUp()
	admin, next, other := s.People[0], s.site.Followers[0], s.site.Followers[1]
	wait.Until(t, "all nodes have the backup", func() bool {
		var status struct{ Nodes []string }
		s.Call(admin, "GET", proctest.BackupPath, nil, &status)
		return len(status.Nodes) == 3
	})
	saved := s.Contents()

	s.ReplaceBot()
	s.InTelegram("DELETE", "/channels/1700000001", nil, nil)
	s.Node.Kill()
	s.Must(os.RemoveAll(s.Data))
	next.Stop()
	channel := proctest.MakeNextChannel(s.InTelegram, admin.Bot)
	restore := &proctest.UploadRun{Process: proctest.StartProcess(t, slices.Concat(next.Env, []string{
		"RECOVERY_KEY=" + s.Key, "TELEGRAM_BOT_TOKEN=" + s.BotToken, fmt.Sprint("TELEGRAM_STORAGE_CHANNEL_ID=", channel.Peer),
	}), "restore")}
	restore.Stdin.Close()
	restore.WantEnd(0, "it moves the files there")
	s.Data, s.URL, next.Env = next.Data, next.URL, append(next.Env, "WEB_BASE_URL="+next.URL)

	start := func(n *proctest.HomeNode) { n.Process = proctest.StartProcess(t, n.Env, "serve", "--no-limits") }
	for _, method := range []string{"messages.sendMedia", "messages.uploadMedia"} { // Telegram does it, but the leader never learns that
		waitHeld := s.HoldCall(method, count/5, true)
		start(next)
		waitHeld()
		next.Kill()
	}
	if !needs.LongVariant() { // otherwise the move waits a minute for the lost node
		s.Must(os.RemoveAll(filepath.Join(s.Data, fmt.Sprintf("kept-%d.json", -s.Telegram.ChannelID))))
	}
	start(next)
	proctest.WaitServing(t, next.Process, next.URL)
	for _, p := range s.People {
		p.Node = next.URL
		s.Must(p.Login(t.Context()))
	}
	var status struct {
		State, Problem    string
		Moved, Left, Lost int
	}
	defer func() { t.Logf("the move: %+v", status) }()
	wait.Until(t, "the move is done", func() bool {
		s.Call(admin, "GET", "/api/admin/channel", nil, &status)
		return status.State == "done" && status.Moved >= count/2
	})
	if status.Moved != count/2 || status.Left != 0 || status.Lost != count/2 {
		t.Fatal("want one half of the files moved, and the other lost")
	}
	kept := slices.DeleteFunc(slices.Clone(s.files), func(f *lossFile) bool { return !f.kept })
	s.wantPostedOnce(channel.ID, kept)
	s.CheckHas(saved)

	type lostFile struct{ Source string }
	var lost struct{ Files []lostFile }
	s.Call(admin, "GET", "/api/lost-files?per_page=100", nil, &lost)
	for _, f := range s.files {
		if slices.ContainsFunc(lost.Files, func(l lostFile) bool { return strings.HasSuffix(l.Source, f.path) }) == f.kept {
			t.Fatalf("the list of lost files is wrong about %s: %v", f.path, lost.Files)
		}
	}
	s.uploadOriginals(0).WantEnd(0, fmt.Sprintf("Sent: %d files", count/2))
	s.wantPostedOnce(channel.ID, s.files)
	if s.Call(admin, "GET", "/api/lost-files", nil, &lost); len(lost.Files) != 0 || len(s.Contents()) != len(saved) {
		t.Fatalf("after the upload %v are lost, and the library has %d things, want %d", lost.Files, len(s.Contents()), len(saved))
	}

	for _, n := range s.site.Followers {
		n.Kill()
		s.Must(os.Rename(filepath.Join(n.Data, "cache"), filepath.Join(t.TempDir(), "cache")))
	}
	start(next)
	start(other)
	proctest.WaitServing(t, next.Process, next.URL)
	proctest.WaitServing(t, other.Process, other.URL)
	for i, f := range s.files {
		s.wantContent(s.site.Followers[i/2%2].URL, f)
	}
}
