package doctor

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/health"
)

// TestOnlyDoctorStartsLiveCheck: the metrics port has no login.
func TestOnlyDoctorStartsLiveCheck(t *testing.T) {
	dir := t.TempDir()
	settings, _, _ := config.Read([]string{"DATA_DIR=" + dir}, dir)
	s := httptest.NewServer(LiveCheckHandler("v1", settings, nil, nil))
	defer s.Close()
	post := func(token string, want int) {
		t.Helper()
		resp, err := postWithToken(t.Context(), s.URL+health.LiveCheckPath, token)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if body, _ := io.ReadAll(resp.Body); resp.StatusCode != want {
			t.Errorf("with the token %q, the response is %d %s, want %d", token, resp.StatusCode, body, want)
		}
	}
	post("right", http.StatusForbidden)
	if err := os.WriteFile(filepath.Join(dir, liveTokenFile), []byte(tokenHash("right")), 0o600); err != nil {
		t.Fatal(err)
	}
	post("", http.StatusForbidden)
	post(tokenHash("right"), http.StatusForbidden)
	post("right", http.StatusOK)
	post("right", http.StatusForbidden)
}
