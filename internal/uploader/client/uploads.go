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

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

const (
	// readBackPath is the newest route that this client needs, so Probe asks for it.
	readBackPath = "/api/uploads/read-back"
	maxProbes    = 3
	// pieceTimeout is how long a piece may make no progress. It includes the time in which the buffers of the
	// network and of the node have the last bytes: the first pieces need 67 s at 0.5 Mbit/s.
	pieceTimeout = 3 * time.Minute
)

// ErrUploadGone means that the server no longer has an upload, so that it must begin again.
var ErrUploadGone = errors.New("the server has dropped the upload")

// Range is a range of bytes. End is the offset after its last byte.
type Range struct{ Start, End int64 }

// Upload is the state of an upload on the server.
type Upload struct {
	ID             int32
	Missing        []Range // ascending
	FileID         int32   `json:"file_id"` // 0 = the file is not in the library yet
	PostsLeft      int     `json:"posts_left"`
	SecondsPerPost float64 `json:"seconds_per_post"` // 0 = no limit is known
	// ReceivedHash is the hash of the parts that are not missing. Only Begin returns it; "" = unknown.
	ReceivedHash string `json:"received_hash"`
	Hash         string // of the file in the library; "" = unknown
	Doubt        string // why the file in the library has not replaced its earlier version; "" = it has, or there is none
}

// MissingBytes returns how many bytes the server lacks.
func (u Upload) MissingBytes() (n int64) {
	for _, r := range u.Missing {
		n += r.End - r.Start
	}
	return n
}

// Probe checks that the server is a TelePlay that can serve this client. It sends no login.
// A quick failure is tried again without a pause, because a bad network may have cut or changed one request.
func (c *Client) Probe(ctx context.Context) error {
	began := time.Now()
	for tries := 1; ; tries++ {
		if err := c.probeOnce(ctx); err == nil || tries == maxProbes || time.Since(began) >= connectTimeout {
			return err
		}
	}
}

func (c *Client) probeOnce(ctx context.Context) error {
	err := c.send(ctx, request{method: "POST", path: readBackPath, json: struct{}{}, timeout: connectTimeout}, "", nil)
	e, answered := errors.AsType[*StatusError](err)
	_, badCertificate := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case badCertificate:
		return fmt.Errorf("the certificate of %s is not valid: %w", c.o.Server, errors.Unwrap(err))
	case err != nil && !answered:
		return fmt.Errorf("%w; check that TelePlay runs at %s, or give another --server", err, c.o.Server)
	case answered && lacksRoute(e):
		return fmt.Errorf("the server at %s is too old for this command: upgrade TelePlay there", c.o.Server)
	case answered && e.Code != "":
		return nil
	case answered && e.Location != "":
		return fmt.Errorf("%s redirects to %s: if that is your TelePlay, give it as --server", c.o.Server, strings.TrimSuffix(e.Location, readBackPath))
	case IsOutage(err):
		return fmt.Errorf("%w; check that TelePlay runs behind the proxy at %s", err, c.o.Server)
	}
	return fmt.Errorf("%s is not a TelePlay server: check the address, with http:// or https:// and the port", c.o.Server)
}

func lacksRoute(e *StatusError) bool {
	return e.Detail != "" && (e.Status == http.StatusNotFound || e.Status == http.StatusMethodNotAllowed)
}

// Limits says what the server allows.
type Limits struct {
	MaxSize int64 `json:"max_size"` // of a file, in bytes
	NoTrash bool  `json:"no_trash"`
}

// Limits fails if the login may not upload.
func (c *Client) Limits(ctx context.Context) (l Limits, err error) {
	err = c.call(ctx, request{method: "GET", path: "/api/uploads"}, &l)
	return l, err
}

// Wish says what becomes of the file that Check calls changed.
type Wish struct {
	Replace   bool // true = it goes to the trash when the upload is complete, unless the server has a doubt
	Confirmed bool // true = a person has chosen the value of Replace, so no doubt counts
}

// Begin begins an upload, or returns the one that the server has for this file.
func (c *Client) Begin(ctx context.Context, f File, w Wish) (u Upload, err error) {
	var about []string
	add := func(name, value string, wanted bool) {
		if wanted {
			about = append(about, name+" "+base64.StdEncoding.EncodeToString([]byte(value)))
		}
	}
	add("filename", strings.ReplaceAll(path.Base(f.Source), `\`, "_"), true) // the server would cut the name there
	add("source", f.Source, true)
	add("fingerprint", f.Fingerprint, true)
	add("local_path", f.LocalPath, f.LocalPath != "")
	add("modified", strconv.FormatInt(f.Modified, 10), f.Modified != 0)
	add("hash", f.Hash, f.Hash != "")
	add("replace", "1", w.Replace)
	add("confirmed", "1", w.Confirmed)
	length, metadata := strconv.FormatInt(f.Size, 10), strings.Join(about, ",")
	err = c.call(ctx, request{
		method: "POST", path: "/api/uploads", sums: []fingerprint.Sum{fingerprint.SumOf([]byte(length + " " + metadata))},
		header: map[string]string{"Tus-Resumable": "1.0.0", "Upload-Length": length, "Upload-Metadata": metadata},
	}, &u)
	return u, err
}

// Upload returns the current state of an upload.
func (c *Client) Upload(ctx context.Context, id int32) (Upload, error) {
	return c.callUpload(ctx, id, request{method: "GET"})
}

// SendPiece sends the bytes of a range whose parts have these sums, and returns when Telegram has them. It calls content for each try.
func (c *Client) SendPiece(ctx context.Context, id int32, r Range, sums []fingerprint.Sum, content func() io.Reader) (Upload, error) {
	return c.callUpload(ctx, id, request{
		method: "PUT", path: fmt.Sprint("/pieces/", r.Start), sums: sums, content: content, size: r.End - r.Start, timeout: pieceTimeout,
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
	} else if err == nil && u.ID != id {
		err = errDamagedResponse
	}
	return u, err
}
