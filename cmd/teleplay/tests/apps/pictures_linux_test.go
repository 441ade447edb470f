package apps_test

import (
	"bytes"
	"errors"
	"image/jpeg"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// The leader has no vips either.
func TestLeaderWithoutFFmpegGetsFramesAndPreviews(t *testing.T) {
	t.Parallel()
	needs.Program(t, "vips")
	clip := clips.Clip{File: "Film.mkv", Size: "160x90", Rate: "10", Seconds: 120, Args: "-c:v rawvideo -pix_fmt yuv420p -an"}.Make(t) // 26 MB
	s := proctest.NewHomeSite(t, ":", 0, "FILL=off")
	s.Settings = append(s.Settings, "FFMPEG_PATH=")
	s.Join(":")
	p := hlsPlayer{s.Fixture, s.URL + "/api/"}
	wait.Until(t, "the leader knows of the follower's ffmpeg", func() bool {
		var status struct {
			Nodes []struct{ Converter *struct{} }
		}
		return s.API(t.Context(), http.MethodGet, "/api/admin/status", nil, &status) == nil && len(status.Nodes) == 2 && status.Nodes[1].Converter != nil
	})
	id, err := s.SendFile(t.Context(),
		map[string]any{"media": map[string]any{"kind": "video", "file_name": "Film.mkv", "source": map[string]any{"path": clip}}})
	if err != nil {
		t.Fatal(err)
	}
	wantPicture := func(path string, before func()) {
		t.Helper()
		wait.Until(t, path+" is a picture", func() bool {
			before()
			_, b, _ := p.request(t.Context(), http.MethodGet, path)
			c, err := jpeg.DecodeConfig(bytes.NewReader(b))
			return err == nil && c.Width == 160
		})
	}
	wantPicture("thumbnail/"+id, func() {})

	heic := filepath.Join(t.TempDir(), "IMG_0001.heic")
	if out, err := exec.Command("vips", "black", heic, "160", "90", "--bands", "3").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	photo, err := s.SendFile(t.Context(),
		map[string]any{"media": map[string]any{"kind": "document", "file_name": "IMG_0001.heic", "source": map[string]any{"path": heic}}})
	if err != nil {
		t.Fatal(err)
	}
	wantPicture("thumbnail/"+photo, func() {})
	wantPicture("files/"+photo+"/picture", func() {})

	preview := "files/" + id + "/previews/100"
	if resp, _, err := p.request(t.Context(), http.MethodGet, preview); err != nil || resp.StatusCode == http.StatusOK {
		t.Fatalf("a part of the film that nobody has read has a preview (%v)", err)
	}
	wantPicture(preview, func() { _, _, _ = p.request(t.Context(), http.MethodGet, "stream/"+id) })
}

// TestThumbnailFollowsAReplacedVips starts a node again after its vips has been repaired.
func TestThumbnailFollowsAReplacedVips(t *testing.T) {
	t.Parallel()
	needs.Program(t, "vips")
	dir := t.TempDir()
	vips, heic := filepath.Join(dir, "vips"), filepath.Join(dir, "IMG_0001.heic")
	working, err := exec.LookPath("vips")
	if err = errors.Join(err, exec.Command(working, "black", heic, "160", "90", "--bands", "3").Run(),
		os.WriteFile(vips, []byte("#!/bin/sh\nexit 1"), 0o700)); err != nil {
		t.Fatal(err)
	}
	settings := []string{"FFMPEG_PATH=", "PATH=" + dir}
	f := proctest.NewFixtureUnder(t, ":", settings)
	photo, err := f.SendFile(t.Context(),
		map[string]any{"media": map[string]any{"kind": "document", "file_name": "IMG_0001.heic", "source": map[string]any{"path": heic}}})
	if err != nil {
		t.Fatal(err)
	}
	givenUp := regexp.MustCompile(`an ingest task was given up.*job\W+photo`)
	wait.Until(t, "the photo is given up", func() bool { return givenUp.MatchString(f.Node.Log()) })
	f.Node.Stop()
	if err := errors.Join(os.Remove(vips), os.Symlink(working, vips)); err != nil {
		t.Fatal(err)
	}
	f.Start(settings...)
	wait.Until(t, "the photo has a thumbnail", func() bool {
		resp, _, err := hlsPlayer{f, f.URL + "/api/"}.request(t.Context(), http.MethodGet, "thumbnail/"+photo)
		return err == nil && resp.StatusCode == http.StatusOK
	})
}
