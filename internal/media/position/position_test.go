package position_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	_ "image/gif"
	"image/jpeg"
	"image/png"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	_ "golang.org/x/image/webp"

	"github.com/teleplay/teleplay/internal/media/position"
)

var (
	photos = []string{"photo.jpg", "photo.png", "photo.webp", "photo.gif", "photo.heic", "photo.avif"}
	videos = []string{"tags.mp4", "loci.mp4", "xyz.mov", "keys.mov", "drone.mp4", "fragments.mp4"}

	// traces are the forms in which the sample files have their position.
	traces = []string{
		"48.135", "48,8.106", "Munich",
		"\x00\x00\x00\x30\x00\x00\x00\x01\x00\x00\x00\x08\x00\x00\x00\x01", // 48/1 and 8/1 in EXIF
		"\x00\x30\x22\x95", // the latitude in a box loci
	}
)

func sample(t testing.TB, name string) []byte {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func find(b []byte) (position.Patches, error) {
	return position.Find(bytes.NewReader(b), int64(len(b)))
}

func tracesIn(b []byte) []string {
	return slices.DeleteFunc(slices.Clone(traces), func(trace string) bool { return !bytes.Contains(b, []byte(trace)) })
}

// cleaned returns a file as a guest gets it, and checks that it had a position and has none now.
func cleaned(t *testing.T, original []byte) []byte {
	t.Helper()
	if len(tracesIn(original)) == 0 {
		t.Fatal("the sample has no position")
	}
	patches, err := find(original)
	if err != nil {
		t.Fatal(err)
	}
	b := slices.Clone(original)
	patches.Apply(b, 0)
	if left := tracesIn(b); len(left) > 0 {
		t.Errorf("the cleaned file has %q", left)
	}
	return b
}

func decode(t *testing.T, b []byte) image.Image {
	t.Helper()
	picture, _, err := image.Decode(bytes.NewReader(b))
	if err != nil {
		t.Fatal(err)
	}
	return picture
}

func TestOnlyThePositionGoes(t *testing.T) {
	for _, name := range slices.Concat(photos, videos) {
		t.Run(name, func(t *testing.T) {
			original := sample(t, name)
			b := cleaned(t, original)
			if !bytes.Contains(b, []byte("Picnic")) {
				t.Error("the title is gone")
			}
			if orientation := []byte("\x01\x12\x00\x03\x00\x00\x00\x01\x00\x06"); bytes.Contains(original, orientation) != bytes.Contains(b, orientation) {
				t.Error("the orientation is gone")
			}
			if slices.Contains(photos[:4], name) && !reflect.DeepEqual(decode(t, b), decode(t, original)) {
				t.Error("the picture has changed")
			}
			if again, err := find(b); err != nil || (name != "drone.mp4" && name != "fragments.mp4" && len(again) > 0) {
				t.Errorf("the cleaned file has %d more patches, error %v", len(again), err)
			}
		})
	}
}

func TestFilesWithoutPositionsKeepTheirBytes(t *testing.T) {
	var asJPEG, asPNG bytes.Buffer
	picture := decode(t, sample(t, "photo.png"))
	if err := errors.Join(jpeg.Encode(&asJPEG, picture, nil), png.Encode(&asPNG, picture)); err != nil {
		t.Fatal(err)
	}
	film := sample(t, "plain.mp4")
	for name, b := range map[string][]byte{
		"JPEG": asJPEG.Bytes(), "PNG": asPNG.Bytes(), "MP4 with subtitles": film,
		"MP4 with Latin-1":        bytes.Replace(film, []byte("Where"), []byte("O\xf9 \xe0 "), 1),
		"MP4 with a time as text": bytes.Replace(film, []byte("Where are we?"), []byte("0:10:00.00000"), 1),
		"MP4 with a signature":    slices.Concat(film, box("free", []byte("IsoMedia File Produced with GPAC 2.2\x00"))),
	} {
		if patches, err := find(b); err != nil || len(patches) > 0 {
			t.Errorf("%s: %d patches, error %v", name, len(patches), err)
		}
	}
}

func box(kind string, content ...[]byte) []byte {
	b := slices.Concat(content...)
	return slices.Concat(binary.BigEndian.AppendUint32(nil, uint32(8+len(b))), []byte(kind), b)
}

func segment(marker byte, content string) []byte {
	return append(binary.BigEndian.AppendUint16([]byte{0xff, marker}, uint16(2+len(content))), content...)
}

func TestEmbeddedFilesAreCleanedAndStay(t *testing.T) {
	photo, clip := sample(t, "photo.jpg"), sample(t, "xyz.mov")
	far := bytes.Repeat([]byte("x"), 64<<10) // a mark lies across two reads
	for shift := range 24 {
		b := cleaned(t, slices.Concat(photo, far[:len(far)-len(photo)-shift], photo, []byte("MotionPhoto_Data"), clip, []byte("near Munich")))
		if bytes.Count(b, cleaned(t, photo)) != 2 || !bytes.Contains(b, cleaned(t, clip)) {
			t.Errorf("shift %d: the second picture or the clip is damaged", shift)
		}
	}
	if b := cleaned(t, slices.Concat(sample(t, "photo.heic"), box("mpvd", clip))); !bytes.Contains(b, cleaned(t, clip)) {
		t.Error("the clip of a HEIC photo is damaged")
	}
}

func TestWhatIsNotUnderstoodIsOverwritten(t *testing.T) {
	photo, plain, text := sample(t, "photo.jpg"), sample(t, "plain.mp4"), []byte("in Munich")
	inJPEG := func(b []byte) []byte { return slices.Concat(photo[:2], b, photo[2:]) }
	const xmp = "http://ns.adobe.com/xap/1.0/\x00"
	const makerNote = "Exif\x00\x00II*\x00\x08\x00\x00\x00\x02\x00" +
		"\x25\x88\x04\x00\x01\x00\x00\x00\x2c\x00\x00\x00\x7c\x92\x07\x00\x06\x00\x00\x00\x26\x00\x00\x00\x00\x00\x00\x00" +
		"Munich\x01\x00\x00\x00\x01\x00\x04\x00\x00\x00\x02\x02\x00\x00\x00\x00\x00\x00"
	for name, b := range map[string][]byte{
		"a maker's segment":    inJPEG(segment(0xe6, "GoPro Munich")),
		"a maker's note":       inJPEG(segment(0xe1, makerNote)),
		"a comment":            inJPEG(segment(0xfe, `{"MAPLatitude": 48.1351}`)),
		"extended XMP":         inJPEG(segment(0xe1, "http://ns.adobe.com/xmp/extension/\x00 48.1351")),
		"XMP that is cut":      inJPEG(segment(0xe1, xmp+`<a><b c="48.1351`)),
		"XMP in elements":      inJPEG(segment(0xe1, xmp+`<a><exif:GPSLatitude><b/><c>48,8.106N</c></exif:GPSLatitude></a>`)),
		"EXIF without a start": inJPEG(segment(0xe1, "Exif\x00\x00Munich")),
		"a cut photo":          photo[:len(photo)-100],
		"a cut clip":           slices.Concat(photo, sample(t, "keys.mov")[:900], text),
		"unused space":         slices.Concat(plain, box("free", text)),
		"a maker's box":        slices.Concat(plain, box("udta", box("GPMF", text))),
		"after the last box":   slices.Concat(plain, text),
	} {
		t.Run(name, func(t *testing.T) { cleaned(t, b) })
	}
}

func TestTracksOfDataAreOverwritten(t *testing.T) {
	for _, name := range []string{"drone.mp4", "fragments.mp4"} {
		b := []byte(strings.NewReplacer("sbtl", "meta", "tx3g", "gpmd", "GPS (", "GPS5 ").Replace(string(sample(t, name))))
		if got, want := cleaned(t, b), cleaned(t, sample(t, name)); bytes.Count(got, []byte{0}) != bytes.Count(want, []byte{0}) {
			t.Errorf("%s: other bytes were overwritten than those of the track", name)
		}
	}
}

func TestReadingsThatBeginLateAreOverwritten(t *testing.T) {
	cleaned(t, bytes.Replace(sample(t, "drone.mp4"), []byte("GPS (11.5820, 48.1351, 19)"), []byte("Waiting for the satellites"), 1))
}

type brokenDisk struct{ error }

func (d brokenDisk) ReadAt([]byte, int64) (int, error) { return 0, d.error }

func TestUncertainFilesAreRefused(t *testing.T) {
	drone, plain := sample(t, "drone.mp4"), sample(t, "plain.mp4")
	camcorder := slices.Clone(plain)
	copy(camcorder[bytes.Index(plain, []byte("mdat"))+20:], "\x9a\x66MDPM\x02\x18\x01\x20\x12\x07\xb2\x00\x30\x00\x01")
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"empty":                 {nil, position.ErrUnknownFormat},
		"TIFF":                  {[]byte("II*\x00\x08\x00\x00\x00"), position.ErrUnknownFormat},
		"a raw photo":           {box("ftyp", []byte("crx ")), position.ErrUnknownFormat},
		"no moov":               {drone[:len(drone)-10], position.ErrDamaged},
		"no table of the track": {bytes.ReplaceAll(drone, []byte("stsz"), []byte("stz2")), position.ErrDamaged},
		"in each picture":       {camcorder, position.ErrDamaged},
	} {
		if _, err := find(c.file); !errors.Is(err, c.want) {
			t.Errorf("%s: error %v, want %v", name, err, c.want)
		}
	}
	if _, err := position.Find(brokenDisk{os.ErrClosed}, 100); !errors.Is(err, os.ErrClosed) {
		t.Errorf("a failed read: error %v", err)
	}
}

