package api

import (
	"cmp"
	"context"
	"encoding/base64"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/ingest/receiver"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
	"github.com/teleplay/teleplay/node/api/internal/shapes"
)

// uploadRoutes take files from clients, by the protocol tus 1.0.0 with its extensions creation, expiration and
// termination, or as several pieces at once.
type uploadRoutes struct {
	access *access.Checker
	now    func() time.Time
}

const (
	tusVersion = "1.0.0"
	// maxKeptMetadata is the length of the longest Upload-Metadata that HEAD returns. The headers of a response
	// must fit into the buffers of proxies and followers.
	maxKeptMetadata = 2 << 10
)

var (
	errTusVersion = teleplay.Fail(teleplay.ErrInvalid, "precondition_failed", "This server supports only version 1.0.0 of tus.")
	errUploadType = teleplay.Fail(teleplay.ErrInvalid, "unsupported_media_type",
		"The Content-Type of a piece of an upload must be application/offset+octet-stream.")
)

// overrideMethod returns a handler that calls next with the method that the client means.
func overrideMethod(next fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(rc *fasthttp.RequestCtx) {
		if method := httpbody.OverriddenMethod(&rc.Request.Header); method != "" {
			rc.Request.Header.SetMethod(method)
			defer rc.Request.Header.SetMethod("POST") // the client expects a body also after HEAD
		}
		next(rc)
	}
}

// tus returns a handler that checks and sets the version of the protocol, and then calls h.
func tus(h handler) handler {
	return func(ctx context.Context, q *request) error {
		q.Response.Header.Set("Tus-Resumable", tusVersion)
		q.Response.Header.Set("Cache-Control", "no-store")
		if version, _ := q.singleHeader("Tus-Resumable"); version != "" && version != tusVersion {
			q.Response.Header.Set("Tus-Version", tusVersion)
			return errTusVersion
		}
		return h(ctx, q)
	}
}

// describeUploads handles OPTIONS /api/uploads. Only the leader knows a limit that differs from the default.
func (a *API) describeUploads(_ context.Context, q *request) error {
	h := &q.Response.Header
	h.Set("Tus-Resumable", tusVersion)
	h.Set("Tus-Version", tusVersion)
	h.Set("Tus-Extension", "creation,expiration,termination")
	size := int64(teleplay.MaxSegmentedSize)
	if l := a.leader.Load(); l != nil {
		size = l.library.MaxUploadSize()
	}
	h.Set("Tus-Max-Size", strconv.FormatInt(size, 10))
	q.SetStatusCode(204)
	return nil
}

type uploadJSON struct {
	ID          int32  `json:"id"`
	FolderID    int32  `json:"folder_id"`
	FileName    string `json:"file_name"`
	FileSize    int64  `json:"file_size"`
	Fingerprint string `json:"fingerprint"`
	Offset      int64  `json:"offset"`
	ExpiresAt   string `json:"expires_at"`

	Missing        []rangeJSON `json:"missing"`
	FileID         int32       `json:"file_id"`
	PostsLeft      int         `json:"posts_left"`
	SecondsPerPost float64     `json:"seconds_per_post"`

	ReceivedHash string `json:"received_hash,omitempty"`
	Hash         string `json:"hash,omitempty"`
	Doubt        string `json:"doubt,omitempty"`
}

type rangeJSON struct {
	Start int64 `json:"start"`
	End   int64 `json:"end"`
}

func newUploadJSON(u receiver.Status) uploadJSON {
	missing := slicesx.Map(u.Missing, func(r teleplay.Range) rangeJSON { return rangeJSON{r.Start, r.End()} })
	out := uploadJSON{
		ID:             u.ID,
		FolderID:       u.Folder,
		FileName:       u.Name,
		FileSize:       u.Size,
		Fingerprint:    u.Fingerprint,
		Offset:         u.Offset,
		ExpiresAt:      shapes.Timestamp(u.Expires),
		Missing:        missing,
		FileID:         u.File,
		PostsLeft:      u.PostsLeft,
		SecondsPerPost: u.PostInterval.Seconds(),
		ReceivedHash:   u.ReceivedHash,
		Doubt:          u.Doubt,
	}
	if u.File != 0 {
		out.Hash = u.Original.Hash
	}
	return out
}

type uploadsJSON struct {
	MaxSize int64        `json:"max_size"`
	Uploads []uploadJSON `json:"uploads"`
	NoTrash bool         `json:"no_trash,omitempty"`
}

// listUploads handles GET /api/uploads: it lists the user's unfinished uploads.
func (uploadRoutes) listUploads(ctx context.Context, q *request) error {
	uploads, err := q.editor().Uploads().Unfinished(ctx)
	out := uploadsJSON{q.library().MaxUploadSize(), slicesx.Map(uploads, newUploadJSON), sources.IsNoTrash(q.leader.parts.TrashLife)}
	return q.respond(200, out, err)
}

