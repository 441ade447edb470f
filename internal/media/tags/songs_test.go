package tags

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/htmlindex"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/length"
	"github.com/teleplay/teleplay/internal/media/thumbnail"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func bigEndian(n int) string    { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }
func littleEndian(n int) string { return string(binary.LittleEndian.AppendUint32(nil, uint32(n))) }

// id3v2 returns a tag of this version with frames that each begin with their name.
func id3v2(version byte, frames ...string) string {
	sevenBits := func(n int) string { return bigEndian(n>>14<<16 | n>>7&0x7f<<8 | n&0x7f) }
	body := ""
	for _, frame := range frames {
		size := bigEndian(len(frame) - 4)
		if version == 4 {
			size = sevenBits(len(frame) - 4)
		}
		body += frame[:4] + size + "\x00\x00" + frame[4:]
	}
	return "ID3" + string(version) + "\x00\x00" + sevenBits(len(body)+20) + body + strings.Repeat("\x00", 20)
}

func comments(list ...string) string {
	b := littleEndian(0) + littleEndian(len(list))
	for _, comment := range list {
		b += littleEndian(len(comment)) + comment
	}
	return b
}

func flacBlock(kind byte, content string) string {
	return string([]byte{kind}) + bigEndian(len(content))[1:] + content
}

// ape returns a tag with items that each have a name, a zero and a value.
func ape(items ...string) (tag string) {
	for _, item := range items {
		tag += littleEndian(len(item)-strings.Index(item, "\x00")-1) + littleEndian(0) + item
	}
	return tag + "APETAGEX" + littleEndian(2000) + littleEndian(len(tag)+32) + littleEndian(len(items)) + strings.Repeat("\x00", 12)
}

func mp4Box(kind, content string) string { return bigEndian(8+len(content)) + kind + content }

