package ingest_test

import (
	"bytes"
	"context"
	"encoding/binary"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/ingest/photodate"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// photoLibrary has files with contents, and no thumbnails from Telegram. It notes each whole download.
type photoLibrary struct {
	*library
	contents map[string][]byte
}

func (p photoLibrary) addFile(name, mime string) teleplay.File {
	return p.add(name, teleplay.Media{Kind: teleplay.MediaDocument, MIME: mime, Size: max(1, int64(len(p.contents[name])))})
}

func (p photoLibrary) skim(_ context.Context, f teleplay.File, _ int) *seekable.File {
	return seekable.New(f, bytes.NewReader(p.contents[f.Name]).ReadAt)
}

func (p photoLibrary) thumbnails() ingest.Thumbnails {
	return ingest.Thumbnails{
		Download: func(context.Context, int32) ([]byte, error) { return nil, nil }, Skim: p.skim, Store: p.SetThumb,
		ReadFile: func(_ context.Context, f teleplay.File) ([]byte, error) {
			p.note(f.Name)
			return p.contents[f.Name], nil
		},
	}
}

// wantWidth checks the width of a thumbnail; 0 = the file has none.
func (p photoLibrary) wantWidth(f teleplay.File, width int) {
	p.t.Helper()
	th, _ := p.Thumb(p.t.Context(), p.user, f.ID)
	if c, _ := jpeg.DecodeConfig(bytes.NewReader(th.Bytes)); c.Width != width {
		p.t.Errorf("the thumbnail of %s is %d pixels wide, want %d", f.Name, c.Width, width)
	}
}

func grayJPEG(width, height int) []byte {
	var b bytes.Buffer
	jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, width, height)), nil)
	return b.Bytes()
}

// hugeJPEG returns a megabyte that promises 60,000 × 30,000 pixels, with a preview of this width.
func hugeJPEG(previewWidth int) []byte {
	be, photo, preview := binary.BigEndian, grayJPEG(8, 8), grayJPEG(previewWidth, previewWidth/2)
	copy(photo[bytes.Index(photo, []byte{0xff, 0xc0})+5:], []byte{0x75, 0x30, 0xea, 0x60})
	exif := slices.Concat([]byte("Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x00\x00\x00\x00\x0e\x00\x02"),
		[]byte{2, 1, 0, 4, 0, 0, 0, 1, 0, 0, 0, 44}, be.AppendUint32([]byte{2, 2, 0, 4, 0, 0, 0, 1}, uint32(len(preview))), make([]byte, 4), preview)
	return slices.Concat(photo[:2], be.AppendUint16([]byte{0xff, 0xe1}, uint16(2+len(exif))), exif, photo[2:], make([]byte, 1<<20))
}

func TestAPhotoWithALargePreviewIsNotDownloaded(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		p := photoLibrary{l, map[string][]byte{"a.jpg": hugeJPEG(320)}}
		defer l.lead(p.thumbnails().Job())()
		f := p.addFile("a.jpg", "image/jpeg")
		l.want(time.Minute)
		p.wantWidth(f, 320)
	})
}

// A damaged photo is read once, one that does not arrive 18 times, and a huge one never.
func TestHowOftenAPhotoIsDownloaded(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		p, reads := photoLibrary{l, map[string][]byte{"huge.png": make([]byte, 40<<20)}}, map[string]int{}
		thumbnails := p.thumbnails()
		thumbnails.ReadFile = func(_ context.Context, f teleplay.File) ([]byte, error) {
			reads[f.Name]++
			return nil, map[string]error{"slow.png": teleplay.ErrUnavailable}[f.Name]
		}
		stop := l.lead(thumbnails.Job())
		for _, name := range []string{"slow.png", "damaged.png", "huge.png"} {
			p.addFile(name, "image/png")
		}
		l.after(100 * time.Hour)
		stop()
		if want := map[string]int{"slow.png": 18, "damaged.png": 1}; !maps.Equal(reads, want) {
			t.Errorf("the job has read the photos %v times, want %v", reads, want)
		}
	})
}

