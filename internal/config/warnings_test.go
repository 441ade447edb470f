package config

import (
	"strings"
	"testing"
)

func TestWarningsAboutTheHost(t *testing.T) {
	const onRailway = "RAILWAY_DEPLOYMENT_ID=1 DATA_DIR=/data/node "
	for env, want := range map[string]string{
		onRailway: "no Railway volume",
		onRailway + "RAILWAY_VOLUME_MOUNT_PATH=/dat":        "no Railway volume",
		onRailway + "RAILWAY_VOLUME_MOUNT_PATH=/data":       "",
		onRailway + "RAILWAY_VOLUME_MOUNT_PATH=/data/node/": "",
		"TZ=Europe/Berlim":           "TZ is not the name of a time zone",
		"TZ=Europe/Berlin":           "",
		"TZ=:/etc/localtime":         "",
		"CLIENT_IP_HEADER=X-Real-IP": "CLIENT_IP_HEADER has no effect",
		"CLIENT_IP_HEADER=X-Real-IP TRUSTED_PROXIES=10.0.0.0/8": "",
	} {
		_, warnings, _ := Read(strings.Fields(env), t.TempDir())
		if got := strings.Join(warnings, "\n"); !strings.Contains(got, want) || (want == "" && got != "") {
			t.Errorf("%s has the warnings %q, want %q", env, warnings, want)
		}
	}
}
