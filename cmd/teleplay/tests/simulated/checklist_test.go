package simulated_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/health/checklist"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestChecklistTicksItselfOff(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		var list checklist.List
		wantDone := func(want string) {
			t.Helper()
			n.wait(joinTime)
			list = checklist.List{}
			n.call(token, "GET", "/api/admin/checklist", nil, &list)
			var done []string
			for _, step := range list.Steps {
				if step.Done {
					done = append(done, step.Name)
				}
			}
			check.Equal(t, strings.Join(done, " "), want)
		}
		send := func(name string, size int) (id int32) {
			media := map[string]any{"kind": "document", "file_name": name, "source": map[string]any{"seed": size, "size": size}}
			n.control("POST", n.chat(0), map[string]any{"media": media}, nil)
			n.wait(joinTime)
			var newest struct{ Files []struct{ ID int32 } }
			n.call(token, "GET", "/api/files", nil, &newest)
			return newest.Files[0].ID
		}
		wantDone("")
		n.call(token, "PATCH", "/api/admin/checklist", map[string]any{"key_saved": true}, nil)
		send("Tide (2001).mkv", 900)
		photo := send("IMG_0001.jpg", 800)
		wantDone("recovery_key films")

		var folder struct{ ID int32 }
		n.call(token, "POST", "/api/folders", map[string]any{"name": "Holiday"}, &folder)
		n.call(token, "PATCH", fmt.Sprint("/api/files/", photo), map[string]any{"folder_id": folder.ID}, nil)
		wantDone("recovery_key films")
		check.Equal(t, list.Steps[2].Folder, &checklist.Folder{ID: folder.ID, Name: "Holiday"})
		n.call(token, "POST", "/api/keeps", map[string]any{"folder_id": folder.ID}, nil)
		n.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": "Camera", "scope": "upload"}, nil)
		wantDone("recovery_key films photos")

		n.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": "Kodi", "scope": "watch"}, nil)
		member, _ := n.logIn(1)
		wantDone("recovery_key films photos television family")
		for _, method := range []string{"GET", "PATCH"} {
			status, _ := n.request(member, method, "/api/admin/checklist", struct{}{})
			check.Equal(t, status, 404)
		}

		// A new key and a new photo at the top of the library need the administrator again.
		var key map[string]any
		n.call(token, "GET", "/api/admin/backup/new-key", nil, &key)
		n.call(token, "PUT", "/api/admin/backup/key", map[string]any{"recovery_key": key["recovery_key"]}, nil)
		second := send("IMG_0002.jpg", 700)
		wantDone("films television family")

		// A home video that is kept, but that has not arrived, is not safe yet.
		large := send("IMG_0003.mov", 40<<20)
		n.control("PUT", "/dcs/2", map[string]any{"up": false, "how": "refuse", "for": (joinTime + time.Second).String()}, nil)
		for _, id := range []int32{second, large} {
			n.call(token, "POST", "/api/keeps", map[string]any{"file_id": id}, nil)
		}
		wantDone("films television family")
		check.Equal(t, list.Steps[2].Busy, true)

		n.call(token, "PATCH", "/api/admin/checklist", map[string]any{"dismissed": true}, nil)
		n.stop()
		n.start()
		wantDone("")
		check.Equal(t, list, checklist.List{Dismissed: true, Steps: []checklist.Step{}})
	})
}

func TestPlainNodeHasNoTour(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		for _, path := range []string{"/api/tour/steps/look", "/api/tour/starts/1"} {
			status, _ := n.request(token, "POST", path, nil)
			check.Equal(t, status, 404)
		}
		if status, page := n.request(token, "GET", "/", nil); status != 200 || strings.Contains(string(page), "data-tour") {
			t.Errorf("the page has the status %d, or announces a tour: %s", status, page)
		}
	})
}
