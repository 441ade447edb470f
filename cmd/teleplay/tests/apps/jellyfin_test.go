package apps_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestJellyfin uses /jellyfin with Jellyfin's own programs, and with the calls of its apps for televisions. The
// parts share one library, also with Stremio, and none needs what another has stored.
func TestJellyfin(t *testing.T) {
	t.Parallel()
	shared := newJellyfinFixture(t)
	for _, part := range []struct {
		name string
		test func(*proctest.Fixture)
	}{
		{"Kotlin models", testKotlinModels},
		{"TypeScript SDK", testTypeScriptSDK},
		{"mpv-shim", testMpvShim},
		{"Music Assistant", testMusicAssistant},
		{"Home Assistant", testHomeAssistant},
		{"Android TV", testAndroidTV},
		{"Swiftfin", testSwiftfin},
		{"Jellyfin for Kodi", testJellyfinForKodi},
		{"JellyCon", testJellyCon},
		{"converted times", testConvertedTimes},
		{"Roku through a follower", testRoku},
		{"Samsung", testSamsung},
		{"Stremio through a follower", testStremio},
	} {
		t.Run(part.name, func(t *testing.T) { part.test(fixtureIn(t, shared)) })
	}
}

// fixtureIn returns the fixture for a subtest.
func fixtureIn(t *testing.T, f *proctest.Fixture) *proctest.Fixture {
	sub := *f
	sub.T = t
	return &sub
}

// Each MP4 file of the library has H.264 and AAC. Each MKV file has H.264, E-AC-3, subtitles and a chapter.
const (
	harbourFilm = "Films/Harbour (2019)/Harbour (2019).mp4"
	stormFilm   = "Films/Storm (2021)/Storm (2021).mkv"

	jellyfinSeconds = 600 // apps resume only films of 5 minutes or more
	jellyfinSDKs    = proctest.Root + "/.venv/jellyfin"
	ticksPerSecond  = 10_000_000
)

