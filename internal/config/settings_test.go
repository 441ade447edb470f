package config

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const testClusterSecret, testSecret = "a secret of at least thirty-two bytes", "0123456789abcdef0123456789abcdef"

// validSettings returns settings without a problem.
func validSettings() map[string]string {
	return map[string]string{
		"TELEGRAM_API_ID": "1", "TELEGRAM_API_HASH": "hash", "TELEGRAM_STORAGE_CHANNEL_ID": "-1001700000001",
		"TELEGRAM_BOT_TOKEN": "7000001:AAAAAAAAAAAAAAAA", "JWT_SECRET": strings.Repeat("k", 32), "AUTH_USERS": "1",
	}
}

func envList(m map[string]string) (list []string) {
	for k, v := range m {
		list = append(list, k+"="+v)
	}
	return list
}

func TestWrongSettings(t *testing.T) {
	for _, c := range []struct{ name, value, want string }{
		{"TELEGRAM_API_ID", "", "is missing"},
		{"TELEGRAM_API_ID", "abc", "is not a number"},
		{"TELEGRAM_API_HASH", "  ", "is missing"},
		{"TELEGRAM_STORAGE_CHANNEL_ID", "123", "starts with -100"},
		{"TELEGRAM_STORAGE_CHANNEL_ID", "-100", "starts with -100"},
		{"TELEGRAM_BOT_TOKEN", "hello", "@BotFather"},
		{"TELEGRAM_HELPER_BOT_TOKENS", "7000002:BBBBBBBBBBBB,7000002:BBBBBBBBBBBB", "twice"},
		{"TELEGRAM_HELPER_BOT_TOKENS", "7000001:AAAAAAAAAAAAAAAA", "main bot"},
		{"TELEGRAM_HELPER_BOT_TOKENS", "7000001:an-older-token-of-it", "main bot"},
		{"TELEGRAM_HELPER_BOT_TOKENS", "7000002:BBBBBBBBBBBB,7000002:CCCCCCCCCCCC", "twice"},
		{"AUTH_USERS_FILE", "/run/secrets/users", "only secrets"},
		{"TELEGRAM_HELPER_BOT_TOKENS", "7000002:BBBBBBBBBBBB,", "not a bot's token"},
		{"JWT_SECRET", "short-secret-value", "shorter than 32"},
		{"JWT_SECRET", "change-me-in-production", "everybody knows"},
		{"JWT_SECRET", "your-super-secret-key-change-this-now-please", "everybody knows"},
		{"DATABASE_URL", "mysql://x", "neither sqlite:///PATH nor postgres://"},
		{"DATABASE_URL", "sqlite://teleplay.db", "three slashes"},
		{"DATABASE_URL", "postgres://me:50%off@db/films", "%XX"},
		{"DATABASE_URL", "postgres://me:secret@db/films?color=red&sslmode=no-verify", "parameter sslmode"},
		{"WEB_BASE_URL", "films.home.arpa", "origin"},
		{"WEB_BASE_URL", "https://films.home.arpa/app", "origin"},
		{"AUTH_USERS", "1,x", "entry"},
		{"AUTH_USERS", "1;2", "entry"},
		{"AUTH_USERS", "0", "entry"},
		{"AUTH_USERS", "*,1", "entry"},
		{"AUTH_USERS", "-1", "entry"},
		{"ADMIN_USERS", "*", "entry"},
		{"ADMIN_USERS", "1,x", "entry"},
		{"ADMIN_USERS", "1,2", "is missing in AUTH_USERS"},
		{"SERVER_PORT", "70000", "port"},
		{"SERVER_HOST", "127.0.0.1:8000", "SERVER_PORT"},
		{"PRIVATE_BIND", "8001", "127.0.0.1:8001"},
		{"PRIVATE_BIND", "127.0.0.1:8000", "same port as the web app"},
		{"TLS_CERT_FILE", "/nowhere/cert.pem", "go together"},
		{"DATA_DIR", "~/films", "only a shell"},
		{"CACHE_DISK_DIR", "~/films", "only a shell"},
		{"DATABASE_URL", "sqlite:///~/films.db", "only a shell"},
		{"CACHE_MEMORY", "lots", "size"},
		{"CACHE_MEMORY", "1KiB", "below"},
		{"CACHE_DISK_SIZE", "10 GB", "size"},
		{"CACHE_DISK_SIZE", "-1", "size"},
		{"CACHE_DISK_SIZE", "32", "0 turns"},
		{"FILL", "no", "on or off"},
		{"CONVERT_PICTURES", "-1", "from 0 to 64"},
		{"CONVERT_DISK_SIZE", "2", "with its unit"},
		{"FFMPEG_PATH", "~/ffmpeg", "only a shell"},
		{"FILL_RATE", "2", "with its unit"},
		{"UPLOAD_RATE", "31KiB", "below 32KiB"},
		{"NIGHT_HOURS", "2:00-6:00", "like 2-6"},
		{"FILL_PER_DAY", "0", "remove the setting"},
		{"KEEP_SIZE", "500", "with its unit"},
		{"KEEP_SIZE", "half of it", "size"},
		{"KEEP_WAIT", "6", "like 90m"},
		{"KEEP_WAIT", "-1h", "like 90m"},
		{"TRUSTED_PROXIES", "10.0.0.1", "network"},
		{"TELEGRAM_DC_ADDR", "2=127.0.0.1:1", "go together"},
		{"TELEGRAM_DC_ADDR", "nowhere", "ID=HOST:PORT"},
		{"TELEGRAM_PROXY", "http://10.0.0.1:8080", "neither the link of a proxy"},
		{"TELEGRAM_PROXY", "tg://proxy?server=10.0.0.1&port=443&secret=0011", "copy the whole link"},
		{"LOG_LEVEL", "loud", "debug"},
		{"LEGACY_APPS", "everything", "url-token"},
		{"LEGACY_APPS", "off,code", "url-token"},
	} {
		t.Run(c.name+" "+c.value, func(t *testing.T) {
			m := validSettings()
			m[c.name] = c.value
			_, _, problems := Read(envList(m), t.TempDir())
			all := strings.Join(problems, "\n")
			if len(problems) == 0 || !strings.Contains(all, c.name) || !strings.Contains(all, c.want) {
				t.Errorf("reading the wrong setting returned the problems %q, want %s with %q", problems, c.name, c.want)
			}
			if v := strings.TrimSpace(c.value); len(v) > 6 && strings.Contains(all, v) {
				t.Errorf("the problems must not contain the value of the setting: %q", problems)
			}
		})
	}
}

