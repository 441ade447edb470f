package api

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works/details"
)

// workDetailRoutes send the pictures of works, and change their posters, plots and minimum ages.
type workDetailRoutes struct{}

// serveWorkPicture handles GET /api/works/{id}/pictures/{name}. Browsers may keep the picture for a week if the URL
// has its ETag. Otherwise they must ask again, because the picture of a work can change.
func (workDetailRoutes) serveWorkPicture(ctx context.Context, q *request, id int32) error {
	name, _ := q.UserValue("name").(string)
	picture, err := q.view().Works().Picture(ctx, id, name)
	if err != nil {
		return err
	}
	cacheControl := "private, no-cache"
	if string(q.QueryArgs().Peek("v")) == picture.ETag {
		cacheControl = "private, max-age=604800"
	}
	sendJPEG(q, picture, cacheControl)
	if name == details.Logo && q.Response.StatusCode() == 200 {
		q.SetContentType("image/png")
	}
	return nil
}

// setWorkAge handles PUT /api/works/{id}/age.
func (workDetailRoutes) setWorkAge(ctx context.Context, q *request, id int32) error {
	var in struct {
		MinAge json.RawMessage `json:"min_age"` // null is a value, but a missing field is a mistake
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	age, err := parseMinAge(in.MinAge)
	if err != nil {
		return err
	}
	return q.respondEmpty(q.editor().SetWorkAge(ctx, id, age))
}

func parseMinAge(field json.RawMessage) (age *int, err error) {
	if err := json.Unmarshal(field, &age); err != nil || (age != nil && (*age < 0 || *age > details.MaxAge)) {
		return nil, invalidInput("min_age", texts.New("the age must be a whole number from 0 to {number}, or null", texts.Values{"number": details.MaxAge}))
	}
	return age, nil
}

// maxAgeBatch is how many works and files one request gives an age. Other writers wait for it.
const maxAgeBatch = 100

type workIDsJSON struct {
	Works []int32 `json:"work_ids"`
}

// setWorkAges handles POST /api/works/batch-age.
func (workDetailRoutes) setWorkAges(ctx context.Context, q *request) error {
	var in struct {
		Works  []int32         `json:"work_ids"`
		Files  []int32         `json:"file_ids"`
		MinAge json.RawMessage `json:"min_age"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if len(in.Works) > maxAgeBatch || len(in.Files) > maxAgeBatch {
		return invalidField("body", fmt.Sprintf("work_ids and file_ids must have at most %d IDs each", maxAgeBatch))
	}
	age, err := parseMinAge(in.MinAge)
	if err != nil {
		return err
	}
	if age == nil {
		return invalidField("min_age", "min_age must be a number")
	}
	all, err := q.editor().SetWorkAges(ctx, in.Works, in.Files, *age)
	return q.respond(200, workIDsJSON{append([]int32{}, all...)}, err)
}

// maxChildFolders is how many folders a child's profile can have.
const maxChildFolders = 200

type unratedJSON struct {
	Films  int `json:"films"`
	Series int `json:"series"`
}

// countUnrated handles GET /api/works/unrated.
func (workDetailRoutes) countUnrated(ctx context.Context, q *request) error {
	folders := q.queryIDs("folder_ids", maxChildFolders)
	if q.invalid != nil {
		return q.invalid
	}
	n, err := q.editor().UnratedWorks(ctx, folders)
	return q.respond(200, unratedJSON(n), err)
}

// describeWork handles PATCH /api/works/{id}.
func (workDetailRoutes) describeWork(ctx context.Context, q *request, id int32) error {
	var in struct {
		Plot   *string `json:"plot"`
		Poster *string `json:"poster"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	c := details.Choice{Plot: in.Plot}
	if in.Poster != nil {
		picture, err := base64.StdEncoding.DecodeString(*in.Poster)
		if err != nil {
			return invalidField("poster", "poster must be a picture in base64")
		}
		c.Poster = &picture
	}
	return q.respondEmpty(q.editor().DescribeWork(ctx, id, c))
}
