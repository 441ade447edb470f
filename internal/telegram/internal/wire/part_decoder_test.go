package wire

import (
	"bytes"
	"errors"
	"io"
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// fileResponse returns an encoded response to upload.getFile, with n random bytes of a file.
func fileResponse(t testing.TB, n int) []byte {
	t.Helper()
	body := make([]byte, n)
	if _, err := io.ReadFull(seededReader(uint64(n)), body); err != nil {
		t.Fatal(err)
	}
	var b bin.Buffer
	if err := b.Encode(&tg.UploadFile{Type: &tg.StorageFilePartial{}, Mtime: 5, Bytes: body}); err != nil {
		t.Fatal(err)
	}
	return b.Buf
}

// decodePart decodes a response to upload.getFile with a PartDecoder that expects length bytes of
// the file. It returns the bytes that the PartDecoder has passed on, or nil if it has passed on
// nothing.
func decodePart(t testing.TB, answer []byte, length int) ([]byte, error) {
	t.Helper()
	var got []byte
	p := &PartDecoder{length, func(b []byte) {
		if got != nil {
			t.Error("PartDecoder passed on the bytes of one response twice, want once")
		}
		got = append([]byte{}, b...)
	}, new(FramePool)}
	err := p.Decode(&bin.Buffer{Buf: answer})
	if (err == nil) != (got != nil) {
		t.Errorf("PartDecoder passed on %d bytes and returned error %v, want either bytes or an error", len(got), err)
	}
	return got, err
}

// TestPartDecoderSameAsGotd: PartDecoder finds the same bytes in a response to upload.getFile as
// gotd's decoder, for lengths around all limits of the encoding.
func TestPartDecoderSameAsGotd(t *testing.T) {
	for _, n := range []int{0, 1, 2, 3, 4, 5, 253, 254, 255, 256, 257, 258, 16 << 10, 1<<20 - 1, 1 << 20} {
		answer := fileResponse(t, n)
		var box tg.UploadFileBox
		if err := box.Decode(&bin.Buffer{Buf: bytes.Clone(answer)}); err != nil {
			t.Fatal(err)
		}
		got, err := decodePart(t, answer, n)
		if err != nil || !bytes.Equal(got, box.File.(*tg.UploadFile).Bytes) {
			t.Errorf("response with %d bytes: PartDecoder passed on %d bytes and returned error %v, want the bytes that gotd finds", n, len(got), err)
		}
	}
}

func TestPartDecoderErrors(t *testing.T) {
	good := fileResponse(t, 301)
	change := func(at int, to byte) []byte { b := bytes.Clone(good); b[at] = to; return b }
	var redirect bin.Buffer
	if err := redirect.Encode(&tg.UploadFileCDNRedirect{}); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		answer []byte
		want   error
	}{
		"shorter than asked":     {fileResponse(t, 300), errpolicy.ErrLength},
		"longer than asked":      {fileResponse(t, 302), errpolicy.ErrLength},
		"empty":                  {fileResponse(t, 0), errpolicy.ErrLength},
		"redirect":               {redirect.Buf, errpolicy.ErrCDN},
		"nothing":                {nil, errpolicy.ErrMalformed},
		"half an id":             {good[:3], errpolicy.ErrMalformed},
		"another answer":         {change(0, good[0]+1), errpolicy.ErrMalformed},
		"another type":           {change(4, good[4]+1), errpolicy.ErrMalformed},
		"an id alone":            {good[:4], errpolicy.ErrMalformed},
		"no mtime":               {good[:8], errpolicy.ErrMalformed},
		"no length":              {good[:12], errpolicy.ErrMalformed},
		"half a length":          {good[:15], errpolicy.ErrMalformed},
		"length of no kind":      {change(12, 255), errpolicy.ErrMalformed},
		"a length that is short": {change(13, good[13]-4), errpolicy.ErrMalformed},
		"a length that is long":  {change(15, 1), errpolicy.ErrMalformed},
		"cut":                    {good[:len(good)-4], errpolicy.ErrMalformed},
		"without padding":        {good[:len(good)-1], errpolicy.ErrMalformed},
		"something behind":       {append(bytes.Clone(good), 0, 0, 0, 0), errpolicy.ErrMalformed},
	} {
		if _, err := decodePart(t, c.answer, 301); !errors.Is(err, c.want) || !errpolicy.IsBadResponse(err) {
			t.Errorf("invalid response %q: PartDecoder returned error %v, want %v", name, err, c.want)
		}
	}
}

// FuzzPartDecoder: PartDecoder rejects each response to upload.getFile that gotd's decoder rejects.
// Of the other responses it accepts only those without surplus bytes, and finds the same bytes as
// gotd's decoder.
func FuzzPartDecoder(f *testing.F) {
	for _, n := range []int{0, 5, 253, 254, 300} {
		f.Add(fileResponse(f, n), n)
	}
	f.Fuzz(func(t *testing.T, answer []byte, length int) {
		var box tg.UploadFileBox
		rest := bin.Buffer{Buf: bytes.Clone(answer)}
		refused := box.Decode(&rest)
		file, isFile := box.File.(*tg.UploadFile)
		got, err := decodePart(t, answer, length)
		switch {
		case err != nil:
			if refused == nil && isFile && rest.Len() == 0 && len(file.Bytes) == length {
				t.Fatalf("PartDecoder rejected a valid response: %v", err)
			}
		case refused != nil:
			t.Fatalf("PartDecoder accepted a response that gotd rejects with: %v", refused)
		case !isFile, rest.Len() != 0, len(got) != length, !bytes.Equal(got, file.Bytes):
			t.Fatalf("PartDecoder accepted %d bytes of the response %v, after which %d surplus bytes follow", len(got), box.File, rest.Len())
		}
	})
}
