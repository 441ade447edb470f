package fake

import (
	"crypto/md5"
	"encoding/hex"
	"errors"
	"fmt"
	"image"
	"io"
	"os"
	"strings"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// Limits for uploaded files. Those for sizes and parts are the limits for accounts without Premium,
// such as bots (core.telegram.org/api/files#uploading-files).
const (
	maxPart    = 512 << 10 // maximum size in bytes of one part of an uploaded file
	maxParts   = 4000
	maxSmall   = 10 << 20  // maximum size in bytes of a file that is uploaded by upload.saveFilePart
	uploadLife = time.Hour // how long each unused part of an uploaded file is kept
)

// uploadKey identifies a file that a bot is uploading to a DC. Files from saveFilePart and from
// saveBigFilePart are different files, even if they have the same id.
type uploadKey struct {
	dc            int
	account, file int64
	big           bool
}

func (w *world) saveFilePart(c *call, r *tg.UploadSaveFilePartRequest) (bin.Encoder, error) {
	return w.savePart(uploadKey{c.dc, c.account, r.FileID, false}, r.FilePart, -1, r.Bytes)
}

func (w *world) saveBigFilePart(c *call, r *tg.UploadSaveBigFilePartRequest) (bin.Encoder, error) {
	if r.FileTotalParts < -1 || r.FileTotalParts == 0 || r.FileTotalParts > maxParts || (r.FileTotalParts > 0 && r.FilePart >= r.FileTotalParts) {
		return nil, refuse(400, "FILE_PARTS_INVALID")
	}
	return w.savePart(uploadKey{c.dc, c.account, r.FileID, true}, r.FilePart, r.FileTotalParts, r.Bytes)
}

// savePart stores part n of a file that a bot uploads. total is how many parts the file has; −1 =
// the client does not know it yet.
func (w *world) savePart(k uploadKey, n, total int, b []byte) (bin.Encoder, error) {
	switch {
	case n < 0 || n >= maxParts:
		return nil, refuse(400, "FILE_PART_INVALID")
	case len(b) == 0:
		return nil, refuse(400, "FILE_PART_EMPTY")
	case len(b) > maxPart:
		return nil, refuse(400, "FILE_PART_TOO_BIG")
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for old, u := range w.uploads {
		if w.now().Sub(u.last) > uploadLife {
			w.dropUpload(old)
		}
	}
	u, err := w.openUpload(k)
	if err != nil {
		return nil, err
	}
	if total > 0 && u.total > 0 && total != u.total {
		return nil, refuse(400, "FILE_PARTS_INVALID")
	}
	u.total, u.last = max(u.total, total), w.now()
	if err := u.write(n, b); err != nil {
		return nil, err
	}
	return &tg.BoolTrue{}, nil
}

// completeUpload is a file or a preview picture of which a bot has uploaded all parts, and which
// the fake Telegram will now store.
type completeUpload struct {
	key       uploadKey
	parts     []io.Reader
	size      int64
	whole     *partialUpload // set if the temporary file has the bytes without gaps
	name, sum string
}

// completeUpload returns the parts of a file that was uploaded to the DC of the RPC call c. It
// returns an error if a part is missing or has a wrong size. All parts except the last must have
// the same size, and 512 KiB must be a multiple of this size.
func (w *world) completeUpload(c *call, in tg.InputFileClass) (completeUpload, error) {
	p := completeUpload{key: uploadKey{dc: c.dc, account: c.account}}
	var count int
	switch f := in.(type) {
	case *tg.InputFile:
		p.key.file, count, p.name, p.sum = f.ID, f.Parts, f.Name, f.MD5Checksum
	case *tg.InputFileBig:
		p.key.file, p.key.big, count, p.name = f.ID, true, f.Parts, f.Name
	default:
		return p, errNotImplemented
	}
	if count < 1 || count > maxParts {
		return p, refuse(400, "FILE_PARTS_INVALID")
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	u, oldest := w.uploads[p.key], w.now().Add(-uploadLife)
	for n := range count {
		if u == nil || u.parts[n].size == 0 || u.parts[n].saved.Before(oldest) {
			return p, refuse(400, fmt.Sprintf("FILE_PART_%d_MISSING", n))
		}
		switch length, first := u.parts[n].size, u.parts[0].size; {
		case n < count-1 && (length%1024 != 0 || maxPart%length != 0):
			return p, refuse(400, "FILE_PART_SIZE_INVALID")
		case n < count-1 && length != first, length > first:
			return p, refuse(400, "FILE_PART_SIZE_CHANGED")
		}
		p.parts, p.size = append(p.parts, u.part(n)), p.size+int64(u.parts[n].size)
	}
	if !p.key.big && p.size > maxSmall {
		return p, refuse(400, "FILE_PARTS_INVALID")
	}
	if u.parts[0].size == maxPart {
		p.whole = u
	}
	return p, nil
}

// storeParts stores the parts of an uploaded file as one blob. That may take long, so the caller must not
// hold w.mu. A large file with parts of the largest size is not copied.
func (w *world) storeParts(p completeUpload) (k blob, err error) {
	hash := md5.New()
	if p.whole != nil && p.size > maxSmall {
		k, err = w.blobs.adopt(p.whole.file, p.size)
	} else {
		k, err = w.blobs.take(io.TeeReader(io.MultiReader(p.parts...), hash))
	}
	if errors.Is(err, os.ErrClosed) || errors.Is(err, os.ErrNotExist) { // another call has used the parts meanwhile
		return k, refuse(400, "FILE_PART_0_MISSING")
	}
	if err == nil && p.sum != "" && p.sum != hex.EncodeToString(hash.Sum(nil)) {
		err = refuse(400, "MD5_CHECKSUM_INVALID")
	}
	return k, err
}

// attachment is a file that a bot wants to send: a stored file, or a new one without an id.
// storeFile stores a new file and deletes its uploaded parts.
type attachment struct {
	document  document
	usedParts []uploadKey
}

// newFile creates a new file from parts that a bot has uploaded to the DC of the RPC call c. The
// attributes and the MIME type that the bot has sent are kept unchanged, unless the file is a GIF.
// The caller must not hold w.mu.
func (w *world) newFile(c *call, m tg.InputMediaClass) (attachment, error) {
	d := document{DC: c.dc, Date: w.now().Unix()}
	var file, cover tg.InputFileClass
	keepGIF := false
	switch m := m.(type) {
	case *tg.InputMediaUploadedPhoto:
		if err := checkFlags(m.Flags); err != nil {
			return attachment{}, err
		}
		d.Kind, d.MIME, file = "photo", defaultMIME["photo"], m.File
	case *tg.InputMediaUploadedDocument:
		if err := checkFlags(m.Flags, uploadedDocumentFlags...); err != nil {
			return attachment{}, err
		}
		if m.MimeType == "" {
			return attachment{}, refuse(400, "MEDIA_INVALID")
		}
		d.MIME, file, cover = m.MimeType, m.File, m.Thumb
		keepGIF = m.ForceFile && !w.currentSettings().ConvertGIFs
		if err := d.describe(m.Attributes, m.ForceFile); err != nil {
			return attachment{}, err
		}
	default:
		return attachment{}, errNotImplemented
	}
	p, err := w.completeUpload(c, file)
	if err != nil {
		return attachment{}, err
	}
	if d.Blob, err = w.storeParts(p); err != nil {
		return attachment{}, err
	}
	d.Size, d.Source = d.Blob.Size, source{Blob: p.name}
	if d.MIME == "image/gif" && !keepGIF {
		d.convertGIF()
	}
	spent := []uploadKey{p.key}
	var img image.Image
	if cover != nil {
		p, err := w.completeUpload(c, cover)
		if err != nil {
			return attachment{}, err
		}
		if img, err = p.asThumb(w); err != nil {
			return attachment{}, err
		}
		spent = append(spent, p.key)
	}
	err = w.createSizes(&d, img)
	return attachment{d, spent}, err
}

// asThumb returns nil for a thumbnail that Telegram may ignore. The Bot API documents the limits for sendDocument,
// and Telethon the extension.
func (p completeUpload) asThumb(w *world) (image.Image, error) {
	const maxBytes, maxSide = 200_000, 320
	k, err := w.storeParts(p)
	if err != nil || p.size >= maxBytes || !strings.HasSuffix(p.name, ".jpg") {
		return nil, err
	}
	img, isJPEG, err := w.readPicture(document{Blob: k})
	if err != nil || !isJPEG || max(img.Bounds().Dx(), img.Bounds().Dy()) > maxSide {
		return nil, err
	}
	return img, nil
}

// convertGIF makes an uploaded GIF an animation of the type MP4, as Telegram does. The new bytes are
// synthetic and fewer.
func (d *document) convertGIF() {
	d.Kind, d.MIME, d.Attributes, d.Blob, d.Size = "animation", defaultMIME["animation"], nil, blob{}, (d.Size+1)/2
	d.Source = source{Seed: new(uint32(d.Size)), Size: d.Size}
	if d.FileName != "" {
		d.FileName += ".mp4"
	}
}
