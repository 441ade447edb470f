package library

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/media/subtitle"
	"github.com/teleplay/teleplay/internal/media/vobsub"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// probeWait is how long a plan waits for what is not stored. It is less than the time for which players wait for a plan.
	probeWait = 8 * time.Second
	// probeLife is how long that is remembered. A node can get another ffmpeg meanwhile.
	probeLife = 4 * time.Hour
	// maxFilesBeside limits the files that are read for one plan, and maxTracks the tracks of each kind in it.
	maxFilesBeside, maxTracks = 24, 100
)

// probed returns the result of read, or an earlier one for the same bytes. The Container is empty if there is none in time.
// A damaged file has no tracks.
func (l *Library) probed(ctx context.Context, file teleplay.File, read func(context.Context) (facts.Facts, error)) facts.Facts {
	known, key := &l.o.Streams.probed, seekable.KeyOf(file)
	if f, ok := known.Lookup(key); ok {
		return f
	}
	if l.o.Streams.CutOff(file) {
		return facts.Facts{}
	}
	ctx, cancel := context.WithTimeout(ctx, probeWait)
	defer cancel()
	f, err := read(ctx)
	if errors.Is(err, facts.ErrDamaged) {
		f = facts.Facts{Container: "damaged"}
	} else if err != nil || f.Container == "" {
		return facts.Facts{}
	}
	known.PutFor(key, f, probeLife)
	return f
}

// usualSounds are the codecs that all versions of ffmpeg decode.
var usualSounds = strings.Fields("aac mp3 mp2 opus vorbis flac ac3 eac3 dts truehd alac wmav2 amr_nb")

// withDecoders sets Track.NoDecoder. It asks ffprobe only about a film with unusual sound.
func (l *Library) withDecoders(ctx context.Context, film teleplay.File, f facts.Facts) facts.Facts {
	isUnusual := func(t facts.Track) bool {
		return !slices.Contains(usualSounds, t.Codec) && (t.Codec != "pcm" || f.Container == "mp4")
	}
	var found facts.Facts
	if len(f.Video) > 0 && slices.ContainsFunc(f.Audio, isUnusual) {
		found = l.probed(ctx, film, func(ctx context.Context) (facts.Facts, error) { return l.o.Prober.Probe(ctx, film, false) })
	}
	f.Audio = slices.Clone(f.Audio)
	for i, t := range f.Audio {
		f.Audio[i].NoDecoder = isUnusual(t) && i < len(found.Audio) && found.Audio[i].NoDecoder
	}
	return f
}

// withTracksBeside adds the tracks of the sound files and VobSub files that a viewer sees beside a film. A guest gets
// none, because the page of a public link offers no choice. cutOff has the files whose tracks cannot play during an outage.
func (l *Library) withTracksBeside(ctx context.Context, v access.Viewer, film teleplay.File, f facts.Facts) (_ facts.Facts, cutOff []int32, _ error) {
	if v.Link != nil || len(f.Video) == 0 {
		return f, nil, nil
	}
	all, err := l.trackFiles(ctx, v.Watcher(), film.ID)
	files := slices.DeleteFunc(slices.Clone(all), func(file teleplay.File) bool { return file.Kind != teleplay.Audio && picturesOf(file, all).ID == 0 })
	// A file that arrives while the film plays must not change the numbers of the other tracks.
	slices.SortFunc(files, func(a, b teleplay.File) int { return cmp.Or(a.Created.Compare(b.Created), cmp.Compare(a.ID, b.ID)) })
	found := make([]facts.Facts, min(len(files), maxFilesBeside))
	var reads sync.WaitGroup
	for i := range found {
		reads.Go(func() { found[i] = l.tracksIn(ctx, l.withDate(ctx, files[i])) })
	}
	reads.Wait()
	for i, more := range found {
		f.Audio, f.Subtitles = addTracks(f.Audio, more.Audio, film, files[i]), addTracks(f.Subtitles, more.Subtitles, film, files[i])
		if pictures := picturesOf(files[i], all); l.o.Streams.CutOff(files[i]) || (pictures.ID != 0 && l.o.Streams.CutOff(pictures)) {
			cutOff = append(cutOff, files[i].ID)
		}
	}
	return f, cutOff, err
}

// tracksIn returns the tracks of a sound file or an .idx file.
func (l *Library) tracksIn(ctx context.Context, file teleplay.File) facts.Facts {
	if file.Kind != teleplay.Audio {
		return l.probed(ctx, file, func(ctx context.Context) (facts.Facts, error) {
			index, err := vobsub.Read(l.o.Streams.Seekable(ctx, file))
			f := facts.Facts{Container: "vobsub"}
			for _, t := range index.Tracks {
				f.Subtitles = append(f.Subtitles, facts.Track{Codec: "vobsub", Language: playback.LanguageCode(t.Language)})
			}
			return f, err
		})
	}
	f := l.probed(ctx, file, func(ctx context.Context) (facts.Facts, error) {
		return facts.ReadOrProbe(ctx, l.o.Streams.Seekable(ctx, file), file, l.o.Prober, false)
	})
	if f.Container == "" { // nearly all have one track
		f.Audio = []facts.Track{{Codec: extensionOf(file)}}
	}
	return facts.Facts{Audio: f.Audio}
}

func extensionOf(f teleplay.File) string {
	return strings.ToLower(strings.TrimPrefix(path.Ext(f.Name), "."))
}

// addTracks adds the tracks of a file to those of its film. The name of a file with one track knows its language best.
func addTracks(tracks, more []facts.Track, film, file teleplay.File) []facts.Track {
	d := subtitle.Describe(film.Name, file.Name)
	if file.Work != nil && file.Work.Label != "" { // this has the words of its folders too
		d = subtitle.DescribeTags(file.Work.Label)
	}
	note := d.Label
	if d.Language != "" {
		note = strings.Trim(strings.TrimPrefix(note, subtitle.DescribeTags(d.Language).Label), " ()")
	}
	tracks = slices.Clip(tracks)
	for n, t := range more[:min(len(more), max(maxTracks-len(tracks), 0))] {
		t.File, t.Number, t.Default, t.Forced = file.ID, n, false, d.Forced
		if len(more) == 1 {
			t.Language, t.Title = cmp.Or(d.Language, t.Language), cmp.Or(note, t.Title)
		}
		t.Language, t.Title = cmp.Or(t.Language, d.Language), cmp.Or(t.Title, note)
		hasName := func(other facts.Track) bool { return *playback.NameOf(other) == *playback.NameOf(t) }
		if slices.ContainsFunc(tracks, hasName) { // the choice for a series must tell them apart
			t.Title = strings.TrimSpace(t.Title + " " + strings.ToUpper(extensionOf(file)))
		}
		tracks = append(tracks, t)
	}
	return tracks
}
