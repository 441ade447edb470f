package backup

import (
	"testing"

	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// The other errors of this package stay English, but each person who sends a file gets this one.
func TestFullChannelIsTranslated(t *testing.T) {
	if err := textstest.Check(wording.OfError(errChannelFull), errChannelFull.Detail); err != nil {
		t.Error(err)
	}
}
