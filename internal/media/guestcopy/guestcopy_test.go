package guestcopy_test

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/guestcopy"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	place            = "+48.1371+011.5754/"
	short, film      = 30, 6000 // seconds
	exact, cleaned   = "exact", "cleaned"
	refused, leftOut = "refused", "left out"
	fileType         = "\x00\x00\x00\x10ftypisom\x00\x00\x00\x00"
	camcorder        = "\x17\xee\x8c\x60\xf8\x4d\x11\xd9\x8c\xd6\x08\x00\x20\x0c\x9a\x66MDPM"
)

func box(kind string, content ...string) string {
	s := strings.Join(content, "")
	return string(binary.BigEndian.AppendUint32(nil, uint32(8+len(s)))) + kind + s
}

func element(id, content string) string {
	return id + string(binary.BigEndian.AppendUint32(nil, 1<<28|uint32(len(content)))) + content
}

func zeros(n int) string { return strings.Repeat("\x00", n) }

// matroska has its tags behind a large attachment.
func matroska(tag string) string {
	return element("\x1a\x45\xdf\xa3", "") + element("\x18\x53\x80\x67", element("\x19\x41\xa4\x69", zeros(100<<10))+element("\x12\x54\xc3\x67", tag))
}

func avi(codec, frames string) string {
	return "RIFF\x00\x00\x00\x00AVI LISTstrhvids" + codec + "movi" + frames
}

func packets(prefix, content string) string {
	return strings.Repeat(prefix+"\x47"+zeros(187), 3) + content
}

func utf16(s string) string { return "\xff\xfe" + strings.Join(strings.Split(s, ""), "\x00") + "\x00" }

// archive returns a ZIP archive with one empty file.
func archive(name string) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	w.Create(name)
	w.Close()
	return b.String()
}

func cue(text string) string { return "1\n00:00:01,000 --> 00:00:02,000\n" + text + "\n\n" }

var (
	placeTag = box("udta", box("\xa9xyz", "\x00\x12\x15\xc7", place))
	clip     = fileType + box("mdat", "pictures") + box("moov", box("mvhd", zeros(100)), placeTag)
	plain    = fileType + box("mdat", "pictures") + box("moov", box("mvhd", zeros(100)))
	takeout  = `{"title": "IMG_1.jpg", "geoData": {"latitude": 48.1371, "longitude": 11.5754}}`
	track    = `<?xml version="1.0"?><gpx><trk><trkseg><trkpt lat="48.1371" lon="11.5754"/></trkseg></trk></gpx>`
)