func TestAddresses(t *testing.T) {
	for _, c := range []struct{ host, port, paas, want string }{
		{"", "", "", "0.0.0.0:8000"}, {"::1", "9000", "", "[::1]:9000"}, {"127.0.0.1", "", "9100", "127.0.0.1:9100"},
		{"127.0.0.1", "9000", "not a port", "127.0.0.1:9000"}, {"[::]", "", "", "[::]:8000"},
	} {
		m := validSettings()
		m["SERVER_HOST"], m["SERVER_PORT"], m["PORT"] = c.host, c.port, c.paas
		s, _, problems := Read(envList(m), t.TempDir())
		if len(problems) != 0 || s.Address() != c.want {
			t.Errorf("with %+v the node's address is %s; problems %q", c, s.Address(), problems)
		}
	}
}

func TestDefaultHostHasBothIPVersions(t *testing.T) {
	probe, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		needs.MissingRight(t, "IPv6 on the loopback interface")
	}
	probe.Close()
	for _, host := range []string{"", "::"} {
		m := validSettings()
		m["SERVER_HOST"], m["SERVER_PORT"] = host, fmt.Sprint(freeport.For(t))
		s, _, _ := Read(envList(m), t.TempDir())
		ln, err := Listen(s.Address())
		if err != nil {
			t.Fatal(err)
		}
		defer ln.Close()
		for _, client := range []string{"127.0.0.1", "::1"} {
			c, err := net.Dial("tcp", net.JoinHostPort(client, m["SERVER_PORT"]))
			if err != nil {
				t.Fatalf("with SERVER_HOST=%s: %v", host, err)
			}
			c.Close()
		}
	}
}

