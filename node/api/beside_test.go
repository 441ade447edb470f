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

	"github.com/teleplay/teleplay/internal/media/convert"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

func addVobSub(srv *apitest.Server, stem string) (index, pictures teleplay.File) {
	boxes := []clips.Box{{Start: 500, End: 1500, Rectangle: image.Rect(0, 0, 20, 20)}}
	idx, sub := clips.VobSub("160x90", []string{"en", "de"}, boxes, boxes)
	return srv.AddContent(stem+".idx", teleplay.Document, idx), srv.AddContent(stem+".sub", teleplay.Document, sub)
}

func TestPlanOffersTheTracksBesideAFilm(t *testing.T) {
	srv := newTestServer(t, apitest.JapaneseFilms)
	token := srv.Login(srv.Ada).AccessToken
	add := func(name string, kind teleplay.FileKind) int32 {
		return srv.AddContent(name, kind, []byte("unknown bytes")).ID
	}
	first, second := add("Far Shore S01E01.mkv", teleplay.Video), add("Far Shore S01E02.mkv", teleplay.Video)
	french := add("Far Shore S01E01.fr.Fox.ac3", teleplay.Audio)
	add("Far Shore S01E02.fr.Owl.ac3", teleplay.Audio)
	add("Far Shore S01E02.fr.Fox.ac3", teleplay.Audio)
	index, _ := addVobSub(srv, "Far Shore S01E01")
	path := apitest.PlanPath(first)

	srv.WantFields(token, path, "audio.# audio.1.language audio.1.title audio.1.external chosen_audio steps.0.kind", `2 "fr" "Fox" true 0 "direct"`)
	srv.WantFields(token, path, "subtitles.# subtitles.2.language subtitles.2.kind subtitles.2.external chosen_subtitle", `3 "de" "picture" true null`)
	srv.WantFields(token, path+"&audio=1", "steps.# steps.0.version steps.1.kind", fmt.Sprintf(`3 "copy-stereo0of%d" "picture"`, french))
	srv.WantFields(token, path+"&subtitle=2", "steps.0.version", fmt.Sprintf(`"360-stereo0-burn1of%d"`, index.ID))
	plain := srv.AnotherNode(apitest.JapaneseFilms, func(o *apitest.Options) { o.Converter = nil })
	plain.WantFields(token, path+"&audio=1", "chosen_audio steps.0.kind", `0 "direct"`)

	srv.WantStatus(204, apitest.Call{Method: "PATCH", Path: fmt.Sprintf("/api/files/%d/tracks", first), Token: token, Body: `{"audio":1}`})
	plan := apitest.Decode[struct {
		Audio  []struct{ Title string }
		Chosen int `json:"chosen_audio"`
	}](t, srv.WantStatus(200, apitest.GetWith(token, "%s", apitest.PlanPath(second))))
	if len(plan.Audio) != 3 || plan.Audio[plan.Chosen].Title != "Fox" {
		t.Errorf("the next episode has %+v", plan)
	}
}

func TestPlanInAnOutageTakesOnlySoundAtHome(t *testing.T) {
	srv := newTestServer(t, apitest.JapaneseFilms)
	token, film := srv.Login(srv.Ada).AccessToken, srv.AddContent("Far Shore S01E01.mkv", teleplay.Video, []byte("film")).ID
	srv.AddContent("Far Shore S01E01.fr.ac3", teleplay.Audio, []byte("unknown bytes"))
	srv.WantFields(token, apitest.PlanPath(film), "audio.# chosen_audio", "2 0")
	srv.WantStatus(204, apitest.Call{Method: "PATCH", Path: fmt.Sprintf("/api/files/%d/tracks", film), Token: token, Body: `{"audio":1}`})
	for missing, want := range map[int64]string{0: "2 1", 1: "2 0"} {
		srv.AnotherNode(apitest.JapaneseFilms, func(o *apitest.Options) {
			o.Connection = func(string) api.Connection { return api.Connection{} }
			o.Cached = func(_ string, f teleplay.File) []teleplay.Range { return []teleplay.Range{{Length: f.Size - missing}} }
			o.Open = func(client string, f teleplay.File, r teleplay.Range) api.Stream {
				if missing > 0 {
					t.Errorf("the plan waits for %s", f.Name)
				}
				return srv.Engine.View(client, f, r)
			}
		}).WantFields(token, apitest.PlanPath(film), "audio.# chosen_audio", want)
	}
}

