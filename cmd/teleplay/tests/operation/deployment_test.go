package operation_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
)

// TestOneRequiredSettingMissing checks that teleplay serve names exactly the missing setting, and
// ends with exit code 2.
func TestOneRequiredSettingMissing(t *testing.T) {
	for _, name := range []string{"TELEGRAM_API_ID", "TELEGRAM_API_HASH", "TELEGRAM_BOT_TOKEN", "TELEGRAM_STORAGE_CHANNEL_ID", "JWT_SECRET"} {
		m := validSettings()
		delete(m, name)
		m["DATA_DIR"] = os.DevNull // if the check of the settings failed, no node could start and connect to Telegram
		status, _, stderr := proctest.RunCommand(t, envList(m), "serve")
		if status != 2 || !strings.Contains(stderr, name+" is missing") || strings.Count(stderr, "is missing") != 1 {
			t.Errorf("without %s, teleplay serve ended with exit code %d and the message %q", name, status, stderr)
		}
	}
}

// TestNodeOnHostingPlatform starts a node as platforms do: with PORT, and with secrets in files. The
// node has a URL for SQLite and no helper bots, and its links must lead to WEB_BASE_URL.
func TestNodeOnHostingPlatform(t *testing.T) {
	t.Parallel()
	const base = "https://films.example.org"
	f := &proctest.Fixture{T: t, Telegram: proctest.StartTelegram(t, "--bots=1"), Data: t.TempDir(), Port: freeport.For(t), Before: ":"}
	f.Telegram.StoreKeys(t, f.Data)
	dir := t.TempDir()
	database := filepath.Join(dir, "films.db")
	env := []string{"SERVER_PORT=", fmt.Sprintf("PORT=%d", f.Port), "WEB_BASE_URL=" + base, "DATABASE_URL=sqlite:///" + database, "TELEGRAM_HELPER_BOT_TOKENS="}
	for name, value := range map[string]string{"TELEGRAM_API_HASH": f.Telegram.APIHash, "TELEGRAM_BOT_TOKEN": f.Telegram.Bots[0].Token} {
		file := filepath.Join(dir, name)
		if err := os.WriteFile(file, []byte(value+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		env = append(env, name+"=", name+"_FILE="+file)
	}
	f.StartAndLogIn(env...)
	id := f.SendSynthetic(1, 1000, 0)
	if !exists(database) {
		t.Error("the node has not created the database in DATABASE_URL")
	}

	var chat struct{ Messages []demo.ChatMessage }
	f.Telegram.GetJSON(t, fmt.Sprintf("/users/%d/chats/%d?after_rev=0", f.User, f.Bot), &chat)
	if !strings.Contains(fmt.Sprint(chat), base+"/watch/"+id) {
		t.Errorf("the bot's reply has no button that leads to WEB_BASE_URL: %+v", chat)
	}
	var shared struct{ URL string }
	if err := f.API(t.Context(), http.MethodPost, "/api/links", map[string]any{"file_id": json.Number(id)}, &shared); err != nil ||
		!strings.HasPrefix(shared.URL, base+"/") {
		t.Errorf("the public link is %q (error %v), want one to WEB_BASE_URL", shared.URL, err)
	}
}

// TestDoctorWithWrongMainBot checks that teleplay doctor names TELEGRAM_BOT_TOKEN if Telegram does not
// know this token.
func TestDoctorWithWrongMainBot(t *testing.T) {
	f := newDoctorFixture(t)
	if err := f.Control.Do(t.Context(), http.MethodPatch, fmt.Sprintf("/bots/%d", f.Bots[0].ID), map[string]any{"revoked": true}, nil); err != nil {
		t.Fatal(err)
	}
	_, findings := f.runDoctor(t, "TELEGRAM_HELPER_BOT_TOKENS=")
	checkOneFault(t, findings, "(TELEGRAM_BOT_TOKEN) cannot log in: Telegram does not know its token", "@BotFather")
}
