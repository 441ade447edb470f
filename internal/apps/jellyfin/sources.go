package jellyfin

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"path"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/language"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/works/title"
)

const videoFile = "VideoFile"

// source is a file with its tracks and the subtitle files beside it. Apps number all of them together, and find
// a track in their player only if the subtitle files come first. The tracks follow in the order that nearly all
// films have: pictures, sounds, subtitles. Tracks that a node adds from other files come last, because only a plan has them.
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

func (s source) firstAudio() int { return len(s.beside) + len(s.facts.Video) }

// indexes returns the index of the stream of each audio and subtitle track.
func (s source) indexes() (audio, subtitles []int) {
	add := func(to *[]int, tracks []facts.Track, external bool) {
		for range tracksWhere(tracks, external) {
			*to = append(*to, s.firstAudio()+len(audio)+len(subtitles))
		}
	}
	for _, external := range []bool{false, true} {
		add(&audio, s.facts.Audio, external)
		add(&subtitles, s.facts.Subtitles, external)
	}
	return audio, subtitles
}

// tracksWhere returns the tracks in other files, or those in the film.
func tracksWhere(tracks []facts.Track, external bool) []facts.Track {
	return slices.DeleteFunc(slices.Clone(tracks), func(t facts.Track) bool { return (t.File != 0) != external })
}

// storedSource describes a file for an app that plays everything, without reading from Telegram. Roku asks for the
// default sound of this description, so it must be the one that the viewer prefers.
func (r reader) storedSource(ctx context.Context, f teleplay.File) (mediaSource, []facts.Chapter, error) {
	s, err := r.source(ctx, f, r.library.StoredFacts(ctx, r.viewer, f))
	var languages playback.Languages
	if err == nil && len(s.facts.Audio) > 1 {
		languages, err = r.library.LanguagesFor(ctx, r.viewer, f)
	}
	out := s.describe(nil, true)
	if audio, _ := playback.ChooseTracks(s.facts, languages); audio != playback.None {
		out.chooseAudio(s.firstAudio() + audio)
	}
	return out, s.facts.Chapters, err
}

func (r reader) addSources(ctx context.Context, out *item, versions []teleplay.File) error {
	for i, f := range versions {
		s, chapters, err := r.storedSource(ctx, f)
		if err != nil {
			return err
		}
		out.MediaSources = append(out.MediaSources, s)
		if i == 0 {
			out.MediaStreams, out.Container = s.MediaStreams, s.Container
			out.Chapters = mapped(chapters, func(c facts.Chapter) chapter { return chapter{c.Title, ticks(c.Start), date(time.Unix(0, 0))} })
		}
	}
	return nil
}

