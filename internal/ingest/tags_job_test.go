package ingest_test

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Songs that version 1 has read get their tags and lengths, those in rarer formats when a node has ffprobe.
func TestStoredSongsAreReadAgain(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		p, audio := &prober{library: l}, teleplay.Media{Kind: teleplay.MediaAudio, Size: int64(len(mp4))}
		stop := l.lead(ingest.Job{
			Name: "tags", Version: 1, Kinds: []teleplay.FileKind{teleplay.Audio}, Run: func(ctx context.Context, f teleplay.File) (string, error) {
				return "", l.SetTags(ctx, f.ID, teleplay.FileTags{})
			},
		})
		usual, rare := l.add("a.m4a", audio), l.add("b.wma", audio)
		p.runs()
		stop()
		defer l.lead(ingest.Tags{
			Skim: l.Skim, Store: l.SetTags, Prober: p,
			Read: func(context.Context, *io.SectionReader, teleplay.FileKind) teleplay.FileTags {
				return teleplay.FileTags{Song: teleplay.Tags{Title: "Own"}}
			},
			FromFFprobe: func(values map[string]string) teleplay.Tags { return teleplay.Tags{Title: values["title"]} },
		}.Job())()
		want := func(runs string, f teleplay.File, title string, seconds float64) {
			t.Helper()
			got := p.runs()
			if f, err := l.File(t.Context(), l.user, f.ID); err != nil || got != runs || f.Tags.Title != title || f.Duration != seconds {
				t.Errorf("after %q, %s has the title %q and %v s (%v)", got, f.Name, f.Tags.Title, f.Duration, err)
			}
		}
		want("skimmed a.m4a, skimmed b.wma", usual, "Own", 90)
		p.installed.Store(true)
		want("probed b.wma, skimmed b.wma", rare, "Probed", 60)
		want("probed refused.wma, skimmed refused.wma", l.add("refused.wma", audio), "Own", 0)
		audio.Size = 16 // only the first box
		want("probed fragmented.m4a, skimmed fragmented.m4a", l.add("fragmented.m4a", audio), "Probed", 60)
	})
}

// Older nodes took the first picture of a song, and ignored VBRI headers. A picture that came with the post stays.
func TestStoredSongsGetTheirFrontCoverAndLength(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		zeros := strings.Repeat("\x00", 1000)
		vbri := "\xff\xfb\x94\x00" + zeros[:32] + "VBRI" + zeros[:12] + "\x03\xe8" + zeros // 1000 frames
		stop := l.lead(ingest.Job{
			Name: "tags", Version: 1, Kinds: []teleplay.FileKind{teleplay.Audio}, Run: func(ctx context.Context, f teleplay.File) (string, error) {
				return "", l.SetTags(ctx, f.ID, teleplay.FileTags{Cover: teleplay.Thumb{Bytes: []byte("old")}})
			},
		})
		p, audio := &prober{library: l}, teleplay.Media{Kind: teleplay.MediaAudio, Size: 50 << 20, Duration: 99}
		uploaded, sent := l.add("uploaded.mp3", audio), l.add("sent.mp3", audio)
		p.runs()
		stop()
		defer l.lead(ingest.Tags{
			Store: l.SetTags, Prober: p, FromFFprobe: func(map[string]string) (none teleplay.Tags) { return none },
			Skim: func(_ context.Context, f teleplay.File, _ int) *seekable.File {
				return seekable.New(f, func(p []byte, offset int64) (int, error) {
					if offset > 64<<10 {
						t.Errorf("%s is read at the offset %d", f.Name, offset)
					}
					if clear(p); f.ID == uploaded.ID {
						copy(p, vbri)
					}
					return len(p), nil
				})
			},
			Read: func(context.Context, *io.SectionReader, teleplay.FileKind) teleplay.FileTags {
				return teleplay.FileTags{Cover: teleplay.Thumb{Bytes: []byte("front")}, ReplacesThumb: true}
			},
			SentThumb: func(_ context.Context, message int32) ([]byte, error) {
				return map[int32][]byte{sent.Message: []byte("old")}[message], nil
			},
		}.Job())()
		p.runs()
		for _, want := range []struct {
			id      int32
			cover   string
			seconds float64
		}{{uploaded.ID, "front", 24}, {sent.ID, "old", 99}} {
			f, err := l.File(t.Context(), l.user, want.id)
			check(t, err)
			if th, err := l.Thumb(t.Context(), l.user, f.ID); string(th.Bytes) != want.cover || f.Duration != want.seconds {
				t.Errorf("%s has the cover %q and %v s (%v)", f.Name, th.Bytes, f.Duration, err)
			}
		}
	})
}
