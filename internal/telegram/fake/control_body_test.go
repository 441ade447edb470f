package fake

import (
	"net/http"
	"strings"
	"testing"
)

// TestInvalidBodies: the control API rejects a request body that has an unknown field at any depth;
// upper and lower case differ. It also rejects values of a wrong type.
func TestInvalidBodies(t *testing.T) {
	w := startWithWorld(t)
	for _, test := range []struct{ method, path, body, says string }{
		{"PATCH", "/limits", `{"Send":{"chat":1}}`, `unknown field \"Send\"`},
		{"PATCH", "/limits", `{"send":{"Chat":null}}`, `unknown field \"send.Chat\"`},
		{"PATCH", "/limits", `{"send":{"chat":"1"}}`, `send.chat`},
		{"PATCH", "/settings", `{"Reference_TTL":"1s"}`, `unknown field \"Reference_TTL\"`},
		{"PATCH", "/settings", `{"reference_ttl":5}`, `reference_ttl`},
		{"PATCH", "/settings", `{"reference_ttl":"soon"}`, `invalid duration \"soon\"`},
		{"PATCH", "/network", `{"default":{"RTT":"1s"}}`, `unknown field \"default.RTT\"`},
		{"POST", "/faults", `{"method":"*","Account":7000001,"do":{}}`, `unknown field \"Account\"`},
		{"POST", "/faults", `{"method":"*","do":{"Drop":true}}`, `unknown field \"do.Drop\"`},
		{"POST", "/faults", `{"method":"*","document_id":7,"do":{}}`, `string`},
		{"POST", "/faults", `{"method":"*","do":true}`, `bool`},
		{"POST", "/faults", `{"method":"*","count":1.5,"do":{}}`, `number 1.5`},
		{"POST", "/connections/reset", `{"DC":2}`, `unknown field \"DC\"`},
		{"POST", "/stats/reset", `[]`, `array`},
		{"POST", "/connections/reset", `[]`, `array`},
		{"POST", "/channels/1700000001/messages", `{"items":[{"Media":{}}]}`, `unknown field \"items.Media\"`},
		{"POST", "/channels/1700000001/messages", `{"items":7}`, `items`},
	} {
		got := w.control(test.method, test.path, test.body, http.StatusBadRequest)
		if !strings.Contains(got, `"bad_request"`) || !strings.Contains(got, test.says) {
			t.Errorf("the request to %s with the invalid body %s got the wrong error %s", test.path, test.body, got)
		}
	}
}
