package api_test

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"io"
	"os"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// japaneseFilms gives each video the same tracks.
func japaneseFilms(o *options) {
	o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
		return facts.Facts{
			Container: "mkv", Duration: 600, Indexed: true, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360}},
			Audio: []facts.Track{{Codec: "aac", Language: "jpn", Channels: 2}}, Subtitles: []facts.Track{{Codec: "srt"}},
		}, nil
	}
}

func planPath(film int32) string {
	return fmt.Sprintf("/api/files/%d/playback-plan?can=mkv,hls,h264,aac,ac3,tracks,vobsub", film)
}

func (srv *testServer) addVobSub(stem string) (index, pictures teleplay.File) {
	boxes := []clips.Box{{Start: 500, End: 1500, Rectangle: image.Rect(0, 0, 20, 20)}}
	idx, sub := clips.VobSub("160x90", []string{"en", "de"}, boxes, boxes)
	return srv.addContent(stem+".idx", teleplay.Document, idx), srv.addContent(stem+".sub", teleplay.Document, sub)
}

func TestPlanOffersTheTracksBesideAFilm(t *testing.T) {
	srv := newTestServer(t, japaneseFilms)
	token := srv.login(srv.ada).AccessToken
	add := func(name string, kind teleplay.FileKind) int32 {
		return srv.addContent(name, kind, []byte("unknown bytes")).ID
	}
	first, second := add("Far Shore S01E01.mkv", teleplay.Video), add("Far Shore S01E02.mkv", teleplay.Video)
	french := add("Far Shore S01E01.fr.Fox.ac3", teleplay.Audio)
	add("Far Shore S01E02.fr.Owl.ac3", teleplay.Audio)
	add("Far Shore S01E02.fr.Fox.ac3", teleplay.Audio)
	index, _ := srv.addVobSub("Far Shore S01E01")
	path := planPath(first)

	srv.wantFields(token, path, "audio.# audio.1.language audio.1.title audio.1.external chosen_audio steps.0.kind", `2 "fr" "Fox" true 0 "direct"`)
	srv.wantFields(token, path, "subtitles.# subtitles.2.language subtitles.2.kind subtitles.2.external chosen_subtitle", `3 "de" "picture" true null`)
	srv.wantFields(token, path+"&audio=1", "steps.# steps.0.version steps.1.kind", fmt.Sprintf(`3 "copy-stereo0of%d" "picture"`, french))
	srv.wantFields(token, path+"&subtitle=2", "steps.0.version", fmt.Sprintf(`"360-stereo0-burn1of%d"`, index.ID))
	plain := srv.anotherNode(japaneseFilms, func(o *options) { o.Converter = nil })
	plain.wantFields(token, path+"&audio=1", "chosen_audio steps.0.kind", `0 "direct"`)

	srv.wantStatus(204, call{method: "PATCH", path: fmt.Sprintf("/api/files/%d/tracks", first), token: token, body: `{"audio":1}`})
	plan := decode[struct {
		Audio  []struct{ Title string }
		Chosen int `json:"chosen_audio"`
	}](t, srv.wantStatus(200, getWith(token, "%s", planPath(second))))
	if len(plan.Audio) != 3 || plan.Audio[plan.Chosen].Title != "Fox" {
		t.Errorf("the next episode has %+v", plan)
	}
}

func TestPlanInAnOutageTakesOnlySoundAtHome(t *testing.T) {
	srv := newTestServer(t, japaneseFilms)
	token, film := srv.login(srv.ada).AccessToken, srv.addContent("Far Shore S01E01.mkv", teleplay.Video, []byte("film")).ID
	srv.addContent("Far Shore S01E01.fr.ac3", teleplay.Audio, []byte("unknown bytes"))
	srv.wantFields(token, planPath(film), "audio.# chosen_audio", "2 0")
	srv.wantStatus(204, call{method: "PATCH", path: fmt.Sprintf("/api/files/%d/tracks", film), token: token, body: `{"audio":1}`})
	for missing, want := range map[int64]string{0: "2 1", 1: "2 0"} {
		srv.anotherNode(japaneseFilms, func(o *options) {
			o.Connection = func(string) api.Connection { return api.Connection{} }
			o.Cached = func(_ string, f teleplay.File) []teleplay.Range { return []teleplay.Range{{Length: f.Size - missing}} }
			o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
				if missing > 0 {
					t.Errorf("the plan waits for %s", f.Name)
				}
				return srv.engine.View(client, f, r)
			}
		}).wantFields(token, planPath(film), "audio.# chosen_audio", want)
	}
}

func TestSoundFileFollowsItsVideo(t *testing.T) {
	srv := newTestServer(t, japaneseFilms)
	token := srv.login(srv.ada).AccessToken
	folder := func(name string, parent any) int32 {
		r := srv.do(call{method: "POST", path: "/api/folders", token: token, body: map[string]any{"name": name, "parent_id": parent}})
		return decode[struct{ ID int32 }](t, r).ID
	}
	top := folder("Heat (1995)", nil)
	sound := srv.add(srv.ada, teleplay.File{Name: "Heat (1995).mka", Kind: teleplay.Audio, Size: 99, Folder: folder("[Fox]", folder("RUS Sound", top))})
	film := srv.add(srv.ada, teleplay.File{Name: "Heat (1995).mkv", Kind: teleplay.Video, Size: 99, Folder: top})
	for _, change := range []teleplay.FileChange{{Name: new("Heat (1995) 720p.mkv")}, {Folder: new(folder("Mine", nil))}, {Name: new("Cold (1996).mkv")}} {
		change.WithSubtitles = true
		_, err := srv.db.ChangeFile(t.Context(), srv.ada.ID, film.ID, change)
		must(t, err)
		srv.wantFields(token, planPath(film.ID), "audio.1.language audio.1.title", `"ru" "Fox"`)
	}
	srv.wantFields(token, fmt.Sprint("/api/files/", sound.ID), "file_name work.role", `"Cold (1996).RUS.Fox.mka" "sound"`)
	srv.wantStatus(200, call{method: "POST", path: "/api/files/batch-delete", token: token, body: fmt.Sprintf(`{"ids":[%d],"with_subtitles":true}`, film.ID)})
	srv.wantStatus(404, getWith(token, "/api/files/%d", sound.ID))
}

