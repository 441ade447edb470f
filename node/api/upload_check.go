package api

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// maxChecked is the maximum number of files in one request to POST /api/uploads/check.
	maxChecked = 500
	// maxLocalPath is the length in bytes of the longest local_path.
	maxLocalPath = 1024
)

// originalJSON is what a client says about its file, besides the source, the size and the fingerprint.
type originalJSON struct {
	LocalPath string `json:"local_path"`
	Modified  int64  `json:"modified"`
	Hash      string `json:"hash"`
}

// original checks the values, which the client has sent in this field or header.
func (in originalJSON) original(field string) (teleplay.Original, error) {
	if in.Hash != "" && !fingerprint.ValidHash(in.Hash) {
		return teleplay.Original{}, invalidField(field, `a hash must be "h1:" and 64 hex digits in lower case`)
	}
	o := teleplay.Original{Path: in.LocalPath, Modified: in.Modified, Hash: in.Hash}
	if len(o.Path) > maxLocalPath || !utf8.ValidString(o.Path) || strings.Contains(o.Path, "\x00") {
		o.Path = "" // a shortened or repaired path would seem to be gone
	}
	return o, nil
}

// originalInMetadata reads the same values from the header Upload-Metadata.
func originalInMetadata(about map[string]string) (teleplay.Original, error) {
	in := originalJSON{LocalPath: about["local_path"], Hash: about["hash"]}
	if text := about["modified"]; text != "" {
		var err error
		if in.Modified, err = strconv.ParseInt(text, 10, 64); err != nil {
			return teleplay.Original{}, invalidField("Upload-Metadata", "modified must be a whole number of milliseconds since 1970")
		}
	}
	return in.original("Upload-Metadata")
}

type checkedFileJSON struct {
	State     sources.State `json:"state"`
	FileID    int32         `json:"file_id"`
	Stays     bool          `json:"stays,omitempty"`
	Doubt     sources.Doubt `json:"doubt,omitempty"`
	Missing   bool          `json:"missing,omitempty"`
	Unsafe    bool          `json:"unsafe,omitempty"`
	Safe      bool          `json:"safe,omitempty"`
	Moved     bool          `json:"moved,omitempty"`
	HasHash   bool          `json:"has_hash,omitempty"`
	NeedsHash bool          `json:"needs_hash,omitempty"`
	Earlier   []earlierJSON `json:"earlier,omitempty"`
}

type earlierJSON struct {
	Source    string `json:"source"`
	LocalPath string `json:"local_path"`
	FileID    int32  `json:"file_id"`
}

func newCheckedFileJSON(r sources.Result) checkedFileJSON {
	out := checkedFileJSON{r.State, r.File, r.Stays, r.Doubt, r.Missing, r.Unsafe, r.Safe, r.Moved, r.HasHash, r.NeedsHash, nil}
	for _, e := range r.Earlier {
		out.Earlier = append(out.Earlier, earlierJSON{e.Source, e.Path, e.File})
	}
	return out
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
			Source      string               `json:"source"`
			Size        *int64               `json:"size"`
			Fingerprint string               `json:"fingerprint"`
			MovedFrom   string               `json:"moved_from"`
			Gone        string               `json:"gone"`
			IDs         teleplay.ProviderIDs `json:"ids"`
			Held        bool                 `json:"held"`
			Proof       string               `json:"proof"`
			originalJSON
		} `json:"files"`
	}
	if err := verifyChecksum(q, q.PostBody()); err != nil {
		return err
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.Files == nil || len(in.Files) > maxChecked {
		return invalidField("files", fmt.Sprintf("a list of at most %d files is required", maxChecked))
	}
	files := make([]sources.File, len(in.Files))
	for i, f := range in.Files {
		if f.Size == nil || *f.Size < 0 || (f.Fingerprint != "" && !fingerprint.Valid(f.Fingerprint)) {
			return invalidField("files", `each file needs its size in bytes, and a fingerprint must be "s1:" and 32 hex digits in lower case`)
		}
		original, err := f.original("files")
		if err != nil {
			return err
		}
		files[i] = sources.File{
			Source: f.Source, Size: *f.Size, Fingerprint: f.Fingerprint, Original: original,
			MovedFrom: f.MovedFrom, Gone: f.Gone, IDs: f.IDs, Held: f.Held, Proof: f.Proof,
		}
	}
	results, err := q.editor().CheckUploads(ctx, in.FolderID, files, in.DryRun)
	return q.respond(200, checkedFilesJSON{slicesx.Map(results, newCheckedFileJSON)}, err)
}

type readBackJSON struct {
	Bytes int64  `json:"bytes"`
	Done  bool   `json:"done"`
	Proof string `json:"proof,omitempty"`
}

// readBack handles POST /api/uploads/read-back: it lets the leader learn the hash of what Telegram has of a file.
func (uploadRoutes) readBack(ctx context.Context, q *request) error {
	var in struct {
		FileID int32 `json:"file_id"`
	}
	if err := verifyChecksum(q, q.PostBody()); err != nil {
		return err
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if in.FileID <= 0 {
		return invalidField("file_id", "the id of a file is required")
	}
	p, err := q.editor().ReadBack(ctx, in.FileID)
	return q.respond(200, readBackJSON(p), err)
}
