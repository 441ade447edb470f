package uploads

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// VideosToCompare is for an upload whose posts are complete. If lengths decide whether it replaces an older video, it returns
// that video, and a file by which the posts can be read. Otherwise old.ID is 0. The length of next is for ResumableUpload.Length.
func (s Sources) VideosToCompare(ctx context.Context, u teleplay.ResumableUpload, posted teleplay.Upload) (old, next teleplay.File, err error) {
	const what = "look for the video that an upload replaces"
	if u.Source == "" || !u.Replace || u.Confirmed || posted.File.Kind != teleplay.Video {
		return old, next, nil
	}
	err = s.DB.Read(ctx, what, func(t *store.Tx) error {
		l, err := lookUpUpload(t, u, content{})
		if err == nil && l.file.Replaceable() && !l.file.Doubt.MeansOtherFile() && !l.file.Missing {
			old, err = t.OwnFile(u.User, l.file.Candidate.File)
		}
		return unlessRefused(err)
	})
	if err != nil || old.ID == 0 {
		return old, next, err
	}
	err = s.DB.Write(ctx, what, func(t *store.Tx) error {
		numbered, err := t.NumberUpload(posted) // FinishUpload finds the same numbers
		next = numbered.File
		return err
	})
	return old, next, err
}
