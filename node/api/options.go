package api

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"io"
	"io/fs"
	"log/slog"
	"maps"
	"net/netip"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/playing"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api/internal/addresses"
	"github.com/teleplay/teleplay/node/api/internal/clientconn"
	"github.com/teleplay/teleplay/node/api/internal/headers"
	"github.com/teleplay/teleplay/node/api/internal/httpbody"
)

// Options configure the HTTP API of one node, whether the node leads or not. Open, JWTSecret and
// WebBase are required.
type Options struct {
	SharedOptions
	UnreadMemory int // as httpbody.Unread.Limit

	// Open returns a Stream of the range r of the file f. The range must be inside the file. client
	// identifies the viewer: it is the same for all requests with the same login session or public
	// link from the same address, and "" if the node reads the file for itself.
	Open func(client string, f teleplay.File, r teleplay.Range) Stream
	// Playing is told of each stream that is no download, if the Stream has the method Position of node.Reader. The API
	// calls end when the stream has ended. nil = nobody is told.
	Playing func(v keep.Viewer, f teleplay.File, position func() int64) (end func())
	// Tracker knows who plays something, and why players stall; nil = nobody is listed.
	Tracker *playing.Tracker
	// Converter converts films while they play; nil = no node has ffmpeg.
	Converter Converter
	// Peers gives access to the other nodes of the cluster; nil = this node runs alone.
	Peers *Peers
	// BotToken is the token of the main bot. Telegram signs the init data of a Mini App with a key
	// that is computed from this token; nil = nobody can log in by Mini App.
	BotToken []byte

	AccessLife time.Duration // how long an access token from a login or a token refresh is valid; default 15 minutes
	LinkLife   time.Duration // how long a public link to a file or folder is valid if its creator chooses no time; default 30 days

	// NoBareCodes is true if the setting LEGACY_APPS lacks "code". Then nobody can log in with only
	// the six digits of a login code. Old apps that have logged in this way can no longer load
	// files and thumbnails with an expired access token.
	NoBareCodes bool
	// URLTokens is true if the setting LEGACY_APPS has "url-token". Then the URL of a file or
	// thumbnail may contain an access token, as ?token=.
	URLTokens bool
	// PublicHTTPLogins is true if new logins may cross the internet by plain HTTP.
	PublicHTTPLogins bool

	// EndedSessionsFile is the path of a file in which the API stores the list of ended login
	// sessions, encrypted. With this file, a node that starts while no node leads can check tickets
	// for files. The API stores the list of allowed people in the same directory. "" = no files.
	EndedSessionsFile string

	TLS            *tls.Config    // certificate for HTTPS on the port of the API; nil = the port uses plain HTTP
	HTTPS          HTTPS          // automatic HTTPS on a second port; nil = no node has it
	TrustedProxies []netip.Prefix // networks of the proxies whose X-Forwarded-For, X-Forwarded-Host and X-Forwarded-Proto headers are trusted
	ClientIPHeader string         // header in which the trusted proxies send the client's IP address; "" = they add it to X-Forwarded-For
	Channel        int64          // ID of the library's first storage channel; tickets and the ETag of each file depend on it

	Protocols []Protocol // other protocols that the node serves besides the API

	APKPlaces []apk.Place // where this node looks for the Android app; nil = it offers none

	Web         fs.FS    // files of the built web app; nil = this node has no web app
	StyleHashes []string // hashes of the web app's inline styles, each as "'sha256-…'"; the Content-Security-Policy allows only these inline styles
	Version     string   // version of TelePlay that the API reports to clients
	Name        string   // name that people see for this node

	// Members returns all nodes of the cluster, this node first, including nodes that have recently
	// stopped or died. It asks no other node; nil = this node runs alone.
	Members func() []Member
	// Report returns the report for the developers; nil = it has only the version.
	Report func(context.Context) string
	// Status returns the status of the whole cluster, this node first. It asks the other nodes for
	// it. nil = this node runs alone.
	Status func(context.Context) Status
	// Problems makes Status.Problems from the other fields; nil = the status has no such list.
	Problems func(Status) []Problem

	// Cached returns the ranges of a file that are on the disks of a site, in ascending order; nil =
	// nothing is. Connection says how a site reaches Telegram; nil = each site does. The site "" is
	// this node's own. Neither function asks another node.
	Cached     func(site string, f teleplay.File) []teleplay.Range
	Connection func(site string) Connection

	// Drain shuts down the node with this ID. It returns an error if there is no such node, or if
	// the node does not confirm the request. nil = this node runs alone.
	Drain func(ctx context.Context, node string) error

	// Checks are further checks of this node for GET /ready, by name. A check fails if its function
	// returns an error. While this node leads, those in Leader.Checks are added.
	Checks map[string]func(context.Context) error
	Limits Limits
	// Grace is how long requests and streams of files may continue after the context of API.Run has
	// ended. Then their connections are closed. The default is 5 s.
	Grace time.Duration

	Now  func() time.Time // returns the current time; default time.Now
	Rand io.Reader        // source of random bytes; default crypto/rand
	Log  *slog.Logger     // log of the API; nil = no log
}

