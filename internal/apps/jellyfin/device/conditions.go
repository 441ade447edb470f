package device

import (
	"cmp"
	"math"
	"slices"
	"strings"
)

// Condition compares a property of a track with a value. If the property is unknown, the condition holds only with
// an IsRequired of false.
type Condition struct{ Condition, Property, Value, IsRequired Value }

// tolerance covers the rounding of frame rates. All other numbers are whole.
const tolerance = 0.005

func (c Condition) holds(t track) bool {
	if p, exists := properties[c.Property]; exists && p.ofSound != t.isSound() {
		return true
	}
	have := t.values[c.Property]
	switch {
	case have == "" && c.Condition == "equals" && c.Value == "none": // Android TV excludes a codec in this way
		return false
	case have == "":
		return c.IsRequired == "false"
	}
	n, isNumber := have.number()
	limit, hasLimit := c.Value.number()
	listed := slices.ContainsFunc(strings.Split(string(c.Value), "|"), func(word string) bool {
		want := Value(strings.TrimSpace(word))
		m, ok := want.number()
		return want == have || (isNumber && ok && math.Abs(n-m) < tolerance)
	})
	switch cmp.Or(c.Condition, "equals") {
	case "equals", "equalsany":
		return listed
	case "notequals":
		return !listed
	case "lessthanequal":
		return isNumber && hasLimit && n < limit+tolerance
	case "greaterthanequal":
		return isNumber && hasLimit && n > limit-tolerance
	}
	return c.IsRequired == "false"
}

// reasons is a set of Jellyfin's TranscodeReasons.
type reasons []string

func (r *reasons) add(names ...string) {
	for _, name := range names {
		if !slices.Contains(*r, name) {
			*r = append(*r, name)
		}
	}
}

func (r *reasons) addIf(applies bool, name string) {
	if applies {
		r.add(name)
	}
}

// failures returns the reasons of the conditions that the track does not meet.
func (t track) failures(conditions ...Condition) (r reasons) {
	unknown := "UnknownVideoStreamInfo"
	if t.isSound() {
		unknown = "UnknownAudioStreamInfo"
	}
	for _, c := range conditions {
		r.addIf(!c.holds(t), cmp.Or(properties[c.Property].reason, unknown))
	}
	return r
}

// exceeded returns the reasons why a track is not within limits. A condition for HLS replaces the later ones with its
// property: Safari plays more in HLS than in a file.
func (t track) exceeded(limits []Limits) (r reasons) {
	replaced := map[Value]bool{}
	for _, l := range limits {
		forHLS := t.inHLS && l.Container == "hls"
		if forHLS {
			l.Container = l.SubContainer
		}
		if cmp.Or(l.Type, pictureType) != t.kind || !l.Codec.Allows(t.codec) || !l.Container.Allows(t.container) || len(t.failures(l.ApplyConditions...)) > 0 {
			continue
		}
		for _, c := range l.Conditions {
			if forHLS || !replaced[c.Property] {
				r.add(t.failures(c)...)
				replaced[c.Property] = forHLS
			}
		}
	}
	return r
}
