package main

import (
	"errors"
	"net/http"
	"strings"

	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// statusOf returns the HTTP status of a request. The access token may be empty.
func (f *fixture) statusOf(method, url, token string) int {
	f.t.Helper()
	err := callJSON(f.t.Context(), method, url, token, nil, nil)
	if refused, ok := errors.AsType[*statusError](err); ok {
		return refused.statusCode
	}
	if err != nil {
		f.t.Fatal(err)
	}
	return http.StatusOK
}

// ticketStatus returns what a node says to the ticket in a URL. It asks again while the node cannot reach a busy leader.
func (f *fixture) ticketStatus(url string) (status int) {
	f.t.Helper()
	wait.Until(f.t, "the node answers", func() bool {
		status = f.statusOf("HEAD", url, "")
		return status < http.StatusInternalServerError
	})
	return status
}

// checkChildProfile makes a new login a child's, and checks that the node of the fixture, a follower that knows no
// profiles, opens only what the child may see. It moves the film into a new folder, and back.
func (f *fixture) checkChildProfile(leader, film string) {
	f.t.Helper()
	var got struct {
		ID          int32
		Ticket      string
		Password    string
		AccessToken string `json:"access_token"`
	}
	send := func(route, token string, in map[string]any) {
		method, path, _ := strings.Cut(route, " ")
		if err := callJSON(f.t.Context(), method, leader+path, token, in, &got); err != nil {
			f.t.Fatal(route, err)
		}
	}
	tv := f.loginDevice(film)
	send("POST /api/folders", f.token, map[string]any{"name": "Cartoons"})
	folder := got.ID
	send("PATCH /api/files/"+film, f.token, map[string]any{"folder_id": folder})
	send("POST /api/profiles", f.token, map[string]any{"name": "Mia", "folder_ids": []int32{folder}})
	child := got.ID
	send("POST /api/auth/app-passwords", f.token, map[string]any{"name": "TV", "scope": "watch", "short": true, "profile_id": child})
	send("POST /api/auth/profile", tv.Access, map[string]any{"profile_id": child})
	send("POST /api/files/"+film+"/ticket", got.AccessToken, map[string]any{})
	_, earlierTicket, _ := strings.Cut(tv.ticket, "?")
	stream := f.url + "/api/stream/" + film
	wait.Until(f.t, "the follower refuses the earlier token and ticket", func() bool {
		return f.statusOf("GET", f.url+"/api/cluster", tv.Access) == 401 && f.statusOf("HEAD", stream+"?"+earlierTicket, "") == 401
	})
	if status := f.statusOf("GET", f.url+"/api/admin/status", got.AccessToken); status != 401 {
		f.t.Errorf("the follower answers a child's request for the status with HTTP status %d", status)
	}
	if status := f.ticketStatus(stream + "?ticket=" + got.Ticket); status != 200 {
		f.t.Errorf("the follower answers a child's ticket with HTTP status %d", status)
	}
	checkPassword := func(want int, url string) {
		wait.Until(f.t, "the follower passes a child's short app password on to the leader", func() bool { return f.statusOf("HEAD", url, got.Password) == want })
	}
	checkPassword(200, stream)
	send("PATCH /api/files/"+film, f.token, map[string]any{"folder_id": 0})
	checkPassword(404, stream+"?again")
	url := stream + "?ticket=" + got.Ticket
	wait.Until(f.t, "the follower refuses a child's ticket for a hidden film", func() bool { // a busy leader may not check it in time
		url += "&again" // the follower remembers the leader's answer for each URL
		return f.statusOf("HEAD", url, "") == 404
	})
}