func TestPhotosGetAThumbnailInAnyWay(t *testing.T) {
	var plain bytes.Buffer
	check(t, png.Encode(&plain, image.NewGray(image.Rect(0, 0, 20, 10))))
	const exif = "eXIfMM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06\x00\x00" // the orientation 6
	turned := slices.Insert(slices.Clone(plain.Bytes()), 33,
		binary.BigEndian.AppendUint32([]byte("\x00\x00\x00\x16"+exif), crc32.ChecksumIEEE([]byte(exif)))...)
	withLibrary(t, func(t *testing.T, l *library) {
		p := photoLibrary{l, map[string][]byte{
			"old.jpg": grayJPEG(30, 8), "plain.png": plain.Bytes(), "turned.png": turned, "huge.jpg": hugeJPEG(160), "a.heic": []byte("heic"),
		}}
		// An older version has stored these results.
		old, oldPlain, oldTurned := p.addFile("old.jpg", "image/jpeg"), p.addFile("plain.png", "image/png"), p.addFile("turned.png", "image/png")
		check(t, l.SetThumb(t.Context(), old.ID, teleplay.Thumb{}))
		check(t, l.SetThumb(t.Context(), oldPlain.ID, teleplay.Thumb{Bytes: grayJPEG(21, 10)}))
		check(t, l.SetThumb(t.Context(), oldTurned.ID, teleplay.Thumb{Bytes: grayJPEG(21, 10)}))
		for _, f := range []teleplay.File{old, oldPlain, oldTurned} {
			check(t, l.StartTask(t.Context(), "thumbnail", f.ID, time.Second))
			check(t, l.FinishTask(t.Context(), "thumbnail", f.ID, 1, ""))
		}

		var installed atomic.Bool
		defer l.lead(p.thumbnails().Job(), ingest.Photos{Thumbnails: p.thumbnails(), HasVips: installed.Load, Catalog: l.Frames,
			Scale: func(context.Context, teleplay.File) ([]byte, error) {
				if !installed.Load() {
					return nil, nil
				}
				return grayJPEG(64, 32), nil
			}}.Job())()
		huge, heic := p.addFile("huge.jpg", "image/jpeg"), p.addFile("a.heic", "image/heic")
		l.after(time.Hour)
		p.wantWidth(old, 30)
		p.wantWidth(oldPlain, 21)
		p.wantWidth(oldTurned, 10)
		p.wantWidth(huge, 160)
		p.wantWidth(heic, 0)

		installed.Store(true)
		l.after(time.Hour)
		p.wantWidth(heic, 64)
		huge = p.addFile("huge.jpg", "image/jpeg")
		l.after(time.Hour)
		p.wantWidth(huge, 64)
	})
}

