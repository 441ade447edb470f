package jellyfin_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// songClip returns eight seconds in stereo, which become two fragments.
func songClip(t *testing.T, name string) []byte {
	args := map[string]string{
		"Apple.m4a": "-c:a alac -ar 44100 -sample_fmt s16p", "Windows.wma": "-ar 44100",
		"Studio.flac": "-ar 96000 -sample_fmt s32", "Plain.mp3": "-ar 44100 -b:a 192k",
	}
	b, err := os.ReadFile(clips.Clip{File: name, Size: "160x90", Rate: "1", Seconds: 8, Args: "-vn -ac 2 -af aeval=random(0)/9 " + args[name]}.Make(t))
	check.OK(t, err)
	return b
}

// wantSound lets ffprobe play an address. want has the format, codec, sample rate, channels and seconds, and then the bits of a
// sample or about the kbit/s.
func wantSound(srv *apitest.Server, path, want string, quality float64) {
	srv.T.Helper()
	args := strings.Fields("-v error -of json -show_streams -show_entries format=format_name:packet=size:frame=nb_samples")
	out, err := exec.CommandContext(srv.T.Context(), "ffprobe", append(args, "http://"+srv.Addr+path)...).CombinedOutput()
	var p struct {
		Format struct {
			Name string `json:"format_name"`
		}
		Streams []struct {
			Codec    string  `json:"codec_name"`
			Rate     float64 `json:"sample_rate,string"`
			Bits     float64 `json:"bits_per_raw_sample,string"`
			Channels int
		}
		Packets []struct {
			Size    float64 `json:",string"`
			Samples float64 `json:"nb_samples"`
		} `json:"packets_and_frames"`
	}
	if err != nil || json.Unmarshal(out, &p) != nil || len(p.Streams) != 1 { // each message of a decoder spoils the JSON
		srv.T.Errorf("%s: %v: %.600s", path, err, out)
		return
	}
	var size, seconds float64
	for _, packet := range p.Packets {
		size, seconds = size+packet.Size, seconds+packet.Samples/p.Streams[0].Rate
	}
	s := p.Streams[0]
	if s.Bits == 0 {
		s.Bits = size * 8 / 1000 / seconds
	}
	if got := fmt.Sprintf("%.3s %s %.0f %d %.0f", p.Format.Name, s.Codec, s.Rate, s.Channels, seconds); got != want || math.Abs(s.Bits/quality-1) > 0.1 {
		srv.T.Errorf("%s plays %s with the quality %.0f, want %s and %.0f", path, got, s.Bits, want, quality)
	}
}

