package backup

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

var backupMade = time.Unix(1e9, 0).UTC()

// postSegment posts a segment of a set of three, which person 2 has uploaded to a folder of person 1.
func (l *library) postSegment(set int64, number int, age time.Duration) teleplay.Segment {
	s := teleplay.Segment{Document: 10*set + int64(number), Size: int64(100 + number)}
	s.Message, _ = l.channel.change(0, func(p *teleplay.Post) {
		p.Text, _ = teleplay.PostNote{Sender: 2, Owner: 1, Document: s.Document, Name: fmt.Sprintf("Film %d.mkv.%03d", set, number),
			Folders: []teleplay.FolderName{{ID: 3, Name: "Films"}}, Segment: teleplay.SegmentPlace{Number: number, Count: 3, Set: set}}.Caption("")
		p.Date, p.Media = backupMade.Add(-age), &teleplay.Media{Kind: teleplay.MediaDocument, Document: s.Document, Size: s.Size, FileName: "cut_mkv.001"}
	})
	return s
}

// wantFilms checks that person 1 has exactly these films, in the folder of postSegment.
func (l *library) wantFilms(t *testing.T, want map[string][]teleplay.Segment) {
	t.Helper()
	user, err := l.UserByTelegram(t.Context(), 1)
	check(t, err)
	list, err := l.Files(t.Context(), user.ID, teleplay.FileQuery{})
	check(t, err)
	got := map[string][]teleplay.Segment{}
	for _, f := range list.Files {
		if got[f.Name] != nil || f.Folder != 3 || f.Kind != teleplay.Video || f.Size != 306 || !f.Missing.IsZero() {
			t.Errorf("the library has the file %+v", f)
		}
		got[f.Name] = f.Segments
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestSegmentsBecomeOneFile(t *testing.T) {
	const old = 72 * time.Hour
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	r := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(_, _ int32) error { return nil }}
	l.postSegment(1, 1, old)
	first := []teleplay.Segment{{Message: 1, Document: 11, Size: 101}, l.postSegment(1, 2, old), l.postSegment(1, 3, old)}
	_, err := r.Run(t.Context()) // the backup has the first film
	check(t, err)

	for number := range 3 {
		l.postSegment(1, number+1, -time.Hour) // each of its segments was posted again
		l.postSegment(2, number+1, old)        // a film of an earlier library
	}
	third := []teleplay.Segment{{}, l.postSegment(3, 2, old), l.postSegment(3, 3, old)}
	l.postSegment(3, 2, old)
	l.postSegment(4, 1, old)
	l.postSegment(4, 1, old)
	r.Made, r.AddFrom = backupMade, l.postSegment(4, 3, time.Hour).Message+1
	l.channel.last += postsPerRequest
	third[0] = l.postSegment(3, 1, -time.Hour)
	l.postSegment(3, 1, -time.Hour)

	result, err := r.Run(t.Context())
	check(t, err)
	l.wantFilms(t, map[string][]teleplay.Segment{"Film 1.mkv": first, "Film 3.mkv": third})
	want := Result{WithSender: 1, Incomplete: []IncompleteFile{{"Film 4.mkv", 2, 3, backupMade.Add(-time.Hour)}}, NewestPost: 217}
	if diff := cmp.Diff(want, result); diff != "" {
		t.Error(diff)
	}
}

// A rebuild that is interrupted between two segments reads the first one again.
func TestInterruptedRebuildFindsAllSegments(t *testing.T) {
	l := newLibrary(t, &memoryChannel{posts: map[int32]teleplay.Post{}})
	var film []teleplay.Segment
	for number := range 3 {
		l.channel.last += postsPerRequest
		film = append(film, l.postSegment(1, number+1, 0))
	}
	stop := errors.New("interrupted")
	r := Recovery{Channel: l.channel, Library: l, Admin: admin, Progress: func(done, _ int32) error {
		if done >= film[1].Message {
			return stop
		}
		return nil
	}}
	var next int32
	r.Checkpoint = func(done int32) error { next = done + 1; return nil }
	if _, err := r.Run(t.Context()); err != stop || next != film[0].Message {
		t.Fatalf("the rebuild would continue at post %d, want %d; error %v", next, film[0].Message, err)
	}
	r.From, r.Progress = next, func(_, _ int32) error { return nil }
	_, err := r.Run(t.Context())
	check(t, err)
	l.wantFilms(t, map[string][]teleplay.Segment{"Film 1.mkv": film})
}
