package health

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/http/pprof"
	"net/netip"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	api "github.com/teleplay/teleplay/node/api"
)

// LiveCheckPath is the URL path on the metrics port that starts the node's live check. The command "teleplay doctor --live" requests it.
const LiveCheckPath = "/live-check"

// Status is the response of the metrics port for /status: the status of this node, and of the cluster as this node sees it.
type Status struct {
	Version string    `json:"version"`
	Started time.Time `json:"started"`
	DataDir string    `json:"data_dir"` // path of the node's data directory; teleplay doctor compares it with its own DATA_DIR
	Address string    `json:"address"`  // address at which the node listens for the web app and the API
	Streams int       `json:"streams"`  // number of open streams of files to clients
	api.Status
}

// BotCheck is the result of checking one bot with Telegram. For /bots, the metrics port returns the results of all bots.
type BotCheck struct {
	Main bool `json:"main"`
	telegram.Checkup
}

// Listen opens the metrics port. It returns nil if that fails, because the node also works without this port.
func Listen(addr string, log *slog.Logger) net.Listener {
	if addr == "" { // simulations pass no address, because a node on a fake clock must not open a real socket
		return nil
	}
	ln, err := config.Listen(addr)
	if err != nil {
		log.Error("this node runs without its metrics port, because the port cannot be opened: "+err.Error(), "setting", "PRIVATE_BIND")
		return nil
	}
	return ln
}

// Serve answers requests to the metrics port until ctx ends, and then closes ln. The commands argument has additional HTTP handlers, keyed by http.ServeMux
// pattern. If the listener fails before ctx ends, Serve logs the error and returns, and the node continues without the port.
func (m *Monitor) Serve(ctx context.Context, ln net.Listener, commands map[string]http.Handler) {
	s := &http.Server{
		Handler: m.handler(commands), ReadHeaderTimeout: 10 * time.Second, ErrorLog: slog.NewLogLogger(slog.DiscardHandler, 0),
		BaseContext: func(net.Listener) context.Context { return ctx }, // running requests to the metrics port end when ctx ends
	}
	ended := make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		defer close(ended)
		grace, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = errors.Join(s.Shutdown(grace), s.Close())
	})
	if err := s.Serve(ln); !errors.Is(err, http.ErrServerClosed) {
		m.Cluster.Log.Error("the metrics port is closed because of an error, the node continues without it", "err", err)
	}
	if !stop() {
		<-ended
	}
}

func (m *Monitor) handler(commands map[string]http.Handler) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /metrics", m.metricsHandler())
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, r *http.Request) {
		s := Status{Version: m.Cluster.Version, Started: m.started, DataDir: config.RealPath(m.Settings.DataDir), Address: m.Address}
		s.Status = m.API.Status(r.Context())
		s.Streams = m.API.Stats().Streams
		WriteJSON(w, s)
	})
	mux.HandleFunc("GET /bots", func(w http.ResponseWriter, r *http.Request) {
		list := []BotCheck{}
		l := m.Leader()
		if l != nil {
			list = append(list, BotCheck{true, l.Bot.Check(r.Context())})
		}
		for _, c := range m.Bots.Pool.Check(r.Context()) {
			if main := c.Bot == m.Settings.BotToken.Bot(); !main || l == nil { // if this node leads, the list already contains the main bot
				list = append(list, BotCheck{main, c})
			}
		}
		WriteJSON(w, list)
	})
	mux.HandleFunc("GET "+BugReportPath, func(w http.ResponseWriter, r *http.Request) { WriteJSON(w, m.bugReport(r.Context())) })
	for pattern, h := range commands {
		mux.Handle(pattern, h)
	}
	mux.HandleFunc("GET /debug/pprof/", pprof.Index)
	mux.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
	mux.HandleFunc("GET /debug/pprof/symbol", pprof.Symbol)
	mux.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !isSafeHost(r.Host) {
			http.Error(w, "Use the IP address of the node in the URL, or a host name without a dot.", http.StatusForbidden)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// isSafeHost guards against DNS rebinding, with which a web page in the operator's browser could read the metrics port. It
// accepts only a Host header that is an IP address or a name without a dot.
func isSafeHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	_, err := netip.ParseAddr(strings.Trim(host, "[]"))
	return err == nil || !strings.Contains(host, ".")
}

// WriteJSON writes v as the JSON response to a request on the metrics port.
func WriteJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(v) // ignore the error: most likely the client has disconnected
}
