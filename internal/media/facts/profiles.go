package facts

import (
	"cmp"
	"strconv"
)

// profileNames has ffprobe's names of the profiles of each codec, by their numbers. Those of AAC are its object types.
var profileNames = map[string]map[int]string{
	"h264":  {66: "Baseline", 77: "Main", 88: "Extended", 100: "High", 110: "High 10", 122: "High 4:2:2", 244: "High 4:4:4 Predictive", 44: "CAVLC 4:4:4"},
	"hevc":  {1: "Main", 2: "Main 10", 3: "Main Still Picture", 4: "Rext"},
	"av1":   {0: "Main", 1: "High", 2: "Professional"},
	"vp9":   {0: "Profile 0", 1: "Profile 1", 2: "Profile 2", 3: "Profile 3"},
	"mpeg2": {0: "4:2:2", 1: "High", 2: "Spatially Scalable", 3: "SNR Scalable", 4: "Main", 5: "Simple"},
	"aac":   {1: "Main", aacLC: "LC", 3: "SSR", 4: "LTP", aacHE: "HE-AAC", 23: "LD", aacHEv2: "HE-AACv2", 39: "ELD", 42: "xHE-AAC"},
}

const aacLC, aacHE, aacHEv2 = 2, 5, 29

// setProfile sets the profile of the track's codec. A profile without a name keeps its number, so that it does not count as unknown.
func (t *Track) setProfile(n int) {
	if name := profileNames[t.Codec][n]; name != "" || n != 0 {
		t.Profile = cmp.Or(name, strconv.Itoa(n))
	}
}

// setH264Profile takes the three bytes with which an SPS begins.
func (t *Track) setH264Profile(profile, constraints, level int) {
	const constrained, intra = 0x40, 0x10
	t.setProfile(profile)
	t.Level = level
	switch {
	case profile == 66 && constraints&constrained != 0:
		t.Profile = "Constrained Baseline"
	case profile == 244 && constraints&intra != 0:
		t.Profile = "High 4:4:4 Intra"
	case (profile == 110 || profile == 122) && constraints&intra != 0:
		t.Profile += " Intra"
	}
}
