package headers_test

import (
	"mime"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/teleplay/teleplay/node/api/internal/headers"
)

func TestContentDisposition(t *testing.T) {
	for _, row := range []struct{ name, want string }{
		{"Harbour Lights.mp4", `inline; filename="Harbour Lights.mp4"; filename*=UTF-8''Harbour%20Lights.mp4`},
		{"Größe 100%_ja & nein.mp4", `inline; filename="Gr__e 100__ja & nein.mp4"; filename*=UTF-8''Gr%C3%B6%C3%9Fe%20100%25_ja%20&%20nein.mp4`},
		{"a\r\nSet-Cookie: x", `inline; filename="aSet-Cookie: x"; filename*=UTF-8''aSet-Cookie%3A%20x`},
		{`../../etc/pass"wd`, `inline; filename=".._.._etc_pass_wd"; filename*=UTF-8''.._.._etc_pass%22wd`},
		{"gpj.\u202eexe", `inline; filename="gpj.exe"; filename*=UTF-8''gpj.exe`},
		{"a\x00b", `inline; filename="ab"; filename*=UTF-8''ab`},
		{"..", `inline; filename="file"; filename*=UTF-8''file`},
		{"", `inline; filename="file"; filename*=UTF-8''file`},
	} {
		if got := headers.ContentDisposition(row.name, true); got != row.want {
			t.Errorf("file name %q:\n got %s\nwant %s", row.name, got, row.want)
		}
	}
	long := headers.ContentDisposition(strings.Repeat("ö", 300)+".mkv", false)
	_, params, err := mime.ParseMediaType(long)
	if err != nil {
		t.Fatal(err)
	}
	if name := params["filename"]; len(name) > 255 || !utf8.ValidString(name) || !strings.HasSuffix(name, ".mkv") {
		t.Errorf("a long file name must be shortened to 255 bytes and keep its extension, but became %q (%d bytes)", name, len(name))
	}
}
