package fake

import (
	"os"
	"testing"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// Unused parts have no common limit. They end after their time, and leave no file.
func TestUnusedParts(t *testing.T) {
	b := newTestWorld(t, Options{Data: t.TempDir()})
	parts := 2
	if needs.LongVariant() {
		parts = 2400 // two files of 1,200 MiB
	}
	data := make([]byte, maxPart)
	save := func(file int64, part int) {
		must(do[*tg.BoolTrue](b, mainBot, 2, &tg.UploadSaveBigFilePartRequest{FileID: file, FilePart: part, FileTotalParts: maxParts, Bytes: data}))(t)
	}
	for n := range parts {
		save(1, n)
		save(2, n)
	}
	first := b.uploads[uploadKey{2, mainBot, 1, true}].file
	b.now = b.now.Add(uploadLife + time.Second)
	save(3, maxParts-1)
	if _, err := first.Stat(); err == nil || len(b.uploads) != 1 || len(must(os.ReadDir(b.blobs.dir))(t)) != 1 {
		t.Errorf("%d uploads remain, want 1, and no file of the others (error %v)", len(b.uploads), err)
	}
}

func TestNoUploadsAtMediaOnlyAddress(t *testing.T) {
	w := startWithWorld(t)
	list := w.addressList()
	client := w.clientAt(list[len(list)-1], mainBot)
	for _, r := range []bin.Object{
		&tg.UploadSaveFilePartRequest{FileID: 1, Bytes: []byte("a")}, &tg.UploadSaveBigFilePartRequest{FileID: 1, FileTotalParts: 1, Bytes: []byte("a")},
	} {
		if text := client.failure(client.send(layered(tg.Layer, r))); text != "ADDRESS_MEDIA_ONLY" {
			t.Errorf("%T at a media_only address returned %q", r, text)
		}
	}
}

func TestGIFBecomesMP4(t *testing.T) {
	for _, c := range []struct {
		settings   string
		force      bool
		mime, name string
		size       int64
	}{{`{}`, true, "image/gif", "a.gif", 6}, {`{}`, false, "video/mp4", "a.gif.mp4", 3}, {`{"convert_gifs":true}`, true, "video/mp4", "a.gif.mp4", 3}} {
		b := newTestWorld(t, Options{})
		must(b.changeSettings([]byte(c.settings)))(t)
		must(do[*tg.BoolTrue](b, mainBot, 2, &tg.UploadSaveFilePartRequest{FileID: 1, Bytes: []byte("GIF89a")}))(t)
		made := must(do[*tg.MessageMediaDocument](b, mainBot, 2,
			&tg.MessagesUploadMediaRequest{Peer: inputChannel(b, mainBot), Media: &tg.InputMediaUploadedDocument{
				File: &tg.InputFile{ID: 1, Parts: 1}, ForceFile: c.force, MimeType: "image/gif",
				Attributes: []tg.DocumentAttributeClass{&tg.DocumentAttributeFilename{FileName: "a.gif"}},
			}}))(t).Document.(*tg.Document)
		part := must(getFilePart(b, mainBot, 2, made.AsInputDocumentFileLocation(""), 0, 4096))(t)
		if made.MimeType != c.mime || b.db.documents.rows[made.ID].FileName != c.name || made.Size != c.size || len(part.Bytes) != int(c.size) {
			t.Errorf("the GIF became %v, want %+v", made, c)
		}
	}
}
