package tags

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"io"
	"strings"
)

// The first byte of a FLAC block has its type, and a bit that marks the last block.
const commentBlock, pictureBlock, lastBlock = 4, 6, 0x80

// readFLAC reads the Vorbis comments and the pictures of a FLAC file.
func readFLAC(r io.ReadSeeker) (s song) {
	readBytes(r, 4)
	for range maxHeaders {
		header := readBytes(r, 4)
		if len(header) < 4 {
			break
		}
		size := int64(binary.BigEndian.Uint32(header) & 0xffffff)
		switch {
		case header[0]&^lastBlock == commentBlock:
			s.addComments(readBytes(r, size))
		case header[0]&^lastBlock == pictureBlock && !s.hasFrontCover():
			s.addPictureBlock(readBytes(r, size))
		default:
			_, _ = r.Seek(size, io.SeekCurrent)
		}
		if header[0]&lastBlock != 0 {
			break
		}
	}
	return s
}

// readOgg reads the second packet of an Ogg file, which begins on its second page.
func readOgg(r io.Reader) (s song) {
	var packet []byte
	for page, complete := 0, false; page < maxHeaders && !complete; page++ {
		header := readBytes(r, 27)
		if len(header) < 27 {
			break
		}
		for _, size := range readBytes(r, int64(header[26])) {
			data := readBytes(r, int64(size))
			if page > 0 && !complete {
				packet, complete = append(packet, data...), size < 255
			}
		}
	}
	for _, start := range []string{"\x03vorbis", "OpusTags"} {
		if comments, ok := bytes.CutPrefix(packet, []byte(start)); ok {
			s.addComments(comments)
		}
	}
	if len(packet) > 4 && packet[0]&^lastBlock == commentBlock { // FLAC in Ogg has one block in each packet
		s.addComments(packet[4:])
	}
	return s
}

// cutField splits b after a field that begins with its length.
func cutField(b []byte, order binary.ByteOrder) (field, rest []byte) {
	if len(b) < 4 || uint64(order.Uint32(b)) > uint64(len(b)-4) {
		return nil, nil
	}
	return b[4 : 4+order.Uint32(b)], b[4+order.Uint32(b):]
}

func (s *song) addComments(b []byte) {
	_, b = cutField(b, binary.LittleEndian) // the name of the encoder; the number of comments follows
	for b = b[min(len(b), 4):]; len(b) > 0; {
		var comment []byte
		comment, b = cutField(b, binary.LittleEndian)
		name, value, _ := strings.Cut(string(comment), "=")
		if strings.EqualFold(name, "metadata_block_picture") {
			block, _ := base64.StdEncoding.DecodeString(value)
			s.addPictureBlock(block)
		} else if strings.EqualFold(name, "coverart") { // older programs store only the file
			picture, _ := base64.StdEncoding.DecodeString(value)
			s.addPicture(otherPicture, picture)
		} else if !strings.EqualFold(name, "name") { // only in AIFF is this the title
			s.add(name, value)
		}
	}
}

// addPictureBlock adds the file in a picture block. It follows a type, two texts and four numbers.
func (s *song) addPictureBlock(block []byte) {
	if len(block) < 4 {
		return
	}
	_, b := cutField(block[4:], binary.BigEndian)
	_, b = cutField(b, binary.BigEndian)
	picture, _ := cutField(b[min(len(b), 16):], binary.BigEndian)
	s.addPicture(int(binary.BigEndian.Uint32(block)), picture)
}
