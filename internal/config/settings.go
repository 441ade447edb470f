// Package config reads and checks the settings of a node. It also opens what they name and what the
// commands share with a running node: the data directory, the ports, the certificate and the log.
package config

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"maps"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/caarlos0/env/v11"
)

// Settings has all settings of a node. The tags of each field define the setting:
//
//	env         the name of the setting
//	envDefault  its default value
//	file        set if the value can also be read from a file, which the setting NAME_FILE names
//	shared      set if a node without TELEGRAM_BOT_TOKEN receives the setting from the leader;
//	            "restart" = such a node uses a changed value only after a restart
//	about       its description
//
// The file .env.example is generated from these tags.
type Settings struct {
	_ struct{} `part:"Required settings"`

	APIID     apiID     `env:"TELEGRAM_API_ID,required" shared:"restart" about:"the API id from my.telegram.org, under API development tools"`
	APIHash   secret    `env:"TELEGRAM_API_HASH,required" shared:"restart" file:"yes" about:"the API hash from my.telegram.org, under API development tools"`
	Channel   channelID `env:"TELEGRAM_STORAGE_CHANNEL_ID,required" shared:"restart" about:"the id of the private channel that stores the files, like -1001234567890; all bots must be its administrators"`
	BotToken  BotToken  `env:"TELEGRAM_BOT_TOKEN,required" file:"yes" about:"the token of the main bot, from @BotFather"`
	JWTSecret jwtSecret `env:"JWT_SECRET,required" shared:"yes" file:"yes" about:"at least 32 random bytes, for example from: openssl rand -hex 32"`

	_ struct{} `part:"Common settings"`

	AuthUsers    allowedIDs `env:"AUTH_USERS" shared:"yes" about:"Telegram ids of the people who are always allowed, separated by commas; the first is the administrator, whom others ask with /start; empty = the creator of the storage channel; * = everybody who finds the bot"`
	WebBase      Origin     `env:"WEB_BASE_URL" shared:"yes" envDefault:"http://localhost:8000" about:"the URL of the node in browsers, for links and cookies"`
	HelperTokens BotTokens  `env:"TELEGRAM_HELPER_BOT_TOKENS" shared:"restart" file:"yes" about:"tokens of helper bots, separated by commas; all bots download in parallel"`
	ProxyLink    proxyLink  `env:"TELEGRAM_PROXY" shared:"restart" file:"yes" about:"the proxy for all connections to Telegram: the link of an MTProxy or SOCKS5 proxy, like tg://proxy?server=… or https://t.me/socks?server=…, or socks5://USER:PASSWORD@HOST:PORT; off = none"`
	Port         port       `env:"SERVER_PORT" about:"the port of the web app and the API; default: 8000"`
	TLSCert      filePath   `env:"TLS_CERT_FILE" about:"the certificate with its chain, in PEM; together with TLS_KEY_FILE it turns on HTTPS. Renewed files are used without a restart"`
	TLSKey       filePath   `env:"TLS_KEY_FILE" about:"the private key of the certificate, in PEM"`
	Proxies      networks   `env:"TRUSTED_PROXIES" about:"networks of your proxies, like 127.0.0.1/32; the node trusts their X-Forwarded-For, X-Forwarded-Host and X-Forwarded-Proto headers"`
	DataDir      filePath   `env:"DATA_DIR" envDefault:"./data" about:"the directory for all data of the node"`
	DatabaseURL  catalogURL `env:"DATABASE_URL" file:"yes" about:"postgres://USER:PASSWORD@HOST/NAME, a UTF-8 database only for TelePlay, or sqlite:///PATH; default: an SQLite file in DATA_DIR"`

	_ struct{} `part:"HTTPS at home. The Server page saves these by itself; see docs/HTTPS.md"`

	HTTPSName    duckName    `env:"HTTPS_NAME" about:"this node's own name at duckdns.org, like example.duckdns.org; it turns on HTTPS beside plain HTTP, and accepts the terms of Let's Encrypt"`
	DuckToken    duckToken   `env:"DUCKDNS_TOKEN" file:"yes" about:"the token of your account at duckdns.org"`
	HTTPSPort    port        `env:"HTTPS_PORT" envDefault:"8443" about:"the port for HTTPS at HTTPS_NAME"`
	HTTPSAddress homeAddress `env:"HTTPS_ADDRESS" about:"the IPv4 address to which HTTPS_NAME points; in Docker, that of the host; default: the first private address of the machine"`

	_ struct{} `part:"Several nodes with one library. An invitation saves these by itself; see docs/HOUSES.md"`

	ClusterSecret clusterSecret `env:"CLUSTER_SECRET" file:"yes" about:"the same secret on all nodes; this command makes one: teleplay cluster secret"`
	ClusterSeeds  seeds         `env:"CLUSTER_SEEDS" about:"addresses of other nodes, like 192.168.1.20, separated by commas; nodes in the same home network find each other without it"`

	_ struct{} `part:"Settings whose defaults suit most nodes"`

	CacheMemory byteSize      `env:"CACHE_MEMORY" about:"memory for cached files, like 2GiB; default: a quarter of the machine's memory or of the cgroup's limit. Go's variables GOMEMLIMIT and GOGC work, too"`
	DiskDir     filePath      `env:"CACHE_DISK_DIR" about:"the directory of the disk cache; default: DATA_DIR/cache"`
	DiskSize    diskSize      `env:"CACHE_DISK_SIZE" about:"the size of the disk cache, like 100GiB; default: a tenth of the free space, at most 32GiB; 0 = no disk cache"`
	AdminUsers  userIDs       `env:"ADMIN_USERS" shared:"yes" about:"Telegram ids of the administrators, from AUTH_USERS; default: the first one there, or else the creator of the storage channel"`
	TrashDays   Days          `env:"TRASH_DAYS" shared:"yes" envDefault:"30" about:"days until a deleted file leaves the trash; 0 = there is no trash"`
	LinkDays    Days          `env:"LINK_DAYS" shared:"yes" envDefault:"30" about:"days until a public link expires"`
	SegmentSize segmentSize   `env:"UPLOAD_SEGMENT_SIZE" shared:"yes" about:"uploaded files above this size are stored in segments of this size, at most 256 for a file; a multiple of 512KiB. Default: files above 2000MiB get segments of 512MiB"`
	NewChannel  channelID     `env:"TELEGRAM_NEW_CHANNEL_ID" about:"the library moves to this channel when the node starts; needed only if both the storage channel and the main bot were deleted"`
	Host        listenHost    `env:"SERVER_HOST" envDefault:"0.0.0.0" about:"the address to listen on; 127.0.0.1 = only this machine can connect"`
	PaaSPort    port          `env:"PORT" about:"another name of SERVER_PORT, which hosting platforms use"`
	MetricsBind listenAddress `env:"PRIVATE_BIND" envDefault:"127.0.0.1:8001" about:"the address of the metrics port, with /metrics for Prometheus, /status and /debug/pprof; it has no login"`
	Origins     origins       `env:"CORS_ORIGINS" shared:"yes" about:"origins of other web pages that may use the API, like https://films.example.org, separated by commas"`
	IPHeader    addressHeader `env:"CLIENT_IP_HEADER" about:"the header in which the proxies in TRUSTED_PROXIES send the address of the client, like X-Real-IP; they must replace such a header from a client; default: the node reads X-Forwarded-For"`
	JWTPrevious jwtSecret     `env:"JWT_SECRET_PREVIOUS" shared:"yes" file:"yes" about:"the old secret after a change of JWT_SECRET; it keeps existing logins valid. When you remove it, playing films may stop or begin again, and devices that were not used since the change must log in again"`
	JWTMinutes  minutes       `env:"JWT_EXPIRY_MINUTES" shared:"yes" envDefault:"15" about:"minutes until an access token expires; apps renew it by themselves"`
	LegacyApps  legacyApps    `env:"LEGACY_APPS" shared:"yes" envDefault:"code" about:"what older apps may do: code = log in with only a code, url-token = send an access token in the URL of a file, as the older web app does; off = neither"`
	Concurrency lanes         `env:"TELEGRAM_CLIENT_CONCURRENCY" envDefault:"8" about:"the highest number of connections of one bot to one data centre of Telegram"`
	DC          dcAddress     `env:"TELEGRAM_DC_ADDR" shared:"restart" about:"the address of another MTProto server instead of Telegram, as ID=HOST:PORT; for tests"`
	PublicKey   publicKeys    `env:"TELEGRAM_PUBLIC_KEY_FILE" about:"the RSA public keys of the server in TELEGRAM_DC_ADDR, in PEM"`

	PublicHTTPLogins onOff `env:"PUBLIC_HTTP_LOGINS" shared:"restart" envDefault:"off" about:"on = devices on the internet may log in without HTTPS, although others can then read their logins"`

	JellyfinApps onOff `env:"JELLYFIN_APPS" shared:"restart" envDefault:"off" about:"on = Jellyfin's apps can log in and watch at /jellyfin, and find the node on UDP port 7359; see docs/DEVICES.md"`

	Fill       onOff       `env:"FILL" envDefault:"on" about:"on = the leader lets the nodes download the start of a film whose page is open, the rest of a film that somebody watches, and at night the next episodes; off = only files that people keep at home"`
	FillRate   byteLimit   `env:"FILL_RATE" about:"the most bytes a second that the leader lets a site download for later, also for kept files, like 2MiB; default: as on the Server page, at first no limit"`
	FillPerDay byteLimit   `env:"FILL_PER_DAY" about:"the most bytes a day that the leader lets a site download for later, also for kept files, like 20GiB; default: as on the Server page, at first no limit"`
	UploadRate uploadLimit `env:"UPLOAD_RATE" about:"the most bytes a second that the leader sends to Telegram for uploads, moves and backups, like 1MiB; default: as on the Server page, at first no limit"`
	Night      hours       `env:"NIGHT_HOURS" envDefault:"2-6" about:"the hours in which the nodes download the next episodes, by the leader's clock, like 23-5; unless it is set here, the Server page can change it"`
	KeepSize   keepSize    `env:"KEEP_SIZE" about:"the most disk space for kept files on this node, like 500GiB, in addition to CACHE_DISK_SIZE; default: half of the free space, which an administrator can change in the web app; 0 = this node keeps nothing"`
	KeepWait   waitingTime `env:"KEEP_WAIT" envDefault:"6h" about:"how long the leader waits for a missing node before the other nodes download its kept files again, like 90m or 48h"`

	FFmpegPath      filePath        `env:"FFMPEG_PATH" about:"the program ffmpeg, which converts films that a device cannot play; ffprobe must be beside it. Default: the one in PATH or beside teleplay; off = this node converts nothing"`
	ConvertPictures pictures        `env:"CONVERT_PICTURES" about:"the most films whose picture this node converts at once; 0 = it converts only sound and containers; default: 1 to 4, by the speed that the node measures at its start"`
	ConvertDiskSize convertDiskSize `env:"CONVERT_DISK_SIZE" envDefault:"2GiB" about:"the most disk space for the converted parts of films that are playing"`

	TMDB       Origin `env:"TMDB_URL" about:"the address of a mirror of TMDB's API, for posters and descriptions; default: https://api.themoviedb.org. HTTPS_PROXY works, too"`
	TMDBImages Origin `env:"TMDB_IMAGE_URL" about:"the address of a mirror of TMDB's pictures; default: TMDB_URL if that is set, else https://image.tmdb.org"`
	TVmaze     Origin `env:"TVMAZE_URL" about:"the address of a mirror of TVmaze's API; default: https://api.tvmaze.com"`

	ACMEURL directoryURL `env:"ACME_URL" about:"the ACME directory of another authority instead of Let's Encrypt; for tests"`
	DuckURL Origin       `env:"DUCKDNS_URL" about:"the address of another server instead of https://www.duckdns.org; for tests"`

	ClusterNext      clusterSecret `env:"CLUSTER_SECRET_NEXT" file:"yes" about:"the new secret, while you change CLUSTER_SECRET on one node after the other"`
	ClusterBind      addressPort   `env:"CLUSTER_BIND" envDefault:"0.0.0.0:7946" about:"the address to listen on for other nodes, by UDP and TCP; they also need the next port, by TCP"`
	ClusterAdvertise address       `env:"CLUSTER_ADVERTISE" about:"the address of this node for other nodes; default: the first private address of the machine"`
	ClusterNetworks  networks      `env:"CLUSTER_CIDRS" about:"networks that nodes may connect from, like 192.168.1.0/24; default: all"`
	Site             string        `env:"SITE" envDefault:"default" about:"the name of the local network that this node is in; the same name on all nodes there"`
	NodeName         string        `env:"NODE_NAME" about:"the name of this node; default: the name of the machine"`
	NodeURL          Origin        `env:"NODE_URL" about:"the URL at which clients reach this node and no other one"`
	RingWeight       weight        `env:"RING_WEIGHT" envDefault:"auto" about:"how much this node stores for the other nodes, from 0 to 8; 0 = nothing, for a laptop; auto = by the size of its caches"`
	RingPlacement    placement     `env:"RING_PLACEMENT" envDefault:"consistent" about:"how files are distributed over the nodes: consistent or rendezvous hashing. A change takes effect when all nodes have it"`

	LogLevel  logLevel  `env:"LOG_LEVEL" envDefault:"info" about:"debug, info, warn or error"`
	LogFormat logFormat `env:"LOG_FORMAT" envDefault:"text" about:"text or json"`

	Vars         map[string]string // all variables from the environment and the file .env, by name; secrets from files are included
	ForFollowers map[string]string // settings that nodes without TELEGRAM_BOT_TOKEN receive if this node leads: values by name
	local        *Settings         // this node's own settings, if it has received others from the leader; otherwise nil
	operatorVars map[string]string // see ReadOperatorVars; nil = these settings are not from Read
	givenChannel int64             // what UseFirstChannel has replaced; 0 = nothing

	// Dial opens the connections of a command to Telegram; nil = the network.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// A node without TELEGRAM_BOT_TOKEN cannot read the leader's file in TELEGRAM_PUBLIC_KEY_FILE. So
// the leader sends it the content of this file, with the name TELEGRAM_PUBLIC_KEYS.
const publicKeyFile, sharedPublicKeys = "TELEGRAM_PUBLIC_KEY_FILE", "TELEGRAM_PUBLIC_KEYS"

// Read reads the settings from the environment variables, the file .env in dir and the file
// DATA_DIR/settings.env, with priority in this order. It returns all problems at once. A node does not start if
// its settings have problems, but it starts if they only have warnings. The texts of problems and
// warnings do not contain the values of settings, which may be secrets.
func Read(environ []string, dir string) (s Settings, warnings, problems []string) {
	own, problems := ReadOperatorVars(environ, dir)
	vars := maps.Clone(own)
	problems = append(problems, addSavedSettings(vars, dir)...)
	if exists(pathInDataDir(own, dir, followerFile)) {
		dropLeaderSettings(vars)
	}
	s, warnings, problems = Parse(vars, problems, nil)
	s.operatorVars = own
	return s, warnings, problems
}

// Parse parses the settings in vars. It returns its new problems together with those in the
// parameter problems. If vars also has settings from the leader, local has only the node's own;
// otherwise it is nil.
func Parse(vars map[string]string, problems []string, local *Settings) (s Settings, warnings, _ []string) {
	fieldNames := map[string]string{} // names of the settings, by the names of their struct fields
	allowed := map[string]bool{}      // names of all settings that exist
	docs := map[string]string{}       // descriptions of the settings, by the names of the settings
	for f := range reflect.TypeFor[Settings]().Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("env"), ",")
		if name == "" {
			continue
		}
		fieldNames[f.Name], allowed[name], docs[name] = name, true, f.Tag.Get("about")
		if f.Tag.Get("file") != "" {
			allowed[name+"_FILE"] = true
			problems = append(problems, ReadSecretFile(vars, name)...)
		} else if _, set := vars[name+"_FILE"]; set {
			allowed[name+"_FILE"] = true
			problems = append(problems, name+"_FILE is set, but only secrets can be read from files: set "+name)
		}
		dollarAllowed := f.Tag.Get("file") != "" || f.Type == reflect.TypeFor[filePath]() || f.Type == reflect.TypeFor[string]()
		if !dollarAllowed && strings.Contains(vars[name], "$") {
			problems = append(problems, name+" contains a dollar sign. "+aboutVariables+": write the value itself")
			vars[name] = "" // with an empty value, Parse reports no second problem with this setting
		}
	}
	if _, set := vars["SERVER_PORT"]; set {
		delete(vars, "PORT")
	}
	delete(vars, "") // package env would put a variable without a name into the exported fields without a tag
	s.Vars, s.local = vars, local
	err := env.ParseWithOptions(&s, env.Options{Environment: vars})
	failed, _ := errors.AsType[env.AggregateError](err) // package env returns no other errors
	_, clustered := vars["CLUSTER_SECRET"]
	for _, err := range failed.Errors {
		switch e := err.(type) {
		case env.ParseError:
			name := fieldNames[e.Name]
			problems = append(problems, name+" "+reasonOf(e.Err)+strayText(vars[name]))
		case env.VarIsNotSetError:
			if !clustered || s.BotToken != "" { // a node without TELEGRAM_BOT_TOKEN receives these settings from the leader
				problems = append(problems, e.Key+" is missing: "+docs[e.Key])
			}
		default:
			problems = append(problems, "a setting has a value that cannot be read")
		}
	}
	s.ForFollowers = map[string]string{}
	for f := range reflect.TypeFor[Settings]().Fields() {
		if name := fieldNames[f.Name]; f.Tag.Get("shared") != "" && vars[name] != "" {
			s.ForFollowers[name] = vars[name]
		}
	}
	s.UseFirstChannel()
	if s.ProxyLink.OnlyLocal() {
		delete(s.ForFollowers, "TELEGRAM_PROXY") // the proxy has a loopback address, which other machines cannot reach
	}
	if path := vars[publicKeyFile]; path != "" && local == nil {
		b, _ := os.ReadFile(path) // if the file cannot be read, the variable problems already contains that error
		s.ForFollowers[sharedPublicKeys] = string(b)
	}
	problems = append(problems, s.checkTogether(vars)...)
	if s.LinkDays == zeroDays {
		problems = append(problems, "LINK_DAYS must be at least 1")
	}
	warnings = s.warnings(vars, allowed)
	slices.Sort(warnings)
	slices.Sort(problems)
	return s, warnings, slices.Compact(problems)
}

