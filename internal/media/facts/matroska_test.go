package facts_test

import (
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"math"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
)

// The films in this file have what other programs than ffmpeg write.

const (
	idSeekHead, idInfo, idTracks, idCues, idCluster = 0x114D9B74, 0x1549A966, 0x1654AE6B, 0x1C53BB6B, 0x1F43B675

	// hevcConfig has no parameter sets, and says Main 10. hdrSPS is from x265, with the transfer of HDR10.
	hevcConfig = "\x01\x02\x20\x00\x00\x00\x90\x00\x00\x00\x00\x00\x1e\xf0\x00\xfc\xfd\xfa\xfa\x00\x00\x0f\x00"
	hdrSPS     = "\x42\x01\x01\x02\x20\x00\x00\x03\x00\x90\x00\x00\x03\x00\x00\x03\x00\x1e\xa0" +
		"\x30\x81\x04\xd9\x65\x65\x4a\x4c\x2f\x01\x6a\x04\x20\x04\x08\x00\x00\x03\x00\x08\x00\x00\x03\x00\x28\x40"
)

func u32(n int) string    { return string(binary.BigEndian.AppendUint32(nil, uint32(n))) }
func u64(n uint64) string { return string(binary.BigEndian.AppendUint64(nil, n)) }

func element(id int, content ...string) string {
	s := strings.Join(content, "")
	return strings.TrimLeft(u32(id), "\x00") + u64(1<<56|uint64(len(s))) + s
}

func number(id, n int) string { return element(id, u32(n)) }

func seekHead(id, position int) string {
	return element(idSeekHead, element(0x4DBB, number(0x53AB, id), number(0x53AC, position)))
}

// mkv describes a film with a video track number 1 and a sound track number 2, and a Cluster every 10 s.
type mkv struct {
	seconds, stated int                  // how long it is, and how long it says it is
	video, audio    string               // further elements of the tracks
	frame           string               // the content of each picture
	cue             func(second int) int // the track that has a Cue there, or 0; nil = the picture has all
	secondSeekHead  bool
	tracks          string // further tracks
	first, last     string // further Clusters
}

func (m mkv) bytes() []byte {
	body := element(idInfo, element(0x4489, u64(math.Float64bits(float64(m.stated*1000))))) + element(idTracks,
		element(0xAE, number(0xD7, 2), number(0x83, 2), element(0x86, "A_AC3"), m.audio),
		element(0xAE, number(0xD7, 3), number(0x83, 2), element(0x86, "S_TEXT/UTF8")), // ffmpeg does not count it
		element(0xAE, number(0xD7, 1), number(0x83, 1), element(0x86, "V_MPEGH/ISO/HEVC"), element(0x63A2, hevcConfig), number(0x23E383, 1e9), m.video),
		m.tracks) + m.first
	head, cues := len(seekHead(idCues, 0)), ""
	for second := 0; second < m.seconds; second += 10 {
		track := 1
		if m.cue != nil {
			track = m.cue(second)
		}
		if track != 0 {
			cues += element(0xBB, number(0xB3, second*1000), element(0xB7, number(0xF7, track), number(0xF1, head+len(body))))
		}
		body += element(idCluster, number(0xE7, second*1000), element(0xA3, "\x81\x00\x00\x80", m.frame),
			element(0xA0, element(0xA1, "\x81\x23\x28\x00", m.frame)))
	}
	if body += m.last; cues != "" {
		cues = element(idCues, cues)
	}
	if at := head + len(body); m.secondSeekHead {
		body = seekHead(idSeekHead, at+len(cues)) + body + cues + seekHead(idCues, at)
	} else {
		body = seekHead(idCues, at) + body + cues
	}
	return []byte(element(0x1A45DFA3, element(0x4282, "matroska")) + element(0x18538067, body))
}

