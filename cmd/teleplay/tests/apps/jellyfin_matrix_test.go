package apps_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// matrixFilms returns films that each meet one limit of a device, and the kinds of package clips: some, or in the long variant all.
func matrixFilms() []clips.Clip {
	const (
		h264 = "-c:v libx264 -preset ultrafast -bf 2 -g 25 -c:a aac -aac_coder fast "
		hevc = "-c:a aac -aac_coder fast -c:v libx265 -preset ultrafast -x265-params log-level=none:keyint=25"
		// The English sound is the clip's tone of 500 Hz.
		german = "-f lavfi -i sine=f=2000:r=48000:d=3 "
		names  = "-metadata:s:a:0 language=eng -metadata:s:a:1 language=ger "
		// ffmpeg reads one subtitle from this address: "Hello", from 1 to 2 s.
		text = "-f srt -i data:text/plain;base64,MQowMDowMDowMSwwMDAgLS0+IDAwOjAwOjAyLDAwMApIZWxsbwo= "
	)
	films := []clips.Clip{
		{File: "hev1.mp4", Args: hevc},
		{File: "level-6.mp4", Args: h264 + "-level 6"},
		{File: "many-references.mkv", Args: h264 + "-s 1920x32 -vf setsar=1 -aspect 60 -refs 6"},
		{File: "aac-main.mp4", Args: h264 + "-profile:a aac_main"},
		{File: "big-endian.mov", Args: h264 + "-c:a pcm_s16be"},
		{File: "picture-last.mp4", Args: german + text + h264 + names + "-map 1 -map 2 -map 0 -map 3 -c:s mov_text"},
		{File: "two-languages.mkv", Args: german + text + h264 + names + "-map 0 -map 3 -map 1 -map 2 -map 3 -c:a:1 eac3 -c:s:0 srt -c:s:1 ass"},
	}
	if needs.LongVariant() {
		films = append(films, []clips.Clip{
			{File: "hevc-level-6.mp4", Args: hevc + ":level-idc=6 -tag:v hvc1"},
			{File: "hevc-120-fps.mp4", Args: hevc + " -r 120 -tag:v hvc1"},
			{File: "12-megabits.mkv", Args: h264 + "-b:v 12M -maxrate 12M -bufsize 1M -nal-hrd cbr"},
			{File: "two-languages.ts", Args: german + h264 + names + "-map 1 -map 0 -map 2"},
		}...)
	}
	for i := range films {
		films[i].Size, films[i].Rate, films[i].Seconds = "160x90", "25", 3
	}
	usual := regexp.MustCompile(`download-(h264-aac|h264-eac3|mpeg4)|hdr`)
	for _, c := range append(clips.All(), clips.Rare()...) {
		if needs.LongVariant() || usual.MatchString(c.File) {
			c.Seconds = 5
			films = append(films, c)
		}
	}
	return films
}

// TestFivePlayersGetWhatTheirProfilesAllow plays each sound and each subtitle track of each film on each device.
func TestFivePlayersGetWhatTheirProfilesAllow(t *testing.T) {
	needs.Program(t, "ffmpeg")
	t.Parallel()
	films, files := matrixFilms(), fstest.MapFS{}
	name := func(i int) string { return fmt.Sprintf("Kind%d (2020)%s", i, path.Ext(films[i].File)) }
	for i, c := range films {
		data, err := os.ReadFile(c.Make(t))
		if err != nil {
			t.Fatal(err)
		}
		files[name(i)] = &fstest.MapFile{Data: data}
	}
	f := newJellyfinNode(t, files)
	login := newJellyfinApp(f, f.URL, "Matrix", quotedHeader)
	login.quickConnect()
	ids := map[string]string{}
	wait.WhileAdvancing(t, "all films are listed with their lengths", func() (int, bool) {
		for _, it := range login.list("/Items?recursive=true&includeItemTypes=Movie,Video") {
			if it.RunTimeTicks > 0 {
				ids[strings.Fields(it.Name)[0]] = it.ID
			}
		}
		return len(ids), len(ids) == len(films)
	})
	counts := map[bool]int{}
	for i, c := range films {
		t.Run(c.File, func(t *testing.T) {
			film := &matrixFilm{
				id: ids[fmt.Sprint("Kind", i)], data: files[name(i)].Data, dir: t.TempDir(), probed: map[string]*judgedFilm{}, heard: map[string]string{},
			}
			film.original = film.probe(t, film.data, path.Ext(c.File))
			for _, d := range []struct {
				name, app string
				profile   deviceProfile
			}{
				{"Tizen", "Jellyfin for Tizen", tizenDevice()}, {"Roku", "Jellyfin Roku", rokuDevice()}, {"Android", "Jellyfin Android TV", androidDevice()},
				{"VLC", "Swiftfin tvOS", swiftfinDevice()}, {"Apple", "Swiftfin tvOS", appleDevice()},
			} {
				t.Run(d.name, func(t *testing.T) {
					app := *login
					app.Fixture, app.name = fixtureIn(t, f), d.app
					p := matrixPlayer{&app, d.profile, film}
					for n := range max(1, len(film.original.tracks("audio"))) {
						counts[p.playSound(n)]++
					}
					for _, track := range film.original.tracks("subtitle") {
						p.playSubtitles(track)
					}
				})
			}
		})
	}
	t.Logf("%d films: %d direct and %d converted plays", len(films), counts[true], counts[false])
}

