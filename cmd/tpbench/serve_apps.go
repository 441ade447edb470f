package main

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
)

// otherApps compares the streams of WebDAV and of Jellyfin's apps with those of the API, on one node.
func (r *serveRun) otherApps(ctx context.Context) error {
	return r.withNode(ctx, r.flags.programFlag, []string{"JELLYFIN_APPS=on"}, func(node *nodeRun) error {
		const name = "Tide.mp4"
		f, err := node.uploadPost(ctx, node.telegram.fileMessage(name, r.seed, filmSize), r.seed, filmSize)
		if err != nil {
			return err
		}
		var password struct{ Password string }
		request := jsonObject{"name": "tpbench", "scope": "watch", "short": true}
		if err := node.call(ctx, http.MethodPost, "/api/auth/app-passwords", request, &password); err != nil {
			return err
		}
		if err := node.moveIntoFolders(ctx, f, "Films", "Tide"); err != nil {
			return err
		}
		token, item, err := node.openInJellyfin(ctx, password.Password)
		if err != nil {
			return err
		}
		stream := fmt.Sprintf("/jellyfin/Videos/%s/stream?static=true&mediaSourceId=%s", item, item)
		servers := []*cachedServer{{name: "/api/stream", process: node.process, target: node.target(f)}}
		for _, way := range []struct{ name, path, authorization string }{
			{"WebDAV", "/dav/Films/Tide/" + name, "Basic " + base64.StdEncoding.EncodeToString([]byte("me:"+password.Password))},
			{"Jellyfin, by token", stream, `MediaBrowser Client="tpbench", Device="TV", DeviceId="1", Version="1", Token="` + token + `"`},
			{"Jellyfin, by id", stream, ""},
		} {
			t := node.target(f)
			t.path, t.authorization = way.path, way.authorization
			servers = append(servers, &cachedServer{name: way.name, process: node.process, target: t})
		}
		ranges := plainLoads[1:] // the ways differ only in the cost of a request, which whole files would hide
		if err := r.measureInTurn(ctx, closeRounds, ranges, servers); err != nil {
			return err
		}
		for i, limit := range []string{"serve_webdav", "serve_jellyfin_token", "serve_jellyfin_id"} {
			r.compareCosts(limit, ranges, servers[i+1], servers[:1])
		}
		return nil
	})
}

// moveIntoFolders makes folders, each inside the one before, and moves a file into the last.
func (n *nodeProcess) moveIntoFolders(ctx context.Context, f *libraryFile, names ...string) error {
	var folder struct{ ID *int32 }
	for _, name := range names {
		if err := n.call(ctx, http.MethodPost, "/api/folders", jsonObject{"name": name, "parent_id": folder.ID}, &folder); err != nil {
			return err
		}
	}
	return n.call(ctx, http.MethodPatch, "/api/files/"+f.id, jsonObject{"folder_id": folder.ID}, nil)
}

// openInJellyfin logs an app in and reads the library's only video. It returns the token and the id of the video.
func (n *nodeProcess) openInJellyfin(ctx context.Context, password string) (token, item string, err error) {
	var login struct{ AccessToken string }
	if err := n.call(ctx, http.MethodPost, "/jellyfin/Users/AuthenticateByName", jsonObject{"Pw": password}, &login); err != nil {
		return "", "", err
	}
	var videos struct{ Items []struct{ ID string } }
	if err := n.call(ctx, http.MethodGet, "/jellyfin/Items?Recursive=true&MediaTypes=Video&ApiKey="+login.AccessToken, nil, &videos); err != nil {
		return "", "", err
	}
	if len(videos.Items) != 1 {
		return "", "", fmt.Errorf("an app sees %d videos instead of one", len(videos.Items))
	}
	item = videos.Items[0].ID
	return login.AccessToken, item, n.call(ctx, http.MethodGet, "/jellyfin/Items/"+item+"?ApiKey="+login.AccessToken, nil, nil)
}