var samples = []struct {
	name    string
	seconds float64
	content string
	want    string
}{
	{"IMG_0001.MOV", short, clip, cleaned},
	{"Heat (1995).mkv", film, clip, cleaned},
	{"Letter.pdf", 0, clip, cleaned},
	{"IMG_0002.MOV", short, plain, exact},
	{"Heat (1995).mp4", film, plain, exact},

	// Damaged files.
	{"Beach.mp4", short, fileType + box("mdat", "pictures"), refused},
	{"Beach.mov", short, zeros(100<<10) + clip, refused},
	{"IMG_0001.mp4", short, zeros(100), exact},
	{"Beach.jpg", 0, zeros(100), refused},
	{"Heat (1995).mp4", film, fileType + box("mdat", "pictures"), exact},
	{"DJI_0001.MP4", film, fileType + box("mdat", "pictures"), refused},
	{"Drive.mp4", short, fileType + box("mdat", zeros(1<<20), "freeGPS ") + box("moov", box("mvhd", zeros(100))), refused},
	{"Wedding (2020).mp4", film, clip[:len(clip)-1], refused},
	{"Party (2020).mp4", film, fileType + box("moov", box("mvhd", zeros(100<<10)), box("cmov")) + box("mdat", camcorder), refused},
	{"Song.m4a", 200, "\x00\x00\x00\x10ftypM4A \x00\x00\x00\x00" + box("mdat", "sound"), exact},

	// Photos in other formats.
	{"IMG_1.NEF", 0, "MM\x00*\x00\x00\x00\x08", refused},
	{"Scan.bin", 0, "II*\x00\x08\x00\x00\x00", refused},
	{"P1.ORF", 0, "IIRO\x08\x00\x00\x00", refused},
	{"DSCF1.RAF", 0, "FUJIFILMCCD-RAW \x00", refused},
	{"IMG_1.CR3", 0, "\x00\x00\x00\x10ftypcrx \x00\x00\x00\x00" + box("moov"), refused},
	{"Beach.jxl", 0, "\xff\x0a\x00", refused},
	{"Beach.psd", 0, "8BPS\x00\x01<exif:GPSLatitude>48,8N", refused},
	{"Logo.psd", 0, "8BPS\x00\x01", exact},

	// Videos in other formats.
	{"00001.MTS", film, packets(zeros(4), ""), refused},
	{"Wedding (2020).m2ts", film, packets(zeros(4), camcorder), refused},
	{"00001.m2ts", film, packets(zeros(4), ""), exact},
	{"Wedding (2020).mkv", film, element("\x1a\x45\xdf\xa3", camcorder), refused},
	{"News.ts", short, packets("", ""), exact},
	{"Drive (2011).ts", short, packets("", zeros(1<<20)+"$GPRMC,120000,A,4808.22,N"), refused},
	{"20240501_120000.TS", short, packets("", ""), refused},
	{"Heat.avi", 0, avi("XVID", ""), exact},
	{"Heat (1995).avi", film, avi("MJPG", ""), refused},
	{"Drive (2011).avi", short, avi("H264", zeros(1<<20)+"$GNRMC,120000,A,4808.22,N"), refused},
	{"Heat.mkv", short, matroska("DURATION\x44\x8701:40:00.000000000"), exact},
	{"Screencast 1.webm", short, matroska(""), exact},
	{"Heat (1995).mkv", film, matroska("LOCATION\x44\x87" + place), refused},
	{"Beach.wmv", short, "\x30\x26\xb2\x75\x00" + utf16(place), refused},
	{"Heat.wmv", short, "\x30\x26\xb2\x75\x00", exact},
	{"Heat.vob", short, "\x00\x00\x01\xba\x00\x00\x01\xbf", exact},

	// Sidecars.
	{"IMG_1.jpg.json", 0, "{}", leftOut},
	{"IMG_1.JPG.supplemental-metadata(1).json", 0, "{}", leftOut},
	{"A name that Google has cut.json", 0, takeout, leftOut},
	{"Notes.txt", 0, takeout, leftOut},
	{"IMG_1.XMP", 0, "<x:xmpmeta/>", leftOut},
	{"Hike.gpx", 0, track, leftOut},
	{"Hike.gpx.bak", 0, track, leftOut},
	{"Drive.log", 0, "$GPRMC,120000,A,4808.22,N", leftOut},
	{"C0001M01.XML", 0, `<Item name="Latitude" value="48:08:13.560"/>`, leftOut},
	{"IMG_1.yml", 0, "Title: Beach\nLat: 48.1371\nLng: 11.5754", leftOut},
	{"DJI_1.SRT", 0, cue("[iso : 100] [latitude: 48.137100] [longitude: 11.575400]"), leftOut},
	{"Flight.srt", 0, utf16(cue("F/2.8, GPS (11.5754, 48.1371, 19), D 24.26m")), leftOut},
	{"Drive.vtt", 0, cue("N48.1371 E11.5754 50 km/h"), leftOut},
	{"Flight.csv", 0, "time,latitude,longitude\n1,48.1371,11.5754", leftOut},
	{"Picasa.ini", 0, "[IMG_1.jpg]\ngeotag=48.1371,11.5754", leftOut},
	{"IMG_1.jpg.txt", 0, "GPS Latitude: 48.1371", leftOut},
	{"Prices.csv", 0, "item,price\ntea,48.13", exact},
	{"Heat.srt", 0, cue("Come home (10 minutes). GPS: 3 satellites."), exact},
	{"Submarine.srt", 0, strings.Repeat(cue("Dive!"), 500) + cue("LATITUDE: 41.7325"), exact},

	// Archives.
	{"Photos.zip", 0, archive("Trip/IMG_1.JPG"), refused},
	{"IMG_1.livp", 0, archive("IMG_1.heic"), refused},
	{"Letters.zip", 0, archive("Letter.pdf"), exact},
	{"Book.epub", 0, archive("cover.jpg"), exact},
	{"Damaged.zip", 0, zeros(100), exact},

	// Songs and documents.
	{"Song.mp3", 200, "ID3\x04\x00", exact},
	{"Letter.pdf", 0, "%PDF-1.7\n" + place, exact},
	{"Directions.txt", 0, "The free car park is at latitude: 48.1371", exact},
	{"settings.json", 0, `{"flat": 1.5}`, exact},
	{"module.mts", 0, "export {}", exact},
	{"Empty.jpg", 0, "", exact},
}

