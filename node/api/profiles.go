package api

import (
	"context"
	"encoding/json"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// profileRoutes are about profiles and the PIN.
type profileRoutes struct{ logins loginRoutes }

type profileJSON struct {
	ID      int32   `json:"id"`
	Name    string  `json:"name"`
	Child   bool    `json:"child"`
	Folders []int32 `json:"folder_ids"`
	MaxAge  *int    `json:"max_age"`
}

func newProfileJSON(p teleplay.Profile) profileJSON {
	return profileJSON{p.ID, p.Name, p.IsChild(), append([]int32{}, p.Folders...), p.MaxAge}
}

// fullProfileJSON describes a profile in the routes below /api/profiles.
type fullProfileJSON struct {
	Autoplay bool `json:"autoplay"`
	profileJSON
}

func newFullProfileJSON(ctx context.Context, q *request, p teleplay.Profile) (fullProfileJSON, error) {
	autoplay, err := q.library().Autoplay(ctx, p)
	return fullProfileJSON{autoplay, newProfileJSON(p)}, err
}

// finishProfile stores the autoplay of an added or changed profile, if the request has one, and responds with the profile.
func finishProfile(ctx context.Context, q *request, status int, p teleplay.Profile, autoplay *bool) error {
	if autoplay != nil {
		if err := q.library().SetAutoplay(ctx, p, *autoplay); err != nil {
			return err
		}
	}
	out, err := newFullProfileJSON(ctx, q, p)
	return q.respond(status, out, err)
}

// ownUserJSON describes the logged-in user.
type ownUserJSON struct {
	userJSON
	StartBot string         `json:"start_bot,omitempty"`
	Scope    teleplay.Scope `json:"scope"`
	Profile  *profileJSON   `json:"profile"`
	HasPIN   bool           `json:"has_pin"`
	Locked   bool           `json:"locked,omitempty"`
	Language *string        `json:"language,omitempty"` // nil = the catalog has not answered
}

func (c converter) ownUserJSON(u teleplay.User, scope teleplay.Scope, p *teleplay.Profile) ownUserJSON {
	out := ownUserJSON{userJSON: c.userJSON(u), Scope: scope, HasPIN: u.HasPIN}
	out.Admin = out.Admin && scope == teleplay.ScopeAll
	if p != nil {
		out.Profile = new(newProfileJSON(*p))
	}
	return out
}

// optional is a field of a request for which null and a missing field mean different things.
type optional[T any] struct {
	sent  bool
	value *T // nil = null or missing
}

func (o *optional[T]) UnmarshalJSON(b []byte) error {
	o.sent = true
	return json.Unmarshal(b, &o.value)
}

// withProfiles returns a handler that calls h with the leader's profiles.
func withProfiles(h func(context.Context, *request, *access.Profiles) error) handler {
	return func(ctx context.Context, q *request) error {
		return h(ctx, q, q.accounts().Profiles)
	}
}

// listProfiles handles GET /api/profiles.
func (profileRoutes) listProfiles(ctx context.Context, q *request, p *access.Profiles) error {
	list, err := p.List(ctx, q.viewer)
	if err != nil {
		return err
	}
	out := make([]fullProfileJSON, len(list))
	for i, profile := range list {
		if out[i], err = newFullProfileJSON(ctx, q, profile); err != nil {
			return err
		}
	}
	return q.respond(200, out, nil)
}

// addProfile handles POST /api/profiles.
func (profileRoutes) addProfile(ctx context.Context, q *request, p *access.Profiles) error {
	var in struct {
		Name     string  `json:"name"`
		Folders  []int32 `json:"folder_ids"`
		MaxAge   *int    `json:"max_age"`
		Autoplay *bool   `json:"autoplay"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	profile, err := p.Add(ctx, q.viewer, teleplay.Profile{Name: in.Name, Folders: in.Folders, MaxAge: in.MaxAge})
	if err != nil {
		return err
	}
	return finishProfile(ctx, q, 201, profile, in.Autoplay)
}

// changeProfile handles PATCH /api/profiles/{id}.
func (profileRoutes) changeProfile(ctx context.Context, q *request, p *access.Profiles) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	var in struct {
		Name     *string       `json:"name"`
		Folders  *[]int32      `json:"folder_ids"`
		MaxAge   optional[int] `json:"max_age"`
		Autoplay *bool         `json:"autoplay"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	change := teleplay.ProfileChange{Name: in.Name, Folders: in.Folders}
	if in.MaxAge.sent {
		change.MaxAge = &in.MaxAge.value
	}
	profile, err := p.Change(ctx, q.viewer, id, change)
	if err != nil {
		return err
	}
	return finishProfile(ctx, q, 200, profile, in.Autoplay)
}

// deleteProfile handles DELETE /api/profiles/{id}.
func (profileRoutes) deleteProfile(ctx context.Context, q *request, p *access.Profiles) error {
	id, err := q.pathID()
	if err != nil {
		return err
	}
	return q.respondEmpty(p.Delete(ctx, q.viewer, id))
}

// switchProfile handles POST /api/auth/profile.
func (rt profileRoutes) switchProfile(ctx context.Context, q *request, p *access.Profiles) error {
	var in struct {
		Profile optional[int32] `json:"profile_id"`
		PIN     *string         `json:"pin"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	id := in.Profile.value
	if !in.Profile.sent || (id != nil && *id < 1) {
		return invalidField("profile_id", "profile_id must be the ID of a profile, or null for yourself")
	}
	if id == nil {
		id = new(int32)
	}
	pin, err := pinField("pin", in.PIN)
	if err != nil {
		return err
	}
	login, err := p.Switch(ctx, q.viewer, access.Choice{Profile: *id, PIN: pin, FromPage: rt.logins.isOwnOrigin(q)})
	if err != nil {
		return err
	}
	return rt.logins.writeLogin(ctx, q, login)
}

// setPIN handles PUT /api/auth/pin.
func (profileRoutes) setPIN(ctx context.Context, q *request, p *access.Profiles) error {
	var in struct {
		PIN optional[string] `json:"pin"`
		Old *string          `json:"old_pin"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	if !in.PIN.sent {
		return invalidField("pin", "pin is required; null removes the PIN")
	}
	pin, err := pinField("pin", in.PIN.value)
	if err != nil {
		return err
	}
	old, err := pinField("old_pin", in.Old)
	if err != nil {
		return err
	}
	return q.respondEmpty(p.SetPIN(ctx, q.viewer, pin, old))
}

// pinField returns the PIN in a request, or "" for null.
func pinField(name string, pin *string) (string, error) {
	if pin == nil {
		return "", nil
	}
	if !access.IsPIN(*pin) {
		return "", invalidInput(name, texts.New("a PIN must have 4 to 8 digits"))
	}
	return *pin, nil
}
