package tags

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"io"
	"strings"

	"github.com/teleplay/teleplay"
)

// FLAC and Ogg files have Vorbis comments. The library for tags is not used for them: it allocates as much
// memory as a cover claims to have, up to 4 GB, and a failed allocation ends the process.

// maxHeaders is how many blocks of a FLAC file, or pages of an Ogg file, are read.
const maxHeaders = 4096

func readFLAC(r io.ReadSeeker) (t teleplay.Tags, cover []byte) {
	const commentBlock, pictureBlock, lastBlock = 4, 6, 0x80
	readBytes(r, 4)
	for range maxHeaders {
		header := readBytes(r, 4)
		if len(header) < 4 {
			break
		}
		switch size := int64(binary.BigEndian.Uint32(header) & 0xffffff); {
		case header[0]&^lastBlock == commentBlock:
			t, _ = parseComments(readBytes(r, size))
		case header[0]&^lastBlock == pictureBlock && cover == nil:
			cover = parsePicture(readBytes(r, size))
		default:
			_, _ = r.Seek(size, io.SeekCurrent)
		}
		if header[0]&lastBlock != 0 {
			break
		}
	}
	return t, cover
}

// readOgg reads the second packet of an Ogg file, which begins on its second page.
func readOgg(r io.Reader) (t teleplay.Tags, cover []byte) {
	var packet []byte
	for page, complete := 0, false; page < maxHeaders && !complete; page++ {
		header := readBytes(r, 27)
		if len(header) < 27 {
			break
		}
		for _, size := range readBytes(r, int64(header[26])) {
			if segment := readBytes(r, int64(size)); page > 0 && !complete {
				packet, complete = append(packet, segment...), size < 255
			}
		}
	}
	for _, start := range []string{"\x03vorbis", "OpusTags"} {
		if comments, ok := bytes.CutPrefix(packet, []byte(start)); ok {
			return parseComments(comments)
		}
	}
	return t, nil
}

// readBytes returns the next n bytes, or as many as there are.
func readBytes(r io.Reader, n int64) []byte {
	b, _ := io.ReadAll(io.LimitReader(r, n))
	return b
}

// cutField splits b after a field that begins with its length.
func cutField(b []byte, order binary.ByteOrder) (field, rest []byte) {
	if len(b) < 4 || uint64(order.Uint32(b)) > uint64(len(b)-4) {
		return nil, nil
	}
	return b[4 : 4+order.Uint32(b)], b[4+order.Uint32(b):]
}

func parseComments(b []byte) (teleplay.Tags, []byte) {
	_, b = cutField(b, binary.LittleEndian) // the name of the encoder; the number of comments follows
	values := map[string]string{}
	for b = b[min(len(b), 4):]; len(b) > 0; {
		var comment []byte
		comment, b = cutField(b, binary.LittleEndian)
		name, value, _ := strings.Cut(string(comment), "=")
		name = strings.ToLower(name)
		values[name] = cmp.Or(values[name], value)
	}
	number := func(text string) (n int) { // as in "03/12" and "1997-05-21"
		_, _ = fmt.Sscanf(text, "%4d", &n)
		return n
	}
	picture, _ := base64.StdEncoding.DecodeString(values["metadata_block_picture"])
	return teleplay.Tags{
		Title: values["title"], Artist: values["artist"], Album: values["album"], AlbumArtist: cmp.Or(values["albumartist"], values["album artist"], values["album_artist"]),
		Compilation: values["compilation"] == "1", Year: number(cmp.Or(values["date"], values["year"])), Disc: number(values["discnumber"]), Track: number(values["tracknumber"]),
	}, parsePicture(picture)
}

// parsePicture returns the file in a picture block. It follows a type, two texts and four numbers.
func parsePicture(b []byte) []byte {
	_, b = cutField(b[min(len(b), 4):], binary.BigEndian)
	_, b = cutField(b, binary.BigEndian)
	picture, _ := cutField(b[min(len(b), 16):], binary.BigEndian)
	return picture
}
