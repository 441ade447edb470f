package convert

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// message is the JSON request to a converting node. The answer is a reply as one line of JSON, followed
// by Response.Size bytes.
type message struct {
	Action  string     `json:"action"`
	Request Request    `json:"request"`
	File    remoteFile `json:"file"`
	// Age is the time since the request has reached the sender. It tells the order of a viewer's requests without a common clock.
	Age time.Duration `json:"age_ns"`
}

const actionGet, actionClaim, actionLeave = "get", "claim", "leave"

// remoteFile has the fields of a file that are needed to read it.
type remoteFile struct {
	ID       int32              `json:"id"`
	Message  int32              `json:"message"`
	Document int64              `json:"document"`
	Size     int64              `json:"size"`
	Segments []teleplay.Segment `json:"segments,omitempty"`
	Address  posts.Address      `json:"address,omitzero"`
}

type reply struct {
	Response
	Claim claim        `json:"claim,omitempty"`
	Error *remoteError `json:"error,omitempty"`
}

// remoteError is a teleplay.Error whose kind is a text.
type remoteError struct {
	Kind      string        `json:"kind"`
	Code      string        `json:"code"`
	Detail    string        `json:"detail"`
	Retry     time.Duration `json:"retry_ns"`
	FloodWait bool          `json:"flood_wait"`
	Message   texts.Message `json:"detail_text,omitzero"`
}

func newRemoteError(err error) *remoteError {
	e, ok := errors.AsType[*teleplay.Error](err)
	if !ok {
		e = ErrFailed
		if errors.Is(err, teleplay.ErrNotFound) {
			e = &teleplay.Error{Kind: teleplay.ErrNotFound}
		}
	}
	return &remoteError{e.Kind.Error(), e.Code, e.Detail, e.Retry, e.FloodWait, wording.OfError(e)}
}

func (r *remoteError) err() error {
	e := &teleplay.Error{Kind: teleplay.ErrUnavailable, Code: r.Code, Detail: r.Detail, Retry: r.Retry, FloodWait: r.FloodWait, Message: r.Message}
	for _, kind := range []error{teleplay.ErrNotFound, teleplay.ErrDenied, teleplay.ErrConflict, teleplay.ErrInvalid} {
		if kind.Error() == r.Kind {
			e.Kind = kind
		}
	}
	return e
}

// Handle answers a message of another node. It never passes it on. The caller must close the answer.
func (s *Service) Handle(ctx context.Context, body []byte) io.ReadCloser {
	var m message
	var out reply
	err := json.Unmarshal(body, &m)
	f, r := m.File, m.Request
	r.File = teleplay.File{ID: f.ID, Message: f.Message, Document: f.Document, Size: f.Size, Segments: f.Segments, Address: f.Address}
	switch {
	case err == nil && m.Action == actionGet:
		out.Response, err = s.answer(ctx, r, time.Now().Add(-m.Age))
	case err == nil && m.Action == actionClaim:
		out.Claim = s.jobs.claim(r)
	case err == nil && m.Action == actionLeave:
		s.jobs.leave(ctx, r.Viewer)
	default:
		err = ErrNoConverter
	}
	if err != nil {
		out.Error = newRemoteError(err)
	}
	if out.Body == nil {
		out.Response = out.withBytes(nil)
	}
	line, _ := json.Marshal(out) // the sender takes an empty line for a failure
	return readCloser{io.MultiReader(bytes.NewReader(append(line, '\n')), out.Body), out.Body.Close}
}

// exchange sends a message to another node. It returns errSilent if that node gives no answer.
func (s *Service) exchange(ctx context.Context, node string, m message) (in reply, err error) {
	f := m.Request.File
	m.File = remoteFile{f.ID, f.Message, f.Document, f.Size, f.Segments, f.Address}
	body, err := json.Marshal(m)
	if err != nil {
		return in, err
	}
	stream, err := s.o.Cluster.Send(ctx, node, body)
	if err == nil {
		if in, err = readReply(stream); err != nil {
			_ = stream.Close()
		}
	}
	if err != nil && ctx.Err() != nil && context.Cause(ctx) != errSilent {
		return in, ctx.Err()
	}
	s.silent.PutFor(node, err != nil, silentTime)
	if err != nil {
		s.o.Log.Warn("a node that converts does not answer", "peer", node, "err", err)
		return in, errSilent
	}
	if in.Error != nil {
		_ = in.Body.Close()
		return reply{}, in.Error.err()
	}
	return in, nil
}

func (s *Service) send(ctx context.Context, node string, m message) (Response, error) {
	in, err := s.exchange(ctx, node, m)
	return in.Response, err
}

func (s *Service) askClaim(ctx context.Context, node string, r Request) claim {
	r.Query = ""
	in, err := s.exchange(ctx, node, message{Action: actionClaim, Request: r})
	if err == nil {
		_ = in.Body.Close()
	}
	return in.Claim
}

func readReply(stream io.ReadCloser) (in reply, err error) {
	buffered := bufio.NewReader(stream) // its size limits the line
	line, err := buffered.ReadSlice('\n')
	if err == nil {
		err = json.Unmarshal(line, &in)
	}
	if err != nil {
		return reply{}, err
	}
	in.Body = &remoteBody{buffered, stream, in.Size}
	return in, nil
}

// remoteBody fails if the other node sends fewer bytes than it has announced.
type remoteBody struct {
	from *bufio.Reader
	io.Closer
	left int64
}

func (b *remoteBody) Read(p []byte) (int, error) {
	if b.left <= 0 {
		return 0, io.EOF
	}
	n, err := b.from.Read(p[:min(int64(len(p)), b.left)])
	if b.left -= int64(n); err == io.EOF && b.left > 0 {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}

// Close reads the end of a complete answer, so that the connection can be used again.
func (b *remoteBody) Close() error {
	if b.left <= 0 {
		_, _ = b.from.Peek(1)
	}
	return b.Closer.Close()
}
