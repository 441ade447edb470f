package attach_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestContentOf(t *testing.T) {
	for name, c := range map[string]struct {
		films, episodes, clips, captioned, plain int
		want                                     attach.Content
	}{
		"empty":                    {want: attach.Photos},
		"a film and an advert":     {films: 1, captioned: 1, want: attach.Films},
		"more adverts than films":  {films: 10, captioned: 15, clips: 2, want: attach.Films},
		"films with stills":        {films: 100, captioned: 50, plain: 400, want: attach.Films},
		"one series":               {episodes: 40, captioned: 8, want: attach.Films},
		"a small family":           {films: 2, plain: 3, want: attach.Photos},
		"a family with a cartoon":  {films: 3, episodes: 100, clips: 4, plain: 20, want: attach.Photos},
		"a family with many films": {films: 30, plain: 600, want: attach.Photos},
		"a family with videos":     {films: 3, clips: 10, captioned: 2, want: attach.Photos},
	} {
		files := slices.Concat(
			slices.Repeat([]attach.Sample{{Role: teleplay.RoleEpisode, Work: 1}}, c.episodes),
			slices.Repeat([]attach.Sample{{Role: teleplay.RoleClip}}, c.clips),
			slices.Repeat([]attach.Sample{{Name: "Best VPN.jpg", Kind: teleplay.Image}}, c.captioned),
			slices.Repeat([]attach.Sample{{Name: "photo 2024-05-01 10-04 UTC (14).jpg", Kind: teleplay.Image}}, c.plain))
		for i := range int32(c.films) {
			version := attach.Sample{Role: teleplay.RoleVersion, Work: i + 2}
			files = append(files, version, version, attach.Sample{Kind: teleplay.Image, Role: teleplay.RoleArtwork, Work: i + 2})
		}
		if got := attach.ContentOf(files); got != c.want {
			t.Errorf("%s: the content is %s, want %s", name, got, c.want)
		}
	}
}

func TestManyCartoonsDoNotOutweighPhotos(t *testing.T) {
	files := slices.Repeat([]attach.Sample{{Name: "IMG_0412.jpg", Kind: teleplay.Image}}, 800)
	for i := range int32(200) {
		files = append(files, attach.Sample{Role: teleplay.RoleEpisode, Work: 1 + i%20})
	}
	check.Equal(t, attach.ContentOf(files), attach.Photos)
}