// strayText returns a remark for the operator if an invalid value contains a quotation mark or a
// comment. Otherwise it returns "".
func strayText(value string) string {
	switch {
	case strings.ContainsAny(value, "\"'“”„"):
		return " (the value contains a quotation mark)"
	case strings.Contains(value, " #"):
		return " (the value contains a comment)"
	}
	return ""
}

// checkTogether finds settings that do not fit together.
func (s *Settings) checkTogether(vars map[string]string) (problems []string) {
	_, dc := vars["TELEGRAM_DC_ADDR"]
	_, key := vars[publicKeyFile]
	if dc != key {
		problems = append(problems, "TELEGRAM_DC_ADDR and TELEGRAM_PUBLIC_KEY_FILE go together: set both or neither")
	}
	if s.BotToken != "" && slices.ContainsFunc(s.HelperTokens, func(t BotToken) bool { return t.Bot() == s.BotToken.Bot() }) {
		problems = append(problems, "TELEGRAM_HELPER_BOT_TOKENS contains the main bot: remove its token there")
	}
	// If the settings come from the leader, ADMIN_USERS may have an id that is missing in
	// AUTH_USERS: the leader has removed this user, who can no longer log in, but the node's own
	// ADMIN_USERS still has the id.
	if s.local == nil && slices.ContainsFunc(s.AdminUsers, func(id int64) bool { return !s.People().Allows(id) }) {
		problems = append(problems, "ADMIN_USERS has an id that is missing in AUTH_USERS: add it there")
	}
	if _, set := vars["CLUSTER_SECRET"]; !set && len(s.ClusterSeeds)+len(s.ClusterNext) > 0 {
		problems = append(problems, "CLUSTER_SECRET is missing: CLUSTER_SEEDS and CLUSTER_SECRET_NEXT have no effect without it")
	}
	if s.JoinsCluster() && len(s.ClusterSeeds) == 0 && !s.Announced() {
		problems = append(problems,
			"CLUSTER_SEEDS is missing: this node has no TELEGRAM_BOT_TOKEN, so it must join another node, and from a loopback address in CLUSTER_BIND it cannot find one by itself")
	}
	_, cert := vars["TLS_CERT_FILE"]
	_, certKey := vars["TLS_KEY_FILE"]
	if cert != certKey {
		problems = append(problems, "TLS_CERT_FILE and TLS_KEY_FILE go together: set both or neither")
	} else if s.TLSCert != "" && s.TLSKey != "" && s.local == nil {
		// While the node runs, a certificate that does not match its key is no error: somebody may have
		// replaced only one of the two files so far.
		if _, err := readCertificate(string(s.TLSCert), string(s.TLSKey)); err != nil {
			problems = append(problems, "TLS_CERT_FILE and TLS_KEY_FILE "+reasonOf(err))
		}
	}
	if _, p, err := net.SplitHostPort(s.Address()); err == nil && p == s.MetricsBind.port() {
		problems = append(problems, "PRIVATE_BIND has the same port as the web app, which is open to everybody: choose another port")
	}
	return append(problems, s.checkHTTPS(vars)...)
}

