package facts

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
)

const (
	idTrackEntry, idTrackNumber, idTrackType, idCodec, idCodecConfig = 0xAE, 0xD7, 0x83, 0x86, 0x63A2
	idName, idLanguage, idLanguageBCP47, idDefault, idForced         = 0x536E, 0x22B59C, 0x22B59D, 0x88, 0x55AA
	idDeaf, idBlind, idDescriptions, idCommentary                    = 0x55AB, 0x55AC, 0x55AD, 0x55AF
	idFrameDuration, idAddition, idAdditionType, idAdditionData      = 0x23E383, 0x41E4, 0x41E7, 0x41ED

	idVideo, idWidth, idHeight, idShownWidth, idShownHeight, idShownUnit = 0xE0, 0xB0, 0xBA, 0x54B0, 0x54BA, 0x54B2
	idCropBottom, idCropTop, idCropLeft, idCropRight                     = 0x54AA, 0x54BB, 0x54CC, 0x54DD
	idInterlaced, idColour, idTransfer, idProjection, idRoll             = 0x9A, 0x55B0, 0x55BA, 0x7670, 0x7675
	idAudio, idChannels, idSampleRate, idOutputRate, idSampleBits        = 0xE1, 0x9F, 0xB5, 0x78B5, 0x6264

	idEncodings, idEncoding, idEncodingScope, idCompression, idAlgorithm, idStripped = 0x6D80, 0x6240, 0x5032, 0x5034, 0x4254, 0x4255
	// The bits of an encoding's scope say what is encoded.
	scopeFrames, scopeConfig = 1, 2

	// maxFirstBytes is how far after the first Cluster begins the first frame of a track is searched. That needs
	// at most 65 of maxReads for all tracks together.
	maxFirstBytes = 1 << 20
)

// waveFormats has the codecs of sound by their numbers in Video for Windows.
var waveFormats = map[int64]string{1: "pcm", 3: "pcm", 0x50: "mp2", 0x55: "mp3", 0xff: "aac", 0x161: "wmav2", 0x162: "wmapro", 0x2000: "ac3", 0x2001: "dts"}

// oldAACObjects has the object types by the ends of codec names such as A_AAC/MPEG4/LC/SBR. Such tracks have no configuration.
var oldAACObjects = map[string]int{"MAIN": 1, "LC": aacLC, "SSR": 3, "LTP": 4, "SBR": aacHE}

// track returns what the descriptions of all kinds of tracks have.
func (m *matroska) track(entry container.Element) Track {
	s := m.s
	has := func(flag uint64) bool { return s.Uint(s.Child(entry, flag)) != 0 }
	t := Track{Codec: codecName(m.text(entry, idCodec)), Title: m.text(entry, idName), Forced: has(idForced)}
	t.Purpose = flaggedAs(has(idBlind) || has(idDescriptions), has(idCommentary), has(idDeaf))
	t.Position = slices.Index(m.streams, entry)
	flag := s.Child(entry, idDefault)
	t.Default = flag.ID == 0 || s.Uint(flag) != 0
	t.Language = cmp.Or(m.text(entry, idLanguageBCP47), m.text(entry, idLanguage), "eng") // the format says so
	return t
}

func (m *matroska) sound(entry container.Element) Track {
	s, t, audio := m.s, m.track(entry), m.s.Child(entry, idAudio)
	t.Channels = int(cmp.Or(s.Uint(s.Child(audio, idChannels)), 1))
	t.SampleRate = int(inRange(cmp.Or(s.Float(s.Child(audio, idOutputRate)), s.Float(s.Child(audio, idSampleRate)), 8000), 1, 1<<23))
	t.SampleBits = int(s.Uint(s.Child(audio, idSampleBits)))
	config := m.config(entry)
	switch t.Codec {
	case "aac":
		t.setProfile(oldAACObjects[path.Base(m.text(entry, idCodec))])
		t.addAAC(config)
	case "pcm":
		name := m.text(entry, idCodec)
		t.setPCM(name == "A_PCM/FLOAT/IEEE", name == "A_PCM/INT/BIG")
	case "opus":
		t.SampleRate = 48000
	case "A_MS/ACM":
		t.Codec = cmp.Or(waveFormats[bigEndian(config, 1, 1)<<8|bigEndian(config, 0, 1)], t.Codec)
	}
	return t
}

