package fake_test

import "testing"

func TestNewChannel(t *testing.T) {
	p := newPort(t)
	const base = "/v1/channels/1700000002"
	p.refused("POST", "/v1/channels", `{}`, 400, "bad_request")
	p.refused("POST", "/v1/channels", `{"title":"a","kind":"forum"}`, 400, "bad_request")
	p.refused("POST", "/v1/channels", `{"title":"a","owner":7000001}`, 404, "not_found")
	p.want("POST", "/v1/channels", `{"title":"Films"}`, 201,
		`{"id":1700000002,"peer_id":-1001700000002,"title":"Films","owner":777000001,"kind":"channel","protected":false}`)

	p.refused("PUT", base+"/members/7000001", `{}`, 400, "bad_request")
	p.refused("PUT", base+"/members/7000001?silent=perhaps", `{"role":"admin"}`, 400, "bad_request")
	p.refused("PUT", base+"/members/5", `{"role":"admin"}`, 404, "not_found")
	p.want("PUT", base+"/members/7000001", `{"role":"admin"}`, 200, `{"account":7000001,"role":"admin","rights":["post","edit","delete"]}`)
	const withoutRights = `{"account":7000001,"role":"admin","rights":[]}`
	p.want("PUT", base+"/members/7000001?silent=true", `{"role":"admin","rights":[]}`, 200, withoutRights)
	p.want("GET", base+"/members", "", 200, `{"members":[`+withoutRights+`,{"account":777000001,"role":"admin","rights":"*"}]}`)

	const file = `{"media":{"kind":"video","source":{"seed":1,"size":9}}}`
	const album = `{"album":[` + file + `,` + file + `]}`
	p.refused("POST", base+"/messages", `{"items":[{"album":[`+album+`,`+file+`]}]}`, 400, "bad_request")
	b := p.want("POST", base+"/messages", `{"items":[`+album+`,`+album+`]}`, 201, `{"messages":"*"}`)
	group := func(i int) string { return field[string](t, b, "messages", i, "grouped_id") }
	if group(0) != group(1) || group(1) == group(2) || group(2) != group(3) {
		t.Errorf("two albums do not have one id each: %s", b)
	}

}

func TestNewBotAndChannelReplaceDeletedOnes(t *testing.T) {
	p := newPort(t)
	const first = "/v1/channels/1700000001"
	p.want("DELETE", first, "", 200, `{}`)
	p.refused("DELETE", first, "", 404, "not_found")
	p.refused("GET", first+"/messages", "", 404, "not_found")
	p.refused("PUT", first+"/members/7000001", `{"role":"admin"}`, 404, "not_found")
	p.want("PATCH", "/v1/bots/7000001", `{"revoked":true}`, 200, `"*"`)
	p.want("POST", "/v1/bots", `{"token":"55:new"}`, 201, `"*"`)
	p.want("POST", "/v1/channels", `{"title":"New"}`, 201, `"*"`)
	p.want("PUT", "/v1/channels/1700000002/members/55", `{"role":"admin"}`, 200, `"*"`)
}
