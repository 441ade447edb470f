package api

import (
	"context"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// accountRoutes are about users, their login sessions and their app passwords.
type accountRoutes struct{ converter }

// logout handles POST /api/auth/logout: it ends the login session to which the access token of the
// request belongs.
func (accountRoutes) logout(ctx context.Context, q *request) error {
	if err := q.accounts().LogOut(ctx, q.viewer); err != nil {
		return err
	}
	clearCookies(q)
	return q.respond(200, messageJSON{"You are logged out."}, nil)
}

// logoutAll handles POST /api/auth/logout-all.
func (accountRoutes) logoutAll(ctx context.Context, q *request) error {
	if err := logOutEverywhere(ctx, q, q.viewer.User.ID); err != nil {
		return err
	}
	clearCookies(q)
	return q.respond(200, messageJSON{"All your login sessions have ended."}, nil)
}

// logOutEverywhere ends all login sessions of a user, and deletes the user's app passwords if the
// request asks for that.
func logOutEverywhere(ctx context.Context, q *request, user int32) error {
	var in struct {
		AppPasswords bool `json:"app_passwords"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	return q.accounts().LogOutEverywhere(ctx, q.viewer, user, in.AppPasswords)
}

type sessionJSON struct {
	ID         int32  `json:"id"`
	DeviceName string `json:"device_name"`
	Client     string `json:"client"`
	Address    string `json:"address"`
	CreatedAt  string `json:"created_at"`
	LastSeen   string `json:"last_seen"`
	Current    bool   `json:"current"`

	Scope      teleplay.Scope `json:"scope"`
	DeviceText texts.Message  `json:"device_name_text,omitzero"`
	Profile    int32          `json:"profile_id,omitzero"`
}

// listSessions handles GET /api/auth/sessions: it lists the login sessions of the user.
func (accountRoutes) listSessions(ctx context.Context, q *request) error {
	sessions, err := q.accounts().Sessions(ctx, q.viewer)
	out := []sessionJSON{}
	for _, s := range sessions {
		device := teleplay.DeviceName(s.DeviceName)
		text, _ := wording.DeviceName(device)
		out = append(out, sessionJSON{
			ID:         s.ID,
			DeviceName: device,
			DeviceText: text,
			Client:     s.Client,
			Address:    s.Address,
			CreatedAt:  shapes.Timestamp(s.Created),
			LastSeen:   shapes.Timestamp(s.LastSeen),
			Current:    s.ID == q.viewer.Session,
			Scope:      s.Scope,
			Profile:    s.Profile,
		})
	}
	return q.respond(200, out, err)
}

// endSession handles DELETE /api/auth/sessions/{id}: it ends one login session of the user.
func (accountRoutes) endSession(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.accounts().EndSession(ctx, q.viewer, id))
}

// currentUser handles GET /api/auth/me: it returns the user who sent the request.
func (rt accountRoutes) currentUser(ctx context.Context, q *request) error {
	profile, err := q.accounts().Profiles.Current(ctx, q.viewer)
	if err != nil {
		return err
	}
	me := rt.ownUserJSON(q.viewer.User, q.viewer.Scope, profile)
	me.Admin = me.Admin && q.viewer.Has(access.Manage)
	me.Locked = rt.access.IsLocked(q.viewer.Session)
	language, err := q.view().TextLanguage(ctx)
	if err != nil { // without a profile, the rest of the response needs no database
		return q.respond(200, me, nil)
	}
	me.Language = &language
	if needs, err := q.accounts().NeedsStart(ctx, q.viewer); needs && err == nil {
		bot, _ := q.leader.parts.Bot()
		me.StartBot = bot.Username
	}
	return q.respond(200, me, nil)
}

type appPasswordJSON struct {
	ID        int32          `json:"id"`
	Name      string         `json:"name"`
	CreatedAt string         `json:"created_at"`
	Scope     teleplay.Scope `json:"scope"`
	Profile   *int32         `json:"profile_id"`
}

func describeAppPassword(p teleplay.AppPassword) appPasswordJSON {
	out := appPasswordJSON{p.ID, p.Name, shapes.Timestamp(p.Created), p.Scope, nil}
	if p.Profile != 0 {
		out.Profile = &p.Profile
	}
	return out
}

// newAppPasswordJSON is the response to the creation of an app password. No other response contains
// the password.
type newAppPasswordJSON struct {
	appPasswordJSON
	Password string `json:"password"`
}

// listAppPasswords handles GET /api/auth/app-passwords: it lists the user's app passwords.
func (accountRoutes) listAppPasswords(ctx context.Context, q *request) error {
	all, err := q.accounts().AppPasswords(ctx, q.viewer)
	return q.respond(200, slicesx.Map(all, describeAppPassword), err)
}

// addAppPassword handles POST /api/auth/app-passwords: it creates an app password.
func (accountRoutes) addAppPassword(ctx context.Context, q *request) error {
	var in struct {
		Name    string          `json:"name"`
		Scope   *teleplay.Scope `json:"scope"`
		Profile *int32          `json:"profile_id"`
		Short   bool            `json:"short"`
	}
	if err := q.readBody(&in); err != nil {
		return err
	}
	name := cleanText(in.Name, maxDeviceName)
	if name == "" {
		return invalidInput("name", texts.New("a name is required that says what the app password is for"))
	}
	scope, err := scopeField(in.Scope, teleplay.ScopePlaylists, access.PasswordScopes)
	if err != nil {
		return err
	}
	p := teleplay.AppPassword{Name: name, Scope: scope}
	if in.Profile != nil {
		if p.Profile = *in.Profile; p.Profile < 1 {
			return invalidField("profile_id", "profile_id must be the ID of a profile, or null for yourself")
		}
	}
	p, password, err := q.accounts().AddAppPassword(ctx, q.viewer, p, in.Short)
	return q.respond(201, newAppPasswordJSON{describeAppPassword(p), password}, err)
}

// deleteAppPassword handles DELETE /api/auth/app-passwords/{id}: it deletes an app password.
func (accountRoutes) deleteAppPassword(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.accounts().DropAppPassword(ctx, q.viewer, id))
}

type accountJSON struct {
	userJSON
	Storage storageJSON `json:"storage"`
	Removed bool        `json:"removed,omitempty"`
}

type accountsJSON struct {
	Users   []accountJSON `json:"users"`
	Total   int           `json:"total"`
	Page    int           `json:"page"`
	PerPage int           `json:"per_page"`
}

// listUsers handles GET /api/admin/users: it returns one page of the list of all users, each with
// the number and the size of the user's files.
func (rt accountRoutes) listUsers(ctx context.Context, q *request) error {
	page, perPage := q.queryPage()
	if q.invalid != nil {
		return q.invalid
	}
	users, usage, total, err := q.view().Users(ctx, page, perPage)
	out := accountsJSON{make([]accountJSON, 0, len(users)), total, page, perPage}
	for i, u := range users {
		out.Users = append(out.Users, accountJSON{rt.userJSON(u), newStorageJSON(usage[i]), !rt.access.IsAllowed(u)})
	}
	return q.respond(200, out, err)
}

// logoutUser handles POST /api/admin/users/{id}/logout: it logs another user out everywhere.
func (accountRoutes) logoutUser(ctx context.Context, q *request, id int32) error {
	err := logOutEverywhere(ctx, q, id)
	return q.respond(200, messageJSON{"All login sessions of the user have ended."}, err)
}