// matrixFilm is a film in the library, with what has been found in its deliveries.
type matrixFilm struct {
	id, dir  string
	data     []byte
	original *judgedFilm
	probed   map[string]*judgedFilm // by their paths
	heard    map[string]string
}

// probe runs ffprobe once for the same bytes.
func (f *matrixFilm) probe(t *testing.T, data []byte, extension string) *judgedFilm {
	path := filepath.Join(f.dir, fmt.Sprintf("%x%s", sha256.Sum256(data), extension))
	if f.probed[path] == nil {
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
		f.probed[path] = probeForJudge(t, path)
	}
	return f.probed[path]
}

// language decodes the track at a position, and tells the language by the height of its tone.
func (f *matrixFilm) language(t *testing.T, film *judgedFilm, position any) string {
	key := fmt.Sprint(film.path, " ", position)
	if f.heard[key] == "" {
		args := strings.Fields(fmt.Sprintf("-v error -map 0:%v -ac 1 -ar 16000 -f u8 -", position))
		samples, waves := runClient(t, "", "", "ffmpeg", append([]string{"-i", film.path}, args...)...), 0
		for i := 1; i < len(samples); i++ {
			if samples[i-1] < 130 && samples[i] >= 130 {
				waves++
			}
		}
		hertz := waves * 16000 / max(1, len(samples))
		f.heard[key] = map[int]string{500: "English", 2000: "German"}[(hertz+250)/500*500]
	}
	return f.heard[key]
}

type matrixPlayer struct {
	app     *jellyfinApp
	profile deviceProfile
	film    *matrixFilm
}

type matrixSource struct {
	jellyfinSource
	DefaultAudioStreamIndex, DefaultSubtitleStreamIndex int
}

// open asks for the film with the tracks at these positions. No file is beside it, so they are the tracks' indexes.
func (p matrixPlayer) open(sound, subtitles any) (_ matrixSource, stop func()) {
	var info struct {
		PlaySessionID string
		MediaSources  []matrixSource
	}
	body := fmt.Sprintf(`{"MediaSourceId": %q, "AudioStreamIndex": %v, "SubtitleStreamIndex": %v, "DeviceProfile": %s}`, p.film.id, sound, subtitles, p.profile)
	answer := p.app.ask("POST /Items/"+p.film.id+"/PlaybackInfo", body, &info)
	if len(info.MediaSources) != 1 || info.MediaSources[0].SupportsDirectPlay == (info.MediaSources[0].TranscodingURL != "") {
		p.app.T.Fatalf("the answer has no single way to play: %s", answer)
	}
	return info.MediaSources[0], func() { p.app.askAll("DELETE /Videos/ActiveEncodings?playSessionId=" + info.PlaySessionID) }
}

// playSound plays the film with its sound n, and reports whether it played directly.
func (p matrixPlayer) playSound(n int) bool {
	t, original := p.app.T, p.film.original
	sounds, position := original.tracks("audio"), any(-1)
	if len(sounds) > 0 {
		position = sounds[n]["index"]
	}
	source, stop := p.open(position, -1)
	defer stop()
	if !source.SupportsDirectPlay && p.profile.objection(p.profile.DirectPlayProfiles, original, n) == "" {
		_, reasons, _ := strings.Cut(source.TranscodingURL, "TranscodeReasons=")
		t.Errorf("the profile allows the file with sound %d, but it is converted: %s", n, reasons)
	}
	delivered := p.receive(source, n)
	if len(sounds) > 1 {
		position = source.DefaultAudioStreamIndex
		if !source.SupportsDirectPlay {
			position = "a:0"
		}
		if got, want := p.film.language(t, delivered, position), []string{"English", "German"}[n]; got != want {
			t.Errorf("the viewer chooses %s and hears %q", want, got)
		}
	}
	return source.SupportsDirectPlay
}