// describe returns the source for a device that plays the file itself, or a converted version.
func (s source) describe(device *deviceProfile, direct bool) mediaSource {
	f := s.file
	out := mediaSource{
		ID: s.id, Name: title.WithoutExtension(f.Name), Path: "/" + f.Name, Protocol: "File", Type: "Default", Container: containerOf(f, s.facts.Container),
		Size: f.Size, Bitrate: 1, RunTimeTicks: ticks(cmp.Or(s.facts.Duration, f.Duration)), // mpv-shim fails without a bitrate
		SupportsDirectPlay: direct, SupportsDirectStream: direct, SupportsTranscoding: f.Kind == teleplay.Video, TranscodingSubProtocol: "http",
	}
	if out.RunTimeTicks > 0 {
		out.Bitrate = int32(max(1, min(float64(f.Size)*8*ticksPerSecond/float64(out.RunTimeTicks), math.MaxInt32)))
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
		if stream.DeliveryMethod == deliverExternal {
			format := device.subtitleFormat()
			stream.DeliveryURL = fmt.Sprintf("/Videos/%s/%s/Subtitles/%d/0/Stream.%s", s.id, s.id, stream.Index, format)
			if stream.IsExternal {
				stream.Codec = codecName(subtitleFormats[format].codec)
				stream.Path = fmt.Sprintf("/%s.%d.%s", title.WithoutExtension(f.Name), stream.Index, format)
			}
		}
		out.MediaStreams = append(out.MediaStreams, stream)
	}
	for _, file := range s.beside {
		stream := newStream("Subtitle", facts.Track{Language: file.Language, Forced: file.Forced})
		stream.DisplayTitle, stream.DeliveryMethod = file.Label, deliverExternal
		stream.IsExternal, stream.IsTextSubtitleStream, stream.SupportsExternalStream = true, true, true
		add(stream)
	}
	for _, t := range s.facts.Video {
		add(videoStream(t))
	}
	for _, external := range []bool{false, true} {
		for _, t := range tracksWhere(s.facts.Audio, external) {
			stream := audioStream(t)
			stream.IsExternal = external
			add(stream)
		}
		for _, t := range tracksWhere(s.facts.Subtitles, external) {
			add(subtitleStream(t, playback.SubtitleKind(s.facts, t), direct && !external && device.embeds(t.Codec)))
		}
	}
	switch { // apps need one stream also if the tracks are unknown
	case len(out.MediaStreams) > len(s.beside):
	case f.Kind == teleplay.Audio:
		add(audioStream(facts.Track{Codec: out.Container}))
	default:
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

func newStream(kind string, t facts.Track, details ...string) mediaStream {
	out := mediaStream{Type: kind, Codec: codecName(t.Codec), Title: t.Title, IsDefault: t.Default, IsForced: t.Forced}
	if code := playback.LanguageCode(t.Language); code != "" {
		base, _ := language.Make(code).Base()
		out.Language = base.ISO3()
	}
	words := append([]string{t.Title, playback.LanguageName(t.Language), strings.ToUpper(t.Codec)}, details...)
	out.DisplayTitle = strings.Join(slices.Compact(slices.DeleteFunc(words, func(w string) bool { return w == "" })), " - ")
	return out
}

func videoStream(t facts.Track) mediaStream {
	out := newStream("Video", t)
	out.Width, out.Height = t.Width, t.Height
	out.BitDepth, out.IsInterlaced = t.BitDepth, t.Interlaced
	out.RealFrameRate, out.AverageFrameRate = t.FrameRate, t.FrameRate
	out.VideoRange, out.VideoRangeType = "HDR", rangeTypes[t.HDR]
	if t.HDR == "" {
		out.VideoRange = "SDR"
	}
	return out
}

var rangeTypes = map[string]string{"": "SDR", facts.HDR10: "HDR10", facts.HLG: "HLG", facts.DolbyVision: "DOVI"}

func audioStream(t facts.Track) mediaStream {
	layout := map[int]string{1: "mono", 2: "stereo", 6: "5.1", 8: "7.1"}[t.Channels]
	out := newStream("Audio", t, layout)
	out.Channels, out.SampleRate, out.ChannelLayout = t.Channels, t.SampleRate, layout
	return out
}

// The ways in which subtitles reach a device.
const deliverExternal, deliverEmbedded, deliverInPicture = "External", "Embed", "Encode"

func subtitleStream(t facts.Track, kind string, embedded bool) mediaStream {
	out := newStream("Subtitle", t)
	if t.Forced {
		out.DisplayTitle += " - Forced"
	}
	out.IsTextSubtitleStream, out.SupportsExternalStream = kind == playback.TextSubtitle, kind == playback.TextSubtitle
	switch {
	case embedded:
		out.DeliveryMethod = deliverEmbedded
	case kind == playback.TextSubtitle:
		out.DeliveryMethod = deliverExternal
	case kind == "":
		out.DeliveryMethod = "Drop"
	default:
		out.DeliveryMethod = deliverInPicture
	}
	return out
}

// otherNames has the names that apps use for a container or a codec of package facts, the usual one first.
var otherNames = map[string]string{
	"mp4": "mp4 m4v mov", "mkv": "mkv matroska", "webm": "webm mkv", "ts": "ts mpegts m2ts", "ps": "mpg mpeg vob", "asf": "asf wmv", "ogg": "ogg ogv",
	"hevc": "hevc h265", "mpeg2": "mpeg2video mpeg2", "mpeg1": "mpeg1video mpeg1 mpeg", "dts": "dts dca", "pcm": "pcm_s16le pcm lpcm",
	"srt": "subrip srt", "ass": "ass ssa", "webvtt": "webvtt vtt", "pgs": "pgssub pgs", "vobsub": "dvdsub vobsub",
}

func namesOf(word string) []string { return strings.Split(cmp.Or(otherNames[word], word), " ") }
func codecName(word string) string { return namesOf(word)[0] }

// containerOf returns one word that an app can put into a URL: the known container, or else the extension.
func containerOf(f teleplay.File, known string) string {
	word := codecName(cmp.Or(known, strings.ToLower(strings.TrimPrefix(path.Ext(f.Name), "."))))
	if f.Kind == teleplay.Audio && known != "" { // apps know m4a and opus as containers of songs
		return containerOf(f, "")
	}
	if word == "" || strings.Trim(word, "abcdefghijklmnopqrstuvwxyz0123456789") != "" {
		return "bin"
	}
	return word
}
