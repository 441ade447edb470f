package textstest

import (
	"encoding/json"
	"errors"
	"fmt"

	"github.com/teleplay/teleplay/internal/texts"
)

// Check fails unless m is this text in English, and the template has its key and the keys of its values.
func Check(m texts.Message, english string) error {
	if m.String() != english {
		return fmt.Errorf("the message says %q, want %q", m, english)
	}
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}
	var text any
	if err := json.Unmarshal(data, &text); err != nil {
		return err
	}
	return checkKeys(text)
}

func checkKeys(value any) (err error) {
	text, ok := value.(map[string]any)
	if !ok {
		return nil
	}
	if key, _ := text["key"].(string); !Language().Has(texts.FromKey(key)) {
		return fmt.Errorf(`the template lacks %q: mark the text, and run "make texts"`, key)
	}
	values, _ := text["values"].(map[string]any)
	for _, v := range values {
		err = errors.Join(err, checkKeys(v))
	}
	return err
}
