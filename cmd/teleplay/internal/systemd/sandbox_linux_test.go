package systemd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// shown has the properties of the package's unit, as systemd 252 prints them.
const shown = unitVariable + `=LoadState=loaded
ReadWritePaths=
PrivateTmp=yes
ProtectHome=yes
ProtectSystem=strict
StateDirectory=teleplay
RequiresMountsFor=/var/tmp /etc/teleplay /var/lib/teleplay
`

func settings(t *testing.T, env ...string) *config.Settings {
	t.Helper()
	s, _, _ := config.Read(append([]string{"DATA_DIR=/var/lib/teleplay"}, env...), t.TempDir())
	return &s
}

func TestCheckUnit(t *testing.T) {
	const mount = "ProtectHome=tmpfs\nBindPaths=/a:/a:rbind -/home/My Disk:/home/My Disk:rbind\nRequiresMountsFor=\"/home/My Disk\" /var/lib/teleplay"
	for _, c := range []struct{ settings, dropIn, faults, warnings string }{
		{"", "", "", ""},
		{"CACHE_DISK_DIR=/var/lib/teleplay/other", "", "", ""},
		{"CACHE_DISK_DIR=/var/lib/teleplay2", "", "/var/lib/teleplay2 (CACHE_DISK_DIR)", ""},
		{"CACHE_DISK_DIR=/disk/a,CACHE_DISK_SIZE=0", "", "", ""},
		{"CACHE_DISK_DIR=/disk/a", "ReadWritePaths=-/disk/", "", "/disk/a (CACHE_DISK_DIR)"},
		{"CACHE_DISK_DIR=/disk/a", "ReadWritePaths=/disk\nRequiresMountsFor=/disk/a /var/lib/teleplay", "", ""},
		{"CACHE_DISK_DIR=/home/a", "ReadWritePaths=/home/a", "/home/a (CACHE_DISK_DIR)", ""},
		{"CACHE_DISK_DIR=/home/a", "ProtectHome=tmpfs\nBindReadOnlyPaths=/home/a:/home/a:rbind", "/home/a (CACHE_DISK_DIR)", ""},
		{"CACHE_DISK_DIR=/home/a", "BindPaths=/home/a:/home/a:rbind", "/home/a (CACHE_DISK_DIR)", ""},
		{"CACHE_DISK_DIR=/home/a", "ProtectHome=read-only\nReadWritePaths=/home/a", "", "/home/a (CACHE_DISK_DIR)"},
		{"CACHE_DISK_DIR=/home/My Disk/a", mount, "", ""},
		{"CACHE_DISK_DIR=/home/My", mount, "/home/My (CACHE_DISK_DIR)", ""},
		{"CACHE_DISK_DIR=/var/tmp/a", "", "", "/var/tmp/a (CACHE_DISK_DIR)"},
		{"DATA_DIR=/disk/a", "", "/disk/a (DATA_DIR)", ""},
		{"DATA_DIR=/var/tmp/a", "", "/var/tmp/a (DATA_DIR)", ""},
		{"DATABASE_URL=sqlite:////disk/a/films.db", "", "/disk/a (DATABASE_URL)", ""},
		{"DATABASE_URL=postgres://db/films,FFMPEG_PATH=off", "", "", ""},
		{"FFMPEG_PATH=/home/a/ffmpeg", "", "/home/a/ffmpeg (FFMPEG_PATH)", ""},
		{"TLS_CERT_FILE=/etc/cert,TLS_KEY_FILE=/home/a/key,OTHER_FILE=/home/b", "", "/home/a/key (TLS_KEY_FILE)", ""},
		{"JWT_SECRET_FILE=/home/a/jwt", "ProtectHome=tmpfs\nBindReadOnlyPaths=/home/a:/home/a:rbind", "", ""},
	} {
		faults, warnings := CheckUnit(settings(t, append(strings.Split(c.settings, ","), shown+c.dropIn)...))
		if got, want := fmt.Sprint(faults, warnings), "["+c.faults+"] ["+c.warnings+"]"; got != want {
			t.Errorf("%s with %q: faults and warnings are %s, want %s", c.settings, c.dropIn, got, want)
		}
	}
}

