package api_test

import (
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestLeavingAChildsProfileNeedsThePIN(t *testing.T) {
	srv := newTestServer(t, apitest.OnlyAda)
	parent := srv.Login(srv.Ada).AccessToken
	mia, teen, adult := srv.AddProfile(parent, `{"name":"Mia","max_age":6}`), srv.AddProfile(parent,
		`{"name":"Max","max_age":16}`), srv.AddProfile(parent, `{"name":"Tom"}`)
	tv := srv.SwitchTo(srv.Login(srv.Ada).AccessToken, teen, "").AccessToken
	srv.SetPIN(parent, "0042")
	if user, err := srv.DB.User(t.Context(), srv.Ada.ID); err != nil || !user.HasPIN {
		t.Fatalf("the stored user is %+v, %v", user, err)
	}
	for _, profile := range []int32{0, mia, adult} {
		srv.WantError(403, "pin_required", apitest.SwitchCall(tv, profile, ""))
		srv.WantError(403, "wrong_pin", apitest.SwitchCall(tv, profile, "00420"))
	}
	if me := currentUser(srv, tv); me.Profile.ID != teen || !me.Profile.Child || me.Admin || me.Scope != teleplay.ScopeWatch {
		t.Errorf("the child is %+v", me)
	}
	tv = srv.SwitchTo(tv, adult, "0042").AccessToken
	if me := currentUser(srv, tv); me.Profile.ID != adult || !me.Admin || me.Scope != teleplay.ScopeAll {
		t.Errorf("the adult is %+v", me)
	}
	srv.WantError(403, "wrong_pin", apitest.SwitchCall(tv, 0, "1111"))
	tv = srv.SwitchTo(tv, mia, "").AccessToken
	srv.SetPIN(parent, nil)
	leaveChild(srv, tv, 0)

	watching := srv.SwitchTo(srv.LoginWithScope(srv.Ada, teleplay.ScopeWatch).AccessToken, mia, "").AccessToken
	if me := currentUser(srv, leaveChild(srv, watching, 0)); me.Scope != teleplay.ScopeWatch {
		t.Errorf("a login that could only watch is now %+v", me)
	}
}

func TestGuessesOfThePINAreLimited(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *apitest.Options) { o.AccessLife = 24 * time.Hour })
	parent := srv.Login(srv.Ada).AccessToken
	mia := srv.AddProfile(parent, `{"name":"Mia","max_age":6}`)
	srv.SetPIN(parent, "2468")
	var tvs []string
	for range 5 {
		tvs = append(tvs, srv.SwitchTo(srv.Login(srv.Ada).AccessToken, mia, "").AccessToken)
	}
	// The first waits, of a few minutes, could pass on a busy machine. So the test begins with so many wrong guesses
	// that each further one must wait an hour.
	for range 20 {
		_, _, err := srv.DB.Profiles.CountGuess(t.Context(), srv.Ada.ID, func(int) time.Duration { return 0 })
		check.OK(t, err)
	}
	srv.Clock.Advance(time.Hour)
	var guesses sync.WaitGroup
	statuses := make(chan int, 20)
	for i := range cap(statuses) {
		guesses.Go(func() { statuses <- srv.Do(apitest.SwitchCall(tvs[i%len(tvs)], 0, strconv.Itoa(1000+i))).StatusCode })
	}
	guesses.Wait()
	count := map[int]int{}
	for range cap(statuses) {
		count[<-statuses]++
	}
	if count[403] != 1 || count[429] != 19 {
		t.Errorf("20 parallel guesses got the statuses %v, want one to be checked", count)
	}
	restarted := srv.AnotherNode(func(o *apitest.Options) { o.AccessLife = 24 * time.Hour })
	a := restarted.WantError(429, "rate_limited", apitest.SwitchCall(tvs[0], 0, "2468"))
	if wait, _ := strconv.Atoi(a.Header.Get("Retry-After")); wait < 1800 || wait > 3600 {
		t.Errorf("Retry-After is %d s, want about an hour", wait)
	}
	restarted.SwitchTo(parent, mia, "") // a child's profile can still be chosen

	srv.Clock.Advance(time.Hour)
	srv.SwitchTo(tvs[0], 0, "2468")
	for range 5 { // the right PIN has made five guesses free again
		srv.WantError(403, "wrong_pin", apitest.SwitchCall(tvs[1], 0, "1111"))
	}
	srv.SetPIN(srv.Login(srv.Ada).AccessToken, "1357") // the parent has forgotten the PIN
	srv.SwitchTo(tvs[1], 0, "1357")
}

// Each way to log in needs a secret from Telegram that works only once. The child's own tokens replace none of them.
func TestChildGetsNoWiderLogin(t *testing.T) {
	srv := newTestServer(t, func(o *apitest.Options) { o.BotToken = []byte(botToken) })
	parent := srv.Login(srv.Ada).AccessToken
	mia := srv.AddProfile(parent, `{"name":"Mia","max_age":6}`)
	srv.SetPIN(parent, "2468")
	newCode := func(token string) apitest.LoginCode {
		return apitest.Decode[apitest.LoginCode](t,
			srv.WantStatus(200, apitest.Call{Method: "POST", Path: apitest.GenerateCode, Token: token, Body: `{"device_name":"TV"}`}))
	}
	code := newCode("")
	srv.AnswerCode(srv.Ada, code.Code, 0)
	data := initData(botToken, map[string]string{"auth_date": strconv.FormatInt(srv.Clock.Now().Unix(), 10), "user": `{"id":700000001,"first_name":"Ada"}`})
	for path, body := range map[string]map[string]any{
		apitest.Verify: {"device_code": code.DeviceCode}, "/api/auth/web-link": {"key": srv.Key(srv.Ada)}, "/api/auth/telegram": {"init_data": data},
	} {
		c := apitest.Call{Method: "POST", Path: path, Body: body}
		c.Token = srv.SwitchTo(apitest.Decode[apitest.Login](t, srv.WantStatus(200, c)).AccessToken, mia, "").AccessToken
		if a := srv.Do(c); a.StatusCode/100 != 4 {
			t.Errorf("the child has repeated its login at %s: %d %s", path, a.StatusCode, a.Bytes)
		}
		srv.WantStatus(202,
			apitest.Call{Method: "POST", Path: apitest.Verify, Token: c.Token, Body: map[string]any{"device_code": newCode(c.Token).DeviceCode}})
		srv.WantError(403, "forbidden", apitest.Call{Method: "POST", Path: "/api/auth/app-passwords", Token: c.Token, Body: `{"name":"Kodi","scope":"watch"}`})
	}
}