func TestJellyfinSongsArriveAsTheAppAsks(t *testing.T) {
	needs.Program(t, "ffmpeg")
	needs.Program(t, "ffprobe")
	programs, err := ffmpeg.Find(t.Context(), ffmpeg.Options{})
	check.OK(t, err)
	plain := apitest.New(t, withJellyfin, func(o *apitest.Options) { o.Converter = nil })
	converter := convert.Open(convert.Options{
		Name: "home", Dir: t.TempDir(), DiskSize: 32 << 20, Abilities: programs.Abilities,
		Start: func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) { return programs.Start(ctx, c) },
		Open: func(client string, f teleplay.File, r teleplay.Range) seekable.Stream {
			return plain.Engine.View(client, f, r)
		},
	})
	t.Cleanup(converter.Close)
	srv := plain.FollowerOverNetwork(func(o *apitest.Options) { withJellyfin(o); o.Converter, o.Prober = converter, converter })
	contents, files := map[string][]byte{}, map[string]int32{}
	for _, file := range []string{"Apple.m4a", "Windows.wma", "Studio.flac", "Plain.mp3"} {
		name, _, _ := strings.Cut(file, ".")
		contents[name] = songClip(t, file)
		files[name] = srv.AddContent(file, teleplay.Audio, contents[name]).ID
	}
	app := quickConnect(srv, srv.Ada, 0, "phone")
	ids := app.ids()
	address := func(request string) string {
		name, rest, _ := strings.Cut(request, "/")
		return "/jellyfin/Audio/" + ids[name] + "/" + rest + "&ApiKey=" + app.token
	}
	for node, requests := range map[*apitest.Server]string{
		srv: `Apple/universal?Container=mp3,m4a|aac|alac Apple/universal?MaxStreamingBitrate=140000000 Apple/stream.mp3?static=true Apple/stream.m4a?
			Windows/universal?container=mp3&container=wma Windows/stream? Studio/universal?Container=flac&AudioBitRate=128000 Plain/stream.mp3?audioBitRate=320000`,
		plain: "Apple/universal?Container=mp3 Apple/stream.mp3? Apple/main.m3u8?",
	} {
		for request := range strings.FieldsSeq(requests) {
			if name, _, _ := strings.Cut(request, "/"); !bytes.Equal(node.WantRaw(200, apitest.Call{Method: "GET", Path: address(request)}), contents[name]) {
				t.Errorf("%s does not send the file itself", request)
			}
		}
	}
	const browser = "Apple/universal?Container=opus,mp3,m4a|aac&TranscodingContainer=mp4&TranscodingProtocol=hls&AudioCodec=aac&MaxStreamingBitrate=128000"
	for _, c := range []struct {
		request, want string
		quality       float64
	}{
		{browser, "hls aac 44100 2 8", 128},
		{"Apple/universal?Container=mp3,flac", "mp3 mp3 44100 2 8", 320},
		{"Studio/universal?Container=flac&MaxAudioSampleRate=48000&MaxAudioBitDepth=16", "fla flac 48000 2 8", 16},
		{"Studio/stream.flac?StartTimeTicks=70000000", "fla flac 96000 2 1", 24},
		{"Studio/main.m3u8?audioCodec=aac&audioSampleRate=44100&maxAudioBitDepth=16&audioBitRate=96000&segmentContainer=ts", "hls aac 44100 2 8", 96},
		{"Windows/master.m3u8?audioCodec=opus&audioBitRate=64000&segmentContainer=mp4", "hls opus 48000 2 8", 64},
		{"Windows/stream.aac?StartTimeTicks=30000000&audioChannels=1&audioBitRate=64000", "aac aac 44100 1 5", 64},
		{"Plain/universal?transcodingContainer=ogg&audioCodec=opus&audioBitRate=70000", "ogg opus 48000 2 8", 64},
	} {
		wantSound(srv, address(c.request), c.want, c.quality)
	}
	head := srv.Raw(apitest.Call{Method: "HEAD", Path: address(browser)}) // Jellyfin's web app chooses its player by the type
	if check.OK(t, head.Body.Close()); head.Header.Get("Content-Type") != "application/vnd.apple.mpegurl" {
		t.Errorf("HEAD gives %v", head.Header)
	}
	srv.WantRaw(400, apitest.Call{Method: "GET", Path: address("Apple/universal?AudioBitRate=much")})

	const profile = `{"DeviceProfile": {"MusicStreamingTranscodingBitrate": 192000, "DirectPlayProfiles": [{"Type": "Audio", "Container": "mp3,flac"}],
		"CodecProfiles": [{"Type": "Audio", "Conditions": [{"Condition": "LessThanEqual", "Property": "AudioSampleRate", "Value": "44100"}]}],
		"TranscodingProfiles": [{"Type": "Audio", "Container": "wav"}, {"Type": "Audio", "Protocol": "hls", "Container": "ts", "AudioCodec": "mp3"}]}}`
	planned := func(name string) string {
		return decodeRaw[jellyfinItem](srv, app.request("POST", "/Items/"+ids[name]+"/PlaybackInfo", profile)).MediaSources[0].TranscodingURL
	}
	if url := planned("Plain"); url != "" {
		t.Errorf("a song that the profile allows gets %s", url)
	}
	wantSound(srv, "/jellyfin"+planned("Studio"), "hls mp3 44100 2 8", 192)

	token := srv.Login(srv.Ada).AccessToken
	srv.WantFields(token, apitest.PlanPath(files["Windows"]), "steps.0.kind steps.1.version", `"direct" "song-aac-256-44100-2"`)
	srv.WantStatus(200, apitest.GetWith(token, "/api/files/%d/converted/song-aac-256-44100-2/stream.mp4?start=7", files["Windows"]))
}

// storingFacts starts a node that stores the facts of the files which are added later, but runs no job.
func storingFacts(srv *apitest.Server) *apitest.Server {
	tasks := srv.DB.Tasks
	contents := ingest.Contents{Catalog: tasks}
	job := contents.Job()
	check.OK(srv.T, tasks.RegisterJob(srv.T.Context(), job.Name, job.Version, job.Kinds))
	return srv.AnotherNode(withJellyfin, func(o *apitest.Options) {
		o.StoredFacts, o.StoredContents, o.CompleteFacts = contents.StoredFacts, contents.Stored, contents.CompleteFacts
	})
}