func TestLegacyApps(t *testing.T) {
	for value, want := range map[string]legacyApps{
		"": AllowBareCode, "code": AllowBareCode, "off": 0, "url-token": AllowURLToken, "code, url-token": AllowBareCode | AllowURLToken,
	} {
		m := validSettings()
		m["LEGACY_APPS"] = value
		if s, _, problems := Read(envList(m), t.TempDir()); len(problems) != 0 || s.LegacyApps != want {
			t.Errorf("LEGACY_APPS=%q was read as the bits %b; problems %q", value, s.LegacyApps, problems)
		}
	}
}

func TestValidSettings(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, ".env"),
		[]byte("SERVER_PORT=9000\nWEB_BASE_URL=https://films.example.org/\nTELEGRAM_API_ID=5\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m := validSettings()
	m["CACHE_MEMORY"] = "2GiB"
	m["JWT_EXPIRY_MINUTES"] = "10080"
	m["TELEGRAM_TYPO"] = "x"
	s, warnings, problems := Read(envList(m), dir)
	if len(problems) != 0 {
		t.Fatalf("valid settings have the problems %q", problems)
	}
	if s.Address() != "0.0.0.0:9000" || s.WebBase != "https://films.example.org" || s.APIID != 1 || s.CacheMemory != 2<<30 || s.JWTMinutes.n != 1440 {
		t.Errorf("the settings were read as %+v", s)
	}
	if all := strings.Join(warnings, "\n"); !strings.Contains(all, "TELEGRAM_TYPO") || !strings.Contains(all, "1440") || len(warnings) != 2 {
		t.Errorf("the settings have the warnings %q, want one about TELEGRAM_TYPO and one about 1440 minutes", warnings)
	}
	delete(m, "AUTH_USERS")
	m["PRIVATE_BIND"] = "127.0.0.1:8002"
	if s, warnings, _ := Read(envList(m), dir); len(warnings) != 2 || s.People().Allows(1) {
		t.Errorf("without AUTH_USERS the settings say %+v and have the warnings %q, want nobody and two", s.People(), warnings)
	}
	m["AUTH_USERS"], m["ADMIN_USERS"] = "*", "5"
	if s, warnings, problems := Read(envList(m), dir); len(warnings) != 3 || len(problems) > 0 || !s.People().Allows(1) {
		t.Errorf("the settings have the warnings %q and the problems %q, want three warnings, one of them about the open library", warnings, problems)
	}
}

func TestSecretsAreNotPrinted(t *testing.T) {
	m := validSettings()
	m["DATABASE_URL"] = "postgresql://me:films@%2Fvar%2Frun%2Fpostgresql/teleplay"
	s, _, problems := Read(envList(m), t.TempDir())
	if len(problems) != 0 || s.CatalogURL() != m["DATABASE_URL"] {
		t.Fatalf("DATABASE_URL was read as %q with the problems %q", s.CatalogURL(), problems)
	}
	var b strings.Builder
	NewLog(&b, 0, "text").Info("the values of these settings must be hidden", "a", s.JWTSecret, "b", s.BotToken, "c", s.APIHash, "d", s.DatabaseURL)
	for _, v := range []string{m["JWT_SECRET"], m["TELEGRAM_BOT_TOKEN"], "=hash", "films"} {
		if strings.Contains(b.String(), v) {
			t.Errorf("the log shows a secret: %s", b.String())
		}
	}
}