// Address returns the address, with the port, at which the node listens for the web app and the
// API.
func (s *Settings) Address() string {
	return net.JoinHostPort(string(s.Host), strconv.Itoa(int(s.ServerPort())))
}

func (s *Settings) ServerPort() uint16 { return uint16(cmp.Or(s.Port, s.PaaSPort, 8000)) }

// HTTPS reports whether browsers reach this node by HTTPS, according to WEB_BASE_URL.
func (s *Settings) HTTPS() bool { return strings.HasPrefix(string(s.WebBase), "https://") }

// CatalogURL returns the URL of the library's database. The default is an SQLite file in the data
// directory.
func (s *Settings) CatalogURL() string {
	return cmp.Or(string(s.DatabaseURL), "sqlite:///"+filepath.Join(string(s.DataDir), DefaultDatabase))
}

// UsesSQLite reports whether the library is an SQLite file, which only one process at a time can
// use.
func (s *Settings) UsesSQLite() bool { return strings.HasPrefix(s.CatalogURL(), "sqlite:") }

func (s *Settings) AccessTokenLife() time.Duration {
	return time.Duration(s.JWTMinutes.n) * time.Minute
}

// Problems is the error that the settings have these problems. Its text is printed as it is.
type Problems []string

func (e Problems) Error() string {
	return "teleplay: there are problems in the settings:\n  " + strings.Join(e, "\n  ")
}