// otherSongs returns songs with tags that ffmpeg does not write.
func otherSongs() map[string]struct {
	file string
	want teleplay.Tags
} {
	both, tide, encoder := teleplay.Tags{Artist: "North, South"}, teleplay.Tags{Title: "Tide"}, id3v2(4, "TSSE\x03Lavf")
	data := func(text string) string { return mp4Box("data", bigEndian(1)+bigEndian(0)+text) }
	inWAV := id3v2(3, "TIT2\x00Tide")
	inMP4 := func(items string) string {
		return mp4Box("moov", mp4Box("udta", mp4Box("meta", bigEndian(0)+mp4Box("ilst", items))))
	}
	withFlags := func(flags, tag string) string { return tag[:5] + flags + tag[6:] }
	wrapped := func(version, flags, frames string) string {
		return "ID3" + version + "\x00" + flags + bigEndian(len(frames)>>7<<8|len(frames)&0x7f) + frames
	}
	const tideInUTF16 = "\x01\xff\x00\xfeT\x00i\x00d\x00e\x00" // unsynchronised
	long := strings.Repeat("x", 0x103)
	return map[string]struct {
		file string
		want teleplay.Tags
	}{
		"two artists in UTF-8":  {id3v2(4, "TPE1\x03North\x00South\x00"), both},
		"two artists in UTF-16": {id3v2(4, "TPE1\x01\xff\xfeN\x00\x00\x00\xff\xfeS\x00\x00\x00"), teleplay.Tags{Artist: "N, S"}},
		"two artists in M4A":    {mp4Box("ftyp", "M4A ") + inMP4(mp4Box("\xa9ART", data("North")+data("South"))), both},
		"two artists in FLAC":   {"fLaC" + flacBlock(0x84, comments("ARTIST=North", "artist=South")), both},
		"a slash":               {id3v2(3, "TPE1\x00AC/DC"), teleplay.Tags{Artist: "AC/DC"}},
		"ID3v1 behind TSSE":     {encoder + string(id3v1(300, "Tide")), tide},
		"two ID3v2 tags":        {encoder + inWAV, tide},
		"FLAC behind TSSE":      {encoder + "fLaC" + flacBlock(0x84, comments("TITLE=Tide")), tide},
		"WAV with an id3 chunk": {"RIFF\x00\x00\x00\x00WAVEdata" + littleEndian(3) + "abc\x00id3 " + littleEndian(len(inWAV)) + inWAV, tide},
		"a year and a month":    {id3v2(4, "TDRC\x032011-05"), teleplay.Tags{Year: 2011}},
		"a date and a time":     {id3v2(4, "TDRC\x032011-05-17T07:00:00"), teleplay.Tags{Year: 2011}},
		"TDRC in version 3":     {id3v2(3, "TDRC\x002011"), teleplay.Tags{Year: 2011}},
		"TYER in version 4":     {id3v2(4, "TYER\x002011"), teleplay.Tags{Year: 2011}},
		"the day first":         {id3v2(3, "TYER\x000000", "TDRC\x0017.05.2011"), teleplay.Tags{Year: 2011}},
		"a total":               {id3v2(3, "TRCK\x001/12", "TPOS\x002 of 2"), teleplay.Tags{Disc: 2, Track: 1}},
		"a side of a record":    {"fLaC" + flacBlock(0x84, comments("TRACKNUMBER=B3", "DISCNUMBER=1")), teleplay.Tags{Disc: 2, Track: 3}},
		"version 2":             {wrapped("\x02", "\x00", "TT2\x00\x00\x05\x00Tide"), tide},
		"unsynchronised tag":    {wrapped("\x03", "\x80", "TIT2"+bigEndian(11)+"\x00\x00"+tideInUTF16), tide},
		"unsynchronised frame":  {wrapped("\x04", "\x00", "TIT2"+bigEndian(16)+"\x00\x03"+bigEndian(11)+tideInUTF16), tide},
		"an extended header":    {wrapped("\x03", "\x40", bigEndian(6)+"\x00\x00\x00\x00\x00\x00"+inWAV[10:]), tide},
		"only its flag":         {withFlags("\x40", inWAV), tide},
		"sizes of old iTunes":   {wrapped("\x04", "\x00", "PRIV"+bigEndian(len(long))+"\x00\x00"+long+inWAV[10:]), tide},
		"damaged frames":        {id3v2(3, "TCON", "COMM\x01e", "APIC\x00image/png", "TIT2\x01T\x00i\x00d\x00e\x00\x00"), tide},
		"APE before ID3v1": {"\xff\xfb" + ape("Artist\x00North\x00South", "Track\x002/9") + string(id3v1(128, "Tide")),
			teleplay.Tags{Title: "Tide", Artist: "North, South", Track: 2}},
		"DSF": {"DSD " + strings.Repeat("\x00", 16) + littleEndian(28) + littleEndian(0) + inWAV, tide},
		"a large M4A": {mp4Box("ftyp", "M4A ") + bigEndian(1) + "mdat" + bigEndian(0) + bigEndian(16) + inMP4(mp4Box("trkn", data(bigEndian(300)))),
			teleplay.Tags{Track: 300}},
		"UTF-8 that ID3v1 cuts":  {string(id3v1(200, "Зимняя дороженька")[:105]) + strings.Repeat("\x00", 95), teleplay.Tags{Title: "Зимняя дорожень"}},
		"a frame with two names": {id3v2(4, "TPE1\x03North", "TXXX\x03artist\x00North"), teleplay.Tags{Artist: "North"}},
	}
}

func TestTagsOfOtherPrograms(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for name, c := range otherSongs() {
		if got := read([]byte(c.file), teleplay.Audio).Song; got != c.want {
			t.Errorf("%s: the tags are %+v, want %+v", name, got, c.want)
		}
		for range 100 {
			damaged := []byte(c.file)
			damaged[random.IntN(len(damaged))] = byte(random.Uint32())
			if got := read(damaged, teleplay.Audio).Song; got.Title != cleanText(got.Title) || got.Artist != cleanText(got.Artist) {
				t.Errorf("%q has the tags %+v", damaged, got)
			}
		}
	}
}

func TestGenres(t *testing.T) {
	mp4 := func(name, value string) string {
		item := mp4Box(name, mp4Box("data", strings.Repeat("\x00", 8)+value))
		return mp4Box("ftyp", "M4A ") + mp4Box("moov", mp4Box("udta", mp4Box("meta", bigEndian(0)+mp4Box("ilst", item))))
	}
	for file, want := range map[string]string{
		id3v2(3, "TCON\x00H\xf6rbuch"): "Hörbuch",
		id3v2(3, "TCON\x00(101)"):      "Speech",
		id3v2(4, "TCON\x00183"):        "Audiobook",
		id3v2(3, "TCON\x00(17)Rock"):   "Rock",
		id3v2(3, "TCON\x00(32)"):       "Music",
		id3v2(3, "TCON\x00(255)"):      "",
		mp4("gnre", "\x00\x66"):        "Speech",
		mp4("stik", "\x02"):            "Audiobook",
		mp4("stik", "\x01"):            "",
	} {
		if got := read([]byte(file), teleplay.Audio).Song.Genre; got != want {
			t.Errorf("%q has the genre %q, want %q", file, got, want)
		}
	}
}

