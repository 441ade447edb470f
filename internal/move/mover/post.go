package mover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

var (
	errNeedsUpload = errors.New("the file must come from home")
	errNoCopying   = teleplay.Fail(teleplay.ErrConflict, "refused", "Telegram does not let the bot post it again. "+
		"Switch off \"Restrict saving content\" in the old channel, or keep the file at home.")
)

// goneError says that the bytes of some posts are neither in Telegram nor at home.
type goneError struct {
	posts    []int32
	unusable bool // they are at home, but cannot be sent
}

func (e goneError) Error() string { return fmt.Sprintf("the posts %v are nowhere", e.posts) }

// isRefusal reports whether Telegram has certainly made no post, because of the document.
func isRefusal(err error) bool {
	e, ok := errors.AsType[*teleplay.Error](err)
	return ok && (e == teleplay.ErrPartsLost || e.Code == "protected" || e.Code == "refused" || e.Code == "file_missing")
}

// moveFile gives a file its new posts. If Telegram refuses a document, its reference may be too old, so moveFile
// reads the old posts again. After a second refusal only the copy at home helps.
func (w *worker) moveFile(ctx context.Context, f repost.File, found sources, mayUpload bool) (err error) {
	if f.Channel.ForbidsSaving {
		return w.o.Catalog.GiveUp(ctx, f.File, texts.New("I have not sent “{name}” again, because its channel forbids saving.", texts.Values{"name": f.Name}))
	}
	if err := w.try(ctx, f, found, mayUpload); !isRefusal(err) {
		return err
	}
	if found, err = w.readSources(ctx, f); err != nil {
		return err
	}
	if err := w.try(ctx, f, found, mayUpload); !isRefusal(err) || len(found) == 0 {
		return err
	}
	for _, s := range f.Posts() {
		if s.Address.Attached || w.storage.Locate(s.Message, s.Address).Channel != w.storage.Current() {
			delete(found, s.Message)
		}
	}
	if err = w.try(ctx, f, found, mayUpload); errors.As(err, new(goneError)) {
		return errNoCopying // the file still plays from its old posts, so it is not lost
	}
	return err
}

func (w *worker) try(ctx context.Context, f repost.File, found sources, mayUpload bool) error {
	p, err := w.plan(ctx, f, found)
	if err != nil {
		return err
	}
	needed := p.neededFromHome()
	gone := goneError{posts: teleplay.PostNumbers(needed)}
	if needed != nil && !w.isAtHome(f, needed) {
		return gone
	}
	if f.Lost {
		if err := w.o.Catalog.Enqueue(ctx, f.ID); err != nil {
			return err
		}
	}
	var sums checksums
	if needed != nil {
		if !mayUpload {
			return errNeedsUpload
		}
		sums, err = w.verify(ctx, p)
	}
	var made []repost.Posted
	if err == nil {
		made, err = w.postAll(ctx, p, sums)
	}
	if gone.unusable = errors.Is(err, errDamaged) || errors.Is(err, errNotTaken); gone.unusable {
		return cmp.Or[error](w.reportUnusable(ctx, f, err), gone)
	} else if err != nil {
		return err
	}
	return w.o.Catalog.Finish(ctx, f, made)
}

// reportUnusable tells the owner who has asked for a file. A move only counts it as lost.
func (w *worker) reportUnusable(ctx context.Context, f repost.File, cause error) error {
	notice := texts.New("I have not sent “{name}” again, because its copy at home is damaged. Upload the original again.", texts.Values{"name": f.Name})
	if errors.Is(cause, errNotTaken) {
		notice = texts.New("I have not sent “{name}” again, because Telegram does not store it unchanged. "+
			"Download it, put it into a ZIP archive, and upload that.", texts.Values{"name": f.Name})
	}
	w.o.Log.Error("a file cannot be sent from home", "file", f.ID, "err", cause)
	if f.Former {
		return nil
	}
	return w.o.Catalog.GiveUp(ctx, f.File, notice)
}

// postAll returns the posts of all steps, and makes those that do not exist yet.
func (w *worker) postAll(ctx context.Context, p plan, sums checksums) (made []repost.Posted, err error) {
	for _, s := range p.steps {
		if s.Message == 0 {
			if s.Posted, err = w.post(ctx, p, s, sums); err != nil {
				return nil, err
			}
		}
		made = append(made, s.Posted)
	}
	return made, nil
}

// post makes the post of a step.
func (w *worker) post(ctx context.Context, p plan, s step, sums checksums) (made repost.Posted, err error) {
	s.Random = cmp.Or(s.Random, rand.Int64()|1)
	if s.needsUpload() {
		if s.Document.UploadedDocument, err = w.upload(ctx, p, s, sums); err != nil {
			return made, err
		}
	}
	made.Draft = s.Draft
	err = w.patiently(ctx, func() (err error) {
		var note teleplay.PostNote
		if made.Draft, note, err = w.o.Catalog.SaveDraft(ctx, p.file.File, made.Draft); err != nil {
			return err
		}
		note.Document, note.Key, note.Hash = s.Document.ID, s.Key, p.file.Hash
		note.Name, note.Segment = p.label(s, note.Name)
		caption := ingest.MovedCaption(note, s.caption, ingest.Origin{ReadsAs: p.file.ReadsAs, WasAttached: p.file.WasAttached})
		made.Message, err = w.o.Telegram.Post(ctx, made.Draft, caption)
		return err
	})
	if isRefusal(err) {
		err = cmp.Or(w.o.Catalog.DropDraft(ctx, made), err)
	}
	return made, err
}
