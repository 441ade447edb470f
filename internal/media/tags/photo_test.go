package tags

import (
	"encoding/binary"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func xmpWith(attributes string) string {
	return `<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">` +
		`<rdf:Description xmlns:xmp="http://ns.adobe.com/xap/1.0/" xmlns:photoshop="http://ns.adobe.com/photoshop/1.0/" ` +
		attributes + `/></rdf:RDF></x:xmpmeta>`
}

func pngWithXMP(attributes string) []byte {
	text := "XML:com.adobe.xmp\x00\x00\x00\x00\x00" + xmpWith(attributes)
	return append(binary.BigEndian.AppendUint32([]byte("\x89PNG\r\n\x1a\n"), uint32(len(text))), "iTXt"+text+"\xff\xff\xff\xff\x00\x00\x00\x00IEND"...)
}

// withXMP adds XMP data with these attributes to a JPEG.
func withXMP(photo []byte, attributes string) []byte {
	xmp := "http://ns.adobe.com/xap/1.0/\x00" + xmpWith(attributes)
	return slices.Concat(photo[:2], binary.BigEndian.AppendUint16([]byte{0xff, 0xe1}, uint16(len(xmp)+2)), []byte(xmp), photo[2:])
}

func TestShortDatesAndXMP(t *testing.T) {
	plain := []byte("\xff\xd8\xff\xd9")
	for i, c := range []struct {
		photo []byte
		want  string
	}{
		{pngWithXMP(`xmp:CreateDate="2019-07-14T10:20:30"`), "2019-07-14 10:20:30"},
		{jpegTaken("2019:07:14 10:20"), "2019-07-14 10:20:00"},
		{withXMP(plain, `photoshop:DateCreated="2019-07-14"`), "2019-07-14 00:00:00"},
		{withXMP(plain, `xmp:CreateDate="2019-07-14T10:20:30.45+02:00"`), "2019-07-14 10:20:30"},
		{withXMP(plain, `xmp:CreateDate="2019-07-14T10:20-05:00"`), "2019-07-14 10:20:00"},
		{withXMP(plain, `xmp:CreateDate="2024-01-01" photoshop:DateCreated="1975-08-01"`), "1975-08-01 00:00:00"},
		{withXMP(jpegTaken("2019:07:14 10:20:30"), `xmp:CreateDate="2024-01-01"`), "2019-07-14 10:20:30"},
		{withXMP(jpegTaken("0000:00:00 00:00:00"), `xmp:CreateDate="2024-01-01"`), "2024-01-01 00:00:00"},
	} {
		if got := read(c.photo, teleplay.Image).Taken.Format(time.DateTime); got != c.want {
			t.Errorf("photo %d was taken at %s, want %s", i, got, c.want)
		}
	}
}