func TestOldEncodings(t *testing.T) {
	for name, texts := range map[string][]string{
		"windows-1251": {"Зимняя дорога"}, "gbk": {"北方乐队"}, "utf-8": {"Trio Süd", "Зимняя дорога"},
		"windows-1252": {"Don’t Stop – Live", "Motörhead", "Sigur Rós"},
		"windows-1250": {"Żółta łódź"}, "windows-1255": {"ירושלים של זהב"}, "windows-874": {"ลอยกระทง"}, "shift_jis": {"冬のソナタ"},
	} {
		e, _ := htmlindex.Get(name)
		for _, text := range texts {
			raw, _ := e.NewEncoder().String(text)
			for _, file := range []string{id3v2(3, "TIT2\x00"+raw), string(id3v1(200, raw))} {
				if got := read([]byte(file), teleplay.Audio).Song.Title; got != text {
					t.Errorf("%q in %s is read as %q", text, name, got)
				}
			}
		}
	}
}

// Editors of tags convert old texts to Unicode as if they were Latin-1.
func TestMisreadTexts(t *testing.T) {
	for stored, want := range map[string]string{
		"Çèìíÿÿ äîðîãà": "Зимняя дорога", "Trio SÃ¼d": "Trio Süd", "Donâ€™t": "Don’t", "JOSÉ’S": "JOSÉ’S", "Aþk": "Aþk", "SÃO JOÃO": "SÃO JOÃO",
		"x" + strings.Repeat("海", 300): "x" + strings.Repeat("海", maxText-1),
	} {
		if got := read([]byte("fLaC"+flacBlock(0x84, comments("TITLE="+stored))), teleplay.Audio).Song.Title; got != want {
			t.Errorf("%q is read as %q, want %q", stored, got, want)
		}
	}
}

// endless is a file in which zeros follow a start. It counts the bytes that are read.
type endless struct {
	start string
	read  int
}

func (r *endless) ReadAt(p []byte, at int64) (int, error) {
	clear(p)
	copy(p, r.start[min(at, int64(len(r.start))):])
	r.read += len(p)
	return len(p), nil
}

func TestHugeTagsAreCut(t *testing.T) {
	r := &endless{start: "ID3\x03\x00\x00\x7f\x7f\x7f\x7f" + id3v2(3, "TIT2\x00Tide")[10:]}
	if got := Read(t.Context(), io.NewSectionReader(r, 0, 1<<40), teleplay.Audio).Song.Title; got != "Tide" || r.read > 2*maxBytes {
		t.Errorf("the title is %q after %d bytes were read", got, r.read)
	}
}

func blankPicture(width int) string {
	var b bytes.Buffer
	_ = png.Encode(&b, image.NewGray(image.Rect(0, 0, width, 16)))
	return b.String()
}

func TestFrontCoverWins(t *testing.T) {
	back, front := blankPicture(32), blankPicture(16)
	want, _ := thumbnail.FromPhoto(t.Context(), []byte(front))
	block := func(kind int, picture string) string {
		return bigEndian(kind) + strings.Repeat("\x00", 24) + bigEndian(len(picture)) + picture
	}
	comment := func(block string) string {
		return "METADATA_BLOCK_PICTURE=" + base64.StdEncoding.EncodeToString([]byte(block))
	}
	inID3 := id3v2(3, "APIC\x00image/png\x00\x04a\x00"+back, "APIC\x01image/png\x00\x03\xff\xfeb\x00\x00\x00"+front)
	for name, file := range map[string]string{
		"FLAC":            "fLaC" + flacBlock(6, block(4, back)) + flacBlock(0x86, block(3, front)),
		"Vorbis comments": "fLaC" + flacBlock(0x84, comments(comment(block(4, back)), comment(block(3, front)), comment(block(0, back)))),
		"APE":             "wvpk" + ape("Cover Art (Back)\x00a.png\x00"+back, "Cover Art (Front)\x00b.png\x00"+front),
		"WAV":             "RIFF\x00\x00\x00\x00WAVEid3 " + littleEndian(len(inID3)) + inID3,
		"ID3v2":           inID3,
	} {
		if got := read([]byte(file), teleplay.Audio); !got.ReplacesThumb || !bytes.Equal(got.Cover.Bytes, want.Bytes) {
			t.Errorf("%s: the cover is not the front", name)
		}
	}
}