func TestDatesOfPhotosAndClips(t *testing.T) {
	const day, moment, none = "2019-07-14 00:00:00", "2019-07-14 10:20:30", "0001-01-01 00:00:00"
	recorded := time.Date(2019, 7, 14, 10, 20, 30, 0, time.UTC)
	seconds := uint64(recorded.Unix() + 2_082_844_800)
	clip := func(header ...[]byte) []byte {
		return slices.Concat(box("ftyp", []byte("qt  ")), box("mdat", make([]byte, 99)), box("moov", box("mvhd", append(header, make([]byte, 90))...)))
	}
	short := clip(make([]byte, 4), binary.BigEndian.AppendUint32(nil, uint32(seconds)))
	livePhoto := slices.Concat(box("ftyp", []byte("qt  ")),
		box("moov", box("mvhd", make([]byte, 4), binary.BigEndian.AppendUint32(nil, uint32(seconds+7*3600)), make([]byte, 90)),
			box("trak", make([]byte, 99)),
			box("meta", box("keys", []byte("mdtacom.apple.quicktime.creationdate")), box("ilst", []byte("2019-07-14T17:20:30Z 2019-07-14T10:20:30-0700")))))
	withLibrary(t, func(t *testing.T, l *library) {
		time.Sleep(25 * 365 * 24 * time.Hour) // the simulated clock begins in 2000
		p := photoLibrary{l, map[string][]byte{
			"IMG_1234.MOV": short, "Tide.2001.BluRay.mp4": short, "IMG_0001.MOV": clip(), "IMG_0002.MOV": short[:40],
			"GX010042.MP4": clip([]byte{1, 0, 0, 0}, binary.BigEndian.AppendUint64(nil, seconds)), "EXIF 2001-01-01.jpg": []byte("EXIF"),
			"IMG_0003.MOV": livePhoto, "3F2504E0-4F89-41D3-9A0C-0305E82C3301.mov": livePhoto,
		}}
		read := func(_ context.Context, r *io.SectionReader, _ teleplay.FileKind) (found teleplay.FileTags) {
			if r.Size() == int64(len("EXIF")) {
				found.Taken = recorded
			}
			return found
		}
		defer l.lead(ingest.Tags{Skim: p.skim, Read: read, Store: l.SetTags}.Job(), p.dates().Job())()
		for name, want := range map[string]string{
			"IMG-20190714-WA0007.jpg": day, "photo_2019-07-14_10-20-30.jpg": moment, "Screenshot_20190714-102030.jpg": moment, "EXIF 2001-01-01.jpg": moment,
			"PXL_20190714_102030123.jpg": moment, "IMG20190714102030.jpg": moment,
			"Screenshot 2019-07-14 at 10.20.30.png": moment, "2019-07-14 999999.jpg": day,
			"20190714998877.jpg": none, "1201907141.jpg": none, "FB_IMG_2019071410203.jpg": none,
			"20191314.jpg": none, "20990714.jpg": none, "3f20190714ab.jpg": none,
			"WhatsApp Image 2019-07-14 at 10.20.30 (1).jpeg": moment, "signal-2019-07-14-102030.jpg": moment, "signal-2019-07-14-10-20-30-123.jpg": moment,
			"Screenshot 2019-07-14 at 10.20.30\u202fPM.png": "2019-07-14 22:20:30", "Screen Shot 2019-07-14 at 3.04.05 AM.png": "2019-07-14 03:04:05",
			"Bildschirmfoto 2019-07-14 um 10.20.30.png": moment, "Captura de pantalla 2019-07-14 a las 10.20.30.png": moment,
			"vlcsnap-2019-07-14-10h20m30s123.png":       moment,
			"00000IMG_00000_BURST20190714102030123.jpg": moment, "2019-07-14 10.20.30 Amsterdam.jpg": moment,
			"20190714-4F89-41D3-9A0C-0305E82C3301.jpg": none, "IMG_0003.MOV": moment, "3F2504E0-4F89-41D3-9A0C-0305E82C3301.mov": moment,
			"VID_20190714_102030.mp4": moment, "IMG_1234.MOV": moment, "GX010042.MP4": moment, "Tide.2001.BluRay.mp4": none,
			"IMG_0001.MOV": none, "IMG_0002.MOV": none,
		} {
			mime := "video/mp4"
			if strings.HasSuffix(name, "g") {
				mime = "image/jpeg"
			}
			id := p.addFile(name, mime).ID
			l.group()
			f, err := l.File(t.Context(), l.user, id)
			if got := f.Taken.UTC().Format(time.DateTime); err != nil || got != want {
				t.Errorf("%s was taken at %s (error %v), want %s", name, got, err, want)
			}
		}
	})
}

func TestOldPhotosAndClipsGetTheirDates(t *testing.T) {
	withLibrary(t, func(t *testing.T, l *library) {
		time.Sleep(25 * 365 * 24 * time.Hour) // the simulated clock begins in 2000
		p := photoLibrary{library: l}
		stop := l.lead(ingest.Job{
			Name: "tags", Version: 1, Kinds: []teleplay.FileKind{teleplay.Image}, Run: func(ctx context.Context, f teleplay.File) (string, error) {
				return "", l.SetTags(ctx, f.ID, teleplay.FileTags{})
			},
		})
		l.after(time.Second)
		old := []teleplay.File{p.addFile("IMG-20190714-WA0007.jpg", "image/jpeg"), p.addFile("VID-20190714-WA0008.mp4", "video/mp4")}
		stop()
		read := func(context.Context, *io.SectionReader, teleplay.FileKind) (found teleplay.FileTags) { return found }
		defer l.lead(ingest.Tags{Skim: p.skim, Read: read, Store: l.SetTags}.Job(), p.dates().Job())()
		l.after(time.Minute)
		for _, f := range old {
			if f, err := l.File(t.Context(), l.user, f.ID); err != nil || f.Taken.UTC().Format(time.DateOnly) != "2019-07-14" {
				t.Errorf("%s was taken at %v (error %v)", f.Name, f.Taken, err)
			}
		}
	})
}

