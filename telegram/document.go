package telegram

import (
	"sync/atomic"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/telegram/internal/errpolicy"
)

// document says where Telegram keeps the file of a storage message, as one bot sees it. The access
// hash and the file reference in location are valid for this bot only.
type document struct {
	id       int64
	dc       int
	size     int64
	location tg.InputFileLocationClass
	thumb    *thumb       // thumbnail of the file; nil = Telegram has no suitable one
	version  int          // documentEntry.version when the cache got this document; if the versions differ, this document is outdated
	worked   *atomic.Bool // true after a successful download with this file reference

	fetchedAt  time.Time     // when the bot read the storage message that contains this file reference
	renewAfter *atomic.Int64 // the file reference is not renewed before this time, in ns since 1970
}

// documentOf returns where Telegram keeps the file of a message. It returns errpolicy.ErrNoFile if the
// message does not exist or has no file.
func documentOf(m tg.MessageClass) (*document, error) {
	msg, ok := m.(*tg.Message)
	if !ok {
		return nil, errpolicy.ErrNoFile
	}
	switch media := msg.Media.(type) {
	case *tg.MessageMediaDocument:
		d, ok := media.Document.(*tg.Document)
		if !ok {
			return nil, errpolicy.ErrNoFile
		}
		location := func(size string) tg.InputFileLocationClass {
			return &tg.InputDocumentFileLocation{ID: d.ID, AccessHash: d.AccessHash, FileReference: d.FileReference, ThumbSize: size}
		}
		return &document{id: d.ID, dc: d.DCID, size: d.Size, location: location(""), thumb: bestThumb(d.Thumbs, location)}, nil
	case *tg.MessageMediaPhoto:
		p, ok := media.Photo.(*tg.Photo)
		if !ok {
			return nil, errpolicy.ErrNoFile
		}
		location := func(size string) tg.InputFileLocationClass {
			return &tg.InputPhotoFileLocation{ID: p.ID, AccessHash: p.AccessHash, FileReference: p.FileReference, ThumbSize: size}
		}
		best, ok := largest(p.Sizes)
		if !ok {
			return nil, errpolicy.ErrNoFile
		}
		return &document{id: p.ID, dc: p.DCID, size: int64(best.size), location: location(best.kind), thumb: bestThumb(p.Sizes, location)}, nil
	}
	return nil, errpolicy.ErrNoFile
}

// photoSize is one size in which Telegram offers a photo or thumbnail.
type photoSize struct {
	kind       string
	w, h, size int
	bytes      []byte // content of the photo or thumbnail, if the message contained it; otherwise nil
}

func photoSizeOf(s tg.PhotoSizeClass) (photoSize, bool) {
	switch s := s.(type) {
	case *tg.PhotoSize:
		return photoSize{s.Type, s.W, s.H, s.Size, nil}, true
	case *tg.PhotoSizeProgressive:
		if n := len(s.Sizes); n > 0 {
			return photoSize{s.Type, s.W, s.H, s.Sizes[n-1], nil}, true
		}
	case *tg.PhotoCachedSize:
		return photoSize{s.Type, s.W, s.H, len(s.Bytes), s.Bytes}, true
	}
	return photoSize{}, false
}

// largest returns the largest of the sizes in which a photo can be downloaded. It ignores small
// pictures that the message itself contains.
func largest(sizes []tg.PhotoSizeClass) (best photoSize, ok bool) {
	for _, s := range sizes {
		if p, is := photoSizeOf(s); is && p.bytes == nil && (!ok || p.w*p.h > best.w*best.h) {
			best, ok = p, true
		}
	}
	return best, ok
}

// mediaOf describes the file of a message in the types of the root package. It returns nil if the
// message has no file.
func mediaOf(m *tg.Message) *teleplay.Media {
	switch media := m.Media.(type) {
	case *tg.MessageMediaDocument:
		d, ok := media.Document.(*tg.Document)
		if !ok {
			return nil
		}
		out := &teleplay.Media{
			Kind: teleplay.MediaDocument, Document: d.ID, DC: d.DCID, Size: d.Size, MIME: d.MimeType,
			Placeholder: placeholder(d.Thumbs), Thumb: bestThumb(d.Thumbs, noLocation) != nil,
		}
		animated := false
		for _, a := range d.Attributes {
			switch a := a.(type) {
			case *tg.DocumentAttributeFilename:
				out.FileName = a.FileName
			case *tg.DocumentAttributeVideo:
				out.Kind, out.Duration, out.Width, out.Height = teleplay.MediaVideo, a.Duration, a.W, a.H
				if a.RoundMessage {
					out.Kind = teleplay.MediaVideoNote
				}
			case *tg.DocumentAttributeAudio:
				out.Kind, out.Duration = teleplay.MediaAudio, float64(a.Duration)
				out.Title, out.Performer = a.Title, a.Performer
				if a.Voice {
					out.Kind = teleplay.MediaVoice
				}
			case *tg.DocumentAttributeImageSize:
				out.Width, out.Height = a.W, a.H
			case *tg.DocumentAttributeAnimated:
				animated = true
			}
		}
		if animated {
			out.Kind = teleplay.MediaAnimation
		}
		return out
	case *tg.MessageMediaPhoto:
		p, ok := media.Photo.(*tg.Photo)
		if !ok {
			return nil
		}
		best, ok := largest(p.Sizes)
		if !ok {
			return nil
		}
		return &teleplay.Media{
			Kind: teleplay.MediaPhoto, Document: p.ID, DC: p.DCID, Size: int64(best.size), MIME: "image/jpeg",
			Width: best.w, Height: best.h, Placeholder: placeholder(p.Sizes), Thumb: bestThumb(p.Sizes, noLocation) != nil,
		}
	}
	return nil
}

// noLocation is for callers of bestThumb that only want to know whether a file has a thumbnail.
func noLocation(string) tg.InputFileLocationClass { return nil }
