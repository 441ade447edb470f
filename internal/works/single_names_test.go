package works_test

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/works"
)

func TestNamesThatIdentifyAVideo(t *testing.T) {
	for want, paths := range map[bool][]string{
		true: {
			"Heat (1995).mp4", "Inbox/Heat.1995.1080p.BluRay.mkv", "Films/Heat (1995)/Heat.mkv", "Films/Heat.1995.mkv", "Heat [imdbid-tt0113277].mkv",
			"Films/Heat (1995)/Heat (1995) CD1.avi", "Harbor S01E01.mkv", "TV/Harbor/S01E01.mkv", "Harbor/Season 1/01 Pilot.mkv",
			"[Group] Frieren - 05 (1080p).mkv", "Harbor/Season 1/Harbor 1x02.mp4",
		},
		false: {
			"Rips/title_t00.mkv", "Rips (2024)/title_t00.mkv", "Films/Heat (1995)/title_t00.mkv", "Harbor/Season 1/title_t01.mkv", "Rips/S01E01.mkv",
			"Wedding (2020)/00001.MTS", "Wedding (2020)/IMG_0001.mp4", "Films/VID_20240712_101010.mp4", "Movies/Untitled.mp4", "Films/video.mp4",
			"2024-07-12 20-00-00.mkv", "Trip/Clip 12.mp4", "Trip/01.mp4", "Trip/Day 1.mkv", "Films/VIDEO_TS/VTS_01_1.VOB", "Heat (1995)/BDMV/STREAM/00001.m2ts",
			"GoPro/GH010001.MP4", "Birthday 2019.mp4", "Heat (1995)/trailer.mkv", "Camera/C0001.MP4", "TV/News.ts", "Rips/Episode 1.mkv",
		},
	} {
		for _, path := range paths {
			names := strings.Split(path, "/")
			if got := works.IdentifiesVideo(names[:len(names)-1], names[len(names)-1]); got != want {
				t.Errorf("%s identifies its video: %v, want %v", path, got, want)
			}
		}
	}
}
