package jellyfin

import (
	"cmp"
	"context"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works/title"
)

const videoFile = "VideoFile"

// source is a file with its tracks and the subtitle files beside it.
type source struct {
	id     string
	file   teleplay.File
	facts  facts.Facts
	beside []library.Subtitle
}

func (r reader) source(ctx context.Context, f teleplay.File, known facts.Facts) (s source, err error) {
	s = source{id: r.id(fileItem(f.ID)), file: f, facts: known}
	if f.Kind == teleplay.Video {
		s.beside, err = r.library.Subtitles(ctx, r.viewer, f)
	}
	return s, err
}

// addSources describes files for an app that plays everything, without reading from Telegram. Roku asks for the
// default sound of this description, so it must be the one that the viewer prefers.
func (r reader) addSources(ctx context.Context, out *item, versions []teleplay.File) error {
	r.library = r.library.WithTracksOf(ctx, r.viewer, slicesx.Map(versions, func(f teleplay.File) int32 { return f.ID }))
	for i, f := range versions {
		s, err := r.source(ctx, f, r.library.StoredFacts(ctx, r.viewer, f))
		var languages playback.Languages
		if err == nil && len(s.facts.Audio) > 1 {
			languages, err = r.library.LanguagesFor(ctx, r.viewer, f)
		}
		if err != nil {
			return err
		}
		described := s.describe(nil, nil)
		if audio, _ := playback.ChooseTracks(s.facts, languages); audio != playback.None && f.Kind != teleplay.Audio {
			indexes, _ := s.indexes()
			described.chooseAudio(indexes[audio])
		}
		out.MediaSources = append(out.MediaSources, described)
		if i == 0 {
			out.setFirstSource(described, s.facts.Chapters)
		}
	}
	return nil
}

func (it *item) setFirstSource(s mediaSource, chapters []facts.Chapter) {
	it.MediaStreams, it.Container = s.MediaStreams, s.Container
	it.Chapters = slicesx.Map(chapters, func(c facts.Chapter) chapter { return chapter{c.Title, ticks(c.Start), date(time.Unix(0, 0))} })
}

// describe returns the source for a device that plays a version, or with nil the file itself. A device without a profile plays everything.
func (s source) describe(p *device.Profile, v *playback.Version) mediaSource {
	f, direct := s.file, v == nil
	out := mediaSource{
		ID: s.id, Name: title.WithoutExtension(f.Name), Path: "/" + f.Name, Protocol: "File", Type: "Default", Container: containerOf(f, s.facts.Container),
		Size: f.Size, Bitrate: 1, RunTimeTicks: ticks(cmp.Or(s.facts.Duration, f.Duration)), // mpv-shim fails without a bitrate
		SupportsDirectPlay: direct, SupportsDirectStream: direct, SupportsTranscoding: f.Kind == teleplay.Video, TranscodingSubProtocol: "http",
	}
	if out.RunTimeTicks > 0 {
		out.Bitrate = int32(max(1, min(float64(f.Size)*8*ticksPerSecond/float64(out.RunTimeTicks), math.MaxInt32)))
	}
	if f.Kind == teleplay.Audio {
		s.describeSong(&out)
		return out
	}
	if f.Kind == teleplay.Video {
		out.VideoType = videoFile
		out.HasSegments = true // apps ask for them only then
	}
	if w := f.Work; w != nil && w.Role == teleplay.RoleVersion && w.Label != "" {
		out.Name = w.Label
	}
	add := func(stream mediaStream) {
		stream.Index = len(out.MediaStreams)
		out.MediaStreams = append(out.MediaStreams, stream)
	}
	for index, at := range s.streams() {
		switch at.kind {
		case subtitleFileKind:
			add(s.subtitleFileStream(at.number, p))
		case videoKind:
			add(videoStream(device.WithBitrate(s.facts.Video[at.number], s.facts)))
		case audioKind:
			add(audioStream(s.facts.Audio[at.number]))
		case subtitleKind:
			add(s.subtitleTrackStream(at.number, index, p, v))
		default:
			add(dataStream())
		}
	}
	if len(out.MediaStreams) <= len(s.beside) { // apps need one stream also if the tracks are unknown
		add(videoStream(facts.Track{Codec: "unknown", Width: f.Width, Height: f.Height}))
	}
	return out
}

