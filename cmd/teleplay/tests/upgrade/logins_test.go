package upgrade_test

import (
	"errors"
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
)

// right is the HTTP status that a stored token or app password gets for a path.
type right struct {
	login, token, path string
	status             int
}

// storeNarrowLogins makes logins and app passwords for uploads and for a child, who sees only the given folder.
func (d *userData) storeNarrowLogins(old release, childsFolder int) {
	var got struct {
		ID                    int32
		Code, Match, Password string
		DeviceCode            string `json:"device_code"`
		AccessToken           string `json:"access_token"`
	}
	post := func(path, token string, in map[string]any) {
		if err := httpcall.JSON(d.T.Context(), http.MethodPost, d.URL+path, token, in, &got); err != nil {
			d.T.Fatal(path, err)
		}
	}
	stream := "/api/stream/" + d.film
	post("/api/auth/code/generate", "", map[string]any{"device_name": "NAS", "scope": "upload"})
	d.SayToBot("/login " + got.Code)
	d.PressButton("it may only upload files", got.Match)
	post("/api/auth/code/verify", "", map[string]any{"device_code": got.DeviceCode, "wait": 25})
	post("/api/auth/app-passwords", d.Token, map[string]any{"name": "NAS", "scope": "upload"})
	for name, token := range map[string]string{"login for uploads": got.AccessToken, "app password for uploads": got.Password} {
		d.rights = append(d.rights, right{name, token, "/api/uploads", 200}, right{name, token, "/api/files", 403}, right{name, token, stream, 403})
	}

	tv := loginDevice(d.Fixture, d.film)
	post("/api/profiles", d.Token, map[string]any{"name": "Mia", "folder_ids": []int{childsFolder}})
	child := got.ID
	post("/api/auth/profile", tv.Access, map[string]any{"profile_id": child})
	d.rights = append(d.rights, right{"login before its switch", tv.Access, stream, 401})
	children := map[string]string{"child's login": got.AccessToken}
	if old.schema >= fourthRelease.schema {
		post("/api/auth/app-passwords", d.Token, map[string]any{"name": "TV", "scope": "watch", "short": true, "profile_id": child})
		children["child's app password"] = got.Password
	}
	for name, token := range children {
		d.rights = append(d.rights,
			right{name, token, stream, 200}, right{name, token, "/api/stream/" + d.uploaded, 404}, right{name, token, "/api/uploads", 403})
	}

	if old.schema >= fifthRelease.schema {
		post("/api/auth/app-passwords", d.Token, map[string]any{"name": "Stremio", "scope": "stremio"})
		d.rights = append(d.rights, right{"key of Stremio", "", "/stremio/" + got.Password + "/manifest.json", 200})
	}
}

func (d *userData) checkRights() {
	d.T.Helper()
	for _, r := range d.rights {
		status, err := http.StatusOK, httpcall.JSON(d.T.Context(), http.MethodGet, d.URL+r.path, r.token, nil, nil)
		if refused, ok := errors.AsType[*httpcall.StatusError](err); ok {
			status, err = refused.StatusCode, nil
		}
		if status != r.status || err != nil {
			d.T.Errorf("GET %s with the %s: HTTP status %d (error %v), want %d", r.path, r.login, status, err, r.status)
		}
	}
}