func TestTheServiceNeedsALinkAndItsTarget(t *testing.T) {
	root := resolve(t.TempDir())
	home, disk := root+"/home", root+"/disk"
	defer func(before []string) { homeDirs = before }(homeDirs)
	homeDirs = []string{home}
	for _, dir := range []string{home, disk} {
		check.OK(t, os.Mkdir(dir, 0o700))
		check.OK(t, os.WriteFile(dir+"/key", nil, 0o600))
	}
	for link, target := range map[string]string{
		root + "/cache": disk, home + "/cache": disk, disk + "/to-home": home + "/key", home + "/to-disk": disk + "/key",
	} {
		check.OK(t, os.Symlink(target, link))
	}
	dropIn := "PrivateTmp=no\nReadWritePaths=" + disk + "\nRequiresMountsFor=/var/lib/teleplay " + disk
	for setting, cure := range map[string]string{
		"CACHE_DISK_DIR=" + root + "/cache/new": "",
		"CACHE_DISK_DIR=" + home + "/cache":     "into CACHE_DISK_DIR: " + disk,
		"TLS_KEY_FILE=" + disk + "/to-home":     "BindReadOnlyPaths=" + home,
		"TLS_KEY_FILE=" + home + "/to-disk":     "BindReadOnlyPaths=" + home,
	} {
		faults, warnings := CheckUnit(settings(t, setting, shown+dropIn))
		if len(warnings) > 0 || len(faults) != min(len(cure), 1) || (cure != "" && !strings.HasSuffix(faults[0].Cure(), cure)) {
			t.Errorf("%s: got %v and %v, want the cure %q", setting, faults, warnings, cure)
		}
	}
}

func TestReadableSecretIsAmongThePaths(t *testing.T) {
	file := filepath.Join(t.TempDir(), "jwt")
	if err := os.WriteFile(file, []byte(config.NewSecret()), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := pathsOf(settings(t, "JWT_SECRET_FILE="+file)); len(got) != 2 || got[1].Path != (config.Path{Setting: "JWT_SECRET_FILE", Name: file}) {
		t.Errorf("got %v, want DATA_DIR and the secret's file", got)
	}
}

func TestOnlyTheServiceHasASandbox(t *testing.T) {
	env := []string{"DATA_DIR=" + t.TempDir(), "TLS_KEY_FILE=/home/nobody/key", "TLS_CERT_FILE=/etc/misspelled"}
	s := settings(t, env...)
	if faults, warnings := CheckUnit(s); len(faults)+len(warnings)+len(BlockedHere(s)) > 0 {
		t.Errorf("without the package: got %v, %v and %v", faults, warnings, BlockedHere(s))
	}
	got := BlockedHere(settings(t, append(env, insideVariable+"=1")...))
	if len(got) != 1 || got[0].Problem() != "systemd does not let the service see /home/nobody/key (TLS_KEY_FILE)" {
		t.Errorf("in the service: got %v, want only the key", got)
	}
}

func TestCureIsADropIn(t *testing.T) {
	const home = " [Service] ProtectHome=tmpfs TemporaryFileSystem=/home:ro /root:ro /run/user:ro "
	for p, want := range map[config.Path]string{
		{Name: "/home/cache", Written: true}:     "RequiresMountsFor=/home/cache" + home + "BindPaths=/home/cache",
		{Name: "/disk/100% full", Written: true}: `RequiresMountsFor="/disk/100%% full" [Service] BindPaths="/disk/100%% full"`,
		{Name: "/home/tls/key.pem"}:              "RequiresMountsFor=/home/tls" + home + "BindReadOnlyPaths=/home/tls",
	} {
		if got := strings.ReplaceAll((Path{Path: p}).Cure(), "\n    ", " "); !strings.HasSuffix(got, ": [Unit] "+want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
