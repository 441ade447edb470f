package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

// demoClient acts as one user of the demo: it uses a node's API, and the user's chat with the bot
// in the fake Telegram.
type demoClient struct {
	control   controlAPI
	node      string
	user, bot int64
	token     string

	folders map[string]int32  // the id of each folder; the key is the folder's path in lower case, and "" is the root folder
	files   map[string]string // the id of each file; the key is the file's path and name in lower case
}

// login logs in to the node with a login link from the bot, as a browser would.
func (c *demoClient) login(ctx context.Context) error {
	page := fmt.Sprintf("%s/login?user=%d&bot=%d", strings.TrimSuffix(c.control.base, "/v1"), c.user, c.bot)
	resp, err := getHeaders(ctx, page, nil, callTimeout)
	if err != nil {
		return err
	}
	_, key, ok := strings.Cut(resp.Header.Get("Location"), "#k=")
	if !ok {
		return fmt.Errorf("requesting a login link from the bot failed: %s", resp.Status)
	}
	var out struct {
		AccessToken string `json:"access_token"`
	}
	if err := callJSON(ctx, http.MethodPost, c.node+"/api/auth/web-link", "", map[string]any{"key": key}, &out); err != nil {
		return err
	}
	c.token = out.AccessToken
	return nil
}

// chatMessage has the fields of a message in the fake Telegram that the demo uses.
type chatMessage struct {
	ID      int64  `json:"id"`
	Text    string `json:"text"`
	ReplyTo int64  `json:"reply_to"`
	Buttons [][]struct {
		URL string `json:"url"`
	} `json:"buttons"`
}

// sendFile sends one file to the bot, waits for the bot's reply, and returns the file's id in the
// library.
func (c *demoClient) sendFile(ctx context.Context, message map[string]any) (id string, err error) {
	chat := fmt.Sprintf("/users/%d/chats/%d", c.user, c.bot)
	var sent struct {
		Messages []chatMessage `json:"messages"`
		Rev      int64         `json:"rev"`
	}
	if err := c.control.do(ctx, http.MethodPost, chat+"/messages", message, &sent); err != nil {
		return "", err
	}
	if len(sent.Messages) != 1 {
		return "", fmt.Errorf("the demo sent one file to the bot, but the chat has %d new messages instead of one", len(sent.Messages))
	}
	ownID, deadline := sent.Messages[0].ID, time.Now().Add(readyTimeout)
	for time.Now().Before(deadline) {
		if err := c.control.do(ctx, http.MethodGet, fmt.Sprintf("%s?after_rev=%d&wait=5s", chat, sent.Rev), nil, &sent); err != nil {
			return "", err
		}
		for _, m := range sent.Messages {
			if m.ReplyTo == ownID {
				return fileID(m)
			}
		}
	}
	return "", errors.New("the bot did not reply in time to a file that the demo sent")
}

// fileID returns the id of a new file from the bot's reply. The URL of the reply's button Open
// contains it.
func fileID(m chatMessage) (string, error) {
	for _, row := range m.Buttons {
		for _, b := range row {
			if _, id, ok := strings.Cut(b.URL, "/watch/"); ok {
				return id, nil
			}
		}
	}
	return "", fmt.Errorf("%w: %s", errRefused, m.Text)
}

var errRefused = errors.New("the bot refused to save the file")

// readLibrary reads the ids of all folders and files in the demo's library.
func (c *demoClient) readLibrary(ctx context.Context) error {
	c.folders, c.files = map[string]int32{"": 0}, map[string]string{}
	var list []struct {
		ID     int32  `json:"id"`
		Parent int32  `json:"parent_id"` // null for the root folder, which leaves 0
		Name   string `json:"name"`
	}
	if err := c.api(ctx, http.MethodGet, "/api/folders?all=1", nil, &list); err != nil {
		return err
	}
	paths := map[int32]string{0: ""}
	for len(paths) <= len(list) {
		before := len(paths)
		for _, f := range list {
			if dir, ok := paths[f.Parent]; ok {
				paths[f.ID] = fold(path.Join(dir, f.Name))
			}
		}
		if len(paths) == before {
			return errors.New("the demo's library has a folder whose parent folder is missing")
		}
	}
	for id, name := range paths {
		c.folders[name] = id
		if err := c.readFolder(ctx, id, name); err != nil {
			return err
		}
	}
	return nil
}