// checkRanges checks that the file can be cleaned in pieces of a size as well as whole.
func checkRanges(t *testing.T, original []byte, size int) {
	t.Helper()
	patches, err := find(original)
	if err != nil {
		if !errors.Is(err, position.ErrDamaged) && !errors.Is(err, position.ErrUnknownFormat) {
			t.Fatalf("error %v", err)
		}
		return
	}
	whole := slices.Clone(original)
	patches.Apply(whole, 0)
	for at := 0; at < len(original); at += size {
		end := min(at+size, len(original))
		piece := slices.Clone(original[at:end])
		if patches.Touch(int64(at), int64(len(piece))) {
			patches.Apply(piece, int64(at))
		}
		if !bytes.Equal(piece, whole[at:end]) {
			t.Fatalf("bytes %d to %d differ from those of the whole file", at, end)
		}
	}
}

func TestDamagedFilesAreCleanedInAnyRanges(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, name := range slices.Concat(photos, videos) {
		original := sample(t, name)
		for range 300 {
			b := slices.Clone(original)
			for range random.IntN(4) {
				b[random.IntN(len(b))] = byte(random.Uint32())
			}
			checkRanges(t, b[:len(b)-random.IntN(2)*random.IntN(len(b))], 1+random.IntN(200))
		}
	}
}

func FuzzFind(f *testing.F) {
	for _, name := range slices.Concat(photos, videos) {
		f.Add(sample(f, name))
	}
	f.Fuzz(func(t *testing.T, b []byte) { checkRanges(t, b, 61) })
}
