package photodate

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
	"unicode/utf16"
)

const noDate = "0001-01-01 00:00:00"

var sidecars = []struct{ text, want string }{
	{`{"title":"image.jpg","creationTime":{"timestamp":"1700000000"},"photoTakenTime":{"timestamp":"1563099630"}}`, "2019-07-14 10:20:30"},
	{"{\r\n\"photoTakenTime\": {\"timestamp\": -86400}\r\n}\r\n", "1969-12-31 00:00:00"},
	{`<rdf:Description photoshop:DateCreated="2024-01-01" exif:DateTimeOriginal='1975-08-01T09:10:11.20+02:00'/>`, "1975-08-01 09:10:11"},
	{"<x:xmpmeta><exif:DateTimeOriginal>\r\n 1975:08:01 09:10\r\n</exif:DateTimeOriginal>", "1975-08-01 09:10:00"},
	{`<rdf:Description exif:DateTimeOriginal="0000:00:00" photoshop:DateCreated="1962"/>`, "1962-01-01 00:00:00"},
	{`<rdf:Description photoshop:DateCreated="1962-05"/>`, "1962-05-01 00:00:00"},
	{`<rdf:Description xmp:ModifyDate="2024-01-01"/>`, noDate},
	{`{"photoTakenTime":{"timestamp":"0"}}`, noDate},
	{`{"photoTakenTime":{"timestamp":"99999999999999999999"}}`, noDate},
	{`{"photoTakenTime":{"timestamp":"15630`, noDate},
	{`[1, 2]`, noDate},
	{``, noDate},
}

func TestSidecarsInEachEncoding(t *testing.T) {
	for _, c := range sidecars {
		wide, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\ufeff"+c.text)))
		for _, data := range [][]byte{[]byte(c.text), []byte("\ufeff" + c.text), wide} {
			if got := ReadSidecar(data).Taken.Format(time.DateTime); got != c.want {
				t.Errorf("%q: got %s, want %s", data, got, c.want)
			}
		}
	}
}

func TestWrittenTimesAreReadBack(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		want := time.Unix(random.Int64N(4e9)-2e9, 0).UTC()
		for _, text := range []string{
			fmt.Sprintf(`{"photoTakenTime":{"timestamp":"%d"}}`, want.Unix()),
			fmt.Sprintf(`<a exif:DateTimeOriginal="%s"/>`, want.Format(time.RFC3339)),
		} {
			if got := ReadSidecar([]byte(text)).Taken; !got.Equal(want) {
				t.Fatalf("%s: got %s", text, got)
			}
		}
	}
}

func FuzzReadSidecar(f *testing.F) {
	for _, c := range sidecars {
		f.Add([]byte(c.text))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if got := ReadSidecar(data); got != (Found{}) && !isPlausible(got.Taken) {
			t.Errorf("got %v", got)
		}
	})
}
