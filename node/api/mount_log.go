package api

import (
	"fmt"
	"log/slog"
	"regexp"
	"sync"
)

// gapLog logs once what apps ask for in vain. Clients choose the texts, so it logs only the first ones.
type gapLog struct {
	mu   sync.Mutex
	seen map[string]bool
}

const maxLoggedGaps, maxGapLength = 100, 120

// idOrSecret matches the elements of a path or a parameter that may be ids or secrets.
var idOrSecret = regexp.MustCompile(`[^/=]*\d[^/=]*\d[^/=]*|[^/=]{30,}`)

func withoutSecrets(text string) string {
	return cleanText(idOrSecret.ReplaceAllString(text, "{id}"), maxGapLength)
}

func (g *gapLog) add(log *slog.Logger, message string, attrs ...any) {
	key := fmt.Sprint(attrs...)
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.seen[key] || len(g.seen) == maxLoggedGaps {
		return
	}
	if g.seen == nil {
		g.seen = map[string]bool{}
	}
	g.seen[key] = true
	log.Info(message, attrs...)
}

// LogUnsupported logs once for each app that the response ignores a parameter, given as "name" or "name=value".
// Requests for unknown routes need no login, so they do not count for the limit of these lines.
func (c Call) LogUnsupported(parameter string) {
	c.api.unsupported.add(c.api.o.Log, "an app has asked for a filter or an order that TelePlay does not have",
		slog.String("app", c.Viewer.App), slog.String("parameter", withoutSecrets(parameter)))
}
