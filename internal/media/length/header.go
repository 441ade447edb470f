package length

import (
	"bytes"
	"io"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxReads is how many parts of 16 KiB are read for the header of one file. filmindex.MaxReads promises this number.
const maxReads = 12

// scanner reads the header of a file.
type scanner struct{ *container.Scanner }

func newScanner(r io.ReaderAt, size int64) *scanner {
	return &scanner{container.NewScanner(r, size, maxReads)}
}

// ReadAt reads within the scanner's limit. Its error is in Err.
func (s *scanner) ReadAt(b []byte, at int64) (int, error) {
	if n := s.ReadFull(b, at); n < len(b) {
		return n, io.EOF
	}
	return len(b), nil
}

// typeByStart has the types of files that fromHeader recognizes by their first bytes and whose duration it
// does not find.
var typeByStart = []struct{ start, mime string }{
	{"\x00\x00\x01\xba", "video/mpeg"}, {"\x00\x00\x01\xb3", "video/mpeg"}, {"FLV\x01", "video/x-flv"},
	{"\x30\x26\xb2\x75\x8e\x66\xcf\x11", "video/x-ms-wmv"}, {"\xff\xf1", "audio/aac"}, {"\xff\xf9", "audio/aac"},
	{"\xff\xd8\xff", "image/jpeg"}, {"\x89PNG\r\n\x1a\n", "image/png"}, {"GIF8", "image/gif"},
}

// fromHeader returns the type and the length that the header of a file states. It fails only if a read fails.
func fromHeader(r io.ReaderAt, size int64) (d teleplay.Detected, err error) {
	s := newScanner(r, size)
	head := make([]byte, 512)
	s.ReadFull(head, 0)
	box, _ := s.Box(0)
	switch riff := string(head[:4]) == "RIFF"; {
	case string(head[:4]) == container.EBMLHeader:
		d = teleplay.Detected{MIME: "video/x-matroska", Duration: s.matroskaDuration()}
		if bytes.Contains(head[:64], []byte("webm")) {
			d.MIME = "video/webm"
		}
	case container.IsMP4(box):
		d = teleplay.Detected{MIME: mp4Type(string(head[4:12])), Duration: s.mp4Duration()}
	case riff && string(head[8:12]) == "AVI ":
		d = teleplay.Detected{MIME: "video/x-msvideo", Duration: s.aviDuration()}
	case riff && string(head[8:12]) == "WAVE":
		d = teleplay.Detected{MIME: "audio/wav", Duration: s.wavDuration()}
	case riff && string(head[8:12]) == "WEBP":
		d.MIME = "image/webp"
	case string(head[:4]) == "fLaC":
		d = flac(head)
	case string(head[:4]) == "DSD ":
		d = dsf(head)
	case string(head[:4]) == "OggS":
		d = s.ogg(head)
	case isTransportStream(head, 0, 188), isTransportStream(head, 4, 192):
		d.MIME = "video/mp2t"
	default:
		for _, t := range typeByStart {
			if strings.HasPrefix(string(head), t.start) {
				return teleplay.Detected{MIME: t.mime}, s.Err
			}
		}
		d = s.behindID3()
	}
	if s.Err != nil {
		return teleplay.Detected{}, s.Err
	}
	return d, nil
}

// quotient returns x / y, or 0 if the result is not a possible duration of a film or song.
func quotient(x, y float64) float64 {
	if q := x / y; q > 0 && q < 1e7 {
		return q
	}
	return 0
}

func isTransportStream(head []byte, first, packet int) bool {
	return head[first] == 0x47 && head[first+packet] == 0x47 && head[first+2*packet] == 0x47
}

// mp4Type returns the MIME type of an MP4 or QuickTime file. The parameter box has the type and the
// first four letters of the file's first box, such as "ftypM4A ".
func mp4Type(box string) string {
	switch box {
	case "ftypM4A ", "ftypM4B ":
		return "audio/mp4"
	case "ftypavif":
		return "image/avif"
	case "ftypheic", "ftypheix", "ftypmif1":
		return "image/heic"
	case "ftypqt  ":
		return "video/quicktime"
	}
	if strings.HasPrefix(box, "ftyp") {
		return "video/mp4"
	}
	return "video/quicktime"
}
