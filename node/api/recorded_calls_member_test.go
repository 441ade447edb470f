package api_test

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// The recorded calls of old apps get the same responses if all folders of the library are only shared with
// the user, except where a call needs the owner.
func TestRecordedCallsOfAMember(t *testing.T) {
	needs.NoRaceDetector(t)
	differences := slices.DeleteFunc(slices.Clone(expectedDifferences), func(d expectedDifference) bool {
		return slices.Contains(d.calls, "folders: rename to a taken name") // an own folder may have the name of a shared one
	})
	newReplay(t, true).replayAll(append(differences,
		expectedDifference{"shared files count as their owner's storage", "total_size", "13075742", "18733311", []string{"files: storage"}},
		expectedDifference{
			"the member may only view", "status", "403", "200", []string{"folders: move", "folders: batch-move", "changes: batch-delete folders"},
		},
	))
}
