package convert

import (
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Other errors have the same codes but more exact sentences, so compare with HasCode.
var (
	ErrNoConverter = teleplay.Fail(teleplay.ErrUnavailable, "no_converter",
		"This film must be converted, but no node has ffmpeg. Install ffmpeg on a node, and restart that node.").After(time.Minute)
	ErrBusy = teleplay.Fail(teleplay.ErrUnavailable, "converter_busy",
		"The server is converting as many films as it can. Try again later.").After(5 * time.Second)
	ErrOutputChanged = teleplay.Fail(teleplay.ErrConflict, "output_changed",
		"Another node converts this film now. Load the playlist again.")
	ErrDamaged = teleplay.Fail(teleplay.ErrInvalid, "damaged_film",
		"This film is damaged, or ffmpeg cannot read it. Try an external player, or add the file again.")
	ErrFailed = teleplay.Fail(teleplay.ErrUnavailable, "convert_failed",
		"Converting the film has failed. Try again, or use an external player. The server's log has details.")
)

var (
	errNoEncoder = wording.Reword(ErrNoConverter, texts.New(
		"The picture of this film must be converted, but no node does that. Install an ffmpeg that has libx264, and do not set CONVERT_PICTURES to 0."))
	errPersonBusy = wording.Reword(ErrBusy, texts.New(
		"You are playing as many converted films as one person may. Stop one of them."))
	errGuestsBusy = wording.Reword(ErrBusy, texts.New(
		"The server is converting as many films for public links as it may. Try again later, or download the film."))
	errStopping = wording.Reword(ErrBusy, texts.New(
		"The node that converts films is stopping. Try again in a minute."))
	errSilent = wording.Reword(ErrBusy, texts.New(
		"The node that converts films does not answer. Try again in a minute."))
	errStalled = wording.Reword(ErrFailed, texts.New(
		"Converting the film has made no progress for minutes. Try again, or choose a lower quality."))
	errDiskFull = wording.Reword(ErrFailed, texts.New(
		"The disk of the node that converts this film is full. Free some space in its data directory."))
	errTooLarge = wording.Reword(ErrFailed, texts.New(
		"The converted parts of this film do not fit into CONVERT_DISK_SIZE. Raise that setting, or choose a lower quality."))
	errFilmMemory = wording.Reword(ErrFailed, texts.New(
		"The server has too little memory to convert this film. Choose a lower quality, or use an external player."))
	errNoFragment = teleplay.Fail(teleplay.ErrNotFound, "not_found",
		"The film has no such segment. Load the film again.")
	errLongQuery = teleplay.Fail(teleplay.ErrInvalid, "invalid",
		"The parameters of this URL are too long for the playlist of this film. Send only those that are needed.")
	// errAbandoned has a code of its own, so that no other node is tried. Get returns it with the code of ErrBusy.
	errAbandoned = teleplay.Fail(teleplay.ErrUnavailable, "abandoned",
		"The player has moved to another position or has stopped. Ask again if you still need this part.")
)

// HasCode reports whether err has the code of target.
func HasCode(err error, target *teleplay.Error) bool {
	e, ok := errors.AsType[*teleplay.Error](err)
	return ok && e.Code == target.Code
}

// isNodesFault reports whether another node may succeed with a request that has failed with err.
func isNodesFault(err error) bool {
	return HasCode(err, ErrBusy) || HasCode(err, ErrNoConverter) || HasCode(err, ErrOutputChanged) || HasCode(err, ErrFailed)
}

// explain returns an error with a sentence for the viewer, and logs the details that the sentence leaves out.
func (s *Service) explain(ctx context.Context, r Request, err error) error {
	if err != nil && ctx.Err() != nil {
		return ctx.Err()
	}
	aboutFilm := errors.Is(err, hls.ErrNoVersion) || errors.Is(err, hls.ErrDamaged) // such an error has a sentence, but no code
	if _, ok := errors.AsType[*teleplay.Error](err); (ok && !aboutFilm) || err == nil || errors.Is(err, teleplay.ErrNotFound) {
		return err
	}
	s.o.Log.Warn("converting a film failed", "file", r.File.ID, "kind", r.Kind, "err", err)
	switch {
	case errors.Is(err, hls.ErrNoVersion):
		return wording.Reword(ErrFailed, wording.OfError(err)) // players take the next step; after not_found they would give up
	case errors.Is(err, hls.ErrDamaged):
		return wording.Reword(ErrDamaged, wording.OfError(err))
	case errors.Is(err, ffmpeg.ErrDamaged), errors.Is(err, ffmpeg.ErrReadLimit):
		return ErrDamaged
	case errors.Is(err, ffmpeg.ErrNoOutput):
		return errStalled
	case system.IsDiskFull(err):
		return errDiskFull
	}
	return ErrFailed
}
