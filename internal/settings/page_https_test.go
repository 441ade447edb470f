package settings

import (
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Each of these is refused before DuckDNS is asked.
func TestHTTPSRefusesWhatCannotWork(t *testing.T) {
	const token = "a7c4d0ad-114e-40ef-ba1d-d217904a50f2"
	for _, c := range []struct {
		env    string
		change setting.Change
		why    string
	}{
		{"SITE=a", setting.Change{Value: "films.example.org", Token: token}, "The name is not a name at DuckDNS"},
		{"SITE=a", setting.Change{Value: token, Token: token}, "The name looks like a token"},
		{"SITE=a", setting.Change{Value: "films"}, "The token is missing"},
		{"SITE=a", setting.Change{Value: "films", Token: token, Address: "nas"}, "The address is not an IPv4 address"},
		{"HTTPS_ADDRESS=127.0.0.2", setting.Change{Value: "films", Token: token, Address: "127.0.0.3"}, "HTTPS_ADDRESS is set in the environment"},
		{"SERVER_HOST=127.0.0.1", setting.Change{Value: "films", Token: token}, "Other devices cannot reach this machine"},
		{"SERVER_HOST=127.0.0.1", setting.Change{Value: "films", Token: token, Address: "192.168.1.20"}, "Other devices cannot reach this machine"},
		{"SITE=a", setting.Change{Value: "films", Token: token, Address: "192.168.1.20"}, "must first publish the port"},
		{"HTTPS_PORT=8443", setting.Change{Value: "films", Token: token}, "does not know the address of its host"},
	} {
		dir := t.TempDir()
		own, _, problems := config.Read([]string{"DATA_DIR=" + dir, "CLUSTER_SECRET=" + testSecret, "DUCKDNS_URL=http://127.0.0.1:1", c.env}, dir)
		check.Equal(t, len(problems), 0)
		_, err := (&Page{own: &own, inContainer: true}).httpsValues(t.Context(), c.change)
		wantRefusal(t, c, err, c.why)
	}
}
