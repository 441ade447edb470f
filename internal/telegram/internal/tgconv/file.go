package tgconv

import (
	"cmp"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// File says where Telegram keeps the file of a message, as one bot sees it. The access
// hash and the file reference in Location are valid for this bot only.
type File struct {
	ID       int64
	DC       int
	Size     int64
	Location tg.InputFileLocationClass
	Thumb    *Thumb // thumbnail of the file; nil = Telegram has no suitable one
}

// Input names the file in a new message of the same bot.
func (f File) Input() tg.InputMediaClass {
	switch at := f.Location.(type) {
	case *tg.InputPhotoFileLocation:
		return &tg.InputMediaPhoto{ID: &tg.InputPhoto{ID: at.ID, AccessHash: at.AccessHash, FileReference: at.FileReference}}
	case *tg.InputDocumentFileLocation:
		return &tg.InputMediaDocument{ID: &tg.InputDocument{ID: at.ID, AccessHash: at.AccessHash, FileReference: at.FileReference}}
	}
	return &tg.InputMediaEmpty{}
}

// FileOf returns where Telegram keeps the file of a message. It returns errpolicy.ErrEmptyPost if the
// message does not exist or has no file.
func FileOf(m tg.MessageClass) (File, error) {
	msg, ok := m.(*tg.Message)
	if !ok {
		return File{}, errpolicy.ErrEmptyPost
	}
	switch media := msg.Media.(type) {
	case *tg.MessageMediaDocument:
		d, ok := media.Document.(*tg.Document)
		if !ok {
			return File{}, errpolicy.ErrEmptyPost
		}
		location := func(size string) tg.InputFileLocationClass {
			return &tg.InputDocumentFileLocation{ID: d.ID, AccessHash: d.AccessHash, FileReference: d.FileReference, ThumbSize: size}
		}
		return File{ID: d.ID, DC: d.DCID, Size: d.Size, Location: location(""), Thumb: bestThumb(d.Thumbs, location)}, nil
	case *tg.MessageMediaPhoto:
		p, ok := media.Photo.(*tg.Photo)
		if !ok {
			return File{}, errpolicy.ErrEmptyPost
		}
		location := func(size string) tg.InputFileLocationClass {
			return &tg.InputPhotoFileLocation{ID: p.ID, AccessHash: p.AccessHash, FileReference: p.FileReference, ThumbSize: size}
		}
		best, ok := largest(p.Sizes)
		if !ok {
			return File{}, errpolicy.ErrEmptyPost
		}
		return File{ID: p.ID, DC: p.DCID, Size: int64(best.size), Location: location(best.kind), Thumb: bestThumb(p.Sizes, location)}, nil
	}
	return File{}, errpolicy.ErrEmptyPost
}

// MediaOf describes the file of a message in the types of the root package. It returns nil if the
// message has no file.
func MediaOf(m *tg.Message) *teleplay.Media {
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

// IsSelfDestructing reports whether the sender has given a file a timer.
func IsSelfDestructing(media tg.MessageMediaClass) bool {
	timed, ok := media.(interface{ GetTTLSeconds() (int, bool) })
	if ok {
		_, ok = timed.GetTTLSeconds()
	}
	return ok
}

// AsDocument describes an uploaded file that Telegram must store unchanged.
func AsDocument(file tg.InputFileClass, name, mime string) *tg.InputMediaUploadedDocument {
	return &tg.InputMediaUploadedDocument{
		File:       file,
		ForceFile:  true,
		MimeType:   cmp.Or(mime, "application/octet-stream"),
		Attributes: []tg.DocumentAttributeClass{&tg.DocumentAttributeFilename{FileName: name}},
	}
}
