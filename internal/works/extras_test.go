package works_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
)

func TestKindOfExtra(t *testing.T) {
	for _, c := range []struct {
		name, label, folder string
		want                works.ExtraKind
	}{
		{"Tide (2001)-trailer.mp4", "Trailer", "Tide (2001)", works.Trailer},
		{"Cinema-teaser2.mp4", "Cinema", "Interviews", works.Trailer},
		{"German.mkv", "German", "TRAILERS", works.Trailer},
		{"Cutting the trailer by hand.mkv", "Cutting the trailer by hand", "Behind The Scenes", works.BehindTheScenes},
		{"Tide (2001) - Deleted Scenes.mkv", "Deleted Scenes", "", works.DeletedScene},
		{"The making of Tide.mkv", "The making of Tide", "Extras", works.BehindTheScenes},
		{"Trailer Park (2001) - Bloopers.mkv", "Bloopers", "Trailer Park (2001)", works.OtherExtra},
		{"Waves.mkv", "Waves", "backdrops", works.ThemeVideo},
		{"theme.mp3", "theme", "Tide (2001)", works.ThemeSong},
	} {
		kind, _ := teleplay.KindByName(c.name)
		if got := works.KindOfExtra(kind, c.name, c.label, c.folder); got != c.want {
			t.Errorf("%s/%s has the kind %d, want %d", c.folder, c.name, got, c.want)
		}
	}
}