func TestJellyfinSongsReportTheirRealTrack(t *testing.T) {
	srv := storingFacts(apitest.New(t))
	for _, name := range []string{"Apple.m4a", "Plain.mp3", "Studio.flac"} {
		srv.AddContent(name, teleplay.Audio, songClip(t, name))
	}
	app := quickConnect(srv, srv.Ada, 0, "phone")
	want := func(want string, hasBitrate bool) {
		t.Helper()
		type stream struct {
			Codec                                   string
			SampleRate, BitDepth, Channels, BitRate int
		}
		type song struct{ MediaStreams []stream }
		got := ""
		for _, it := range decodeRaw[struct{ Items []song }](srv,
			app.request("GET", "/Items?IncludeItemTypes=Audio&SortBy=Name&Fields=MediaStreams", nil)).Items {
			s := it.MediaStreams[0]
			if got += fmt.Sprintf("%s %d %d %d,", s.Codec, s.SampleRate, s.BitDepth, s.Channels); s.BitRate >= 192_000 != hasBitrate {
				t.Errorf("the bit rate of %+v is wrong", s)
			}
		}
		if got != want {
			t.Errorf("the list has %q, want %q", got, want)
		}
	}
	want(" 0 0 0, 0 0 0, 0 0 0,", false)
	ids := app.ids()
	app.item(ids["Apple"])
	app.WantRaw(200, app.request("GET", "/Audio/"+ids["Plain"]+"/universal?Container=mp3", nil))
	app.WantRaw(200, app.request("POST", "/Items/"+ids["Studio"]+"/PlaybackInfo", `{"DeviceProfile": {}}`))
	want("alac 44100 16 2,mp3 44100 0 2,flac 96000 24 2,", true)
}

// flacHeader describes two hours in the format of a CD.
var flacHeader = append([]byte("fLaC\x80\x00\x00\x22\x10\x00\x10\x00\x00\x00\x00\x00\x00\x00\x0a\xc4\x42\xf0\x12\xec\xf8\x80"), make([]byte, 99)...)

func TestJellyfinBookHasItsChapters(t *testing.T) {
	srv := storingFacts(apitest.New(t))
	book := srv.AddContent("Voyage.flac", teleplay.Audio, flacHeader)
	srv.AddContent("Voyage.cue", teleplay.Document,
		[]byte("FILE \"Voyage.flac\" WAVE\nTRACK 01 AUDIO\nTITLE \"Out\"\nINDEX 01 00:00:00\nTRACK 02 AUDIO\nTITLE \"Home\"\nINDEX 01 01:40:00\n"))
	app := quickConnect(srv, srv.Ada, 0, "phone")
	type chapter struct {
		Name               string
		StartPositionTicks int64
	}
	got := decodeRaw[struct{ Chapters []chapter }](srv, app.request("GET", "/Items/"+app.items("/Items?IncludeItemTypes=Audio")[0].ID, nil)).Chapters
	if !slices.Equal(got, []chapter{{"Out", 0}, {"Home", 1e9}}) {
		t.Errorf("the chapters are %v", got)
	}
	srv.WantFields(srv.Login(srv.Ada).AccessToken, fmt.Sprintf("/api/files/%d/tracks", book.ID), "chapters.1.title", `"Home"`)
}

// addMusic adds songs whose tags are given as "title/album/artist/genre".
func addMusic(srv *apitest.Server, folder int32, songs string) {
	for i, song := range strings.Fields(songs) {
		tags := strings.Split(song, "/")
		f := srv.Add(srv.Ada, teleplay.File{Name: tags[0] + ".flac", Kind: teleplay.Audio, Size: int64(len(flacHeader)), Duration: 200, Folder: folder})
		srv.Posts.Given.Store(f.Message, flacHeader)
		check.OK(srv.T, srv.DB.SetTags(srv.T.Context(), f.ID,
			teleplay.FileTags{Song: teleplay.Tags{Title: tags[0], Album: tags[1], Artist: tags[2], Genre: tags[3], Track: i + 1}}))
	}
}

// wantMix checks the sorted names in a mix, and that it begins with one of some songs.
func (a jellyfinApp) wantMix(path, first, want string) {
	a.T.Helper()
	var names []string
	for _, it := range a.items(path) {
		names = append(names, it.Name)
	}
	if strings.Join(slices.Sorted(slices.Values(names)), " ") != want || (want != "" && !strings.Contains(first, names[0])) {
		a.T.Errorf("%s lists %v, want %q with one of %q first", path, names, want, first)
	}
}