// New creates the HTTP API of a node. Run starts it.
func New(o Options) *API {
	o.AccessLife = cmp.Or(o.AccessLife, 15*time.Minute)
	o.LinkLife = cmp.Or(o.LinkLife, 30*24*time.Hour)
	o.Grace = cmp.Or(o.Grace, 5*time.Second)
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	if o.Converter == nil {
		o.Converter = noConverter{}
	}
	if o.HTTPS == nil {
		o.HTTPS = NoHTTPS{}
	}
	o.setSingleNodeDefaults()
	o.Log = cmp.Or(o.Log, slog.New(slog.DiscardHandler))
	a := &API{
		o:                 o,
		lifetime:          &lifetime{},
		limits:            limits.New(o.Limits, o.Now),
		csp:               headers.AppCSP(o.StyleHashes, nil, "'none'"),
		leaderWait:        leaderWait,
		refreshWait:       refreshWait,
		responseStall:     clientconn.ResponseStall,
		heartbeatInterval: heartbeatInterval,
	}
	a.sharedState.Store(newSharedState(o.SharedOptions))
	a.whileRunning, a.cutRequests = context.WithCancel(context.Background())
	a.whileServing, a.startDrain = context.WithCancel(a.whileRunning)
	a.access = access.New(access.Options{
		Settings:          o.accessSettings(),
		Library:           o.Channel,
		BotToken:          o.BotToken,
		AccessLife:        o.AccessLife,
		NoBareCodes:       o.NoBareCodes,
		EndedSessionsFile: o.EndedSessionsFile,
		Limits:            a.limits,
		CallLeader:        a.callLeader,
		CallFollowers:     o.Peers.callOthers,
		Now:               o.Now,
		Rand:              o.Rand,
		Log:               o.Log,
	})
	a.origins = &origins{
		proxies:   addresses.Proxies{Trusted: o.TrustedProxies, ClientHeader: o.ClientIPHeader},
		members:   o.Members,
		automatic: o.HTTPS,
		shared:    a.sharedState.Load,
		leader:    a.leader.Load,

		publicHTTPLogins: o.PublicHTTPLogins,
	}
	a.disconnects = &disconnects{access: a.access}
	a.streams = &streamRoutes{a.lifetime, library.NewStreams(o.Open, a.access, a.limits), &a.access.Grants, a.disconnects, o.Channel, clientconn.PauseAfter}
	a.streams.streams.Playing = o.Playing
	a.streams.streams.Tracker = o.Tracker
	cached := newCacheRoutes(o)
	a.streams.streams.CutOff, a.streams.streams.AtHome = cached.isCutOff, cached.isAtHome
	a.node = nodeRoutes{
		lifetime:      a.lifetime,
		origins:       a.origins,
		checks:        map[string]func(context.Context) error{"sessions": a.access.CheckLoaded, "leader": a.checkLeader},
		clusterStatus: o.Status,
		problems:      o.Problems,
		drain:         o.Drain,
		reportText:    o.Report,
		now:           o.Now,
		log:           o.Log,
	}
	maps.Copy(a.node.checks, o.Checks)
	a.unread = &httpbody.Unread{Limit: o.UnreadMemory}
	a.responses.counts = map[ResponseKind]int64{}
	a.handle = a.handler()
	return a
}

// Limits are the rate limits of the API. If a field is 0, its default counts.
type Limits = limits.Options

// SharedOptions are the options of the API that are the same on all nodes of a cluster and can
// change while the API runs. JWTSecret and WebBase are required.
type SharedOptions struct {
	JWTSecret         []byte   // secret from which the keys of all tokens are derived; at least 32 bytes
	JWTSecretPrevious []byte   // the previous JWTSecret; tokens that were made with it are still accepted; nil = there is none
	WebBase           string   // address of the web app, for example https://films.example
	CORSOrigins       []string // origins of other web pages that may send requests with cookies to the API (CORS)
	AuthUsers         []int64  // see teleplay.People.Users
	AdminUsers        []int64  // see teleplay.People.Admins
}

// sharedState contains the current SharedOptions and values that are computed from them. Its fields
// never change: ChangeOptions replaces the whole sharedState.
type sharedState struct {
	SharedOptions
	corsOrigins map[string]bool
}

func newSharedState(o SharedOptions) *sharedState {
	o.WebBase = BrowserOrigin(o.WebBase)
	s := &sharedState{SharedOptions: o, corsOrigins: map[string]bool{}}
	for _, origin := range append([]string{o.WebBase}, o.CORSOrigins...) {
		s.corsOrigins[BrowserOrigin(origin)] = true
	}
	return s
}

// ChangeOptions replaces the SharedOptions while the API runs. It closes the connections of open
// streams whose users are no longer allowed. Call it only on a node that never leads: a
// leader must finish each login with the JWT_SECRET with which the login began.
func (a *API) ChangeOptions(o SharedOptions) {
	a.sharedState.Store(newSharedState(o))
	a.access.Change(o.accessSettings())
}

func (o SharedOptions) accessSettings() access.Settings {
	return access.Settings{Secret: o.JWTSecret, PreviousSecret: o.JWTSecretPrevious, Users: o.AuthUsers, Admins: o.AdminUsers}
}
