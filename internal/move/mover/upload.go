package mover

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"math/rand/v2"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/move/repost"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// An upload has at most so many bytes in memory and on their way.
const maxSending = 16 * teleplay.UploadPartSize

var (
	errDamaged    = errors.New("the copy at home does not have the file's hash")
	errNotTaken   = errors.New("no exact copy can be made from the uploaded parts")
	errUnreadable = teleplay.Fail(teleplay.ErrUnavailable, "not_at_home", "Its copy at home cannot be read. Check that all nodes run.")
)

// checksums has the CRC of each part of the pieces that were verified. The upload reads them again, perhaps from another node.
type checksums map[repost.Piece][]uint32

// verify fails with errDamaged if the file has a hash, and its copy at home has another.
func (w *worker) verify(ctx context.Context, p plan) (checksums, error) {
	if p.file.Hash == "" {
		return nil, nil
	}
	var hasher fingerprint.Hasher
	content, buffer, sums := w.o.Home.Open(ctx, p.file.File), make([]byte, min(teleplay.UploadPartSize, p.file.Size)), checksums{}
	var offset int64
	readTo := func(end int64) (parts []uint32, _ error) {
		for offset < end {
			part := buffer[:min(int64(len(buffer)), end-offset)]
			if err := readAt(ctx, content, part, offset); err != nil {
				return nil, err
			}
			hasher.Write(part)
			parts, offset = append(parts, crc32.ChecksumIEEE(part)), offset+int64(len(part))
		}
		return parts, nil
	}
	for _, s := range p.steps {
		_, err := readTo(s.offset)
		if err == nil {
			sums[s.Piece], err = readTo(s.offset + s.Length)
		}
		if err != nil {
			return nil, err
		}
	}
	if _, err := readTo(p.file.Size); err != nil {
		return nil, err
	}
	if hasher.Hash() != p.file.Hash {
		return nil, errDamaged
	}
	return sums, nil
}

func readAt(ctx context.Context, content io.ReaderAt, b []byte, offset int64) error {
	if n, err := content.ReadAt(b, offset); n < len(b) {
		return fmt.Errorf("%w: %v", errUnreadable, err)
	}
	return ctx.Err()
}

// upload makes a document from the bytes of a step. If Telegram refuses or converts them, it sends them once more without their type.
func (w *worker) upload(ctx context.Context, p plan, s step, sums checksums) (d teleplay.UploadedDocument, err error) {
	u := teleplay.ResumableUpload{Size: s.Length, Random: s.Random}
	u.Name, u.Segment = p.label(s, p.file.Name)
	if p.count == 1 {
		u.MIME = p.file.MIME
	}
	if d, err = w.uploadAs(ctx, u, p, s, sums); !errors.Is(err, errNotTaken) {
		return d, err
	}
	u.MIME, u.Random = "", rand.Int64()|1
	return w.uploadAs(ctx, u, p, s, sums)
}

func (w *worker) uploadAs(ctx context.Context, u teleplay.ResumableUpload, p plan, s step, sums checksums) (d teleplay.UploadedDocument, err error) {
	const partSize = teleplay.UploadPartSize
	content, buffer := w.o.Home.Open(ctx, p.file.File), make([]byte, min(maxSending, u.Size))
	send := func(start, length int64) error {
		u.Received = start
		data := buffer[:min(length, u.Size-start)]
		if err := readAt(ctx, content, data, s.offset+start); err != nil {
			return err
		}
		for i := 0; sums != nil && i < len(data); i += partSize {
			if crc32.ChecksumIEEE(data[i:min(i+partSize, len(data))]) != sums[s.Piece][(start+int64(i))/partSize] {
				return fmt.Errorf("%w: it has changed since its check", errUnreadable)
			}
		}
		return w.patiently(ctx, func() error { return w.o.Uploads.SaveParts(ctx, u, data) })
	}
	for start := int64(0); start < u.Size; start += maxSending {
		if err := send(start, maxSending); err != nil {
			return d, err
		}
	}
	for repeated := int64(0); ; repeated += partSize { // on a slow line Telegram forgets the first parts
		err = w.patiently(ctx, func() (err error) {
			d, err = w.o.Uploads.JoinParts(ctx, u)
			return err
		})
		if teleplay.CodeOf(err) == "refused" {
			return d, fmt.Errorf("%w: %v", errNotTaken, err)
		}
		missing, ok := errors.AsType[teleplay.PartMissingError](err)
		if !ok || repeated >= u.Size {
			return d, err
		}
		if err := send(int64(missing.Part)*partSize, partSize); err != nil {
			return d, err
		}
	}
}
