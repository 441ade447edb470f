package simulated_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"testing"
	"testing/synctest"
	"time"
)

// A node that was asked to stop plays a film to its end, including the part that it has not downloaded yet.
func TestStoppingNodeDownloadsTheRestOfAFilm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size = 20_000_000
		n := newSimulatedNode(t)
		n.send(0, size, 0)
		n.wait(5 * time.Second)
		token, _ := n.logIn(0)
		var list struct{ Files [1]struct{ ID int32 } }
		n.call(token, "GET", "/api/files", nil, &list)
		req, err := http.NewRequestWithContext(t.Context(), "GET", fmt.Sprint("http://", simulatedAddress, "/api/stream/", list.Files[0].ID), nil)
		n.must(err)
		req.Header.Set("Authorization", "Bearer "+token)
		film, err := n.transport.RoundTrip(req)
		n.must(err)
		defer film.Body.Close()

		go n.stop()
		n.wait(time.Second)
		downloads := len(n.fetchedRanges())
		if got, err := io.ReadAll(film.Body); err != nil || !bytes.Equal(got, contentOfSize(size)) {
			t.Errorf("the viewer got %d bytes and the error %v, or wrong bytes", len(got), err)
		}
		if len(n.fetchedRanges()) == downloads {
			t.Error("the node had downloaded the whole film before it began to stop")
		}
		n.wait(10 * time.Second) // until the node has ended
	})
}