// BotTokens returns the tokens of all bots of this node: first the main bot, if this node has
// TELEGRAM_BOT_TOKEN, then the helper bots.
func (s *Settings) BotTokens() (tokens []string) {
	if s.BotToken != "" {
		tokens = append(tokens, string(s.BotToken))
	}
	for _, t := range s.HelperTokens {
		tokens = append(tokens, string(t))
	}
	return tokens
}

// ForBackup returns the settings that a copy of the catalog contains: those of the library, and of this
// machine only its house. The values are in base64, because a secret from a file may be no text.
func (s *Settings) ForBackup() map[string]string {
	values := map[string]string{}
	for _, name := range append(slices.Collect(maps.Keys(s.ForFollowers)), "TELEGRAM_BOT_TOKEN", "CLUSTER_SECRET", "SITE") {
		if value := s.Vars[name]; value != "" && name != "TELEGRAM_DC_ADDR" && name != sharedPublicKeys {
			values[name] = base64.StdEncoding.EncodeToString([]byte(value))
		}
	}
	return values
}

// SecretsInBackup returns the names of the secret settings that a backup contains.
func (s *Settings) SecretsInBackup() (names []string) {
	values := s.ForBackup()
	for f := range reflect.TypeFor[Settings]().Fields() {
		if name, _, _ := strings.Cut(f.Tag.Get("env"), ","); f.Tag.Get("file") != "" && values[name] != "" { // only secrets can be read from files
			names = append(names, name)
		}
	}
	return names
}
