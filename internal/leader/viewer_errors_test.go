package leader

import (
	"testing"

	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Most errors of this package stay English, but these reach a person who uploads a file.
func TestViewersErrorsAreTranslated(t *testing.T) {
	for _, err := range []error{ErrYielding, errSwitched} {
		if !textstest.Language().Has(wording.OfError(err)) {
			t.Errorf("the template lacks %q", err)
		}
	}
}
