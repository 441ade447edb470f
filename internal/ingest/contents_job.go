package ingest

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/media/chapters"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	contentsJob = "contents"
	// newFor is how long a file counts as new. The leader fetches the beginning and the index of a new file
	// for its first viewer, unless it is a photo. So reading it through the cache downloads nothing twice.
	newFor = 10 * time.Minute
)

// isOld reports whether a file is older than newFor, or imported. An imported file has no date, and its size may be wrong.
func isOld(f teleplay.File) bool { return time.Since(f.Created) > newFor || f.Date.IsZero() }

// Contents finds the type and the length of a file whose length is unknown, and the facts of a film or a song.
type Contents struct {
	Files interface { // node.Engine
		Background(ctx context.Context, f teleplay.File) *seekable.File
		Skim(ctx context.Context, f teleplay.File, limit int) *seekable.File
	}
	Catalog interface {
		AddDetected(ctx context.Context, f teleplay.File, found teleplay.Detected) error
		TaskResult(ctx context.Context, job string, user, file int32) (string, error)
		ReplaceTaskResult(ctx context.Context, job string, user, file int32, old, result string) error
	}
	Prober facts.Prober // nil = only MP4 and Matroska get facts
}

// contentsResult is the job's stored result for a film.
type contentsResult struct {
	Facts facts.Facts `json:"facts"`
	Size  int64       `json:"size"` // of the file that was read. It changes when an imported file gets its details, or pieces are joined
	// Complete is false in earlier results, whose facts may lack Fragmented and the purposes of tracks.
	Complete bool `json:"knows_purposes"`
}

func (c Contents) Job() Job {
	return Job{
		Name: contentsJob, Version: 3, Kinds: []teleplay.FileKind{teleplay.Video, teleplay.Audio, teleplay.Image, teleplay.Document}, Run: c.run,
		Limited: func() bool { return c.Prober == nil || !c.Prober.CanProbe() },
		Timeout: 5 * time.Minute, // ffprobe may read 32 MiB, behind all players
	}
}

func (c Contents) run(ctx context.Context, f teleplay.File) (string, error) {
	if f.Kind == teleplay.Document && !filetype.LacksExtension(f.Name) {
		return "", nil
	}
	r := c.Files.Background(ctx, f)
	old := isOld(f)
	if old && f.Kind == teleplay.Image { // its exact type is not worth a download
		return "", nil
	} else if old || f.Kind == teleplay.Image {
		r = c.Files.Skim(ctx, f, facts.MaxBytes)
	}
	found, err := length.Find(r, f, func() (facts.Facts, error) { return c.readFacts(ctx, r, f, true) })
	if err != nil {
		return "", err
	}
	switch f.Kind {
	case teleplay.Video:
		found.Summary = summarize(found.Facts)
	case teleplay.Audio:
		found.Facts, found.FactsErr = c.readFacts(ctx, r, f, true)
	default:
		return "", c.Catalog.AddDetected(ctx, f, found.Detected) // if the file turns out to be a film, it gets a new task
	}
	switch err := cmp.Or(c.Catalog.AddDetected(ctx, f, found.Detected), found.FactsErr); {
	case errors.Is(err, facts.ErrDamaged): // a viewer's request reads the file again, and gets the reason
		return "", nil
	case err != nil:
		return "", err
	case found.Facts.Container == "":
		return "", ErrLimited
	}
	result, err := json.Marshal(contentsResult{Facts: found.Facts, Size: f.Size, Complete: true})
	return string(result), err
}

// Detect returns the type and the length of a video while somebody waits, and stores nothing. They are zero if it cannot be read.
func (c Contents) Detect(ctx context.Context, f teleplay.File) teleplay.Detected {
	r := c.Files.Background(ctx, f)
	found, _ := length.Find(r, f, func() (facts.Facts, error) { return c.readFacts(ctx, r, f, false) })
	return found.Detected
}

func (c Contents) readFacts(ctx context.Context, r io.ReaderAt, f teleplay.File, background bool) (facts.Facts, error) {
	if f.Kind != teleplay.Audio {
		return facts.ReadOrProbe(ctx, r, f, c.Prober, background)
	}
	found, err := length.ReadSong(ctx, r, f, c.Prober, background)
	if found.Container == "mp3" && found.Duration >= chapters.LongAudio {
		found.Chapters = chapters.FromID3(r)
	}
	return found, err
}

// StoredFacts returns the facts of a film that the user sees. Their Container is empty if the job has found none.
func (c Contents) StoredFacts(ctx context.Context, user int32, f teleplay.File) (facts.Facts, error) {
	var result contentsResult
	if _, err := c.read(ctx, user, f.ID, &result); err != nil || result.Size != f.Size {
		return facts.Facts{}, err
	}
	stored := result.Facts
	stored.Incomplete = !result.Complete && (stored.Container == "mp4" || len(stored.Audio) > 1 || len(stored.Subtitles) > 0)
	return stored, nil
}

// CompleteFacts reads the facts of a film again from its bytes r, while the user waits. It replaces the stored ones
// only if it finds tracks. A higher version of the job would read all films instead.
func (c Contents) CompleteFacts(ctx context.Context, user int32, f teleplay.File, r io.ReaderAt) error {
	old, err := c.Catalog.TaskResult(ctx, contentsJob, user, f.ID)
	if err != nil {
		return err
	}
	found, err := c.readFacts(ctx, r, f, false)
	if err != nil || found.Streams == 0 {
		return err
	}
	result, err := json.Marshal(contentsResult{Facts: found, Size: f.Size, Complete: true})
	if err != nil {
		return err
	}
	return c.Catalog.ReplaceTaskResult(ctx, contentsJob, user, f.ID, old, string(result))
}

// Stored returns the tracks and chapters of a film that the user sees, if the job has read them.
func (c Contents) Stored(ctx context.Context, user, file int32) (_ filmindex.Contents, found bool, err error) {
	var result struct {
		contentsResult
		filmindex.Contents // the result of version 1
	}
	found, err = c.read(ctx, user, file, &result)
	if result.Facts.Container != "" {
		return filmindex.ContentsOf(result.Facts), found, err
	}
	return result.Contents, found, err
}

func (c Contents) read(ctx context.Context, user, file int32, result any) (found bool, err error) {
	text, err := c.Catalog.TaskResult(ctx, contentsJob, user, file)
	if err != nil || text == "" {
		return false, err
	}
	return true, json.Unmarshal([]byte(text), result)
}
