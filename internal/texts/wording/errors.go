// Package wording connects the server's errors and stored English with messages that can be translated.
//
// The constant detail of a teleplay.Fail is its own key, so it needs nothing from here. A detail with values needs Fail.
package wording

import (
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Fail is teleplay.Fail for a detail with values.
func Fail(kind error, code string, detail texts.Message) *teleplay.Error {
	return Reword(&teleplay.Error{Kind: kind, Code: code}, detail)
}

// Reword returns a copy of e with another detail.
func Reword(e *teleplay.Error, detail texts.Message) *teleplay.Error {
	c := *e
	c.Detail, c.Message = detail.String(), detail
	return &c
}

// OfError returns the detail of the teleplay.Error in err. It is zero if there is none.
func OfError(err error) texts.Message {
	e, ok := errors.AsType[*teleplay.Error](err)
	if !ok {
		return texts.Message{}
	}
	if m, ok := e.Message.(texts.Message); ok && m.String() == e.Detail { // a copy of an error may have got another detail
		return m
	}
	return texts.FromKey(e.Detail)
}

// Untranslated is fmt.Sprintf for a detail that stays English, because only an operator, an administrator or a faulty program gets it.
func Untranslated(format string, values ...any) string { return fmt.Sprintf(format, values...) }
