package client

import (
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"strconv"
	"strings"
	"time"
)

const (
	checkPath = "/api/uploads/check"
	// pieceTimeout is how long a piece may make no progress. It includes the time in which the buffers of the
	// network and of the node have the last bytes: the first pieces need 67 s at 0.5 Mbit/s.
	pieceTimeout = 3 * time.Minute
)

// ErrUploadGone means that the server no longer has an upload, so that it must begin again.
var ErrUploadGone = errors.New("the server has dropped the upload")

// File describes a file to the server.
type File struct {
	Source      string `json:"source"` // path in the library, with "/"
	Size        int64  `json:"size"`
	Fingerprint string `json:"fingerprint"`
}

// State says what the library knows about a File.
type State string

const (
	Unknown State = "new"
	Present State = "present" // the library has it, perhaps in another place
	Deleted State = "deleted" // it was sent before, and somebody has deleted it
	Changed State = "changed" // the library has another content from this source
	Taken   State = "taken"   // like Changed, but the other content is another person's, and cannot be replaced
)

// Range is a range of bytes. End is the offset after its last byte.
type Range struct{ Start, End int64 }

// Upload is the state of an upload on the server.
type Upload struct {
	ID             int32
	Missing        []Range // ascending
	FileID         int32   `json:"file_id"` // 0 = the file is not in the library yet
	PostsLeft      int     `json:"posts_left"`
	SecondsPerPost float64 `json:"seconds_per_post"` // 0 = no limit is known
}

// MissingBytes returns how many bytes the server lacks.
func (u Upload) MissingBytes() (n int64) {
	for _, r := range u.Missing {
		n += r.End - r.Start
	}
	return n
}

// Probe checks that the server is a TelePlay that can serve this client. It sends no login.
func (c *Client) Probe(ctx context.Context) error {
	err := c.send(ctx, request{method: "POST", path: checkPath, json: struct{}{}, timeout: connectTimeout}, "", nil)
	e, answered := errors.AsType[*StatusError](err)
	_, badCertificate := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case badCertificate:
		return fmt.Errorf("the certificate of %s is not valid: %w", c.o.Server, errors.Unwrap(err))
	case err != nil && !answered:
		return fmt.Errorf("%w; check that TelePlay runs at %s, or give another --server", err, c.o.Server)
	case answered && lacksRoute(e):
		return ErrTooOld
	case answered && e.Code != "":
		return nil
	case answered && e.Location != "":
		return fmt.Errorf("%s redirects to %s: if that is your TelePlay, give it as --server", c.o.Server, strings.TrimSuffix(e.Location, checkPath))
	case IsOutage(err):
		return fmt.Errorf("%w; check that TelePlay runs behind the proxy at %s", err, c.o.Server)
	}
	return fmt.Errorf("%s is not a TelePlay server: check the address, with http:// or https:// and the port", c.o.Server)
}

func lacksRoute(e *StatusError) bool {
	return e.Detail != "" && (e.Status == http.StatusNotFound || e.Status == http.StatusMethodNotAllowed)
}

// MaxSize returns the size of the largest file that the server takes. It fails if the login may not upload.
func (c *Client) MaxSize(ctx context.Context) (int64, error) {
	var out struct {
		MaxSize int64 `json:"max_size"`
	}
	err := c.call(ctx, request{method: "GET", path: "/api/uploads"}, &out)
	return out.MaxSize, err
}

// Check returns the state of each file, in the same order. Unless dryRun is set, the server remembers
// the sources of the files that it has.
func (c *Client) Check(ctx context.Context, files []File, dryRun bool) ([]State, error) {
	var out struct {
		Files []struct {
			State State
			Stays bool
		}
	}
	err := c.call(ctx, request{method: "POST", path: checkPath, json: map[string]any{"folder_id": 0, "files": files, "dry_run": dryRun}}, &out)
	if HasStatus(err, http.StatusMethodNotAllowed) {
		return nil, ErrTooOld // the leader is older than the node that has answered Probe
	} else if err != nil {
		return nil, err
	} else if len(out.Files) != len(files) {
		return nil, fmt.Errorf("the server has answered for %d files instead of %d", len(out.Files), len(files))
	}
	states := make([]State, len(files))
	for i, f := range out.Files {
		if states[i] = f.State; f.Stays {
			states[i] = Taken
		}
	}
	return states, nil
}

// Begin begins an upload, or returns the one that the server has for this file. With replace, the file that
// Check calls changed goes to the trash when this one is complete.
func (c *Client) Begin(ctx context.Context, f File, replace bool) (u Upload, err error) {
	pair := func(name, value string) string { return name + " " + base64.StdEncoding.EncodeToString([]byte(value)) }
	name := strings.ReplaceAll(path.Base(f.Source), `\`, "_") // the server would cut the name there
	about := []string{pair("filename", name), pair("source", f.Source), pair("fingerprint", f.Fingerprint)}
	if replace {
		about = append(about, pair("replace", "1"))
	}
	err = c.call(ctx, request{method: "POST", path: "/api/uploads", header: map[string]string{
		"Tus-Resumable": "1.0.0", "Upload-Length": strconv.FormatInt(f.Size, 10), "Upload-Metadata": strings.Join(about, ","),
	}}, &u)
	return u, err
}

// Upload returns the current state of an upload.
func (c *Client) Upload(ctx context.Context, id int32) (Upload, error) {
	return c.callUpload(ctx, id, request{method: "GET"})
}

// SendPiece sends the bytes of a range, and returns when Telegram has them. It calls content for each try.
func (c *Client) SendPiece(ctx context.Context, id int32, r Range, content func() io.Reader) (Upload, error) {
	return c.callUpload(ctx, id, request{
		method: "PUT", path: fmt.Sprint("/pieces/", r.Start), content: content, size: r.End - r.Start, timeout: pieceTimeout,
	})
}

// Finish lets the server post an upload that lacks no bytes. The result has a FileID, or lacks bytes again.
func (c *Client) Finish(ctx context.Context, id int32) (Upload, error) {
	return c.callUpload(ctx, id, request{method: "POST", path: "/finish", timeout: pieceTimeout})
}

// Cancel makes the server forget an upload.
func (c *Client) Cancel(ctx context.Context, id int32) error {
	err := c.call(ctx, request{method: "DELETE", path: fmt.Sprint("/api/uploads/", id), timeout: connectTimeout}, nil)
	if HasStatus(err, http.StatusNotFound) {
		return nil
	}
	return err
}

// callUpload sends a request whose path is relative to an upload.
func (c *Client) callUpload(ctx context.Context, id int32, r request) (u Upload, err error) {
	r.path = fmt.Sprint("/api/uploads/", id, r.path)
	if err = c.call(ctx, r, &u); HasStatus(err, http.StatusNotFound) {
		err = ErrUploadGone
	}
	return u, err
}