func TestEachNodeConvertsOnlySoundThatTheViewerSees(t *testing.T) {
	converter := &memoryConverter{}
	srv := newTestServer(t, converter.use)
	var cutOff atomic.Bool
	follower := srv.anotherNode(converter.use, func(o *options) {
		o.Catalog, o.Peers = nil, connectToLeader(t, srv.api)
		o.Peers.Leader = func() (string, bool) { return "leader", !cutOff.Load() }
	})
	follower.wantStatus(200, call{method: "GET", path: "/ready"})
	shared, token := srv.shareWithBob(), srv.login(srv.bob).AccessToken
	add := func(name string, kind teleplay.FileKind, folder int32) teleplay.File {
		return srv.add(srv.ada, teleplay.File{Name: name, Kind: kind, Size: 99, Folder: folder})
	}
	film, sound := add("Tide (2001).mkv", teleplay.Video, shared), add("Tide (2001).fr.ac3", teleplay.Audio, shared)
	private, ticket := add("Tide (2001).de.ac3", teleplay.Audio, 0), srv.ticket(token, film.ID, "").Ticket
	fragment := func(f teleplay.File) call {
		return getWith("", "/api/files/%d/converted/copy-stereo0of%d/1.m4s?ticket=%s", film.ID, f.ID, ticket)
	}
	for _, node := range []*testServer{srv, follower} {
		node.wantStatus(200, fragment(sound))
		node.wantStatus(404, fragment(private))
		if asked := converter.take(); len(asked) != 1 || asked[0].Beside.Sound.Message != sound.Message {
			t.Errorf("the converter got %+v", asked)
		}
	}
	_, link := srv.addLink(srv.login(srv.ada).AccessToken, map[string]any{"file_id": film.ID})
	srv.wantStatus(404, getWith("", "%s/files/%d/converted/copy-stereo0of%d/1.m4s", link, film.ID, sound.ID))
	cutOff.Store(true)
	follower.wantStatus(200, fragment(sound))
	cutOff.Store(false)

	_, err := srv.db.ChangeFile(t.Context(), srv.ada.ID, sound.ID, teleplay.FileChange{Folder: new(int32(0))})
	must(t, err)
	srv.wantStatus(404, fragment(sound))
	follower.wantStatus(404, fragment(sound))
	cutOff.Store(true)
	follower.wantStatus(404, fragment(sound))
}

// No version of ffmpeg knows the codec of this film's sound.
func TestFilmWithUndecodableSoundPlays(t *testing.T) {
	needs.Program(t, "ffmpeg")
	programs, err := ffmpeg.Find(t.Context(), ffmpeg.Options{})
	must(t, err)
	srv := newTestServer(t, func(o *options) {
		converter := convert.Open(convert.Options{
			Name: "home", Dir: t.TempDir(), DiskSize: 1 << 20, Abilities: programs.Abilities,
			Start: func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) { return programs.Start(ctx, c) },
			Open:  func(client string, f teleplay.File, r teleplay.Range) seekable.Stream { return o.Open(client, f, r) },
		})
		t.Cleanup(converter.Close)
		o.Converter, o.Prober = converter, converter
	})
	clip := func(file, args string) []byte {
		b, err := os.ReadFile(clips.Clip{File: file, Size: "160x90", Rate: "5", Seconds: 4, Args: args}.Make(t))
		must(t, err)
		return b
	}
	content := bytes.Replace(clip("a.mov", "-c:v libx264 -preset ultrafast -c:a pcm_s16le -movflags +faststart"), []byte("sowt"), []byte("zzzz"), 1)
	token, film := srv.login(srv.ada).AccessToken, srv.addContent("Tide (2001).mp4", teleplay.Video, content).ID
	fragment := func(version string) call { return getWith(token, "/api/files/%d/converted/%s/0.m4s", film, version) }
	srv.wantFields(token, planPath(film), "steps.0.version steps.0.silent steps.0.reason",
		`"copy" true "The server's ffmpeg cannot decode the sound (ZZZZ), so the film plays without sound. Install a newer ffmpeg, or use VLC."`)
	srv.wantStatus(200, fragment("copy"))
	if r := srv.do(fragment("copy-stereo0")); !bytes.Contains(r.body, []byte("has no decoder")) {
		t.Errorf("converting the sound gives %.200q", r.body)
	}

	sound := srv.addContent("Tide (2001).ac3", teleplay.Audio, clip("a.ac3", "-vn"))
	index, _ := srv.addVobSub("Tide (2001)")
	version := fmt.Sprintf("360-stereo0of%d-burn1of%d", sound.ID, index.ID)
	srv.wantFields(token, planPath(film)+"&subtitle=1", "audio.1.channels steps.0.version", fmt.Sprintf("1 %q", version))
	srv.wantStatus(200, fragment(version))
}
