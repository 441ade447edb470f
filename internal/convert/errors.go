package convert

import (
	"errors"
	"time"

	"github.com/teleplay/teleplay"
)

// Errors that other nodes send are equal to these only in their kind and code, so compare with HasCode.
var (
	ErrNoConverter   = teleplay.Fail(teleplay.ErrUnavailable, "no_converter", "This film must be converted, but no node has ffmpeg. Install ffmpeg on a node, and restart that node.").After(time.Minute)
	ErrBusy          = teleplay.Fail(teleplay.ErrUnavailable, "converter_busy", "The server is converting as many films as it can. Try again later.").After(5 * time.Second)
	ErrOutputChanged = teleplay.Fail(teleplay.ErrConflict, "output_changed", "Another node converts this film now. Load the playlist again.")
	ErrDamaged       = teleplay.Fail(teleplay.ErrInvalid, "damaged_film", "This film is damaged, or ffmpeg cannot read it. Try an external player, or add the file again.")
)

// HasCode reports whether err has the code of target.
func HasCode(err error, target *teleplay.Error) bool {
	e, ok := errors.AsType[*teleplay.Error](err)
	return ok && e.Code == target.Code
}