// newJellyfinNode returns a node that has these files, and can convert.
func newJellyfinNode(t *testing.T, library fs.FS) *proctest.Fixture {
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	f := proctest.NewFixtureUnder(t, ":", []string{
		"JELLYFIN_APPS=on", "FFMPEG_PATH=", "AUTH_USERS=777000001", "CLUSTER_SECRET=" + proctest.ClusterSecret,
		"CLUSTER_BIND=" + seed, "CLUSTER_ADVERTISE=127.0.0.1",
	}, "--bots=1")
	f.Seed = seed
	dir := t.TempDir()
	if err := os.CopyFS(dir, library); err != nil {
		t.Fatal(err)
	}
	files, err := demo.FindMedia(os.DirFS(dir), ".", io.Discard, func(name string) (map[string]any, error) {
		return map[string]any{"path": filepath.Join(dir, name)}, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	f.Files, f.Folders = map[string]string{}, map[string]int32{"": 0}
	for _, file := range files {
		if err := f.AddFile(t.Context(), file); err != nil {
			t.Fatal(err)
		}
	}
	if err := f.ReadLibrary(t.Context()); err != nil {
		t.Fatal(err)
	}
	wait.Until(t, "the node can convert", func() bool {
		var status struct {
			Nodes []struct{ Converter *convert.Status }
		}
		f.Call(http.MethodGet, "/api/admin/status", nil, &status)
		return len(status.Nodes) > 0 && status.Nodes[0].Converter != nil
	})
	return f
}

func newJellyfinFixture(t *testing.T) *proctest.Fixture {
	needs.Program(t, "ffmpeg")
	f := newJellyfinNode(t, jellyfinLibrary(t))
	app := newJellyfinApp(f, f.URL, "Fixture", quotedHeader)
	app.quickConnect()
	wait.Until(t, "the works have their lengths, texts and pictures", func() bool {
		works := app.list("/Items?recursive=true&includeItemTypes=Movie,Series,MusicAlbum,Episode,Audio&fields=Overview")
		count := func(has func(jellyfinItem) bool) int {
			return len(slices.DeleteFunc(slices.Clone(works), func(it jellyfinItem) bool { return !has(it) }))
		}
		return len(works) == 2+1+1+3+2 && count(func(it jellyfinItem) bool { return it.MediaType != "Unknown" && it.RunTimeTicks > 0 }) == 2+3+2 &&
			count(func(it jellyfinItem) bool {
				return it.Overview != "" && it.Type != "Episode" && len(it.BackdropImageTags) > 0
			}) == 2 &&
			count(func(it jellyfinItem) bool {
				return it.ImageTags["Primary"] != "" && (it.Name == "Harbour" || it.Type == "Series" || it.Type == "MusicAlbum")
			}) == 3 && len(app.list("/Items?includeItemTypes=Movie,MusicAlbum&genres=Drama&genres=Folk")) == 3
	})
	return f
}

func jellyfinLibrary(t *testing.T) fstest.MapFS {
	text := func(s string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(s)} }
	cue := func(s string) *fstest.MapFile { return text("1\n00:00:01,000 --> 00:00:03,000\n" + s + "\n") }
	read := func(files fs.FS, name string) *fstest.MapFile {
		b, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		return &fstest.MapFile{Data: b}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, fstest.MapFS{
		"inside.srt": cue("Inside the film"), "chapters.txt": text(";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/1\nSTART=0\nEND=60\ntitle=Dawn\n"),
	}); err != nil {
		t.Fatal(err)
	}
	film := func(name, args string) *fstest.MapFile {
		input := fmt.Sprintf("-nostdin -v error -f lavfi -i color=blue:s=160x90:r=2:d=%d -f lavfi -i sine=r=8000:d=%[1]d", jellyfinSeconds)
		runClient(t, dir, "", "ffmpeg", strings.Fields(input+" "+args+" -c:v libx264 -preset ultrafast -g 4 "+name)...)
		return read(os.DirFS(dir), name)
	}
	mp4 := film("film.mp4", "-c:a aac -aac_coder fast -b:a 8k -movflags +faststart")
	mkv := film("film.mkv", "-i inside.srt -i chapters.txt -c:a eac3 -ar 32000 -b:a 32k -c:s srt -metadata:s:s language=fre")
	const credits = `<set>Seas</set><tagline>Home.</tagline><rating>7.3</rating><tmdbid>5</tmdbid>
		<director>Maker</director><actor><name>Lead</name><role>Keeper</role></actor>`
	const album, series = "Music/The Oscillators/Small Steps (2024)/", "Series/Coast (2022)/"
	sample := func(name string) *fstest.MapFile { return read(demo.SampleFiles, path.Join("sample", name)) }
	poster, backdrop := sample("Films/Salt Road (2019)/poster.jpg"), sample("Films/Salt Road (2019)/fanart.jpg")
	return fstest.MapFS{
		harbourFilm: mp4,
		stormFilm:   mkv,

		"Films/Harbour (2019)/Harbour (2019).en.srt": cue("Beside the film"),
		"Films/Harbour (2019)/poster.jpg":            poster,
		"Films/Harbour (2019)/fanart.jpg":            backdrop,
		"Films/Harbour (2019)/movie.nfo": text(
			"<movie><title>Harbour</title><plot>A ship comes home.</plot><genre>Drama</genre><mpaa>G</mpaa>" + credits + "</movie>"),

		"Films/Harbour (2019)/Trailers/Cinema.mp4": mp4,
		"Films/Harbour (2019)/Interviews/Crew.mp4": mp4,
		"Films/Harbour (2019)/Backdrops/Waves.mp4": mp4,

		"Films/Storm (2021)/movie.nfo": text("<movie><title>Storm</title><imdbid>tt0000007</imdbid><genre>Drama</genre></movie>"),

		series + "tvshow.nfo":                       text("<tvshow><title>Coast</title><plot>A boat sails north.</plot><genre>Adventure</genre></tvshow>"),
		series + "poster.jpg":                       poster,
		series + "fanart.jpg":                       backdrop,
		series + "Season 01/Coast - S01E01.mp4":     mp4,
		series + "Season 01/Coast - S01E02.mkv":     mkv,
		series + "Season 01/Coast - S01E02.en.srt":  cue("Beside the film"),
		series + "Season 02/Coast - S02E01-E03.mp4": mp4,

		album + "album.nfo":              text("<album><title>Small Steps</title><genre>Folk</genre></album>"),
		album + "cover.jpg":              sample(album + "cover.jpg"),
		album + "02 - Up the Stairs.mp3": sample(album + "02 - Up the Stairs.mp3"),
		album + "03 - Home Again.mp3":    sample(album + "03 - Home Again.mp3"),
		"Pictures/Dunes.jpg":             sample("Pictures/Dunes.jpg"),
	}
}

// confirmCode sends the code of Quick Connect to the bot, and says yes.
func confirmCode(f *proctest.Fixture, code, device string) {
	f.T.Helper()
	f.SayToBot(code)
	f.PressButton(device, "Yes, log in")
}

// runClient runs another project's program in a directory, and returns what it prints.
func runClient(t *testing.T, dir, input, name string, args ...string) []byte {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stdin, cmd.Stderr, cmd.Env = dir, strings.NewReader(input), &stderr, append(os.Environ(), "no_proxy=*")
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%s: %v (\"make deps web\" installs the clients)\n%s%s", name, err, out, &stderr)
	}
	return out
}
