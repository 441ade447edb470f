package demo

import (
	"bytes"
	"context"
	"net/http"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
)

// ControlAPI is the client of the demo and the tests for the fake Telegram's control API.
type ControlAPI struct{ Base string } // Base is the URL of the control API and ends with /v1

func (c ControlAPI) Do(ctx context.Context, method, path string, in, out any) error {
	return httpcall.JSON(ctx, method, c.Base+path, "", in, out)
}

// putBlob uploads the content of one of the demo's files to the fake Telegram. Messages then refer
// to this content by name.
func (c ControlAPI) putBlob(ctx context.Context, name string, body []byte) error {
	return httpcall.Do(ctx, http.MethodPut, c.Base+"/blobs/"+name, "", "application/octet-stream", bytes.NewReader(body), nil)
}