// chooseAudio makes a stream the default sound. Roku reads that only from the stream.
func (m *mediaSource) chooseAudio(index int) {
	m.DefaultAudioStreamIndex = &index
	for i, stream := range m.MediaStreams {
		if stream.Type == "Audio" {
			m.MediaStreams[i].IsDefault = i == index
		}
	}
}

var purposeNames = map[facts.Purpose]string{facts.Commentary: "Commentary", facts.Narration: "Audio Description", facts.Deaf: "Hearing Impaired"}

func newStream(kind string, t facts.Track, details ...string) mediaStream {
	out := mediaStream{Type: kind, Codec: device.Name(cmp.Or(t.PCM, t.Codec)), Title: t.Title, IsDefault: t.Default, IsForced: t.Forced}
	out.Profile, out.CodecTag, out.BitRate = t.Profile, t.Tag, int32(min(t.Bitrate, math.MaxInt32))
	out.Language = playback.ThreeLetters(t.Language)
	words := append([]string{t.Title, playback.LanguageName(t.Language), strings.ToUpper(t.Codec)}, details...)
	purpose := playback.PurposeOf(t)
	if playback.PurposeOf(facts.Track{Title: t.Title}) != purpose { // the title does not say it
		words = append(words, purposeNames[purpose])
	}
	out.IsHearingImpaired = purpose == facts.Deaf
	out.DisplayTitle = strings.Join(slices.Compact(slices.DeleteFunc(words, func(w string) bool { return w == "" })), " - ")
	return out
}

func videoStream(t facts.Track) mediaStream {
	out := newStream("Video", t)
	out.Width, out.Height = t.Width, t.Height
	out.BitDepth, out.IsInterlaced = t.BitDepth, t.Interlaced
	out.RealFrameRate, out.AverageFrameRate, out.ReferenceFrameRate = t.FrameRate, t.FrameRate, t.FrameRate
	out.Level, out.RefFrames = t.Level, t.RefFrames
	out.IsAnamorphic, out.Rotation = device.IsAnamorphic(t), device.Rotation(t)
	out.DvProfile, out.DvBlSignalCompatibilityID = t.DolbyProfile, t.DolbyBase
	out.VideoRange, out.VideoRangeType = "HDR", device.RangeType(t)
	if t.HDR == "" {
		out.VideoRange = "SDR"
	}
	return out
}

// dataStream takes the place of a track that apps do not play.
func dataStream() mediaStream { return mediaStream{Type: "Data", Codec: "bin_data"} }

func audioStream(t facts.Track) mediaStream {
	layout := map[int]string{1: "mono", 2: "stereo", 6: "5.1", 8: "7.1"}[t.Channels]
	out := newStream("Audio", t, layout)
	out.Channels, out.SampleRate, out.ChannelLayout = t.Channels, t.SampleRate, layout
	out.BitDepth, out.IsExternal = t.SampleBits, t.File != 0
	return out
}

// containerOf returns one word that an app can put into a URL: the known container, or else the extension.
func containerOf(f teleplay.File, known string) string {
	word := device.Name(cmp.Or(known, strings.ToLower(strings.TrimPrefix(path.Ext(f.Name), "."))))
	if f.Kind == teleplay.Audio && known != "" { // apps know m4a and opus as containers of songs
		return containerOf(f, "")
	}
	if word == "" || strings.Trim(word, "abcdefghijklmnopqrstuvwxyz0123456789") != "" {
		return "bin"
	}
	return word
}
