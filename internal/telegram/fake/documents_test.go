package fake

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/gotd/td/tgerr"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestOffsetsAndLimits(t *testing.T) {
	for _, c := range []struct {
		offset  int64
		limit   int
		precise bool
		want    string
	}{
		{0, 1 << 20, false, ""}, {4096, 4096, false, ""}, {1 << 20, 1 << 20, false, ""}, {1024, 3072, true, ""}, {1 << 20, 1 << 20, true, ""},
		{1<<32 - 4096, 4096, false, ""}, {16 << 10, 16 << 10, true, ""}, {0, 1024, true, ""}, {524288, 524288, false, ""},
		{1, 4096, false, "OFFSET_INVALID"}, {1024, 4096, false, "OFFSET_INVALID"}, {512, 1024, true, "OFFSET_INVALID"}, {-4096, 4096, false, "OFFSET_INVALID"},
		{0, 1000, false, "LIMIT_INVALID"}, {0, 5000, true, "LIMIT_INVALID"}, {0, 1024, false, "LIMIT_INVALID"}, {0, 12288, false, "LIMIT_INVALID"},
		{0, 2 << 20, false, "LIMIT_INVALID"}, {0, 2 << 20, true, "LIMIT_INVALID"}, {0, 0, false, "LIMIT_INVALID"}, {0, -4096, true, "LIMIT_INVALID"},
		{1044480, 8192, false, "LIMIT_INVALID"}, {1<<20 - 1024, 2048, true, "LIMIT_INVALID"},
	} {
		err := checkPart(c.offset, c.limit, c.precise)
		if (c.want == "" && err != nil) || (c.want != "" && !tgerr.Is(err, c.want)) {
			t.Errorf("upload.getFile with offset %d, limit %d and precise %v: checkPart returned error %v, want %q", c.offset, c.limit, c.precise, err, c.want)
		}
	}
}

// channelDocument returns the document of a message in the channel, as the bot whose id is account
// gets it from the server.
func channelDocument(b *testWorld, account int64, id int) *tg.Document {
	b.t.Helper()
	in := &tg.InputChannel{ChannelID: channelID}
	m := must(do[*tg.MessagesChannelMessages](b, account, 2,
		&tg.ChannelsGetMessagesRequest{Channel: in, ID: []tg.InputMessageClass{&tg.InputMessageID{ID: id}}}))(b.t)
	return m.Messages[0].(*tg.Message).Media.(*tg.MessageMediaDocument).Document.(*tg.Document)
}

// getFilePart calls upload.getFile as the bot whose id is account, at the data centre dc.
func getFilePart(b *testWorld, account int64, dc int, l tg.InputFileLocationClass, offset int64, limit int) (*tg.UploadFile, error) {
	b.t.Helper()
	part, err := do[bin.Encoder](b, account, dc, &tg.UploadGetFileRequest{Location: l, Offset: offset, Limit: limit})
	if err != nil {
		return nil, err
	}
	var buf bin.Buffer
	if err := part.Encode(&buf); err != nil {
		return nil, err
	}
	f := &tg.UploadFile{}
	if err := f.Decode(&buf); err != nil || buf.Len() != 0 {
		b.t.Fatalf("the response to upload.getFile is not an upload.file: %v, %d bytes are left", err, buf.Len())
	}
	return f, nil
}

func TestFileDCs(t *testing.T) {
	b := newTestWorld(t, Options{})
	const size = 4<<30 - 1
	must(b.post(channelID, []item{{Media: film(7, size)}, {Media: film(8, 0)}, {Media: film(9, 5000)}}))(t)
	d := channelDocument(b, mainBot, 1)
	if next := channelDocument(b, mainBot, 2); d.DCID != 2 || next.DCID != 4 {
		t.Fatalf("the first two posted files are in the DCs %d and %d, want 2 and 4, as new files are distributed in turn", d.DCID, next.DCID)
	}
	_, err := getFilePart(b, mainBot, 4, d.AsInputDocumentFileLocation(""), 0, 4096)
	refused(t, err, 303, "FILE_MIGRATE_2")
	for _, offset := range []int64{0, 1 << 20, size / 4096 * 4096, (size>>20 + 1) << 20} {
		f := must(getFilePart(b, mainBot, 2, d.AsInputDocumentFileLocation(""), offset, 4096))(t)
		want := make([]byte, max(min(size-offset, 4096), 0))
		for i := range want {
			want[i] = syntheticByte(7, uint64(offset)+uint64(i))
		}
		if !bytes.Equal(f.Bytes, want) {
			t.Errorf("upload.getFile at offset %d of a synthetic file returned %d bytes, want the right %d bytes", offset, len(f.Bytes), len(want))
		}
	}
	if f := must(getFilePart(b, mainBot, 4, channelDocument(b, mainBot, 2).AsInputDocumentFileLocation(""), 0, 4096))(t); len(f.Bytes) != 0 {
		t.Errorf("upload.getFile returned %d bytes of an empty file", len(f.Bytes))
	}
}

func TestPathsAndBlobs(t *testing.T) {
	b := newTestWorld(t, Options{})
	path := filepath.Join(t.TempDir(), "film.mkv")
	if err := os.WriteFile(path, []byte("real bytes"), 0o600); err != nil {
		t.Fatal(err)
	}
	must(b.putBlob("notes", bytes.NewReader([]byte("blob bytes"))))(t)
	posts := must(b.post(channelID, []item{
		{Media: &media{Kind: "video", Source: source{Path: path}, DC: 2}}, {Media: &media{Kind: "document", Source: source{Blob: "notes"}, DC: 2}},
	}))(t)
	again := must(b.post(channelID, []item{{Media: &media{Kind: "document", Source: source{Document: posts[1].Media.Document}}}}))(t)
	if again[0].Media.Document != posts[1].Media.Document || posts[0].Media.FileName != "film.mkv" {
		t.Errorf("the file from a path is %+v, want its name from the path; the document that was posted again is %+v, want the same id",
			posts[0].Media, again[0].Media)
	}
	for i, want := range []string{"real bytes", "blob bytes"} {
		r, n, err := b.documentBytes(posts[i].Media.Document, 5, -1)
		if err != nil || n != 5 {
			t.Fatalf("documentBytes returned the length %d and error %v", n, err)
		}
		if got, _ := io.ReadAll(r); string(got) != want[5:] {
			t.Errorf("the control API returned the bytes %q of a file, want %q", got, want[5:])
		}
		if f := must(getFilePart(b, mainBot, 2, channelDocument(b, mainBot, i+1).AsInputDocumentFileLocation(""), 0, 4096))(t); string(f.Bytes) != want {
			t.Errorf("upload.getFile returned the wrong bytes %q of a file from a path or a blob", f.Bytes)
		}
	}
	if err := os.WriteFile(path, []byte("other size of it"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, _, err := b.documentBytes(posts[0].Media.Document, 0, -1); !errors.Is(err, teleplay.ErrConflict) {
		t.Errorf("reading a document whose source file has changed returned error %v, want ErrConflict", err)
	}
	_, err := getFilePart(b, mainBot, 2, channelDocument(b, mainBot, 1).AsInputDocumentFileLocation(""), 0, 4096)
	refused(t, err, 400, "SOURCE_CHANGED")
}
