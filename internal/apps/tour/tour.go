// Package tour is a node's side of "teleplay demo --tour". It lets an administrator's browser reach the demo, which stops nodes and
// controls the fake Telegram. A node has these routes only if the demo has started it.
package tour

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/wording"
	"github.com/teleplay/teleplay/node/api"
)

// maxAnswer limits the bytes that are read of the demo's answer.
const maxAnswer = 64 << 10

// Protocol returns the routes below /api/tour. Each passes its path on to the URL demo, except that for starts.
func Protocol(demo string, tracker *playing.Tracker) api.Protocol {
	// All routes count as writing, so they take the logins of the web app and no password by Basic authentication.
	route := func(path string, handle func(context.Context, api.Call) error) api.Mount {
		return api.Mount{Method: http.MethodPost, Path: path, Effect: api.Writes, Handle: func(ctx context.Context, c api.Call) error {
			if err := c.Library().CheckAdmin(c.Viewer); err != nil {
				return err
			}
			c.SetContentType("application/json")
			return handle(ctx, c)
		}}
	}
	return api.Protocol{Prefix: "/api/tour", Unknown: teleplay.ErrNotFound, Mounts: []api.Mount{
		route("/steps/{step:[a-z-]+}", func(ctx context.Context, c api.Call) error { return ask(ctx, c, demo+"/"+c.Param("step")) }),
		route("/starts/{file}", func(ctx context.Context, c api.Call) error {
			file, err := strconv.ParseInt(c.Param("file"), 10, 32)
			if err != nil {
				return teleplay.ErrNotFound
			}
			starts := tracker.Starts(ctx, playing.UserFile{User: c.Viewer.User.ID, File: int32(file)})
			return json.NewEncoder(c).Encode(append([]playing.PastStart{}, starts...))
		}),
	}}
}

// ask responds with the demo's answer. After a failure, that is a sentence for the administrator.
func ask(ctx context.Context, c api.Call, url string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, nil)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return teleplay.Fail(teleplay.ErrConflict, "", wording.Untranslated("The demo does not answer. Try again, or start the demo again."))
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, maxAnswer))
	switch {
	case err != nil:
		return err
	case response.StatusCode == http.StatusNotFound:
		return teleplay.ErrNotFound
	case response.StatusCode != http.StatusOK:
		return teleplay.Fail(teleplay.ErrConflict, "", wording.Untranslated("%s", strings.TrimSpace(string(body))))
	}
	c.SetBody(body)
	return nil
}
