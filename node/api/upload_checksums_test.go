package api_test

import (
	"net/http"
	"testing"

	"github.com/teleplay/teleplay/internal/ingest/fingerprint"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestDamagedRequestsOfUploadsAreRefused(t *testing.T) {
	srv := newTestServer(t)
	token := srv.AppPassword(srv.Ada, "upload").Password
	checksum := func(text string) string { return fingerprint.SumOf([]byte(text)).Checksum() }
	// send sends a request with the checksum of other bytes, and then with that of these.
	send := func(status int, c apitest.Call, covered string) apitest.Response {
		t.Helper()
		if c.Header == nil {
			c.Header = http.Header{}
		}
		c.Header.Set("Upload-Checksums", checksum(covered+" "))
		srv.WantError(400, "wrong_checksum", c)
		c.Header.Set("Upload-Checksums", checksum(covered))
		res := srv.WantStatus(status, c)
		if got, want := res.Header.Get("Upload-Checksums"), checksum(checksum(covered)+string(res.Bytes)); got != want {
			t.Errorf("the response to %s has the checksum %q, want %q", c.Path, got, want)
		}
		return res
	}
	send(200, apitest.Call{Method: "POST", Path: "/api/uploads/check", Token: token, Body: `{"files":[]}`}, `{"files":[]}`)
	begin := beginUpload(token, "a.txt", 3, "")
	path := send(201, begin, "3 "+begin.Header.Get("Upload-Metadata")).Header.Get("Location")
	got := apitest.Decode[struct{ Hash string }](t, send(200, apitest.Call{Method: "PUT", Path: path + "/pieces/0", Token: token, Body: "one"}, "one")).Hash
	if want := fingerprint.Hash([]fingerprint.Sum{fingerprint.SumOf([]byte("one"))}); got != want {
		t.Errorf("the file has the hash %q, want %q", got, want)
	}
}
