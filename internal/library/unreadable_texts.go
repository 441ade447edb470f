package library

import (
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/internal/works"
)

// notUsed returns the error for a text file that cannot be read. It adds the file's name to a reason such as charset.ErrZeroBytes.
func notUsed(f teleplay.File, reason error) error {
	return wording.Fail(teleplay.ErrInvalid, "", works.NotUsed(f.Name, wording.OfError(reason)))
}
