package api

import (
	"context"
	"encoding/json"

	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/works/details"
)

// workDetailRoutes send the pictures of works, and change their minimum ages.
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
	var age *int
	if err := json.Unmarshal(in.MinAge, &age); err != nil || age != nil && (*age < 0 || *age > details.MaxAge) {
		return invalidInput("min_age", texts.New("the age must be a whole number from 0 to {number}, or null", texts.Values{"number": details.MaxAge}))
	}
	return q.respondEmpty(q.editor().SetWorkAge(ctx, id, age))
}
