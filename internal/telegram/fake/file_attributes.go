package fake

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// describe stores the TL attributes that a bot has sent with a file, and sets the document's other
// fields from them, like its kind and duration. If plain is true, the kind is document, whatever
// the attributes say.
func (d *document) describe(list []tg.DocumentAttributeClass, plain bool) error {
	d.Kind = "document"
	var b bin.Buffer
	for _, a := range list {
		if name, ok := a.(*tg.DocumentAttributeFilename); ok {
			a = &tg.DocumentAttributeFilename{FileName: storedName(name.FileName)}
		}
		if err := a.Encode(&b); err != nil {
			return err
		}
		kind := d.Kind
		switch a := a.(type) {
		case *tg.DocumentAttributeVideo:
			kind = "video"
			if a.RoundMessage {
				kind = "video_note"
			}
			d.Duration, d.Width, d.Height = a.Duration, a.W, a.H
		case *tg.DocumentAttributeAudio:
			kind = "audio"
			if a.Voice {
				kind = "voice"
			}
			d.Duration, d.Title, d.Performer = float64(a.Duration), a.Title, a.Performer
		case *tg.DocumentAttributeAnimated:
			kind = "animation"
		case *tg.DocumentAttributeImageSize:
			d.Width, d.Height = a.W, a.H
		case *tg.DocumentAttributeFilename:
			d.FileName = a.FileName
		}
		if !plain && d.Kind != "animation" {
			d.Kind = kind
		}
	}
	d.Attributes = b.Buf
	return nil
}

// decodeAttributes decodes the stored TL attributes of a file that a bot has uploaded.
func decodeAttributes(stored []byte) []tg.DocumentAttributeClass {
	var list []tg.DocumentAttributeClass
	for b := (bin.Buffer{Buf: stored}); b.Len() > 0; {
		a, err := tg.DecodeDocumentAttribute(&b)
		if err != nil {
			return list // decoding cannot fail, because the server has encoded these attributes itself
		}
		list = append(list, a)
	}
	return list
}

func (d document) tlAttributes() []tg.DocumentAttributeClass {
	if d.Attributes != nil {
		return decodeAttributes(d.Attributes)
	}
	var list []tg.DocumentAttributeClass
	switch d.Kind {
	case "video", "video_note", "animation":
		list = append(list, &tg.DocumentAttributeVideo{
			RoundMessage: d.Kind == "video_note", SupportsStreaming: d.Kind == "video", Duration: d.Duration, W: d.Width, H: d.Height,
		})
		if d.Kind == "animation" {
			list = append(list, &tg.DocumentAttributeAnimated{})
		}
	case "sticker":
		return d.stickerAttributes()
	case "audio", "voice":
		a := &tg.DocumentAttributeAudio{Voice: d.Kind == "voice", Duration: int(d.Duration)}
		if d.Title != "" {
			a.SetTitle(d.Title)
		}
		if d.Performer != "" {
			a.SetPerformer(d.Performer)
		}
		list = append(list, a)
	}
	if d.FileName != "" {
		list = append(list, &tg.DocumentAttributeFilename{FileName: d.FileName})
	}
	if d.Kind == "document" && d.Width > 0 && d.Height > 0 {
		list = append(list, &tg.DocumentAttributeImageSize{W: d.Width, H: d.Height})
	}
	return list
}

// stickerAttributes returns the attributes of a sticker. Apart from one of them, it looks like a picture or a video with a name.
func (d document) stickerAttributes() []tg.DocumentAttributeClass {
	const side = 512 // pixels
	width, height, name := cmp.Or(d.Width, side), cmp.Or(d.Height, side), "sticker.webp"
	var size tg.DocumentAttributeClass = &tg.DocumentAttributeImageSize{W: width, H: height}
	if d.MIME == "video/webm" {
		size, name = &tg.DocumentAttributeVideo{Duration: d.Duration, W: width, H: height}, "sticker.webm"
	}
	return []tg.DocumentAttributeClass{
		size,
		&tg.DocumentAttributeSticker{Alt: "🎬", Stickerset: &tg.InputStickerSetEmpty{}},
		&tg.DocumentAttributeFilename{FileName: cmp.Or(d.FileName, name)},
	}
}

// maxNameStem is how many characters of a file name before its extension Telegram keeps.
const maxNameStem = 61

var nameSeparators = regexp.MustCompile(`[^\pL\pM\pN]+`)

// storedName returns the name under which Telegram keeps a file. In a long name it replaces spaces and
// punctuation by "_", and cuts the end off. Telegram does not document this; the rule follows users' reports.
func storedName(name string) string {
	ext := path.Ext(name)
	if len(ext) > 8 {
		ext = ""
	}
	stem := strings.TrimSuffix(name, ext)
	if len([]rune(stem)) <= maxNameStem {
		return name
	}
	kept := []rune(nameSeparators.ReplaceAllString(stem, "_"))
	return strings.TrimRight(string(kept[:min(len(kept), maxNameStem)]), "_") + ext
}
