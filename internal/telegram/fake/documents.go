package fake

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// defaultMIME has, for each kind of file, the MIME type of files whose sender names none.
var defaultMIME = map[string]string{
	"video": "video/mp4", "audio": "audio/mpeg", "voice": "audio/ogg", "document": "application/octet-stream",
	"photo": "image/jpeg", "animation": "video/mp4", "video_note": "video/mp4", "sticker": "image/webp",
}

// The sizes in bytes of the largest file and the largest photo that the fake Telegram accepts.
const (
	maxFileSize  = 4 << 30
	maxPhotoSize = 10 << 20
)

// document is a file that the fake Telegram stores. All messages that contain the file share one
// document. Its id is the same for all accounts, and its bytes never change.
type document struct {
	ID        int64   `json:"id"`
	Kind      string  `json:"kind"`
	DC        int     `json:"dc"`
	Size      int64   `json:"size"`
	FileName  string  `json:"file_name,omitempty"`
	MIME      string  `json:"mime_type"`
	Duration  float64 `json:"duration,omitempty"`
	Width     int     `json:"width,omitempty"`
	Height    int     `json:"height,omitempty"`
	Title     string  `json:"title,omitempty"`
	Performer string  `json:"performer,omitempty"`
	Date      int64   `json:"date"`
	Source    source  `json:"source"`
	Modified  int64   `json:"modified,omitempty"` // modification time of the source file in Unix nanoseconds, to notice later changes
	Blob      blob    `json:"blob"`               // the stored bytes of the file; empty = the file's bytes come from Source
	Stripped  []byte  `json:"stripped,omitempty"`
	Thumbs    []thumb `json:"thumbs,omitempty"`

	Attributes []byte `json:"attributes,omitempty"` // TL-encoded attributes of a file that a bot has uploaded

}

// prepareDocument creates the document for the file that m describes, still without an id. If m
// names a stored document, prepareDocument returns that document. It reads, draws and hashes files,
// which can take long, so the caller must not hold w.mu.
func (w *world) prepareDocument(m media) (document, error) {
	if _, ok := defaultMIME[m.Kind]; !ok {
		return document{}, invalid("unknown kind of file %q", m.Kind)
	}
	if m.Source.Document != 0 {
		w.mu.Lock()
		d, ok := w.db.documents.rows[m.Source.Document]
		w.mu.Unlock()
		if !ok {
			return d, notFound("document")
		}
		if d.Kind != m.Kind {
			return d, teleplay.Fail(teleplay.ErrConflict, "conflict",
				fmt.Sprintf("document %d has the kind %s and cannot be sent as another kind", d.ID, d.Kind))
		}
		return d, nil
	}
	if m.DC != 0 && !slices.Contains(w.dcs, m.DC) {
		return document{}, invalid("there is no DC %d", m.DC)
	}
	d := document{
		Kind: m.Kind, DC: m.DC, FileName: storedName(m.FileName), MIME: m.MIME, Duration: m.Duration, Width: m.Width, Height: m.Height,
		Title: m.Title, Performer: m.Performer, Date: w.now().Unix(), Source: m.Source,
	}
	d.MIME = cmp.Or(d.MIME, defaultMIME[m.Kind])
	if err := w.readSource(&d); err != nil {
		return d, err
	}
	cover, err := w.thumbSource(m.Thumb)
	if err == nil {
		err = w.createSizes(&d, cover)
	}
	return d, err
}

// storeDocument stores a prepared document and returns its id. If the document names no DC, it gets
// the next DC in turn. A document that has an id is stored already.
func (w *world) storeDocument(d document) int64 {
	if d.ID != 0 {
		return d.ID
	}
	n := w.next("document")
	d.ID = int64(binary.LittleEndian.Uint64(w.secret("document", 0, n))>>2 | 1<<61)
	if d.DC == 0 {
		d.DC = w.dcs[int(n-1)%len(w.dcs)]
	}
	w.db.documents.put(d.ID, d)
	return d.ID
}

func (d document) view() storedView {
	s := d.Source
	if s.Seed != nil {
		s.Size = d.Size
	}
	return storedView{
		Kind: d.Kind, Document: d.ID, Size: d.Size, DC: d.DC, FileName: d.FileName, MIME: d.MIME,
		Duration: d.Duration, Width: d.Width, Height: d.Height, Source: s,
	}
}

func (w *world) documentByID(id int64) (storedView, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	d, ok := w.db.documents.rows[id]
	if !ok {
		return storedView{}, notFound("document")
	}
	return d.view(), nil
}

// documentBytes returns a reader for up to length bytes of the document with the given id, from
// offset on, and how many bytes the reader has. A negative length means all bytes up to the end.
func (w *world) documentBytes(id, offset, length int64) (*io.SectionReader, int64, error) {
	w.mu.Lock()
	d, ok := w.db.documents.rows[id]
	w.mu.Unlock()
	if !ok {
		return nil, 0, notFound("document")
	}
	c, err := w.content(d)
	if err != nil {
		return nil, 0, err
	}
	if offset < 0 || offset > c.size {
		return nil, 0, invalid("offset %d is outside of the file", offset)
	}
	n := c.size - offset
	if length >= 0 {
		n = min(n, length)
	}
	return io.NewSectionReader(c, offset, n), n, nil
}