// makeSong runs ffmpeg on a tone of two seconds, and returns the name and the content of its output.
func makeSong(t *testing.T, name string, args ...string) (string, []byte) {
	t.Helper()
	file := clips.Encode(t, name, append(strings.Fields("-f lavfi -i sine=d=2"), args...)...)
	data, _ := os.ReadFile(file)
	return file, data
}

func TestRarerFormats(t *testing.T) {
	needs.Program(t, "ffmpeg")
	back, cover := filepath.Join(t.TempDir(), "back.png"), filepath.Join(t.TempDir(), "cover.png")
	if err := errors.Join(os.WriteFile(back, []byte(blankPicture(32)), 0o600), os.WriteFile(cover, []byte(blankPicture(16)), 0o600)); err != nil {
		t.Fatal(err)
	}
	front, _ := thumbnail.FromPhoto(t.Context(), []byte(blankPicture(16)))
	want := teleplay.Tags{Title: "Süd", Artist: "North", Album: "Road", Year: 2011, Track: 3}
	metadata := strings.Fields("-metadata title=Süd -metadata artist=North -metadata album=Road -metadata date=2011 -metadata track=3")
	for name, c := range map[string]struct {
		args                   []string
		probeTags, probeLength bool
	}{
		"a.wav": {}, "a.oga": {args: []string{"-c:a", "flac"}},
		"a.mka":  {args: []string{"-c:a", "flac", "-attach", back, "-attach", cover, "-metadata:s:t", "mimetype=image/png"}},
		"a.aiff": {[]string{"-write_id3v2", "1"}, false, true}, "a.aac": {[]string{"-write_id3v2", "1"}, false, true},
		"a.wma": {nil, true, true}, "a.wv": {nil, true, true},
	} {
		file, data := makeSong(t, name, append(c.args, metadata...)...)
		got := read(data, teleplay.Audio)
		found, _ := length.Find(bytes.NewReader(data), teleplay.File{Size: int64(len(data))}, nil)
		length := found.Detected
		if c.probeLength {
			out, _ := exec.Command("ffprobe", append([]string{file}, facts.FFprobeArgs...)...).Output()
			probed, _ := facts.FromFFprobe(out)
			if length.Duration = probed.Duration; c.probeTags {
				got.Song = FromFFprobe(probed.Tags)
			}
		}
		if got.Song != want || math.Abs(length.Duration-2) > 0.3 || bytes.Equal(got.Cover.Bytes, front.Bytes) != (name == "a.mka") {
			t.Errorf("%s has the tags %+v, a cover of %d bytes and the length %v", name, got.Song, len(got.Cover.Bytes), length.Duration)
		}
	}
}

func TestChaptersOfAnAudiobook(t *testing.T) {
	list := filepath.Join(t.TempDir(), "chapters")
	if err := os.WriteFile(list,
		[]byte(";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/1\nSTART=0\nEND=1\ntitle=One\n[CHAPTER]\nTIMEBASE=1/1\nSTART=1\nEND=2\ntitle=Two\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	_, data := makeSong(t, "a.m4b", "-i", list, "-map_chapters", "1", "-movflags", "disable_chpl")
	if c, err := filmindex.ReadContents(bytes.NewReader(data), int64(len(data))); err != nil ||
		len(c.Chapters) != 2 || c.Chapters[1] != (filmindex.Chapter{Start: 1, Title: "Two"}) {
		t.Errorf("the chapters are %+v (%v)", c.Chapters, err)
	}
}

func TestALongBookHasAllItsChapters(t *testing.T) {
	const count = 1189
	text := ";FFMETADATA1\n"
	for i := range count {
		text += fmt.Sprintf("[CHAPTER]\nTIMEBASE=1/1000\nSTART=%d\nEND=%d\ntitle=Chapter %[2]d\n", i, i+1)
	}
	list := filepath.Join(t.TempDir(), "chapters")
	if err := os.WriteFile(list, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"a.m4b", "a.mka"} {
		_, data := makeSong(t, name, "-i", list, "-map_chapters", "1")
		c, err := filmindex.ReadContents(bytes.NewReader(data), int64(len(data)))
		if err != nil || len(c.Chapters) != count || c.Chapters[count-1].Title != "Chapter 1189" {
			t.Errorf("%s has %d chapters (%v)", name, len(c.Chapters), err)
		}
	}
}