func TestDays(t *testing.T) {
	for value, want := range map[string]time.Duration{"": 30 * 24 * time.Hour, "0": 1, "7": 7 * 24 * time.Hour} {
		m := validSettings()
		m["TRASH_DAYS"], m["LINK_DAYS"] = value, "8"
		s, warnings, problems := Read(envList(m), t.TempDir())
		if len(problems) != 0 || time.Duration(s.TrashDays) != want || time.Duration(s.LinkDays) != 8*24*time.Hour {
			t.Errorf("TRASH_DAYS=%q: trash %v, links %v, problems %q", value, time.Duration(s.TrashDays), time.Duration(s.LinkDays), problems)
		}
		if warned := strings.Contains(strings.Join(warnings, "\n"), "TRASH_DAYS"); warned != (value == "0") {
			t.Errorf("TRASH_DAYS=%q has the warnings %q", value, warnings)
		}
	}
	m := validSettings()
	for _, bad := range [][2]string{{"-1", "soon"}, {"1.5", "0"}} {
		m["TRASH_DAYS"], m["LINK_DAYS"] = bad[0], bad[1]
		if _, _, problems := Read(envList(m), t.TempDir()); len(problems) != 2 {
			t.Errorf("the invalid values %q of TRASH_DAYS and LINK_DAYS have the problems %q, want one for each", bad, problems)
		}
	}
}

// TestBlankSettings checks that a blank environment variable counts as unset, so that it does not
// replace the value in the file .env.
func TestBlankSettings(t *testing.T) {
	dir, m := t.TempDir(), validSettings()
	if err := os.WriteFile(filepath.Join(dir, ".env"), []byte("AUTH_USERS=7\nADMIN_USERS=\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m["AUTH_USERS"], m["SERVER_PORT"] = " ", ""
	s, warnings, problems := Read(envList(m), dir)
	if len(problems)+len(warnings) != 0 || len(s.AuthUsers) != 1 || s.AuthUsers[0] != 7 {
		t.Errorf("AUTH_USERS was read as %v, want the value 7 in .env; warnings %q, problems %q", s.AuthUsers, warnings, problems)
	}
}

func TestDiskSettings(t *testing.T) {
	for _, c := range []struct {
		dir, size string
		wantDir   string
		wantSize  int64
		wantOn    bool
	}{
		{"", "", "data/cache", 0, true},
		{"/mnt/films", "20GiB", "/mnt/films", 20 << 30, true},
		{"", "67108864", "data/cache", 64 << 20, true},
		{"", "0", "data/cache", 0, false},
		{"/mnt/films", "0 GiB", "/mnt/films", 0, false},
	} {
		m := validSettings()
		m["CACHE_DISK_DIR"], m["CACHE_DISK_SIZE"] = c.dir, c.size
		s, warnings, problems := Read(envList(m), t.TempDir())
		if dir, size, on := s.DiskCache(); len(problems)+len(warnings) != 0 || dir != c.wantDir || size != c.wantSize || on != c.wantOn {
			t.Errorf("%+v: diskCache returned the directory %s, the size %d and %v; warnings %q, problems %q", c, dir, size, on, warnings, problems)
		}
	}
}

func TestKeepLimit(t *testing.T) {
	const unset = -1
	for _, c := range []struct {
		size, weight string
		want         int64
	}{{"", "", unset}, {"0", "", 0}, {"2GiB", "", 2 << 30}, {"", "0", 0}, {"2GiB", "0", 2 << 30}} {
		m := validSettings()
		m["CLUSTER_SECRET"], m["KEEP_SIZE"], m["RING_WEIGHT"] = testClusterSecret, c.size, c.weight
		s, _, problems := Read(envList(m), t.TempDir())
		got := int64(unset)
		if n := s.KeepLimit(); n != nil {
			got = *n
		}
		if got != c.want || len(problems) > 0 {
			t.Errorf("%+v: the limit is %d, with the problems %q", c, got, problems)
		}
	}
}

func TestClientIPHeaderIsOneName(t *testing.T) {
	for value, valid := range map[string]bool{
		"X-Real-IP": true, "cf-connecting-ip": true, "X-Real-IP:": false, "a, b": false, "10.0.0.1": false, "x-forwarded-for": false,
	} {
		if err := new(addressHeader).UnmarshalText([]byte(value)); (err == nil) != valid {
			t.Errorf("CLIENT_IP_HEADER=%s has the error %v", value, err)
		}
	}
}
