package hls_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// plannedVersions returns the versions in the plans for a browser and for a television with surround sound.
func plannedVersions(s *source) (versions []string) {
	audio, subtitle := playback.ChooseTracks(s.facts, playback.Languages{})
	for _, can := range []string{"hls,h264,vp9,aac,mp3,opus,flac", "hls,h264,hevc,aac,ac3,eac3,surround"} {
		plan := playback.NewPlan(s.facts, playback.ParseClient(can), playback.Wish{Audio: audio, Subtitle: subtitle},
			playback.Converters{Sound: true, Picture: true})
		for _, step := range plan.Steps {
			if step.Version != nil {
				versions = append(versions, step.Version.String())
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(versions)))
}

func TestEachPlannedVersionOfARareKindCanBeMade(t *testing.T) {
	needs.Soak(t)
	for _, c := range clips.Rare() {
		t.Run(c.File, func(t *testing.T) {
			t.Parallel()
			s := open(t, c.Make(t))
			versions := plannedVersions(s)
			if len(versions) == 0 {
				t.Fatalf("no version of %+v", s.facts)
			}
			for _, version := range versions {
				t.Run(version, func(t *testing.T) {
					f := s.film(t, version)
					check(t, c, s, f, version, s.join(t, f, slices.Compact([]int{0, f.Fragments() * 2 / 3, f.Fragments()})...))
				})
			}
		})
	}
}
