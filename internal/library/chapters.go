package library

import (
	"context"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/media/chapters"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxSheets is how many cue sheets are read for one audio file.
const maxSheets = 8

// maxChapterReads is for how many files chapters are read at once, because each tag is held in memory. Further requests wait.
const maxChapterReads = 4

// audioChapters returns the chapters of an audio file whose container has none: those in its tags, or else the tracks of a cue sheet.
func (l *Library) audioChapters(ctx context.Context, v access.Viewer, f teleplay.File) ([]facts.Chapter, error) {
	release, err := l.o.Streams.chapters.Wait(ctx)
	if err != nil {
		return nil, err
	}
	defer release()
	r := l.o.Streams.Seekable(ctx, f)
	if list := chapters.FromID3(r); len(list) > 1 || r.Err() != nil {
		return list, r.Err()
	}
	list, err := l.cueTracks(ctx, v, f)
	hasComments := slices.Contains([]string{".opus", ".ogg", ".oga", ".flac"}, strings.ToLower(path.Ext(f.Name)))
	if (err == nil || errors.Is(err, teleplay.ErrInvalid)) && list == nil && hasComments && f.Work != nil && f.Work.Book {
		probed, _ := l.o.Prober.Probe(ctx, f, false) // the book also plays without chapters
		if len(probed.Chapters) > 0 {
			return probed.Chapters, nil
		}
	}
	return list, err
}

// cueTracks returns the tracks that a cue sheet in the folder of an audio file lists for it.
// It fails with ErrInvalid if no sheet lists any, and one that must be meant for this file is unreadable.
func (l *Library) cueTracks(ctx context.Context, v access.Viewer, f teleplay.File) ([]facts.Chapter, error) {
	sheets, err := l.sheetsBeside(ctx, v, f)
	if err != nil || len(sheets) == 0 {
		return nil, err
	}
	audio, err := l.o.Catalog.Files(ctx, v.Watcher(), teleplay.FileQuery{Folder: &f.Folder, Kind: teleplay.Audio, PerPage: 2, WithoutTotal: true})
	if err != nil {
		return nil, err
	}
	isOnly := len(audio.Files) == 1
	var unreadable error
	for _, listed := range sheets {
		sheet, err := l.FileToSend(ctx, v, listed.ID)
		if err != nil || !sheet.Missing.IsZero() {
			continue
		}
		data, err := io.ReadAll(io.LimitReader(l.o.Streams.Seekable(ctx, sheet), chapters.MaxSheetSize))
		if err != nil {
			return nil, err
		}
		parsed, err := chapters.ParseSheet(sheet.Name, data)
		if err != nil && (isOnly || chapters.IsNamedAfter(sheet.Name, f.Name)) {
			unreadable = notUsed(sheet, err)
		} else if tracks := parsed.TracksOf(f.Name, f.Duration, isOnly); tracks != nil {
			return tracks, nil
		}
	}
	return nil, unreadable
}

// sheetsBeside returns the cue sheets that are named after an audio file. If there is none, it returns all of its folder, unless they are many.
func (l *Library) sheetsBeside(ctx context.Context, v access.Viewer, f teleplay.File) ([]teleplay.File, error) {
	q := teleplay.FileQuery{Folder: &f.Folder, Search: "cue", MaxSize: new(int64(chapters.MaxSheetSize)), PerPage: 100, WithoutTotal: true}
	found, err := l.o.Catalog.Files(ctx, v.Watcher(), q)
	if len(found.Files) == q.PerPage {
		q.Search = strings.TrimSuffix(f.Name, path.Ext(f.Name)) + " cue"
		found, err = l.o.Catalog.Files(ctx, v.Watcher(), q)
	}
	var named, others []teleplay.File
	for _, sheet := range found.Files {
		switch {
		case !strings.EqualFold(path.Ext(sheet.Name), ".cue"):
		case chapters.IsNamedAfter(sheet.Name, f.Name):
			named = append(named, sheet)
		default:
			others = append(others, sheet)
		}
	}
	if len(named) == 0 && len(others) <= maxSheets {
		return others, err
	}
	return named[:min(len(named), maxSheets)], err
}
