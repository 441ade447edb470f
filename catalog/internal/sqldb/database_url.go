package sqldb

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func DialectOf(url string) (Dialect, error) {
	sqlDialect, err := parseURL(PlainURL(url))
	if err != nil {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "", "DATABASE_URL "+err.Error())
	}
	return sqlDialect, nil
}

// CheckURL returns the URL of a database with a plain scheme: sqlite, postgres or postgresql. The
// text of an error continues a sentence that begins with the name of the URL, and contains no part
// of the password.
func CheckURL(url string) (string, error) {
	url = PlainURL(url)
	_, err := parseURL(url)
	return url, err
}

// scheme matches the scheme of a database URL. Some programs also write the name of a driver there,
// as in postgresql+asyncpg://… and jdbc:postgresql://….
var scheme = regexp.MustCompile(`(?i)^(?:jdbc:)?(sqlite|postgres|postgresql)(?:\+\w+)?:`)

// PlainURL removes drivers and capital letters from the scheme of a database URL.
func PlainURL(url string) string {
	return scheme.ReplaceAllStringFunc(url, func(s string) string { return strings.ToLower(scheme.FindStringSubmatch(s)[1]) + ":" })
}

func parseURL(url string) (Dialect, error) {
	kind, rest, _ := strings.Cut(url, "://")
	switch kind {
	case "sqlite":
		path, ok := strings.CutPrefix(rest, "/")
		if !ok || path == "" {
			return nil, errors.New("has no path of an SQLite file: write sqlite:///PATH, with three slashes")
		}
		if _, parameters, _ := strings.Cut(path, "?"); strings.Contains(parameters, "=") {
			if _, err := os.Stat(path); err != nil { // the path of an existing file may contain a question mark
				return nil, errors.New("has parameters, but an SQLite file needs none: remove the question mark and the text after it")
			}
		}
		return NewSQLite(path)
	case "postgres", "postgresql":
		return NewPostgres(url)
	}
	return nil, errors.New("is neither sqlite:///PATH nor postgres://USER:PASSWORD@HOST/NAME; TelePlay supports only these databases")
}

// foreignParameters are parameters in the URL of a database that TelePlay ignores. Hosting companies
// and other programs add them for other drivers, and a PostgreSQL server would refuse them.
var foreignParameters = []string{
	"binary_parameters", "charset", "connection_limit", "encoding", "fallback_application_name", "gssencmode",
	"keepalives", "keepalives_count", "keepalives_idle", "keepalives_interval", "pgbouncer", "pool", "pool_size",
	"pool_timeout", "prepared_statements", "prepareThreshold", "serverVersion", "socket_timeout", "sslcompression",
	"statement_cache_size", "supa", "uselibpqcompat", "workaround",
}

// NewPostgres returns the dialect for a URL that begins with postgres:// or postgresql://. The text
// of an error continues a sentence that begins with the name of the URL.
func NewPostgres(url string) (Dialect, error) {
	config, err := pgx.ParseConfig(url)
	address, parameters, _ := strings.Cut(url, "?")
	_, rest, _ := strings.Cut(address, "://")
	host, database, _ := strings.Cut(rest, "/")
	_, addressErr := pgx.ParseConfig(address)
	// An @ in one of these places belongs to the password. Then messages would show a part of the
	// password as the name of the host or the database.
	misread := strings.Count(host, "@") > 1 || strings.Contains(database, "@") || (err != nil && strings.Contains(parameters, "@"))
	if addressErr != nil || misread {
		return nil, errors.New("cannot be read: write postgres://USER:PASSWORD@HOST/NAME, and special characters of the password as %XX, like %40 for @")
	}
	if err != nil {
		name := ""
		for parameter := range strings.SplitSeq(parameters, "&") {
			if _, err := pgx.ParseConfig(address + "?" + parameter); err != nil {
				name, _, _ = strings.Cut(parameter, "=")
			}
		}
		return nil, errors.New("has a wrong value of the parameter " + name)
	}
	for name, value := range config.RuntimeParams {
		if slices.Contains(foreignParameters, name) || (name == "schema" && value == "public") {
			delete(config.RuntimeParams, name)
		}
	}
	config.ConnectTimeout = 3 * time.Second
	for name, value := range pgSettings {
		if _, set := config.RuntimeParams[name]; !set {
			config.RuntimeParams[name] = value
		}
	}
	return Postgres{config}, nil
}