func decide(name string, seconds float64, content string) string {
	patches, err := guestcopy.Check(strings.NewReader(content), teleplay.File{Name: name, Duration: seconds, Size: int64(len(content))})
	b := []byte(content)
	patches.Apply(b, 0)
	switch {
	case errors.Is(err, guestcopy.ErrSidecar):
		return leftOut
	case errors.Is(err, guestcopy.ErrNotCleanable):
		return refused
	case err != nil:
		return err.Error()
	case len(patches) == 0:
		return exact
	case bytes.Contains(b, []byte("48.1371")):
		return "leaked"
	}
	return cleaned
}

func TestWhatAGuestGets(t *testing.T) {
	for i, s := range samples {
		if got := decide(s.name, s.seconds, s.content); got != s.want {
			t.Errorf("sample %d, %s: %s, want %s", i, s.name, got, s.want)
		}
	}
}

// countingReader fails after its last allowed read.
type countingReader struct {
	io.ReaderAt
	left int
}

var errOffline = errors.New("offline")

func (r *countingReader) ReadAt(p []byte, at int64) (int, error) {
	if r.left--; r.left < 0 {
		return 0, errOffline
	}
	return r.ReaderAt.ReadAt(p, at)
}

func TestAFailedReadDecidesNothing(t *testing.T) {
	for _, s := range samples {
		for reads, done := 0, false; !done; reads++ {
			r := &countingReader{strings.NewReader(s.content), reads}
			_, err := guestcopy.Check(r, teleplay.File{Name: s.name, Duration: s.seconds, Size: int64(len(s.content))})
			if done = r.left >= 0; !done && !errors.Is(err, errOffline) {
				t.Errorf("%s: the error after %d reads is %v", s.name, reads, err)
			}
		}
	}
}

func TestAFilmInFragmentsIsNotReadWhole(t *testing.T) {
	content := plain + strings.Repeat(box("moof")+box("mdat", zeros(teleplay.ChunkSize)), 40)
	r := &countingReader{strings.NewReader(content), 80}
	if patches, err := guestcopy.Check(r, teleplay.File{Name: "Heat.mp4", Duration: film, Size: int64(len(content))}); len(patches) > 0 || err != nil {
		t.Errorf("the film has %d patches and the error %v", len(patches), err)
	}
}

func TestNoCutLetsAClipsPositionThrough(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		s := samples[random.IntN(len(samples))]
		content := clip + zeros(random.IntN(9))
		content = content[:random.IntN(len(content)+1)]
		if got := decide(s.name, s.seconds, content); got == "leaked" || (got == exact && strings.Contains(content, "48.1371")) {
			t.Fatalf("%d bytes of a clip with the name %s: %s", len(content), s.name, got)
		}
	}
}

func FuzzCheck(f *testing.F) {
	for _, s := range samples {
		f.Add(s.name, s.seconds, s.content[:min(len(s.content), 1000)])
	}
	f.Fuzz(func(t *testing.T, name string, seconds float64, content string) {
		_, err := guestcopy.Check(strings.NewReader(content), teleplay.File{Name: name, Duration: seconds, Size: int64(len(content))})
		if err != nil && !guestcopy.IsRefusal(err) {
			t.Fatal(err)
		}
	})
}
