package api_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
)

func TestDamagedRequestsOfUploadsAreRefused(t *testing.T) {
	srv := newTestServer(t)
	token := srv.appPassword(srv.ada, "upload").Password
	checksum := func(text string) string { return fingerprint.SumOf([]byte(text)).Checksum() }
	// send sends a request with the checksum of other bytes, and then with that of these.
	send := func(status int, c call, covered string) response {
		t.Helper()
		if c.header == nil {
			c.header = http.Header{}
		}
		c.header.Set("Upload-Checksums", checksum(covered+" "))
		srv.wantError(400, "wrong_checksum", c)
		c.header.Set("Upload-Checksums", checksum(covered))
		res := srv.wantStatus(status, c)
		if got, want := res.Header.Get("Upload-Checksums"), checksum(checksum(covered)+string(res.body)); got != want {
			t.Errorf("the response to %s has the checksum %q, want %q", c.path, got, want)
		}
		return res
	}
	send(200, call{method: "POST", path: "/api/uploads/check", token: token, body: `{"files":[]}`}, `{"files":[]}`)
	begin := beginUpload(token, "a.txt", 3, "")
	path := send(201, begin, "3 "+begin.header.Get("Upload-Metadata")).Header.Get("Location")
	got := decode[struct{ Hash string }](t, send(200, call{method: "PUT", path: path + "/pieces/0", token: token, body: "one"}, "one")).Hash
	if want := fingerprint.Hash([]fingerprint.Sum{fingerprint.SumOf([]byte("one"))}); got != want {
		t.Errorf("the file has the hash %q, want %q", got, want)
	}
}