var matroskaIndexes = map[string]struct {
	film      mkv
	duration  float64
	keyframes int
}{
	"usual":                            {mkv{seconds: 200, stated: 200}, 200, 20},
	"a SeekHead points to another":     {mkv{seconds: 200, stated: 200, secondSeekHead: true}, 200, 20},
	"no Cues":                          {mkv{seconds: 200, stated: 200, cue: func(int) int { return 0 }}, 200, 0},
	"Cues only for the sound":          {mkv{seconds: 200, stated: 200, cue: func(int) int { return 2 }}, 200, 0},
	"Cues for both tracks in turn":     {mkv{seconds: 200, stated: 200, cue: func(s int) int { return 1 + s/10%2 }}, 200, 10},
	"Cues for few keyframes":           {mkv{seconds: 200, stated: 200, cue: func(s int) int { return 1 - min(1, s%70) }}, 200, 0},
	"Cues for the first half":          {mkv{seconds: 200, stated: 200, cue: func(s int) int { return 1 - s/100 }}, 200, 0},
	"keyframes after the stated end":   {mkv{seconds: 200, stated: 185}, 200, 20},
	"no duration":                      {mkv{seconds: 200}, 200, 20},
	"no duration and no Cues":          {mkv{seconds: 200, cue: func(int) int { return 0 }}, 200, 0},
	"a subtitle that lasts for months": {mkv{seconds: 200, stated: 1 << 32 / 1000}, 200, 20},
	"a subtitle long after the end": {mkv{
		seconds: 200, stated: 300, last: element(idCluster, number(0xE7, 299_000), element(0xA3, "\x83\x00\x00\x80The end")),
	}, 200, 20},
	"a second video track that begins late": {mkv{
		seconds: 1000, stated: 1000, frame: zeros(20_000), tracks: element(0xAE, number(0xD7, 4), number(0x83, 1), element(0x86, "V_MJPEG")),
	}, 1000, 100},
}

func TestMatroskaIndexes(t *testing.T) {
	for name, c := range matroskaIndexes {
		file := c.film.bytes()
		f, keyframes := read(t, file)
		if f.Duration != c.duration || len(keyframes) != c.keyframes || len(f.Audio) != 1 {
			t.Errorf("%s: the film has %d keyframes and the facts %+v, want %d keyframes, %v s and one sound", name, len(keyframes), f, c.keyframes, c.duration)
		}
		for _, k := range keyframes {
			if want := number(0xE7, int(k.Time*1000)); !bytes.HasPrefix(file[k.Offset+12:], []byte(want)) {
				t.Errorf("%s: the keyframe %+v is not at its Cluster", name, k)
			}
		}
	}
}

// dolbyVision returns the content of a box dvcC.
func dolbyVision(profile, compatibility byte) string {
	return string([]byte{1, 0, profile << 1, 5, compatibility << 4})
}

