package proctest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash"
	"io"
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// SendSynthetic sends a file to the bot and returns the file's id in the library. The content of
// the file is computed from seed. dc is the file's data centre; 0 = the fake Telegram chooses it.
func (f *Fixture) SendSynthetic(seed uint32, size int64, dc int) string {
	f.T.Helper()
	media := map[string]any{
		"kind": "document", "file_name": fmt.Sprintf("%d.bin", seed), "mime_type": "application/octet-stream",
		"source": map[string]any{"seed": seed, "size": size},
	}
	if dc != 0 {
		media["dc"] = dc
	}
	id, err := f.SendFile(f.T.Context(), map[string]any{"media": media})
	check.OK(f.T, err)
	return id
}

// syntheticByte returns the byte at offset of the synthetic file that is computed from seed. It
// follows the formula in the README of the fake Telegram and does not use the fake's own code.
func syntheticByte(seed uint32, offset int64) byte {
	k := scramble(seed+0x9E3779B9) | 1
	return byte(scramble(uint32(offset/4+1)*k) >> (8 * (offset % 4)))
}

func scramble(x uint32) uint32 {
	x = (x ^ x>>16) * 0x7FEB352D
	x = (x ^ x>>15) * 0x846CA68B
	return x ^ x>>16
}

// SyntheticReader reads the synthetic file that is computed from seed. The first byte that it
// returns is at the offset At, and the last one is just before the offset End.
type SyntheticReader struct {
	Seed    uint32
	At, End int64
}

func (r *SyntheticReader) Read(p []byte) (int, error) {
	if r.At >= r.End {
		return 0, io.EOF
	}
	n := int(min(int64(len(p)), r.End-r.At))
	i := 0
	k := scramble(r.Seed+0x9E3779B9) | 1
	for ; i+4 <= n && (r.At+int64(i))%4 == 0; i += 4 {
		binary.LittleEndian.PutUint32(p[i:], scramble(uint32((r.At+int64(i))/4+1)*k))
	}
	if i == 0 {
		for ; i < n && (i == 0 || (r.At+int64(i))%4 != 0); i++ {
			p[i] = syntheticByte(r.Seed, r.At+int64(i))
		}
	}
	r.At += int64(i)
	return i, nil
}

func SHA256Of(r io.Reader) (f hash.Hash) {
	f = sha256.New()
	io.Copy(f, r)
	return f
}

// FillSynthetic fills b with the bytes from offset on of the synthetic file that is computed from
// seed. The README of the fake Telegram has the formula for this content.
func FillSynthetic(b []byte, seed uint32, offset int64) {
	_, _ = io.ReadFull(&SyntheticReader{seed, offset, offset + int64(len(b))}, b)
}

// SyntheticFilm is a film in the library whose content is computed from seed.
type SyntheticFilm struct {
	ID   string
	Seed uint32
	Size int64
}

var ErrWrongBytes = errors.New("the film has wrong bytes")

// CompareRange reads a range of a synthetic film from a URL that needs no login. It also compares the bytes of a response that breaks off.
func CompareRange(ctx context.Context, url string, seed uint32, from, end int64) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	req.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", from, end-1))
	res, err := (&http.Client{Timeout: httpcall.Timeout}).Do(req)
	if err != nil {
		return err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusPartialContent {
		return errors.New(res.Status)
	}
	got, err := io.ReadAll(res.Body)
	want, _ := io.ReadAll(&SyntheticReader{Seed: seed, At: from, End: end})
	if !bytes.HasPrefix(want, got) || (err == nil && len(got) != len(want)) {
		return ErrWrongBytes
	}
	return err
}
