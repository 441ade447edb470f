package simulated_test

import (
	"slices"
)

// flatListsShowNothingHidden: in Jellyfin's apps, the child's list has only videos that the child sees, also after the app
// has reordered a copy of it. The promise is checked at every fourth step.
func flatListsShowNothingHidden(h *household) {
	if h.step%4 != 0 {
		return
	}
	var login struct{ AccessToken string }
	h.call("", "POST", "/jellyfin/Users/AuthenticateByName", map[string]any{"Pw": h.child}, &login)
	call := func(method, path string, body, into any) {
		h.call("", method, "/jellyfin"+path+"&api_key="+login.AccessToken, body, into)
	}
	list := func(path string) (ids []string) {
		var page struct {
			Items            []struct{ ID string }
			TotalRecordCount int
		}
		call("GET", path, nil, &page)
		if page.TotalRecordCount != len(page.Items) { // a hidden item would be counted, but not described
			h.t.Errorf("%s counts %d items, but shows %d", path, page.TotalRecordCount, len(page.Items))
		}
		for _, it := range page.Items {
			ids = append(ids, it.ID)
		}
		return ids
	}
	for _, id := range list("/Items?IncludeItemTypes=BoxSet,Person") {
		if list("/Items?ParentId="+id) == nil {
			h.t.Error("the child gets a collection or a person without seeing one of their works")
		}
	}
	var copied struct{ ID string }
	call("POST", "/Playlists?Name=Copy", map[string]any{"Ids": list("/Items?IncludeItemTypes=Playlist&SearchTerm=All")}, &copied)
	path := "/Playlists/" + copied.ID
	want := list(path + "/Items?")
	slices.Reverse(want)
	call("POST", path+"?", map[string]any{"Ids": want}, nil)
	if got := list(path + "/Items?"); !slices.Equal(got, want) {
		h.t.Errorf("the reversed list has %v, want %v", got, want)
	}
	call("DELETE", "/Items/"+copied.ID+"?", nil, nil)
	call("POST", "/Sessions/Logout?", nil, nil)
}
