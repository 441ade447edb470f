//go:build race

package needs

// RaceEnabled reports whether the race detector is on.
const RaceEnabled = true
