package api_test

import (
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestLeavingAChildsProfileNeedsThePIN(t *testing.T) {
	srv := newTestServer(t, onlyAda)
	parent := srv.login(srv.ada).AccessToken
	mia, teen, adult := srv.addProfile(parent, `{"name":"Mia","max_age":6}`), srv.addProfile(parent, `{"name":"Max","max_age":16}`), srv.addProfile(parent, `{"name":"Tom"}`)
	tv := srv.switchTo(srv.switchTo(srv.login(srv.ada).AccessToken, mia, "").AccessToken, teen, "").AccessToken
	srv.setPIN(parent, "0042")
	if user, err := srv.db.User(t.Context(), srv.ada.ID); err != nil || !user.HasPIN {
		t.Fatalf("the stored user is %+v, %v", user, err)
	}
	for _, profile := range []int32{0, mia, adult} {
		srv.wantError(403, "pin_required", switchCall(tv, profile, ""))
		srv.wantError(403, "wrong_pin", switchCall(tv, profile, "00420"))
	}
	if me := srv.me(tv); me.Profile.ID != teen || !me.Profile.Child || me.Admin || me.Scope != teleplay.ScopeWatch {
		t.Errorf("the child is %+v", me)
	}
	tv = srv.switchTo(tv, adult, "0042").AccessToken
	if me := srv.me(tv); me.Profile.ID != adult || !me.Admin || me.Scope != teleplay.ScopeAll {
		t.Errorf("the adult is %+v", me)
	}
	srv.wantError(403, "wrong_pin", switchCall(tv, 0, "1111"))
	tv = srv.switchTo(tv, mia, "").AccessToken
	srv.setPIN(parent, nil)
	srv.switchTo(tv, 0, "")

	watching := srv.switchTo(srv.loginWithScope(srv.ada, teleplay.ScopeWatch).AccessToken, mia, "").AccessToken
	if me := srv.me(srv.switchTo(watching, 0, "").AccessToken); me.Scope != teleplay.ScopeWatch {
		t.Errorf("a login that could only watch is now %+v", me)
	}
}

func TestGuessesOfThePINAreLimited(t *testing.T) {
	needs.RaceDetector(t)
	srv := newTestServer(t, func(o *options) { o.AccessLife = 24 * time.Hour })
	parent := srv.login(srv.ada).AccessToken
	mia := srv.addProfile(parent, `{"name":"Mia","max_age":6}`)
	srv.setPIN(parent, "2468")
	var tvs []string
	for range 5 {
		tvs = append(tvs, srv.switchTo(srv.login(srv.ada).AccessToken, mia, "").AccessToken)
	}
	// The first waits, of a few minutes, could pass on a busy machine. So the test begins with so many wrong guesses
	// that each further one must wait an hour.
	for range 20 {
		_, _, err := srv.db.Profiles().CountGuess(t.Context(), srv.ada.ID, func(int) time.Duration { return 0 })
		must(t, err)
	}
	srv.clock.advance(time.Hour)
	var guesses sync.WaitGroup
	statuses := make(chan int, 20)
	for i := range cap(statuses) {
		guesses.Go(func() { statuses <- srv.do(switchCall(tvs[i%len(tvs)], 0, strconv.Itoa(1000+i))).StatusCode })
	}
	guesses.Wait()
	count := map[int]int{}
	for range cap(statuses) {
		count[<-statuses]++
	}
	if count[403] != 1 || count[429] != 19 {
		t.Errorf("20 parallel guesses got the statuses %v, want one to be checked", count)
	}
	restarted := srv.anotherNode(func(o *options) { o.AccessLife = 24 * time.Hour })
	a := restarted.wantError(429, "rate_limited", switchCall(tvs[0], 0, "2468"))
	if wait, _ := strconv.Atoi(a.Header.Get("Retry-After")); wait < 1800 || wait > 3600 {
		t.Errorf("Retry-After is %d s, want about an hour", wait)
	}
	restarted.switchTo(parent, mia, "") // a child's profile can still be chosen

	srv.clock.advance(time.Hour)
	srv.switchTo(tvs[0], 0, "2468")
	for range 5 { // the right PIN has made five guesses free again
		srv.wantError(403, "wrong_pin", switchCall(tvs[1], 0, "1111"))
	}
	srv.setPIN(srv.login(srv.ada).AccessToken, "1357") // the parent has forgotten the PIN
	srv.switchTo(tvs[1], 0, "1357")
}

// Each way to log in needs a secret from Telegram that works only once. The child's own tokens replace none of them.
func TestChildGetsNoWiderLogin(t *testing.T) {
	srv := newTestServer(t, func(o *options) { o.BotToken = []byte(botToken) })
	parent := srv.login(srv.ada).AccessToken
	mia := srv.addProfile(parent, `{"name":"Mia","max_age":6}`)
	srv.setPIN(parent, "2468")
	newCode := func(token string) loginCode {
		return decode[loginCode](t, srv.wantStatus(200, call{method: "POST", path: generate, token: token, body: `{"device_name":"TV"}`}))
	}
	code := newCode("")
	srv.answerCode(srv.ada, code.Code, 0)
	data := initData(botToken, map[string]string{"auth_date": strconv.FormatInt(srv.clock.now().Unix(), 10), "user": `{"id":700000001,"first_name":"Ada"}`})
	for path, body := range map[string]map[string]any{
		verify: {"device_code": code.DeviceCode}, "/api/auth/web-link": {"key": srv.key(srv.ada)}, "/api/auth/telegram": {"init_data": data},
	} {
		c := call{method: "POST", path: path, body: body}
		c.token = srv.switchTo(decode[login](t, srv.wantStatus(200, c)).AccessToken, mia, "").AccessToken
		if a := srv.do(c); a.StatusCode/100 != 4 {
			t.Errorf("the child has repeated its login at %s: %d %s", path, a.StatusCode, a.body)
		}
		srv.wantStatus(202, call{method: "POST", path: verify, token: c.token, body: map[string]any{"device_code": newCode(c.token).DeviceCode}})
		srv.wantError(403, "forbidden", call{method: "POST", path: "/api/auth/app-passwords", token: c.token, body: `{"name":"Kodi","scope":"watch"}`})
	}
}
