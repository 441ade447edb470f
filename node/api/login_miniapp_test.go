package api_test

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

const botToken = "110201543:AAHdqTcvCH1vGWJxfSeofSAs0K5PALDsaw"

// initData returns the data with which a Telegram Mini App logs in, signed with this bot token.
func initData(token string, fields map[string]string) string {
	sum := func(key, data string) string {
		m := hmac.New(sha256.New, []byte(key))
		m.Write([]byte(data))
		return string(m.Sum(nil))
	}
	var lines []string
	v := url.Values{}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		lines = append(lines, name+"="+fields[name])
		v.Set(name, fields[name])
	}
	v.Set("hash", hex.EncodeToString([]byte(sum(sum("WebAppData", token), strings.Join(lines, "\n")))))
	return v.Encode()
}

func TestMiniApp(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.BotToken, o.AuthUsers = []byte(botToken), []int64{700000001, 700000009} })
	fields := func(id int64, age time.Duration) map[string]string {
		return map[string]string{
			"auth_date": fmt.Sprint(srv.Clock.Now().Add(-age).Unix()), "query_id": "AAHdF6IQAAAAAN0XohDhrOrc", "signature": "for others",
			"user": fmt.Sprintf(`{"id":%d,"first_name":"Fay & co","last_name":"","username":"fay","language_code":"en"}`, id),
		}
	}
	enter := func(data string) apitest.Call {
		return apitest.Call{Method: "POST", Path: "/api/auth/telegram", Body: map[string]any{"init_data": data}}
	}
	good := initData(botToken, fields(700000009, 4*time.Minute))
	l := apitest.Decode[apitest.Login](t, srv.WantStatus(200, enter(good))) // the login also works for a user whom the bot does not know yet
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/auth/me", Token: l.AccessToken})
	if l := apitest.Decode[apitest.Login](t, srv.WantStatus(200, enter(initData(botToken, fields(700000001, 0))))); l.User.ID != srv.Ada.ID {
		t.Errorf("Ada is logged in as another user, with the ID %d", l.User.ID)
	}

	srv.WantStatus(200, apitest.Call{Method: "POST", Path: "/api/auth/logout-all", Token: l.AccessToken})
	other := fields(700000001, time.Minute) // login data that is a minute older than that of Ada's first login, so that the two always differ
	signed := initData(botToken, other)
	pair := strings.Split(good, "&")
	slices.Reverse(pair)
	for name, data := range map[string]string{
		"used before":                          good,
		"used before, fields in another order": strings.Join(pair, "&"),
		"too old":                              initData(botToken, fields(700000001, 5*time.Minute+time.Second)),
		"from the future":                      initData(botToken, fields(700000001, -2*time.Minute)),
		"signed by another bot":                initData("1:x", other),
		"signed without a bot token":           initData("", other),
		"signed for another user":              strings.Replace(signed, "700000001", "700000009", 1),
		"with an unsigned field":               signed + "&start_param=x",
		"with a repeated field":                signed + "&user=" + url.QueryEscape(other["user"]),
		"without a hash":                       signed[:strings.Index(signed, "hash=")] + "x=1",
		"nobody":                               initData(botToken, map[string]string{"auth_date": other["auth_date"]}),
		"without a date":                       initData(botToken, map[string]string{"user": other["user"]}),
		"garbage":                              "%zz",
	} {
		if a := srv.Do(enter(data)); a.StatusCode != 401 {
			t.Errorf("invalid init data (%s): want status 401, got %d: %s", name, a.StatusCode, a.Bytes)
		}
	}
	srv.WantError(403, "forbidden", enter(initData(botToken, fields(700000002, 0)))) // Bob cannot log in, because he is not in AUTH_USERS
	srv.WantError(422, "invalid", enter(""))
	srv.WantStatus(200, enter(signed)) // the failed attempts above have not used up this init data

	none := srv.AnotherNode(func(o *apitest.Options) { o.BotToken = nil })
	none.WantError(401, "unauthenticated", enter(initData("", fields(700000001, 0))))
}
