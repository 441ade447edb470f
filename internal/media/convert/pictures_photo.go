package convert

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// The answer to these kinds is a JPEG of a photo. They need vips, and no ffmpeg.
const (
	Photo          Kind = "photo"           // large enough for a screen
	PhotoThumbnail Kind = "photo_thumbnail" // as large as a thumbnail
)

func (k Kind) isPhoto() bool { return k == Photo || k == PhotoThumbnail }

const (
	photoSide = 2560
	// maxPhotos are scaled at once. A HEIC is decoded whole, which takes several bytes for each pixel.
	maxPhotos = 2
	// maxPhotoBytes limits a photo, because vips keeps the whole file in its memory.
	maxPhotoBytes = 100 << 20
	// maxPhotoPixels is more than a phone's camera has. A small file with more would occupy vips for minutes.
	maxPhotoPixels = 300e6
)

var (
	errNoVips = wording.Reword(ErrNoConverter, texts.New(
		"This photo must be converted, but no node has vips. Install libvips-tools on a node, and restart that node."))
	errPhotosBusy  = wording.Reword(ErrBusy, texts.New("The server is converting other photos. Try again in a moment."))
	errPhotoFailed = wording.Reword(ErrFailed, texts.New(
		"Converting the photo has failed. Try again, or download it. The server's log has details."))
	errPhotoMemory = wording.Reword(ErrFailed, texts.New("The server has too little memory to convert this photo. Download it instead."))
	errBadPhoto    = teleplay.Fail(teleplay.ErrInvalid, "damaged_photo", "This photo is damaged, or the server cannot read its format. Download it instead.")
	errLargePhoto  = wording.Reword(errBadPhoto, texts.New(
		"This photo has more than 100 MiB or 300 megapixels, so the server does not convert it. Download it instead."))
)

// ScalesPhotos reports whether a node has vips.
func (s *Service) ScalesPhotos() bool { return len(s.photoNodes()) > 0 }

// photoNodes returns the nodes with vips: this one, then those of its site.
func (s *Service) photoNodes() []Node {
	list := slices.DeleteFunc(s.nodes(), func(n Node) bool { return !n.Photos })
	slices.SortFunc(list, func(a, b Node) int {
		return cmp.Or(trueFirst(a.Site == s.o.Site, b.Site == s.o.Site), cmp.Compare(a.ID, b.ID))
	})
	return list
}

// ThumbnailOf returns a small JPEG of a photo, or no bytes if no node has vips. It reads behind all viewers.
func (s *Service) ThumbnailOf(ctx context.Context, f teleplay.File) ([]byte, error) {
	b, err := s.backgroundPicture(ctx, PhotoThumbnail, f)
	if HasCode(err, ErrNoConverter) {
		return nil, nil
	}
	return b, err
}

// LocalThumbnail is ThumbnailOf for a photo whose bytes this node has. It asks no other node.
func (s *Service) LocalThumbnail(ctx context.Context, photo *io.SectionReader) ([]byte, error) {
	if s.o.ScalePhoto == nil {
		return nil, nil
	}
	return s.scalePhoto(ctx, photo, frameSide)
}

// scalePhoto runs vips when a place and its memory are free. Of a raw photo vips would read only a tiny picture, so it gets the preview.
func (s *Service) scalePhoto(ctx context.Context, photo *io.SectionReader, side int) ([]byte, error) {
	waiting, cancel := context.WithTimeout(ctx, taskWait)
	defer cancel()
	select {
	case s.photos <- struct{}{}:
		defer func() { <-s.photos }()
	case <-waiting.Done():
		return nil, cmp.Or(ctx.Err(), error(errPhotosBusy))
	}
	if preview := thumbnail.RawPreview(photo, side); preview != nil {
		photo = io.NewSectionReader(bytes.NewReader(preview), 0, int64(len(preview)))
	}
	head := make([]byte, thumbnail.HeadSize)
	n, _ := photo.ReadAt(head, 0)
	whole := heicPixels(head[:n])
	pixels := cmp.Or(thumbnail.Pixels(head[:n]), whole)
	if photo.Size() > maxPhotoBytes || pixels > maxPhotoPixels {
		return nil, errLargePhoto
	}
	need := playback.ProcessMemory + photo.Size() + perPhotoPixel*cmp.Or(pixels, photo.Size())
	if whole == 0 { // most other photos are scaled while they are decoded, and need much less
		need = s.jobs.share(need)
	} else if !s.machine().Fits(need) {
		return nil, errPhotoMemory
	}
	release, ok := s.jobs.takeMemory(waiting, need)
	if !ok {
		return nil, cmp.Or(ctx.Err(), error(errPhotosBusy))
	}
	defer release()
	return s.o.ScalePhoto(ctx, io.NewSectionReader(photo, 0, photo.Size()), side)
}

// photo answers a request of the kind Photo or PhotoThumbnail.
func photo(ctx context.Context, s *source, r Request) (Response, error) {
	if s.service.o.ScalePhoto == nil {
		return Response{}, errNoVips
	}
	side, file := photoSide, s.reader(ctx)
	if r.Kind == PhotoThumbnail {
		side = frameSide
	}
	b, err := s.service.scalePhoto(ctx, file.SectionReader, side)
	switch {
	case err == nil || err == errPhotosBusy || err == errLargePhoto || err == errPhotoMemory || file.Err() != nil || ctx.Err() != nil:
		return Response{}.withBytes(b), cmp.Or(file.Err(), err)
	case errors.Is(err, ffmpeg.ErrDamaged):
		s.service.o.Log.Info("vips cannot read a photo", "file", r.File.ID, "err", err)
		return Response{}, errBadPhoto
	}
	s.service.o.Log.Warn("converting a photo failed", "file", r.File.ID, "err", err)
	return Response{}, errPhotoFailed
}