func TestSoundFileFollowsItsVideo(t *testing.T) {
	srv := newTestServer(t, apitest.JapaneseFilms)
	token := srv.Login(srv.Ada).AccessToken
	folder := func(name string, parent any) int32 {
		r := srv.Do(apitest.Call{Method: "POST", Path: "/api/folders", Token: token, Body: map[string]any{"name": name, "parent_id": parent}})
		return apitest.Decode[struct{ ID int32 }](t, r).ID
	}
	top := folder("Heat (1995)", nil)
	sound := srv.Add(srv.Ada, teleplay.File{Name: "Heat (1995).mka", Kind: teleplay.Audio, Size: 99, Folder: folder("[Fox]", folder("RUS Sound", top))})
	film := srv.Add(srv.Ada, teleplay.File{Name: "Heat (1995).mkv", Kind: teleplay.Video, Size: 99, Folder: top})
	for _, change := range []teleplay.FileChange{{Name: new("Heat (1995) 720p.mkv")}, {Folder: new(folder("Mine", nil))}, {Name: new("Cold (1996).mkv")}} {
		change.WithSubtitles = true
		_, err := srv.DB.ChangeFile(t.Context(), srv.Ada.ID, film.ID, change)
		check.OK(t, err)
		srv.WantFields(token, apitest.PlanPath(film.ID), "audio.1.language audio.1.title", `"ru" "Fox"`)
	}
	srv.WantFields(token, fmt.Sprint("/api/files/", sound.ID), "file_name work.role", `"Cold (1996).RUS.Fox.mka" "sound"`)
	srv.WantStatus(200,
		apitest.Call{Method: "POST", Path: "/api/files/batch-delete", Token: token, Body: fmt.Sprintf(`{"ids":[%d],"with_subtitles":true}`, film.ID)})
	srv.WantStatus(404, apitest.GetWith(token, "/api/files/%d", sound.ID))
}

func TestEachNodeConvertsOnlySoundThatTheViewerSees(t *testing.T) {
	converter := &apitest.MemoryConverter{}
	srv := newTestServer(t, converter.Use)
	var cutOff atomic.Bool
	follower := srv.AnotherNode(converter.Use, func(o *apitest.Options) {
		o.Catalog, o.Peers = nil, apitest.ConnectToLeader(t, srv.API)
		o.Peers.Leader = func() (string, bool) { return "leader", !cutOff.Load() }
	})
	follower.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
	shared, token := srv.ShareWithBob(), srv.Login(srv.Bob).AccessToken
	add := func(name string, kind teleplay.FileKind, folder int32) teleplay.File {
		return srv.Add(srv.Ada, teleplay.File{Name: name, Kind: kind, Size: 99, Folder: folder})
	}
	film, sound := add("Tide (2001).mkv", teleplay.Video, shared), add("Tide (2001).fr.ac3", teleplay.Audio, shared)
	private, ticket := add("Tide (2001).de.ac3", teleplay.Audio, 0), srv.Ticket(token, film.ID, "").Ticket
	fragment := func(f teleplay.File) apitest.Call {
		return apitest.GetWith("", "/api/files/%d/converted/copy-stereo0of%d/1.m4s?ticket=%s", film.ID, f.ID, ticket)
	}
	for _, node := range []*apitest.Server{srv, follower} {
		node.WantStatus(200, fragment(sound))
		node.WantStatus(404, fragment(private))
		if asked := converter.Take(); len(asked) != 1 || asked[0].Beside.Sound.Message != sound.Message {
			t.Errorf("the converter got %+v", asked)
		}
	}
	_, link := srv.AddLink(srv.Login(srv.Ada).AccessToken, map[string]any{"file_id": film.ID})
	srv.WantStatus(404, apitest.GetWith("", "%s/files/%d/converted/copy-stereo0of%d/1.m4s", link, film.ID, sound.ID))
	cutOff.Store(true)
	follower.WantStatus(200, fragment(sound))
	cutOff.Store(false)

	_, err := srv.DB.ChangeFile(t.Context(), srv.Ada.ID, sound.ID, teleplay.FileChange{Folder: new(int32(0))})
	check.OK(t, err)
	srv.WantStatus(404, fragment(sound))
	follower.WantStatus(404, fragment(sound))
	cutOff.Store(true)
	follower.WantStatus(404, fragment(sound))
}

// No version of ffmpeg knows the codec of this film's sound.
func TestFilmWithUndecodableSoundPlays(t *testing.T) {
	needs.Program(t, "ffmpeg")
	programs, err := ffmpeg.Find(t.Context(), ffmpeg.Options{})
	check.OK(t, err)
	srv := newTestServer(t, func(o *apitest.Options) {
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
		check.OK(t, err)
		return b
	}
	content := bytes.Replace(clip("a.mov", "-c:v libx264 -preset ultrafast -c:a pcm_s16le -movflags +faststart"), []byte("sowt"), []byte("zzzz"), 1)
	token, film := srv.Login(srv.Ada).AccessToken, srv.AddContent("Tide (2001).mp4", teleplay.Video, content).ID
	fragment := func(version string) apitest.Call {
		return apitest.GetWith(token, "/api/files/%d/converted/%s/0.m4s", film, version)
	}
	srv.WantFields(token, apitest.PlanPath(film), "steps.0.version steps.0.silent steps.0.reason",
		`"copy" true "The server's ffmpeg cannot decode the sound (ZZZZ), so the film plays without sound. Install a newer ffmpeg, or use VLC."`)
	srv.WantStatus(200, fragment("copy"))
	if r := srv.Do(fragment("copy-stereo0")); !bytes.Contains(r.Bytes, []byte("has no decoder")) {
		t.Errorf("converting the sound gives %.200q", r.Bytes)
	}

	sound := srv.AddContent("Tide (2001).ac3", teleplay.Audio, clip("a.ac3", "-vn"))
	index, _ := addVobSub(srv, "Tide (2001)")
	version := fmt.Sprintf("360-stereo0of%d-burn1of%d", sound.ID, index.ID)
	srv.WantFields(token, apitest.PlanPath(film)+"&subtitle=1", "audio.1.channels steps.0.version", fmt.Sprintf("1 %q", version))
	srv.WantStatus(200, fragment(version))
}
