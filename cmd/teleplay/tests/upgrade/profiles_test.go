package upgrade_test

import (
	"errors"
	"net/http"
	"strings"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// statusOf returns the HTTP status of a request. The access token may be empty.
func statusOf(f *proctest.Fixture, method, url, token string) int {
	f.T.Helper()
	err := httpcall.JSON(f.T.Context(), method, url, token, nil, nil)
	if refused, ok := errors.AsType[*httpcall.StatusError](err); ok {
		return refused.StatusCode
	}
	if err != nil {
		f.T.Fatal(err)
	}
	return http.StatusOK
}

// ticketStatus returns what a node says to the ticket in a URL. It asks again while the node cannot reach a busy leader.
func ticketStatus(f *proctest.Fixture, url string) (status int) {
	f.T.Helper()
	wait.Until(f.T, "the node answers", func() bool {
		status = statusOf(f, "HEAD", url, "")
		return status < http.StatusInternalServerError
	})
	return status
}

// checkChildProfile makes a new login a child's, and checks that the node of the fixture, a follower that knows no
// profiles, opens only what the child may see. It moves the film into a new folder, and back.
func checkChildProfile(f *proctest.Fixture, leader, film string) {
	f.T.Helper()
	var got struct {
		ID          int32
		Ticket      string
		Password    string
		AccessToken string `json:"access_token"`
	}
	send := func(route, token string, in map[string]any) {
		method, path, _ := strings.Cut(route, " ")
		if err := httpcall.JSON(f.T.Context(), method, leader+path, token, in, &got); err != nil {
			f.T.Fatal(route, err)
		}
	}
	tv := loginDevice(f, film)
	send("POST /api/folders", f.Token, map[string]any{"name": "Cartoons"})
	folder := got.ID
	send("PATCH /api/files/"+film, f.Token, map[string]any{"folder_id": folder})
	send("POST /api/profiles", f.Token, map[string]any{"name": "Mia", "folder_ids": []int32{folder}})
	child := got.ID
	send("POST /api/auth/app-passwords", f.Token, map[string]any{"name": "TV", "scope": "watch", "short": true, "profile_id": child})
	send("POST /api/auth/profile", tv.Access, map[string]any{"profile_id": child})
	send("POST /api/files/"+film+"/ticket", got.AccessToken, map[string]any{})
	_, earlierTicket, _ := strings.Cut(tv.ticket, "?")
	stream := f.URL + "/api/stream/" + film
	wait.Until(f.T, "the follower refuses the earlier token and ticket", func() bool {
		return statusOf(f, "GET", f.URL+"/api/cluster", tv.Access) == 401 && statusOf(f, "HEAD", stream+"?"+earlierTicket, "") == 401
	})
	if status := statusOf(f, "GET", f.URL+"/api/admin/status", got.AccessToken); status != 401 {
		f.T.Errorf("the follower answers a child's request for the status with HTTP status %d", status)
	}
	if status := ticketStatus(f, stream+"?ticket="+got.Ticket); status != 200 {
		f.T.Errorf("the follower answers a child's ticket with HTTP status %d", status)
	}
	checkPassword := func(want int, url string) {
		wait.Until(f.T, "the follower passes a child's short app password on to the leader",
			func() bool { return statusOf(f, "HEAD", url, got.Password) == want })
	}
	checkPassword(200, stream)
	send("PATCH /api/files/"+film, f.Token, map[string]any{"folder_id": 0})
	checkPassword(404, stream+"?again")
	url := stream + "?ticket=" + got.Ticket
	wait.Until(f.T, "the follower refuses a child's ticket for a hidden film", func() bool { // a busy leader may not check it in time
		url += "&again" // the follower remembers the leader's answer for each URL
		return statusOf(f, "HEAD", url, "") == 404
	})
}