func TestPreviewsOfRawAndDamagedPhotos(t *testing.T) {
	preview := grayJPEG(400, 200)
	raw := slices.Concat([]byte("MM\x00*\x00\x00\x00\x0aCR\x00\x02"), []byte{1, 0x11, 0, 4, 0, 0, 0, 1, 0, 0, 0, 40},
		binary.BigEndian.AppendUint32([]byte{1, 0x17, 0, 4, 0, 0, 0, 1}, uint32(len(preview))), make([]byte, 4), preview)
	withLibrary(t, func(t *testing.T, l *library) {
		p := photoLibrary{l, map[string][]byte{"a.CR2": raw, "damaged.jpg": hugeJPEG(160)}}
		defer l.lead(p.thumbnails().Job(), ingest.Photos{Thumbnails: p.thumbnails(), HasVips: func() bool { return true }, Catalog: l.Frames,
			Scale: func(context.Context, teleplay.File) ([]byte, error) { return nil, teleplay.ErrInvalid }}.Job())()
		rawFile, damaged := p.addFile("a.CR2", "image/x-canon-cr2"), p.addFile("damaged.jpg", "image/jpeg")
		l.after(time.Minute)
		p.wantWidth(rawFile, 400)
		p.wantWidth(damaged, 160)
	})
}

func TestLocalThumbnails(t *testing.T) {
	for _, c := range []struct {
		name          string
		photo, ofVips []byte
		width         int // 0 = an error
	}{
		{"a.jpg", grayJPEG(30, 8), nil, 30}, {"a.heic", []byte("heic"), grayJPEG(64, 8), 64}, {"a.heic", []byte("heic"), nil, 0},
		{"huge.jpg", hugeJPEG(160), grayJPEG(64, 8), 64}, {"huge.jpg", hugeJPEG(160), nil, 0}, // another node can make a sharper one
	} {
		f := teleplay.File{Name: c.name, Kind: teleplay.Image, Size: int64(len(c.photo))}
		local := ingest.LocalThumbnails{Scale: func(context.Context, *io.SectionReader) ([]byte, error) { return c.ofVips, nil }}
		thumb, err := local.Make(t.Context(), f, io.NewSectionReader(bytes.NewReader(c.photo), 0, f.Size))
		if got, _ := jpeg.DecodeConfig(bytes.NewReader(thumb.Bytes)); got.Width != c.width || (err != nil) != (c.width == 0) {
			t.Errorf("the thumbnail of %s is %d pixels wide (error %v), want %d", c.name, got.Width, err, c.width)
		}
	}
}

func FuzzClipDates(f *testing.F) {
	f.Add("IMG_0001.MOV", box("moov", box("mvhd", make([]byte, 20)), box("meta", []byte("com.apple.quicktime.creationdate1999-07-14T10:20:30-0700"))))
	f.Add("Screen Recording 1999-07-14 at 3.04.05 PM.mov", []byte{})
	f.Fuzz(func(t *testing.T, name string, clip []byte) {
		job := ingest.Dates{
			State: unreadHomeVideo,
			Skim:  photoLibrary{contents: map[string][]byte{name: clip}}.skim, Store: func(_ context.Context, _ int32, found photodate.Found) error {
				if (!found.Taken.IsZero() && found.Taken.Year() <= 1970) || time.Until(found.Taken) > 24*time.Hour {
					t.Errorf("the clip has the date %v", found.Taken)
				}
				return nil
			},
		}.Job()
		_, err := job.Run(t.Context(), teleplay.File{Name: name, Size: int64(len(clip))})
		check(t, err)
	})
}

func TestOnlySidecarsAreDownloadedForDates(t *testing.T) {
	var read []string
	job := ingest.Dates{
		State: unreadHomeVideo,
		Store: func(context.Context, int32, photodate.Found) error { return nil },
		Skim: func(ctx context.Context, f teleplay.File, limit int) *seekable.File {
			read = append(read, f.Name)
			return photoLibrary{}.skim(ctx, f, limit)
		},
	}.Job()
	for name, size := range map[string]int64{
		"a.jpg.json": 900, "a.xmp": 500_000, "b.xmp": 2 << 20, "Bench.info.json": 9000, "chat.json": 500_000, "a.pdf": 900,
	} {
		_, err := job.Run(t.Context(), teleplay.File{Name: name, Size: size, Kind: teleplay.Document})
		check(t, err)
	}
	if slices.Sort(read); !slices.Equal(read, []string{"a.jpg.json", "a.xmp"}) {
		t.Errorf("the job has read %q", read)
	}
}
