package ffmpeg

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Input is the film that a process reads.
type Input struct {
	Size int64
	// Open returns the bytes of a range. It is called from several goroutines. The end of ctx must end a waiting Read.
	Open      func(context.Context, teleplay.Range) (io.ReadCloser, error)
	Container string // facts' name of the container; "" = ffmpeg recognizes it
	MaxBytes  int64  // the process fails with ErrReadLimit when it has been sent this many bytes and wants more; 0 = no limit
}

// ErrReadLimit means that a process needed more than Input.MaxBytes.
var ErrReadLimit = errors.New("ffmpeg has reached its limit of bytes to read")

// ErrGap is an error of Input.Open or its reader that does not end the process: ffmpeg sees a file that ends there, and can
// still seek. A process is sent more than it reads, so it may not need the missing bytes.
var ErrGap = errors.New("these bytes of the film are not available")

const (
	// sendBuffer is small because ffmpeg asks for ranges without an end and drops them at each seek. With the system's
	// default, each dropped request would have read about 4 MB.
	sendBuffer = 128 << 10
	// longRequest is the number of bytes after which a request counts as one that reads the film to its end.
	longRequest = 16 << 20
)

// inputServer serves the inputs of one process by HTTP, because ffmpeg cannot seek in a pipe. Other users of the machine
// can reach the port, so the path is a secret.
type inputServer struct {
	listener net.Listener
	inputs   []*servedInput
}

type servedInput struct {
	Input
	path string
	sent atomic.Int64
}

func listen(inputs []Input) (*inputServer, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("open a port for ffmpeg: %w", err)
	}
	s := &inputServer{listener: l}
	for _, in := range inputs {
		s.inputs = append(s.inputs, &servedInput{Input: in, path: "/" + rand.Text()})
	}
	return s, nil
}

func (s *inputServer) port() int { return s.listener.Addr().(*net.TCPAddr).Port }

func (s *inputServer) url(input int) string {
	return "http://" + s.listener.Addr().String() + s.inputs[input].path
}

// serve answers requests until ctx ends, and returns when all readers are closed. It calls fail if the input fails.
func (s *inputServer) serve(ctx context.Context, fail func(error)) {
	var connections sync.WaitGroup
	server := &http.Server{
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if err := s.answer(w, r); err != nil && !errors.Is(err, ErrGap) && r.Context().Err() == nil {
				fail(err)
				<-r.Context().Done() // if the connection ended before the process, ffmpeg would take that for the end of the film
			}
		}),
		ReadHeaderTimeout: time.Minute,
		MaxHeaderBytes:    4 << 10,
		ErrorLog:          slog.NewLogLogger(slog.DiscardHandler, slog.LevelError),
		ConnState: func(c net.Conn, state http.ConnState) {
			switch state {
			case http.StateNew:
				connections.Add(1)
				c.(*net.TCPConn).SetWriteBuffer(sendBuffer)
			case http.StateClosed:
				connections.Done()
			}
		},
	}
	connections.Go(func() {
		<-ctx.Done()
		server.Close()
	})
	err := server.Serve(s.listener)
	if ctx.Err() == nil {
		fail(fmt.Errorf("accept a connection of ffmpeg: %w", err))
	}
	connections.Wait()
}

// answer returns an error only if the input has failed, not if ffmpeg has dropped the request.
func (s *inputServer) answer(w http.ResponseWriter, r *http.Request) error {
	for _, in := range s.inputs {
		if r.Method == http.MethodGet && subtle.ConstantTimeCompare([]byte(r.URL.Path), []byte(in.path)) == 1 {
			return in.answer(w, r)
		}
	}
	w.WriteHeader(http.StatusNotFound)
	return nil
}

func (s *servedInput) answer(w http.ResponseWriter, r *http.Request) error {
	want, ok := parseRange(r.Header.Get("Range"), s.Size)
	if !ok {
		w.Header().Set("Content-Range", fmt.Sprintf("bytes */%d", s.Size))
		w.WriteHeader(http.StatusRequestedRangeNotSatisfiable)
		return nil
	}
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("Accept-Ranges", "bytes")
	w.Header().Set("Content-Length", strconv.FormatInt(want.Length, 10))
	w.Header().Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", want.Start, want.End()-1, s.Size))
	w.WriteHeader(http.StatusPartialContent)
	buffer := make([]byte, 64<<10)
	for at := want.Start; at < want.End(); {
		piece := nextPiece(want, at)
		if dropped, err := s.send(r.Context(), w, piece, buffer); dropped || err != nil {
			return err
		}
		at = piece.End()
	}
	return nil
}

// nextPiece returns the range to open when a request has reached the offset at. A reader reads ahead within its range, so
// the first piece ends with its chunk, and each later one is about as long as all earlier ones.
func nextPiece(want teleplay.Range, at int64) teleplay.Range {
	end := want.End()
	if sent := at - want.Start; sent < longRequest {
		end = min(end, ((at+sent)/teleplay.ChunkSize+1)*teleplay.ChunkSize)
	}
	return teleplay.Range{Start: at, Length: end - at}
}

func (s *servedInput) send(ctx context.Context, w http.ResponseWriter, piece teleplay.Range, buffer []byte) (dropped bool, err error) {
	if s.MaxBytes > 0 && s.sent.Load() >= s.MaxBytes {
		return false, ErrReadLimit
	}
	r, err := s.Open(ctx, piece)
	if err != nil {
		return false, err
	}
	defer r.Close()
	for left := piece.Length; left > 0; {
		if s.MaxBytes > 0 && s.sent.Load() >= s.MaxBytes {
			return false, ErrReadLimit
		}
		n, err := r.Read(buffer[:min(left, int64(len(buffer)))])
		left -= int64(n)
		s.sent.Add(int64(n))
		if _, err := w.Write(buffer[:n]); err != nil || http.NewResponseController(w).Flush() != nil {
			return true, nil
		}
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		if err != nil && left > 0 {
			return false, err
		}
	}
	return false, nil
}

// parseRange reads the two forms that ffmpeg sends: "bytes=FIRST-" and "bytes=FIRST-LAST". No header means all bytes.
func parseRange(header string, size int64) (r teleplay.Range, ok bool) {
	if header == "" {
		return teleplay.Range{Length: size}, size > 0
	}
	from, to, _ := strings.Cut(strings.TrimPrefix(header, "bytes="), "-")
	first, err := strconv.ParseInt(from, 10, 64)
	last := size - 1
	if err == nil && to != "" {
		last, err = strconv.ParseInt(to, 10, 64)
		last = min(last, size-1)
	}
	return teleplay.Range{Start: first, Length: last - first + 1}, err == nil && first <= last
}
