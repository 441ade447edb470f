package admin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

	"golang.org/x/term"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/health"
)

type StatusCommand struct {
	Node string `arg:"" optional:"" placeholder:"ADDRESS" help:"Address of a node's metrics port, like 192.168.1.20:8001; default: PRIVATE_BIND."`
	Once bool   `help:"Print the status once; the exit code is 0 only if the node is ready. This is the default if the output is not a terminal."`
	JSON bool   `name:"json" help:"Print the status once, as JSON."`
}

const (
	// refreshInterval is the time between two updates of the status that teleplay status shows on a
	// terminal.
	refreshInterval = time.Second
	// statusTimeout is how long teleplay status waits for a node's response. The node first asks
	// all other nodes for their state.
	statusTimeout = 10 * time.Second
)

func (c *StatusCommand) Run(ctx context.Context, p *cli.Program) error {
	at := c.address(p)
	if out, ok := p.Stdout.(*os.File); ok && !c.Once && !c.JSON && term.IsTerminal(int(out.Fd())) {
		defer system.AllowEscapes(out)()
		return showLive(ctx, out, at)
	}
	s, raw, err := fetchStatus(ctx, at)
	if err != nil {
		return err
	}
	if c.JSON {
		_, err = p.Stdout.Write(raw)
	} else {
		_, err = io.WriteString(p.Stdout, statusText(s, time.Now()))
	}
	if err == nil && !s.Ready {
		return cli.Exit(1, "teleplay: the node is not ready.")
	}
	return err
}

// address returns the URL of the metrics port that teleplay status asks: from the command line, or
// else from PRIVATE_BIND.
func (c *StatusCommand) address(p *cli.Program) string {
	at := strings.TrimSuffix(c.Node, "/")
	if at == "" {
		s, _, _ := config.Read(p.Env, ".") // the command "teleplay status" ignores problems in the settings
		at = string(s.MetricsBind)
	}
	if !strings.Contains(at, "://") {
		at = "http://" + at
	}
	return at
}

// fetchStatus asks one node for the status of all nodes. The parameter at is the URL of that node's
// metrics port.
func fetchStatus(ctx context.Context, at string) (s health.Status, raw json.RawMessage, err error) {
	ctx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	err = httpcall.JSON(ctx, http.MethodGet, at+"/status", "", nil, &raw)
	if err == nil {
		err = json.Unmarshal(raw, &s)
	}
	if err == nil && len(s.Nodes) == 0 {
		err = errors.New("the response is not from a node of TelePlay")
	}
	if err != nil {
		return s, nil, cli.Exit(1, fmt.Sprintf(
			"teleplay: got no status from a node at %s: start the node, or pass the address of its metrics port, which is in its setting PRIVATE_BIND (%v).",
			at, err))
	}
	return s, append(raw, '\n'), nil
}

// showLive shows the status of all nodes on the terminal and updates it each second until ctx ends.
// It uses the terminal's alternate screen, so that earlier output comes back at the end. The last
// status is printed below that output.
func showLive(ctx context.Context, out *os.File, at string) error {
	const begin, end = "\x1b[?1049h", "\x1b[?1049l"
	tick := time.NewTicker(refreshInterval)
	defer tick.Stop()
	text := ""
	_, err := io.WriteString(out, begin)
	for err == nil && ctx.Err() == nil {
		s, _, fetchErr := fetchStatus(ctx, at)
		if ctx.Err() != nil {
			break
		}
		if fetchErr != nil {
			text = fetchErr.Error() + "\n"
		} else {
			text = statusText(s, time.Now())
		}
		width, height, sized := term.GetSize(int(out.Fd()))
		if sized != nil || width <= 0 || height <= 0 {
			width, height = 80, 24
		}
		text = firstLines(text, height-1)
		_, err = io.WriteString(out, redraw(text+"\nPress ctrl-c to exit.", width))
		select {
		case <-tick.C:
		case <-ctx.Done():
		}
	}
	_, last := io.WriteString(out, end+strings.TrimSuffix(text, "\n")+"\n")
	return errors.Join(err, last)
}

// firstLines returns at most the first height lines of a text.
func firstLines(text string, height int) string {
	lines := strings.Split(text, "\n")
	return strings.Join(lines[:min(len(lines), max(height, 0))], "\n")
}

// redraw returns text with control codes that write it over the old text on the terminal. Each line
// is cut to width characters. Only what remains of the old text is cleared, because clearing the
// whole screen first would make it flicker.
func redraw(text string, width int) string {
	const home, wipeLine, wipeBelow = "\x1b[H", "\x1b[K", "\x1b[J"
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		if r := []rune(l); len(r) > width {
			lines[i] = string(r[:width])
		}
	}
	return home + strings.Join(lines, wipeLine+"\n") + wipeLine + wipeBelow
}
