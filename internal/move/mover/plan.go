package mover

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// sources has the old posts that still have their documents, by their numbers.
type sources map[int32]repost.Source

var errChannelRefused = teleplay.Fail(teleplay.ErrDenied, "channel_admin_required",
	"Telegram refuses the storage channel. Make the bot its administrator again, or move to another channel.")

// readSources asks Telegram for the posts of files. Only its answer, or its refusal of a channel, makes a post count as gone.
func (w *worker) readSources(ctx context.Context, files ...repost.File) (sources, error) {
	byChannel := map[int64][]teleplay.Segment{}
	for _, f := range files {
		if f.Channel.Refuses { // the bot may still be in it, but has no right to copy from there
			continue
		}
		for _, s := range f.Posts() {
			s.Address = w.storage.Locate(s.Message, s.Address)
			byChannel[s.Address.Channel] = append(byChannel[s.Address.Channel], s)
		}
	}
	all := sources{}
	for channel, segments := range byChannel {
		for batch := range slices.Chunk(segments, batchSize) {
			found, err := w.read(ctx, channel, batch)
			if err != nil {
				return nil, err
			}
			for _, s := range batch {
				if source, ok := found[s.Address.Message]; ok && (s.Document == source.ID || s.Document == 0) {
					all[s.Message] = source
				}
			}
		}
	}
	return all, nil
}

func (w *worker) read(ctx context.Context, channel int64, segments []teleplay.Segment) (found map[int32]repost.Source, err error) {
	messages := slicesx.Map(segments, func(s teleplay.Segment) int32 { return s.Address.Message })
	err = w.patiently(ctx, func() (err error) {
		found, err = w.o.Telegram.Read(ctx, channel, messages)
		return err
	})
	switch {
	case !errors.Is(err, attach.ErrNoAccess):
		return found, err
	case channel == w.storage.Current():
		return nil, errChannelRefused
	case !slices.Contains(w.refused, channel):
		w.refused = append(w.refused, channel)
	}
	return nil, nil
}

// plan lists the new posts of a file.
type plan struct {
	file  repost.File
	steps []step
	count int   // of all posts that the file will have
	set   int64 // see teleplay.SegmentPlace
}

// step is one new post. Its Message is 0 until it is posted, and its document has no id while its bytes must be uploaded.
type step struct {
	repost.Posted
	old     teleplay.Segment
	place   int    // 1 = the file's first post
	offset  int64  // of its bytes in the file
	caption string // what a person has written under the old post
}

func (s step) needsUpload() bool { return s.Document.ID == 0 }

// plan decides from where each new post of a file gets its document. It continues what earlier tries have left.
func (w *worker) plan(ctx context.Context, f repost.File, found sources) (p plan, err error) {
	p = plan{file: f, set: setOf(f.File, w.storage.Current())}
	earlier, err := w.findDrafts(ctx, f.File)
	if err != nil {
		return p, err
	}
	whole := !slices.ContainsFunc(f.Posts(), func(s teleplay.Segment) bool { return found[s.Message].ID == 0 })
	var end int64
	for _, old := range f.Posts() {
		offset := end
		end += old.Size
		source, exists := found[old.Message]
		channel := w.storage.Locate(old.Message, old.Address).Channel
		isFormer := channel != w.storage.Current() && w.storage.Has(channel)
		if exists && !isFormer && (whole || !old.Address.Attached) { // no file has both attached posts and others
			p.count++
			if source.Set != 0 {
				p.set = source.Set
			}
			continue
		}
		pieces := cut(old, old.Size)
		if !exists && earlier[pieces[0]].Message == 0 {
			pieces = cut(old, w.o.MaxPost)
		}
		for _, piece := range pieces {
			p.count++
			s := step{Posted: earlier[piece], old: old, place: p.count, offset: offset + piece.Start}
			s.Piece, s.caption = piece, ingest.SendersCaption(source.Post)
			if len(pieces) == 1 {
				s.Key = old.Key()
			}
			if exists && (s.needsUpload() || s.Document.ID == source.ID) {
				source.After = s.Document.After
				s.Document = source.Document
			}
			p.steps = append(p.steps, s)
		}
	}
	if p.count > teleplay.MaxSegments {
		return p, teleplay.Fail(teleplay.ErrInvalid, "too_large", "It would need too many posts. Download it, delete it, and upload it again.")
	}
	return p, nil
}

// findDrafts returns the drafts of a file with their posts. Repeating the request would not do: a random id counts only for one bot.
func (w *worker) findDrafts(ctx context.Context, f teleplay.File) (map[repost.Piece]repost.Posted, error) {
	drafts, err := w.o.Catalog.Drafts(ctx, f)
	found := map[repost.Piece]repost.Posted{}
	for _, d := range drafts {
		if found[d.Piece], err = w.find(ctx, d); err != nil {
			break
		}
	}
	return found, err
}

func (w *worker) find(ctx context.Context, d repost.Draft) (repost.Posted, error) {
	p := repost.Posted{Draft: d}
	err := w.patiently(ctx, func() (err error) {
		p.Message, err = w.o.Telegram.Find(ctx, d)
		return err
	})
	return p, err
}

// cut divides a post into at least one piece of at most limit bytes.
func cut(s teleplay.Segment, limit int64) (pieces []repost.Piece) {
	for start := int64(0); start < s.Size || pieces == nil; start += limit {
		pieces = append(pieces, repost.Piece{Post: s.Message, Range: teleplay.Range{Start: start, Length: min(limit, s.Size-start)}})
	}
	return pieces
}

// setOf returns the number that connects the captions of a file's segments. It is the same after a crash or a restore.
func setOf(f teleplay.File, channel int64) int64 {
	sum := sha256.Sum256(fmt.Append(nil, channel, f.ID, f.Message))
	return int64(binary.BigEndian.Uint64(sum[:])>>1 | 1)
}

// neededFromHome returns the old posts whose bytes must be uploaded.
func (p plan) neededFromHome() (needed []teleplay.Segment) {
	for _, s := range p.steps {
		if s.needsUpload() {
			needed = append(needed, s.old)
		}
	}
	return slices.Compact(needed)
}

// label returns the name and the place of a new post, as an upload would give them.
func (p plan) label(s step, name string) (string, teleplay.SegmentPlace) {
	if p.count == 1 {
		return name, teleplay.SegmentPlace{}
	}
	return fmt.Sprintf("%s.%03d", name, s.place), teleplay.SegmentPlace{Number: s.place, Count: p.count, Set: p.set}
}