func (m *matroska) picture(entry container.Element) Track {
	s, t, video, config := m.s, m.track(entry), m.s.Child(entry, idVideo), m.config(entry)
	number := func(id uint64) int { return int(s.Uint(s.Child(video, id))) }
	if t.Codec == "V_MS/VFW/FOURCC" && len(config) >= 40 { // a BITMAPINFOHEADER comes first
		t.Tag = string(config[16:20])
		t.Codec, config = codecName(strings.ToUpper(t.Tag)), config[40:]
	}
	t.Width, t.Height = number(idWidth), number(idHeight)
	t.FrameRate = 1e9 / float64(s.Uint(s.Child(entry, idFrameDuration)))
	t.Rotation = quarterTurns(-inRange(s.Float(s.Child(s.Child(video, idProjection), idRoll)), -360, 360))
	t.addTransfer(int(s.Uint(s.Child(s.Child(video, idColour), idTransfer))))
	first := m.firstBlock(entry)
	t.Start = m.seconds(first.Time) - m.start
	t.addPictureHeader(config, func() []byte {
		return m.decoder(entry, scopeFrames)(s.Head(first.Data, first.End, maxHeader), maxHeader)
	})
	if flag := number(idInterlaced); flag != 0 {
		t.Interlaced = flag == 1
	}
	if number(idShownUnit) != 4 { // 4 = unknown
		width, height := t.Width-number(idCropLeft)-number(idCropRight), t.Height-number(idCropTop)-number(idCropBottom)
		t.PixelAspect = float64(cmp.Or(number(idShownWidth), width)) * float64(height) / (float64(cmp.Or(number(idShownHeight), height)) * float64(width))
	}
	for e := range s.Children(entry) {
		if e.ID == idAddition && slices.Contains([]string{"dvcC", "dvvC", "dvwC"}, m.text(e, idAdditionType)) {
			record := s.Child(e, idAdditionData)
			t.addDolbyVisionRecord(s.Head(record.Data, record.End, maxHeader))
		}
	}
	return t
}

// config returns the beginning of the configuration of a track's codec.
func (m *matroska) config(entry container.Element) []byte {
	e := m.s.Child(entry, idCodecConfig)
	return m.decoder(entry, scopeConfig)(m.s.Head(e.Data, e.End, maxHeader), maxHeader)
}

// firstBlock returns the first block of a track, or the zero block.
func (m *matroska) firstBlock(entry container.Element) container.Block {
	number, start := m.number(entry), m.body.Find(container.IDCluster).At
	for block := range m.firstBlocks() {
		if block.Track == number {
			return block
		}
		if block.End-start >= maxFirstBytes {
			break
		}
	}
	return container.Block{}
}

// decoder returns a function that undoes the compression of a track: zlib, or the stripping of bytes with
// which all frames begin. It expands zlib to at most limit bytes.
func (m *matroska) decoder(entry container.Element, scope uint64) func(b []byte, limit int64) []byte {
	s := m.s
	encoding := s.Child(s.Child(entry, idEncodings), idEncoding)
	compression := s.Child(encoding, idCompression)
	if compression.ID == 0 || cmp.Or(s.Uint(s.Child(encoding, idEncodingScope)), scopeFrames)&scope == 0 {
		return func(b []byte, _ int64) []byte { return b }
	}
	if s.Uint(s.Child(compression, idAlgorithm)) == 3 {
		e := s.Child(compression, idStripped)
		stripped := s.Head(e.Data, e.End, maxHeader)
		return func(b []byte, _ int64) []byte { return slices.Concat(stripped, b) }
	}
	return func(b []byte, limit int64) []byte {
		r, err := zlib.NewReader(bytes.NewReader(b))
		if err != nil {
			return nil
		}
		b, _ = io.ReadAll(io.LimitReader(r, limit)) // it fails at the end of b if the frame is longer
		return b
	}
}
