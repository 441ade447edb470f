package demo

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// Client acts as one user of the demo: it uses a node's API, and the user's chat with the bot
// in the fake Telegram.
type Client struct {
	Control   ControlAPI
	Node      string
	User, Bot int64
	Token     string

	Folders map[string]int32  // the id of each folder; the key is the folder's path in lower case, and "" is the root folder
	Files   map[string]string // the id of each file; the key is the file's path and name in lower case
}

// Login logs in to the node with a login link from the bot, as a browser would.
func (c *Client) Login(ctx context.Context) error {
	page := fmt.Sprintf("%s/login?user=%d&bot=%d", strings.TrimSuffix(c.Control.Base, "/v1"), c.User, c.Bot)
	resp, err := httpcall.GetHeaders(ctx, page, nil, httpcall.Timeout)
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
	if err := httpcall.JSON(ctx, http.MethodPost, c.Node+"/api/auth/web-link", "", map[string]any{"key": key}, &out); err != nil {
		return err
	}
	c.Token = out.AccessToken
	return nil
}

// ChatMessage has the fields of a message in the fake Telegram that the demo uses.
type ChatMessage struct {
	ID      int64  `json:"id"`
	Text    string `json:"text"`
	ReplyTo int64  `json:"reply_to"`
	Buttons [][]struct {
		URL string `json:"url"`
	} `json:"buttons"`
}

// SendFile sends one file to the bot, waits for the bot's reply, and returns the file's id in the
// library.
func (c *Client) SendFile(ctx context.Context, message map[string]any) (id string, err error) {
	chat := fmt.Sprintf("/users/%d/chats/%d", c.User, c.Bot)
	var sent struct {
		Messages []ChatMessage `json:"messages"`
		Rev      int64         `json:"rev"`
	}
	if err := c.Control.Do(ctx, http.MethodPost, chat+"/messages", message, &sent); err != nil {
		return "", err
	}
	if len(sent.Messages) != 1 {
		return "", fmt.Errorf("the demo sent one file to the bot, but the chat has %d new messages instead of one", len(sent.Messages))
	}
	ownID, deadline := sent.Messages[0].ID, time.Now().Add(readyTimeout)
	for time.Now().Before(deadline) {
		if err := c.Control.Do(ctx, http.MethodGet, fmt.Sprintf("%s?after_rev=%d&wait=5s", chat, sent.Rev), nil, &sent); err != nil {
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
func fileID(m ChatMessage) (string, error) {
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

// ReadLibrary reads the ids of all folders and files in the demo's library.
func (c *Client) ReadLibrary(ctx context.Context) error {
	c.Folders, c.Files = map[string]int32{"": 0}, map[string]string{}
	var list []struct {
		ID     int32  `json:"id"`
		Parent int32  `json:"parent_id"` // null for the root folder, which leaves 0
		Name   string `json:"name"`
	}
	if err := c.API(ctx, http.MethodGet, "/api/folders?all=1", nil, &list); err != nil {
		return err
	}
	paths := map[int32]string{0: ""}
	for len(paths) <= len(list) {
		before := len(paths)
		for _, f := range list {
			if dir, ok := paths[f.Parent]; ok {
				paths[f.ID] = Fold(path.Join(dir, f.Name))
			}
		}
		if len(paths) == before {
			return errors.New("the demo's library has a folder whose parent folder is missing")
		}
	}
	for id, name := range paths {
		c.Folders[name] = id
		if err := c.ReadFolder(ctx, id, name); err != nil {
			return err
		}
	}
	return nil
}

func (c *Client) ReadFolder(ctx context.Context, folder int32, name string) error {
	for page := 1; ; page++ {
		var out struct {
			Files []struct {
				ID   int32  `json:"id"`
				Name string `json:"file_name"`
			} `json:"files"`
		}
		if err := c.API(ctx, http.MethodGet, fmt.Sprintf("/api/files?folder_id=%d&per_page=100&page=%d", folder, page), nil, &out); err != nil {
			return err
		}
		for _, f := range out.Files {
			c.Files[Fold(path.Join(name, f.Name))] = fmt.Sprint(f.ID)
		}
		if len(out.Files) < 100 {
			return nil
		}
	}
}

// Fold returns a name in lower case, because the library ignores case when it compares names.
func Fold(name string) string { return strings.ToLower(name) }

// AddFile sends a file to the bot and moves it into its folder in the library. It does nothing if
// that folder already has a file with this name.
func (c *Client) AddFile(ctx context.Context, f File) error {
	if _, exists := c.Files[Fold(path.Join(f.Folder, f.Name))]; exists {
		return nil
	}
	// sent is true if an earlier run of the demo has sent the file but has not moved it into its
	// folder
	id, sent := c.Files[Fold(f.Name)]
	if !sent {
		var err error
		if id, err = c.SendFile(ctx, f.Message); err != nil {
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
	return c.API(ctx, http.MethodPatch, "/api/files/"+id, map[string]any{"folder_id": to}, nil)
}

// folderID returns the id of the folder whose path is in the parameter name. It creates the folder
// and its parent folders if they are missing.
func (c *Client) folderID(ctx context.Context, name string) (int32, error) {
	if id, ok := c.Folders[Fold(name)]; ok {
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
	if err := c.API(ctx, http.MethodPost, "/api/folders", in, &out); err != nil {
		return 0, err
	}
	c.Folders[Fold(name)] = out.ID
	return out.ID, nil
}

// addPlaylist makes a playlist of three films, or completes the one of an interrupted start.
func (c *Client) addPlaylist(ctx context.Context, name string) error {
	type object struct {
		ID   int32
		Name string
	}
	var found struct{ Lists, Works []object }
	for _, address := range []string{"/api/lists", "/api/works?kind=film&sort=year&limit=3"} {
		if err := c.API(ctx, http.MethodGet, address, nil, &found); err != nil {
			return err
		}
	}
	var list object
	if i := slices.IndexFunc(found.Lists, func(l object) bool { return l.Name == name }); i >= 0 {
		list = found.Lists[i]
	} else if err := c.API(ctx, http.MethodPost, "/api/lists", map[string]any{"name": name}, &list); err != nil {
		return err
	}
	films := slicesx.Map(found.Works, func(film object) int32 { return film.ID })
	return c.API(ctx, http.MethodPost, fmt.Sprintf("/api/lists/%d/items", list.ID), map[string]any{"work_ids": films}, nil)
}

// API sends a request of the user to the node's API. It sends the request up to 10 times: again
// after a rate limit, again while the node is unavailable, and again after a new login if the login
// has expired.
func (c *Client) API(ctx context.Context, method, path string, in, out any) error {
	for try := 1; ; try++ {
		err := httpcall.JSON(ctx, method, c.Node+path, c.Token, in, out)
		var s *httpcall.StatusError
		if !errors.As(err, &s) || try == 10 {
			return err
		}
		switch s.StatusCode {
		case http.StatusUnauthorized:
			if err := c.Login(ctx); err != nil {
				return err
			}
		case http.StatusTooManyRequests, http.StatusServiceUnavailable:
			if err := sleep.For(ctx, s.RetryAfter); err != nil {
				return err
			}
		default:
			return err
		}
	}
}