// receive loads all that a source delivers, and checks that the device can play it with the film's sound n.
func (p matrixPlayer) receive(source matrixSource, n int) *judgedFilm {
	t, film, formats := p.app.T, p.film.original, p.profile.DirectPlayProfiles
	if source.SupportsDirectPlay {
		if !bytes.Equal(p.app.ask("/Videos/"+p.film.id+"/stream?static=true&mediaSourceId="+source.ID, "", nil), p.film.data) {
			t.Error("direct play delivers other bytes than the file has")
		}
	} else {
		film, formats, n = p.film.probe(t, p.loadPlaylist(source.TranscodingURL), ""), p.profile.TranscodingProfiles, 0
		for _, kind := range []string{"video", "audio"} {
			tracks := film.tracks(kind)
			if len(tracks) != min(1, len(p.film.original.tracks(kind))) || (len(tracks) > 0 && ratioOf(tracks[0].text("nb_read_frames")) < 3) {
				t.Fatalf("the converted film has this %s: %v", kind, tracks)
			}
		}
	}
	if why := p.profile.objection(formats, film, n); why != "" {
		t.Errorf("the profile refuses what is delivered (directly: %t): %s", source.SupportsDirectPlay, why)
	}
	return film
}

var (
	playlistParts     = regexp.MustCompile(`(?m)^(?:#EXT-X-MAP:URI=")?([^#"\n]+)"?$`)
	playlistSubtitles = regexp.MustCompile(`TYPE=SUBTITLES.*DEFAULT=YES.*URI="([^"]+)"`)
)

// loadPlaylist returns the joined parts of a playlist, also through a multivariant playlist.
func (p matrixPlayer) loadPlaylist(address string) (joined []byte) {
	content := p.app.player().ask(address, "", nil)
	if !bytes.HasPrefix(content, []byte("#EXTM3U")) {
		return content
	}
	for _, part := range playlistParts.FindAllSubmatch(content, -1) {
		joined = append(joined, p.loadPlaylist(p.resolve(address, part[1]))...)
	}
	return joined
}

func (p matrixPlayer) resolve(address string, uri []byte) string {
	to, err := url.Parse(p.app.base + address)
	if err == nil {
		to, err = to.Parse(string(uri))
	}
	if err != nil || !strings.HasPrefix(to.String(), p.app.base+"/") {
		p.app.T.Fatalf("%q is not at the address that the app has: %v", uri, err)
	}
	return strings.TrimPrefix(to.String(), p.app.base)
}

// playSubtitles checks that the text of a track arrives in a format and by a method that the profile lists.
func (p matrixPlayer) playSubtitles(track judgedTrack) {
	t := p.app.T
	source, stop := p.open(p.film.original.tracks("audio")[0]["index"], track["index"])
	defer stop()
	delivered := p.receive(source, 0)
	i := slices.IndexFunc(source.MediaStreams, func(s jellyfinStream) bool {
		return s.Type == "Subtitle" && s.Index == source.DefaultSubtitleStreamIndex
	})
	if i < 0 || float64(source.DefaultSubtitleStreamIndex) != track["index"] {
		t.Fatalf("the subtitles at position %v are not chosen: %+v", track["index"], source)
	}
	stream := source.MediaStreams[i]
	var text []byte
	switch stream.DeliveryMethod {
	case "External":
		text = p.app.player().ask(stream.DeliveryURL, "", nil)
	case "Hls":
		if found := playlistSubtitles.FindSubmatch(p.app.player().ask(source.TranscodingURL, "", nil)); found != nil {
			text = p.loadPlaylist(p.resolve(source.TranscodingURL, found[1]))
		}
	}
	if stream.DeliveryMethod != "Embed" || delivered != p.film.original {
		if !bytes.Contains(text, []byte("Hello")) {
			t.Fatalf("the subtitles %+v deliver %q", stream, text)
		}
		track = p.film.probe(t, text, "").Streams[0]
	}
	names := []string{track.text("codec_name"), map[string]string{"subrip": "srt", "webvtt": "vtt"}[track.text("codec_name")]}
	listed := slices.ContainsFunc(p.profile.SubtitleProfiles,
		func(e profileEntry) bool { return e.Method == stream.DeliveryMethod && listsAny(e.Format, names...) })
	if !listed || !slices.Contains(names, stream.Codec) {
		t.Errorf("the subtitles %+v arrive as %s, and the profile lists that: %t", stream, names[0], listed)
	}
}
