package api

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

type regroupedJSON struct {
	WorkID *int32 `json:"work_id"`
}

// regroupFiles handles POST /api/works/regroup: the owner says to which film or series some videos belong.
func (workRoutes) regroupFiles(ctx context.Context, q *request) error {
	var in struct {
		Files   []int32         `json:"file_ids"`
		To      json.RawMessage `json:"to"`
		Role    *teleplay.Role  `json:"role"`
		Season  *int            `json:"season"`
		Episode *int            `json:"episode"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if len(in.Files) == 0 || len(in.Files) > maxBatch {
		return invalidField("file_ids", fmt.Sprintf("file_ids must have 1 to %d IDs", maxBatch))
	}
	c, err := correctionTo(in.To)
	if err != nil {
		return err
	}
	c.Files, c.Season, c.Episode = in.Files, in.Season, in.Episode
	if in.Role != nil {
		if c.Role = *in.Role; c.Role == "" {
			return invalidField("role", "role must be version, part, episode, special or extra")
		}
	}
	work, err := q.editor().CorrectGrouping(ctx, c)
	return q.respond(200, regroupedJSON{shapes.NullIfZero(work)}, err)
}

// correctionTo reads the field "to" of a correction.
func correctionTo(to json.RawMessage) (c works.Correction, err error) {
	var word string
	var work struct {
		ID    int32             `json:"work_id"`
		Kind  teleplay.WorkKind `json:"kind"`
		Title string            `json:"title"`
		Year  int               `json:"year"`
	}
	switch {
	case json.Unmarshal(to, &word) == nil && (word == "none" || word == "automatic"):
		return works.Correction{NoWork: word == "none", Automatic: word == "automatic"}, nil
	case json.Unmarshal(to, &work) == nil && ((work.ID > 0 && work.Kind == "") || (work.ID == 0 && work.Kind != "")):
		return works.Correction{Work: work.ID, Kind: work.Kind, Title: work.Title, Year: work.Year}, nil
	}
	return c, invalidField("to", `to must be "none", "automatic", an object with work_id, or an object with kind, title and year`)
}
