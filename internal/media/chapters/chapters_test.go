package chapters

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/unicode"

	"github.com/teleplay/teleplay/internal/media/facts"
)

func sheet(file, first, second string) string {
	return fmt.Sprintf("REM GENRE Rock\nTITLE \"Album\"\nFILE %s WAVE\n  TRACK 01 AUDIO\n    TITLE \"%s\"\n    INDEX 01 00:00:00\n"+
		"  TRACK 02 AUDIO\n    TITLE \"%s\"\n    INDEX 00 03:18:00\n    INDEX 01 03:20:15\n", file, first, second)
}

// sheetOf returns a sheet without tracks for an unreadable file.
func sheetOf(name string, data []byte) Sheet {
	s, _ := ParseSheet(name, data)
	return s
}

func TestSheetsInAllEncodings(t *testing.T) {
	for _, c := range []struct {
		encoding      encoding.Encoding
		first, second string
	}{
		{unicode.UTF8BOM, "Über", `The "Road"`},
		{unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "Über", "Дорога"},
		{unicode.UTF16(unicode.BigEndian, unicode.UseBOM), "Über", "Дорога"},
		{charmap.Windows1252, "Über die Brücke", "Café d’été"},
		{charmap.Windows1251, "Долгая дорога", "Белый снег"},
		{japanese.ShiftJIS, "長い道のり", "さくらの歌"},
		{simplifiedchinese.GBK, "我们的时光", "海上的月亮"},
	} {
		for _, newline := range []string{"\n", "\r\n", "\r"} {
			data, _ := c.encoding.NewEncoder().Bytes([]byte(strings.ReplaceAll(sheet(`"Road.flac"`, c.first, c.second), "\n", newline)))
			got := fmt.Sprint(sheetOf("a.cue", data).TracksOf("Road.flac", 0, false))
			if want := fmt.Sprintf("[{0 %s} {200.2 %s}]", c.first, c.second); got != want {
				t.Errorf("%v, %q: got %s, want %s", c.encoding, newline, got, want)
			}
		}
	}
}

func TestSheetFindsItsFile(t *testing.T) {
	const found, none = "[{0 a} {200.2 b}]", "[]"
	image := sheet(`"CDImage.wav"`, "a", "b")
	for _, c := range []struct {
		name, text string
		duration   float64
		isOnly     bool
		want       string
	}{
		{"x.cue", sheet(`"C:\Rips\LONG ROAD.wav"`, "a", "b"), 400, false, found},
		{"x.cue", strings.ToLower(sheet("Long Road.ape", "a", "b")), 400, false, found},
		{"long road.CUE", image, 400, false, found},
		{"Long Road.flac.cue", image, 400, false, found},
		{"x.cue", image, 400, true, found},
		{"x.cue", image, 400, false, none},
		{"Long Road.cue", image, 190, false, none},
		{"x.cue", sheet("Other.wav", "c", "d") + sheet("Long Road.wav", "a", "b"), 400, false, found},
		{"x.cue", image + "TRACK 03 MODE1/2352\nINDEX 01 05:00:00", 400, true, found},
		{"x.cue", "TRACK 1 AUDIO\nINDEX 1 0:00:00\nTITLE a\nTRACK 2 AUDIO\nINDEX 1 600:00:00", 0, true, "[{0 a} {36000 }]"},
		{"x.cue", "FILE \"Long Road.wav\" WAVE\nTRACK 1 AUDIO\nINDEX 01 0:00:00\nTRACK 2 AUDIO\nINDEX 00 3:00:00\nFILE 2.wav WAVE\nINDEX 01 0:00:01",
			0, true, none},
	} {
		if got := fmt.Sprint(sheetOf(c.name, []byte(c.text)).TracksOf("Long Road.flac", c.duration, c.isOnly)); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

// id3 returns a tag with a chapter for each title, the last chapter first. A title begins with its encoding.
func id3(version byte, titles ...string) []byte {
	frame := func(name, content string) string {
		return name + string([]byte{0, 0, 0, byte(len(content)), 0, 0}) + content
	}
	frames := frame("TIT2", "\x00Book")
	for i, title := range titles {
		frames = frame("CHAP", "ch\x00"+string(binary.BigEndian.AppendUint32(nil, uint32(i*1500)))+strings.Repeat("\xff", 12)+frame("TIT2", title)) + frames
	}
	return append([]byte{'I', 'D', '3', version, 0, 0, 0, 0, byte(len(frames) >> 7), byte(len(frames) & 0x7f)}, frames...)
}

func TestID3Chapters(t *testing.T) {
	old, _ := charmap.Windows1251.NewEncoder().String("Глава первая")
	for _, version := range []byte{3, 4} {
		got := fmt.Sprint(FromID3(bytes.NewReader(id3(version, "\x00"+old, "\x01\xff\xfe\xc4\x00", "\x03Été\x00", ""))))
		if want := "[{0 Глава первая} {1.5 Ä} {3 Été} {4.5 }]"; got != want {
			t.Errorf("version %d: got %s, want %s", version, got, want)
		}
	}
}

func samples() [][]byte { return [][]byte{[]byte(sheet("a.wav", "a", "b")), id3(4, "\x03a", "\x00b")} }

func checkChapters(t *testing.T, data []byte) {
	for _, list := range [][]facts.Chapter{FromID3(bytes.NewReader(data)), sheetOf("a.cue", data).TracksOf("a.flac", 0, true)} {
		for i, c := range list {
			if c.Start < 0 || (i > 0 && c.Start <= list[i-1].Start) || !utf8.ValidString(c.Title) {
				t.Fatalf("%q gives the chapters %v", data, list)
			}
		}
	}
}

func TestDamagedFilesGiveOrderedChapters(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		for _, data := range samples() {
			for range 3 {
				data[random.IntN(len(data))] = byte(random.Uint32())
			}
			checkChapters(t, data[:len(data)-random.IntN(20)])
		}
	}
}

func FuzzChapters(f *testing.F) {
	for _, data := range samples() {
		f.Add(data)
	}
	f.Fuzz(checkChapters)
}