// addUpload handles POST /api/uploads: it begins an upload, or returns the one that exists for this file.
func (r uploadRoutes) addUpload(ctx context.Context, q *request) error {
	if err := verifyChecksum(q, slices.Concat(q.Request.Header.Peek("Upload-Length"), []byte(" "), q.Request.Header.Peek("Upload-Metadata"))); err != nil {
		return err
	}
	size, err := q.headerSize("Upload-Length")
	switch {
	case err != nil:
		return err
	case size == 0:
		return invalidInput("Upload-Length", texts.New("the file is empty, and Telegram stores no empty files"))
	}
	about, err := uploadMetadata(q)
	if err != nil {
		return err
	}
	name := cmp.Or(about["filename"], about["name"], r.now().UTC().Format("Upload 2006-01-02 15-04-05 UTC"))
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	folder, ok := access.ParseID(about["folder_id"])
	if !ok || strings.TrimSpace(name) == "" {
		return invalidField("Upload-Metadata", "a filename must not be blank, and a folder_id must be an integer from 0 to 2147483647")
	}
	for _, flag := range []string{"replace", "confirmed"} {
		if !slices.Contains([]string{"", "0", "1"}, about[flag]) {
			return invalidField("Upload-Metadata", flag+" must be 0 or 1")
		}
	}
	original, err := originalInMetadata(about)
	if err != nil {
		return err
	}
	wanted := teleplay.ResumableUpload{
		Folder: folder, Name: name, MIME: cmp.Or(about["filetype"], about["type"]), Size: size, Fingerprint: cleanText(about["fingerprint"], 128),
		Source: about["source"], Replace: about["replace"] == "1", Confirmed: about["confirmed"] == "1", Original: original,
	}
	if header, _ := q.singleHeader("Upload-Metadata"); len(header) <= maxKeptMetadata && utf8.ValidString(header) {
		wanted.Metadata = header
	}
	u, err := q.editor().Uploads().Add(ctx, wanted)
	if err != nil {
		return err
	}
	setUploadHeaders(q, u)
	q.Response.Header.Set("Location", "/api/uploads/"+strconv.Itoa(int(u.ID)))
	return q.respond(201, newUploadJSON(u), nil)
}

// headerSize returns the number of bytes in a required header.
func (q *request) headerSize(name string) (int64, error) {
	text, _ := q.singleHeader(name)
	size, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return 0, invalidField(name, "the header "+name+" must be a whole number of bytes")
	}
	return int64(size), nil
}

// uploadMetadata returns the values in the header Upload-Metadata by their names.
func uploadMetadata(q *request) (map[string]string, error) {
	header, _ := q.singleHeader("Upload-Metadata")
	values := map[string]string{"folder_id": "0"}
	for pair := range strings.SplitSeq(header, ",") {
		name, encoded, _ := strings.Cut(strings.TrimSpace(pair), " ")
		value, err := base64.StdEncoding.DecodeString(encoded)
		if err != nil {
			return nil, invalidField("Upload-Metadata", "the metadata must be pairs of a name and a value in base64, separated by commas")
		}
		values[name] = string(value)
	}
	return values, nil
}

func setUploadHeaders(q *request, u receiver.Status) {
	h := &q.Response.Header
	h.Set("Upload-Offset", strconv.FormatInt(u.Offset, 10))
	h.Set("Upload-Length", strconv.FormatInt(u.Size, 10))
	h.Set("Upload-Expires", u.Expires.UTC().Format(http.TimeFormat))
}

// getUpload handles GET and HEAD /api/uploads/{id}: it tells where an upload continues.
func (uploadRoutes) getUpload(ctx context.Context, q *request, id int32) error {
	u, err := q.editor().Uploads().Status(ctx, id)
	if err != nil {
		return err
	}
	setUploadHeaders(q, u)
	if u.Metadata != "" {
		q.Response.Header.Set("Upload-Metadata", u.Metadata)
	}
	if q.IsHead() {
		return nil
	}
	return q.respond(200, newUploadJSON(u), nil)
}

// writeUpload handles PATCH /api/uploads/{id}: it takes the next bytes of an upload.
func (r uploadRoutes) writeUpload(ctx context.Context, q *request, id int32) error {
	offset, err := q.headerSize("Upload-Offset")
	if err != nil {
		return err
	}
	if string(q.Request.Header.ContentType()) != "application/offset+octet-stream" {
		return errUploadType
	}
	u, err := r.receive(ctx, q, id, receiver.Piece{Offset: offset}, q.editor().Uploads().Append)
	if err != nil {
		return err
	}
	setUploadHeaders(q, u)
	q.SetStatusCode(204)
	return nil
}

// putPiece handles PUT /api/uploads/{id}/pieces/{offset}: it takes whole parts of an upload, in any order.
func (r uploadRoutes) putPiece(ctx context.Context, q *request, id int32) error {
	text, _ := q.UserValue("offset").(string)
	offset, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return invalidField("offset", "the offset must be a whole number of bytes")
	}
	if q.body.Length() < 0 {
		return invalidField("Content-Length", "a piece must have the header Content-Length")
	}
	u, err := r.receive(ctx, q, id, receiver.Piece{Offset: int64(offset), Checksums: sentChecksums(q)}, q.editor().Uploads().Put)
	return q.respond(200, newUploadJSON(u), err)
}

// pieceTaker takes a piece for the upload with an ID.
type pieceTaker func(context.Context, int32, receiver.Piece) (receiver.Status, error)

// receive passes the body of a request to take, as a piece. That can last for hours, so the connection is closed when the
// login ends.
func (r uploadRoutes) receive(ctx context.Context, q *request, id int32, p receiver.Piece, take pieceTaker) (receiver.Status, error) {
	unwatch, err := r.access.Watch(q.viewer, q.disconnector())
	if err != nil {
		return receiver.Status{}, err
	}
	defer unwatch()
	p.Length, p.Body = q.body.Length(), q.RequestBodyStream()
	return take(ctx, id, p)
}

// finishUpload handles POST /api/uploads/{id}/finish: it waits for the posts of an upload.
func (uploadRoutes) finishUpload(ctx context.Context, q *request, id int32) error {
	u, err := q.editor().Uploads().Finish(ctx, id)
	return q.respond(200, newUploadJSON(u), err)
}

// deleteUpload handles DELETE /api/uploads/{id}: it cancels an upload.
func (uploadRoutes) deleteUpload(ctx context.Context, q *request, id int32) error {
	return q.respondEmpty(q.editor().Uploads().Cancel(ctx, id))
}
