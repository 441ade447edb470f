package fake

import (
	"testing"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// initConnection returns the call help.getNearestDc, wrapped in initConnection and invokeWithLayer.
// With layer 0 there is no invokeWithLayer. api is the api_id, and texts are the first text fields
// of initConnection.
func initConnection(layer, api int, texts ...string) encodedQuery {
	b := bin.Buffer{}
	if layer != 0 {
		b.PutID(tg.InvokeWithLayerRequestTypeID)
		b.PutInt(layer)
	}
	b.PutID(tg.InitConnectionRequestTypeID)
	b.PutInt(0)
	b.PutInt(api)
	for i := range 6 {
		v := "x"
		if i < len(texts) {
			v = texts[i]
		}
		b.PutString(v)
	}
	return append(encodedQuery(b.Buf), encoded(nearest)...)
}

func TestInitConnection(t *testing.T) {
	w := startServer(t, Options{}, minimalMethods())
	c := w.client(0)
	for _, test := range []struct {
		q    encodedQuery
		want string
	}{
		{initConnection(0, 1), "CONNECTION_LAYER_INVALID"},
		{initConnection(-1, 1), "CONNECTION_LAYER_INVALID"},
		{initConnection(tg.Layer, 0), "CONNECTION_API_ID_INVALID"},
		{initConnection(tg.Layer, 1, ""), "CONNECTION_DEVICE_MODEL_EMPTY"},
		{initConnection(tg.Layer, 1, "x", ""), "CONNECTION_SYSTEM_EMPTY"},
		{initConnection(tg.Layer, 1, "x", "x", ""), "CONNECTION_APP_VERSION_EMPTY"},
		{initConnection(tg.Layer, 1, "x", "x", "x", ""), "CONNECTION_SYSTEM_LANG_CODE_EMPTY"},
		{encoded(nearest), "CONNECTION_NOT_INITED"}, // the server must not count the invalid calls above as an initConnection of this auth key
		{encoded(encodedQuery{0x0d, 0x0d, 0x9b, 0xda, 0, 0, 0, 0}, nearest), "CONNECTION_LAYER_INVALID"},
	} {
		if got := c.failure(c.send(test.q)); got != test.want {
			t.Errorf("a call with an invalid or missing initConnection returned %s, want %s", got, test.want)
		}
	}
	// This call is valid, because lang_pack and lang_code may be empty. It sets the API layer of
	// the auth key, so the next call needs no invokeWithLayer.
	c.nearestDC(c.send(initConnection(tg.Layer, 1, "x", "x", "x", "x", "", "")))
	c.nearestDC(c.send(initConnection(0, 1)))
}
