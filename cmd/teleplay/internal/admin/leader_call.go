package admin

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/leader"
)

// leaderCall sends a request to the leader's metrics port. Its errors say what to do.
type leaderCall func(ctx context.Context, method, path string, out any) error

// leaderCallsAt returns the calls below a root path. If no node answers, their errors end with advice.
func leaderCallsAt(address, secret, root, advice string) leaderCall {
	return func(ctx context.Context, method, path string, out any) error {
		uri := root + path
		err := httpcall.JSON(ctx, method, "http://"+address+uri, leader.MoveToken(secret, method, uri, time.Now()), nil, out)
		switch refusal, answered := errors.AsType[*httpcall.StatusError](err); {
		case err == nil:
			return nil
		case answered && refusal.StatusCode == http.StatusNotFound:
			return cli.Exit(1, "teleplay: the running node does not know this command. Restart it, so that it runs the same version.")
		case answered:
			return cli.Exit(1, "teleplay: "+cli.Printable(refusal.Body))
		case errors.Is(err, context.DeadlineExceeded), ctx.Err() != nil:
			return cli.Exit(1, "teleplay: the node has not answered yet. Run the command again.")
		}
		return cli.Exit(1, fmt.Sprintf(
			"teleplay: no node answers at %s (PRIVATE_BIND). Start the leader, and run this command on its machine.%s", address, advice))
	}
}

// agrees asks the operator. It reads the input until ctx ends.
func agrees(ctx context.Context, p *cli.Program, question string) bool {
	answer, _ := setup.NewTerminal(ctx, p.Stdin, p.Stderr).Prompt(ctx, question)
	return strings.EqualFold(answer, "yes")
}