func TestJellyfinInstantMix(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	addMusic(srv, 0,
		"Ash/Night/Owls/Folk Bay/Night/Owls/Folk Cove/Day/Owls/Pop Dune/Sand/Larks/Folk Elm/Iron/Crows/Metal Fen/Mist/Wrens/ Tale/Voyage/Owls/Audiobook")
	app := quickConnect(srv, srv.Ada, 0, "phone")
	ids := app.ids()
	ids["list"] = decodeRaw[jellyfinItem](srv, app.request("POST", "/Playlists?Name=Loud&Ids="+ids["Elm"], nil)).ID
	for path, want := range map[string][2]string{
		"/Songs/{Bay}/InstantMix":            {"Bay", "Ash Bay Cove Dune"},
		"/Items/{Bay}/InstantMix?Limit=1":    {"Bay", "Bay"},
		"/Items/{Fen}/InstantMix":            {"Fen", "Ash Bay Cove Dune Elm Fen"},
		"/Items/{Tale}/InstantMix":           {},
		"/Albums/{Day}/InstantMix":           {"Cove", "Ash Bay Cove"},
		"/Artists/{Larks}/InstantMix":        {"Dune", "Ash Bay Dune"},
		"/Artists/InstantMix?Id={Owls}":      {"Ash Bay Cove", "Ash Bay Cove Dune"},
		"/MusicGenres/Metal/InstantMix":      {"Elm", "Elm"},
		"/MusicGenres/InstantMix?Id={Metal}": {"Elm", "Elm"},
		"/Playlists/{list}/InstantMix":       {"Elm", "Elm"},
	} {
		app.wantMix(fillIDs(path, ids), want[0], want[1])
	}
}

// Supersonic edits a playlist as an item, with all its fields.
func TestOnlyAPlaylistIsRenamedAsAnItem(t *testing.T) {
	srv := apitest.New(t, withJellyfin)
	addMusic(srv, 0, "Elm/Iron/Crows/Metal")
	app := quickConnect(srv, srv.Ada, 0, "phone")
	ids := app.ids()
	ids["list"] = decodeRaw[jellyfinItem](srv, app.request("POST", "/Playlists?Name=Loud&Ids="+ids["Elm"], nil)).ID
	body := map[string]any{"Name": "Louder", "Overview": "For the car", "Genres": []string{}, "ProviderIds": map[string]string{}, "Tags": nil}
	app.WantRaw(204, app.request("POST", "/Items/"+ids["list"], body))
	app.WantRaw(404, app.request("POST", "/Items/"+ids["Elm"], body))
	app.wantFields(ids, "/Items/{list}", "Name ChildCount", "Louder|1")
}

func TestPermissionsOfJellyfinSongs(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	srv := h.AnotherNode(withJellyfin)
	shared := srv.ShareWithBob()
	addMusic(srv, shared, "Ash/Night/Owls/Folk")
	addMusic(srv, 0, "Bay/Day/Owls/Folk Elm/Iron/Crows/Metal")
	ada, bob, child := quickConnect(srv, h.Ada, 0, "a"), quickConnect(srv, h.Bob, 0, "b"), quickConnect(srv, h.Ada, h.Child, "c")
	ids := ada.ids()
	ids["list"] = decodeRaw[jellyfinItem](srv, ada.request("POST", "/Playlists?Name=Loud&Ids="+ids["Elm"], nil)).ID
	wantHidden := func(app jellyfinApp, song, album, artist, genre string) {
		t.Helper()
		for path := range strings.FieldsSeq(
			fmt.Sprintf(`/Audio/%[1]s/universal?Container=mp3 /Audio/%[1]s/stream.mp3 /Audio/%[1]s/main.m3u8 /Audio/%[1]s/master.m3u8
			/Items/%[1]s/InstantMix /Songs/%[1]s/InstantMix /Albums/%[2]s/InstantMix /Artists/%[3]s/InstantMix /Artists/InstantMix?Id=%[3]s
			/MusicGenres/InstantMix?Id=%[4]s /MusicGenres/%[5]s/InstantMix /Playlists/%[6]s/InstantMix`,
				ids[song], ids[album], ids[artist], ids[genre], genre, ids["list"])) {
			app.WantRaw(404, app.request("GET", path, nil))
			if got := answerTo(srv, ada.request("GET", path, nil)); got[0] > '3' {
				t.Errorf("%s gives its owner %.100s", path, got)
			}
		}
	}
	wantHidden(bob, "Elm", "Iron", "Crows", "Metal")
	wantHidden(child, "Elm", "Iron", "Crows", "Metal")
	bob.wantMix("/Artists/"+ids["Owls"]+"/InstantMix", "Ash", "Ash")
	_, playlist, _ := strings.Cut(string(bob.WantRaw(200, bob.request("GET", "/Audio/"+ids["Ash"]+"/main.m3u8", nil))), "../..")
	converted := withoutToken(strings.TrimSpace(playlist))
	srv.WantRaw(200, converted)
	srv.WantStatus(200,
		apitest.Call{Method: "PUT", Path: fmt.Sprintf("/api/folders/%d/shares", shared), Token: srv.Login(h.Ada).AccessToken, Body: `{"shares":[]}`})
	wantHidden(bob, "Ash", "Night", "Owls", "Folk")
	srv.WantRaw(404, converted)
}
