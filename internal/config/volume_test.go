package config

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestNoLibraryBeginsWithoutAVolume(t *testing.T) {
	dir := RealPath(filePath(t.TempDir()))
	read := func(env string) *Settings {
		s, _, _ := Read(append(strings.Fields(strings.ReplaceAll(env, "$", dir)), "DATA_DIR="+dir), dir)
		return &s
	}
	const railway = "RAILWAY_DEPLOYMENT_ID=1 "
	for env, refused := range map[string]bool{
		"": false, railway: true, railway + "RAILWAY_VOLUME_MOUNT_PATH=$": false, railway + "RAILWAY_VOLUME_MOUNT_PATH=$/other": true,
		railway + "DATABASE_URL=postgres://me@db/films":                             false,
		railway + "RAILWAY_VOLUME_MOUNT_PATH=$/v DATABASE_URL=sqlite:///$/v/a.db":   false,
		railway + "RAILWAY_VOLUME_MOUNT_PATH=$ DATABASE_URL=sqlite:///$-other/a.db": true,
	} {
		if err := read(env).CheckVolume(); (err != nil) != refused {
			t.Errorf("%s: the error is %v, want refused = %v", env, err, refused)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, DefaultDatabase), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if s := read(railway); s.CheckVolume() != nil || s.VolumeProblem() == "" {
		t.Errorf("an existing library gives the error %v and the problem %q, want only the problem", s.CheckVolume(), s.VolumeProblem())
	}
}

func TestOtherHostsAreJudgedByTheirMounts(t *testing.T) {
	for host, vars := range map[string]map[string]string{"Render": {"RENDER": "true"}, "CapRover": {"CAPROVER_GIT_COMMIT_SHA": "a"}, "": {}} {
		for _, c := range []struct {
			mounts []string
			want   string
		}{{nil, ""}, {[]string{"/", "/dat"}, host}, {[]string{"/", "/data"}, ""}} {
			if got := deletingHost(vars, "/data/node", func() []string { return c.mounts }); got != c.want {
				t.Errorf("%v with the mounts %v: the host is %q, want %q", vars, c.mounts, got, c.want)
			}
		}
	}
}
