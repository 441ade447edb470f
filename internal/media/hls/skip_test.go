package hls_test

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestAFragmentedFilmIsReadOnlyWhereItPlays(t *testing.T) {
	t.Parallel()
	const seconds, obs = 40, "frag_keyframe+empty_moov+delay_moov"
	for name, kind := range map[string]struct {
		flags string
		soak  bool
	}{
		"an index at its end":      {obs, false},
		"no index":                 {obs + "+skip_trailer", false},
		"samples in its header":    {"frag_keyframe", true},
		"moofs between keyframes":  {"empty_moov+delay_moov -frag_duration 700000", true},
		"a moof for each frame":    {"empty_moov+delay_moov+frag_every_frame+skip_trailer", true},
		"a moof for each track":    {obs + "+separate_moof", true},
		"an index before each one": {obs + "+dash+skip_trailer", true},
		"early frames":             {obs + "+negative_cts_offsets+default_base_moof", true},
	} {
		t.Run(name, func(t *testing.T) {
			if kind.soak {
				needs.Soak(t)
			}
			t.Parallel()
			c := plain("a.mp4", seconds, "-c:a aac -aac_coder fast -ac 1 -b:v 800k -x264-params nal-hrd=cbr:filler=1 -maxrate 800k -bufsize 100k")
			if !strings.Contains(kind.flags, "empty_moov") { // without an edit list, no track may begin early
				c.Args += " -bf 0 -af asetpts=PTS+1024"
			}
			c.Remux = "-movflags " + kind.flags
			s := open(t, c.Make(t))
			all := s.input.Open
			versions := "360-stereo0"
			if s.facts.Indexed {
				versions = "copy-copy0"
				if needs.LongVariant() {
					versions += " copy-stereo0 360-stereo0"
				}
			}
			for version := range strings.FieldsSeq(versions) {
				f := s.film(t, version)
				middle := f.FragmentAt(30)
				s.input.Open = all
				out := s.join(t, f, 0, 1, middle)
				s.input.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) { // all earlier moofs are gone
					b := must(io.ReadAll(must(all(ctx, teleplay.Range{Length: s.input.Size}))(t)))(t)
					copy(b[len(b)/8:], bytes.Repeat([]byte{0}, len(b)/2-len(b)/8))
					return io.NopCloser(bytes.NewReader(b[r.Start:r.End()])), nil
				}
				out.fragments = append(out.fragments, s.join(t, f, middle, f.Fragments()).fragments...)
				check(t, c, s, f, version, out)
			}
		})
	}
}
