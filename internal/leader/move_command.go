package leader

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// MovePath is the path prefix of the metrics port for requests of the command teleplay move.
	MovePath = "/move/"
	// LostPerPage is the number of files per page when the command teleplay move lists lost files.
	LostPerPage = 1000
	// moveTokenLife is how long a MoveToken is valid. It needs no margin for clock skew, because the command teleplay move runs on the node's machine.
	moveTokenLife = time.Minute
)

// MoveToken signs one request to the metrics port, which has no login. The signature is an HMAC with JWT_SECRET.
// A person who knows that secret can already sign an administrator's token, so this gives nobody new rights. The uri argument is the path with the query.
func MoveToken(secret, method, uri string, now time.Time) string {
	mac := hmac.New(sha256.New, []byte(secret))
	fmt.Fprintf(mac, "teleplay move\n%d\n%s\n%s", now.Unix(), method, uri)
	return fmt.Sprintf("%d.%x", now.Unix(), mac.Sum(nil))
}

func hasMoveToken(r *http.Request, secret string) bool {
	token := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	digits, _, _ := strings.Cut(token, ".")
	seconds, err := strconv.ParseInt(digits, 10, 64)
	made := time.Unix(seconds, 0)
	return err == nil && secret != "" && time.Since(made).Abs() <= moveTokenLife &&
		hmac.Equal([]byte(token), []byte(MoveToken(secret, r.Method, r.URL.RequestURI(), made)))
}

// MoveHandler serves the requests of the command teleplay move. It responds with the types of package move as JSON, or
// with an error text for the operator. The mover argument must return nil while this node is not the leader.
func MoveHandler(secret string, mover func() library.Mover) http.HandlerFunc {
	return commandHandler(secret, mover, answerMoveCall)
}

// commandHandler returns a handler that verifies the request's MoveToken and then passes the result of part() to call().
// The part argument must return nil while this node is not the leader.
func commandHandler[Part comparable](secret string, part func() Part, call func(*http.Request, Part) (any, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var none Part
		switch m := part(); {
		case m == none:
			http.Error(w, "This node does not lead. Run the command on the leader, which teleplay status names.", http.StatusServiceUnavailable)
		case !hasMoveToken(r, secret):
			http.Error(w, "The running node has another JWT_SECRET. Run the command with the settings of that node.", http.StatusForbidden)
		default:
			if answer, err := call(r, m); err != nil {
				http.Error(w, operatorText(err), http.StatusConflict)
			} else {
				health.WriteJSON(w, answer)
			}
		}
	}
}

func answerMoveCall(r *http.Request, m library.Mover) (any, error) {
	ctx, query := r.Context(), r.URL.Query()
	channel, _ := strconv.ParseInt(query.Get("channel"), 10, 64) // invalid input gives 0, which the mover rejects
	switch r.Method + " " + strings.TrimPrefix(r.URL.Path, MovePath) {
	case "GET status":
		return m.Status(ctx)
	case "GET preview":
		return m.Preview(ctx, channel)
	case "POST start":
		return nil, m.Start(ctx, channel)
	case "GET lost":
		page, _ := strconv.Atoi(query.Get("page"))
		files, _, err := m.Lost(ctx, 0, max(page, 1), LostPerPage)
		return files, err
	}
	return nil, errUnknownCommand
}

var errUnknownCommand = errors.New("the node does not know this request: restart it, so that it runs the same version as this command")

func operatorText(err error) string {
	if e, ok := errors.AsType[*teleplay.Error](err); ok {
		return cmp.Or(e.Detail, err.Error()) + " " + e.Hint
	}
	return err.Error()
}

// Commands returns the HTTP handlers for the commands teleplay move and teleplay cluster, keyed by path prefix. They are served on the metrics port.
// The function passed as "current" must return nil while this node is not the leader.
func Commands(secret string, current func() *Leader) map[string]http.Handler {
	mover := func() library.Mover {
		if l := current(); l != nil {
			return l.Current().mover
		}
		return nil
	}
	service := func() *machines.Service {
		if l := current(); l != nil && !l.o.Cluster.IsRestarting() {
			return l.machines
		}
		return nil
	}
	return map[string]http.Handler{MovePath: MoveHandler(secret, mover), MachinesPath: commandHandler(secret, service, answerMachinesCall)}
}
