package texts

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
)

// MarshalJSON writes the API's schema Text. It includes the English plural, so that a stored message keeps its English.
func (m Message) MarshalJSON() ([]byte, error) {
	if m.IsZero() {
		return []byte("null"), nil
	}
	values := Values{}
	for name, value := range m.all() {
		if f, ok := value.(float64); ok {
			value = json.Number(englishDecimal(f))
		}
		values[name] = value
	}
	return json.Marshal(struct {
		Key    string `json:"key"`
		Plural string `json:"plural,omitempty"`
		Values Values `json:"values,omitempty"`
	}{m.key, m.plural, values})
}

// UnmarshalJSON reads what MarshalJSON writes.
func (m *Message) UnmarshalJSON(data []byte) (err error) {
	var object map[string]any
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	if err := decoder.Decode(&object); err != nil || object == nil {
		return err
	}
	*m, err = messageOf(object)
	return err
}

func messageOf(object map[string]any) (m Message, err error) {
	key, _ := object["key"].(string)
	if key == "" {
		return m, errors.New("a text needs a key")
	}
	values, _ := object["values"].(map[string]any)
	for name, value := range values {
		if values[name], err = valueOf(value); err != nil {
			return m, fmt.Errorf("read the value %q: %w", name, err)
		}
	}
	m = FromKey(key, values)
	m.plural, _ = object["plural"].(string)
	return m, nil
}

func valueOf(value any) (any, error) {
	switch value := value.(type) {
	case string:
		return value, nil
	case json.Number:
		if n, err := value.Int64(); err == nil {
			return n, nil
		}
		return value.Float64()
	case map[string]any:
		return messageOf(value)
	}
	return nil, errors.New("it must be a string, a number or a text")
}
