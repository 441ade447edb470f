package api

import (
	"context"
	"fmt"

	"github.com/teleplay/teleplay/internal/fingerprint"
	"github.com/teleplay/teleplay/internal/sources"
)

// maxChecked is the maximum number of files in one request to POST /api/uploads/check.
const maxChecked = 500

type checkedFileJSON struct {
	State  sources.State `json:"state"`
	FileID int32         `json:"file_id"`
	Stays  bool          `json:"stays,omitempty"`
}

type checkedFilesJSON struct {
	Files []checkedFileJSON `json:"files"`
}

// checkUploads handles POST /api/uploads/check: it tells which files of a client the library already has.
func (uploadRoutes) checkUploads(ctx context.Context, q *request) error {
	var in struct {
		FolderID int32 `json:"folder_id"`
		DryRun   bool  `json:"dry_run"`
		Files    []struct {
			Source      string `json:"source"`
			Size        *int64 `json:"size"`
			Fingerprint string `json:"fingerprint"`
		} `json:"files"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Files == nil || len(in.Files) > maxChecked {
		return invalidField("files", fmt.Sprintf("a list of at most %d files is required", maxChecked))
	}
	files := make([]sources.File, len(in.Files))
	for i, f := range in.Files {
		if f.Size == nil || *f.Size < 0 || f.Fingerprint != "" && !fingerprint.Valid(f.Fingerprint) {
			return invalidField("files", `each file needs its size in bytes, and a fingerprint must be "s1:" and 32 hex digits in lower case`)
		}
		files[i] = sources.File{Source: f.Source, Size: *f.Size, Fingerprint: f.Fingerprint}
	}
	results, err := q.editor().CheckUploads(ctx, in.FolderID, files, in.DryRun)
	out := checkedFilesJSON{[]checkedFileJSON{}}
	for _, r := range results {
		out.Files = append(out.Files, checkedFileJSON{r.State, r.File, r.Stays})
	}
	return q.respond(200, out, err)
}