func (c *demoClient) readFolder(ctx context.Context, folder int32, name string) error {
	for page := 1; ; page++ {
		var out struct {
			Files []struct {
				ID   int32  `json:"id"`
				Name string `json:"file_name"`
			} `json:"files"`
		}
		if err := c.api(ctx, http.MethodGet, fmt.Sprintf("/api/files?folder_id=%d&per_page=100&page=%d", folder, page), nil, &out); err != nil {
			return err
		}
		for _, f := range out.Files {
			c.files[fold(path.Join(name, f.Name))] = fmt.Sprint(f.ID)
		}
		if len(out.Files) < 100 {
			return nil
		}
	}
}

// fold returns a name in lower case, because the library ignores case when it compares names.
func fold(name string) string { return strings.ToLower(name) }

// addFile sends a file to the bot and moves it into its folder in the library. It does nothing if
// that folder already has a file with this name.
func (c *demoClient) addFile(ctx context.Context, f demoFile) error {
	if _, exists := c.files[fold(path.Join(f.Folder, f.Name))]; exists {
		return nil
	}
	// sent is true if an earlier run of the demo has sent the file but has not moved it into its
	// folder
	id, sent := c.files[fold(f.Name)]
	if !sent {
		var err error
		if id, err = c.sendFile(ctx, f.Message); err != nil {
			return err
		}
	}
	if f.Folder == "" {
		return nil
	}
	to, err := c.folderID(ctx, f.Folder)
	if err != nil {
		return err
	}
	return c.api(ctx, http.MethodPatch, "/api/files/"+id, map[string]any{"folder_id": to}, nil)
}

// folderID returns the id of the folder whose path is in the parameter name. It creates the folder
// and its parent folders if they are missing.
func (c *demoClient) folderID(ctx context.Context, name string) (int32, error) {
	if id, ok := c.folders[fold(name)]; ok {
		return id, nil
	}
	dir := path.Dir(name)
	if dir == "." {
		dir = ""
	}
	parent, err := c.folderID(ctx, dir)
	if err != nil {
		return 0, err
	}
	in := map[string]any{"name": path.Base(name)}
	if parent != 0 {
		in["parent_id"] = parent
	}
	var out struct {
		ID int32 `json:"id"`
	}
	if err := c.api(ctx, http.MethodPost, "/api/folders", in, &out); err != nil {
		return 0, err
	}
	c.folders[fold(name)] = out.ID
	return out.ID, nil
}

// addPlaylist makes a playlist of three films, or completes the one of an interrupted start.
func (c *demoClient) addPlaylist(ctx context.Context, name string) error {
	type object struct {
		ID   int32
		Name string
	}
	var found struct{ Lists, Works []object }
	for _, address := range []string{"/api/lists", "/api/works?kind=film&sort=year&limit=3"} {
		if err := c.api(ctx, http.MethodGet, address, nil, &found); err != nil {
			return err
		}
	}
	var list object
	if i := slices.IndexFunc(found.Lists, func(l object) bool { return l.Name == name }); i >= 0 {
		list = found.Lists[i]
	} else if err := c.api(ctx, http.MethodPost, "/api/lists", map[string]any{"name": name}, &list); err != nil {
		return err
	}
	films := []int32{}
	for _, film := range found.Works {
		films = append(films, film.ID)
	}
	return c.api(ctx, http.MethodPost, fmt.Sprintf("/api/lists/%d/items", list.ID), map[string]any{"work_ids": films}, nil)
}

// api sends a request of the user to the node's API. It sends the request up to 10 times: again
// after a rate limit, again while the node is unavailable, and again after a new login if the login
// has expired.
func (c *demoClient) api(ctx context.Context, method, path string, in, out any) error {
	for try := 1; ; try++ {
		err := callJSON(ctx, method, c.node+path, c.token, in, out)
		var s *statusError
		if !errors.As(err, &s) || try == 10 {
			return err
		}
		switch s.statusCode {
		case http.StatusUnauthorized:
			if err := c.login(ctx); err != nil {
				return err
			}
		case http.StatusTooManyRequests, http.StatusServiceUnavailable:
			if err := sleep.For(ctx, s.retryAfter); err != nil {
				return err
			}
		default:
			return err
		}
	}
}