func TestMatroskaPictures(t *testing.T) {
	frame := u32(len(hdrSPS)) + hdrSPS
	compression := func(content ...string) string { return element(0x6D80, element(0x6240, element(0x5034, content...))) }
	addition := func(kind, record string) string {
		return element(0x41E4, element(0x41E7, kind), element(0x41ED, record))
	}
	var zipped bytes.Buffer
	w := zlib.NewWriter(&zipped)
	_, _ = w.Write([]byte(frame))
	_ = w.Close()
	for name, c := range map[string]struct {
		film     mkv
		hdr      string
		rotation int
	}{
		"no HDR":                         {mkv{}, "", 0},
		"HDR only in the first frame":    {mkv{frame: frame}, facts.HDR10, 0},
		"header stripping":               {mkv{frame: frame[3:], video: compression(number(0x4254, 3), element(0x4255, frame[:3]))}, facts.HDR10, 0},
		"zlib":                           {mkv{frame: zipped.String(), video: compression()}, facts.HDR10, 0},
		"HLG only in the container":      {mkv{video: element(0xE0, element(0x55B0, number(0x55BA, 18)))}, facts.HLG, 0},
		"Dolby Vision 5":                 {mkv{video: addition("dvcC", dolbyVision(5, 0))}, facts.DolbyVision, 0},
		"Dolby Vision 7, an old record":  {mkv{frame: frame, video: addition("dvcC", dolbyVision(7, 0))}, facts.HDR10, 0},
		"Dolby Vision 8 over HLG":        {mkv{video: addition("dvvC", dolbyVision(8, 4))}, facts.HLG, 0},
		"Dolby Vision 8 over usual ones": {mkv{video: addition("dvvC", dolbyVision(8, 2))}, "", 0},
		"turned":                         {mkv{video: element(0xE0, element(0x7670, number(0x7675, int(math.Float32bits(-90)))))}, "", 90},
	} {
		c.film.seconds = 10
		f, _ := read(t, c.film.bytes())
		want := []facts.Track{{Codec: "hevc", CodecString: "hvc1.2.4.L30.90", Language: "eng", Default: true,
			BitDepth: 10, Chroma: "420", FrameRate: 1, PixelAspect: 1, HDR: c.hdr, Rotation: c.rotation}}
		want[0].Position, want[0].Profile, want[0].Level = 1, "Main 10", 30
		if diff := cmp.Diff(want, f.Video, cmpopts.IgnoreFields(facts.Track{}, "DolbyProfile", "DolbyBase")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestMatroskaLanguagesAndTitles(t *testing.T) {
	for elements, want := range map[string]string{
		"":                       "eng/",
		element(0x22B59C, "und"): "/",
		element(0x22B59D, "pt-BR") + element(0x22B59C, "por"): "pt-BR/",
		element(0x536E, " a\xffb\x00c"):                       "eng/ab",
		element(0x536E, strings.Repeat("€", 100)):             "eng/" + strings.Repeat("€", 66),
	} {
		if f, _ := read(t, mkv{audio: elements}.bytes()); f.Audio[0].Language+"/"+f.Audio[0].Title != want {
			t.Errorf("the track is %+v, want the language and title %q", f.Audio[0], want)
		}
	}
}

// TrueHD has 1200 blocks a second.
func TestMatroskaPictureAfterManyBlocksOfSound(t *testing.T) {
	frame := u32(len(hdrSPS)) + hdrSPS
	first := element(idCluster, number(0xE7, 0), strings.Repeat(element(0xA3, "\x82\x00\x00\x80", zeros(400)), 600), element(0xA3, "\x81\x01\xf4\x80", frame))
	if f, _ := read(t, mkv{first: first}.bytes()); f.Video[0].Start != 0.5 || f.Video[0].HDR != facts.HDR10 {
		t.Errorf("the picture is %+v, want HDR10 from 0.5 s", f.Video[0])
	}
}

func TestCuesAreBounded(t *testing.T) {
	file := element(0x1A45DFA3) + element(0x18538067, element(idCues, element(0xBB, strings.Repeat("\xb7\x80", 1<<20+1))))
	if n := len(container.NewScanner(strings.NewReader(file), int64(len(file)), 10).Body().Cues(0)); n != 1<<20 {
		t.Errorf("got %d entries, want 2^20", n)
	}
}

// Debian's ffmpeg cannot make HE-AAC.
func TestProfilesOfAAC(t *testing.T) {
	for name, c := range map[string]struct {
		codec, config string
		statedRate    float32
		profile       string
		rate          int
	}{
		"plain":                     {"A_AAC", "\x13\x10", 24000, "LC", 24000},
		"an extension that says no": {"A_AAC", "\x13\x10\x56\xe5\x00", 24000, "LC", 24000},
		"its own object type":       {"A_AAC", "\x2b\x11\x88\x00", 24000, "HE-AAC", 48000},
		"an extension":              {"A_AAC", "\x13\x10\x56\xe5\x98", 24000, "HE-AAC", 48000},
		"two extensions":            {"A_AAC", "\x13\x08\x56\xe5\x9d\x48\x80", 24000, "HE-AACv2", 48000},
		"only the doubled rate":     {"A_AAC", "\x13\x10", 48000, "HE-AAC", 48000},
		"an old name":               {"A_AAC/MPEG4/LC/SBR", "", 48000, "HE-AAC", 48000},
	} {
		data := element(0xAE, number(0x83, 33), element(0x86, "D_METADATA"))
		sound := element(0xAE, number(0x83, 2), element(0x86, c.codec), element(0x63A2, c.config),
			element(0xE1, number(0xB5, int(math.Float32bits(c.statedRate)))))
		f, _ := read(t, mkv{tracks: data + sound}.bytes())
		if got := f.Audio[1]; got.Profile != c.profile || got.SampleRate != c.rate || got.Position != 3 {
			t.Errorf("%s: the sound is %+v, want %s with %d Hz at position 3", name, got, c.profile, c.rate)
		}
	}
}
