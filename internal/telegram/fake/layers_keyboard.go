package fake

import (
	"errors"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// Up to layer 228, each kind of button has its own constructor. Those that the server supports have the same fields: flags, an
// optional style, the text, and the data or the URL.
const (
	keyboard228       = 0x48a30254
	callbackButton228 = 0xe62bc960
	urlButton228      = 0xd80c25ec
	webViewButton228  = 0xe846b1a0

	passwordFlag, styleFlag = 0, 10
)

// putKeyboard228 encodes a keyboard from tlButtons for layer 228.
func putKeyboard228(out *bin.Buffer, keyboard *tg.ReplyInlineMarkup) {
	out.PutID(keyboard228)
	out.PutVectorHeader(len(keyboard.Rows))
	for _, row := range keyboard.Rows {
		out.PutID(tg.KeyboardButtonRowTypeID)
		out.PutVectorHeader(len(row.Buttons))
		for _, b := range row.Buttons {
			var value string
			switch action := b.Type.(type) {
			case *tg.InlineButtonTypeCallback:
				out.PutID(callbackButton228)
				value = string(action.Data)
			case *tg.InlineButtonTypeURL:
				out.PutID(urlButton228)
				value = action.URL
			case *tg.InlineButtonTypeWebView:
				out.PutID(webViewButton228)
				value = action.URL
			}
			out.PutUint32(uint32(b.Flags))
			if b.Flags.Has(styleFlag) {
				_ = b.Style.Encode(out) // fails only for nil
			}
			out.PutString(b.Text)
			out.PutString(value)
		}
	}
}

// translateKeyboard228 reads the rows of a keyboard of layer 228, and writes the keyboard in gotd's layer.
func translateKeyboard228(in, out *bin.Buffer) error {
	var keyboard tg.ReplyInlineMarkup
	rows, err := in.VectorHeader()
	for ; rows > 0 && err == nil; rows-- {
		var row tg.KeyboardInlineButtonRow
		rowErr := in.ConsumeID(tg.KeyboardButtonRowTypeID)
		buttons, vectorErr := in.VectorHeader()
		for err = errors.Join(rowErr, vectorErr); buttons > 0 && err == nil; buttons-- {
			var b tg.KeyboardInlineButton
			b, err = readButton228(in)
			row.Buttons = append(row.Buttons, b)
		}
		keyboard.Rows = append(keyboard.Rows, row)
	}
	if err != nil {
		return err
	}
	return keyboard.Encode(out)
}

func readButton228(in *bin.Buffer) (b tg.KeyboardInlineButton, err error) {
	var flags bin.Fields
	id, idErr := in.ID()
	err = flags.Decode(in)
	if flags.Has(styleFlag) {
		err = b.Style.Decode(in)
	}
	text, textErr := in.String()
	value, valueErr := in.String()
	b.Text = text
	switch id {
	case callbackButton228:
		b.Type = &tg.InlineButtonTypeCallback{RequiresPassword: flags.Has(passwordFlag), Data: []byte(value)}
	case urlButton228:
		b.Type = &tg.InlineButtonTypeURL{URL: value}
	case webViewButton228:
		b.Type = &tg.InlineButtonTypeWebView{URL: value}
	default:
		err = errNotImplemented
	}
	return b, errors.Join(idErr, err, textErr, valueErr)
}
