package fake

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/slicesx"
)

// decodeBody reads the JSON object in a request's body into a T. An empty body counts as an empty
// object. Unknown fields and text after the object are errors.
func decodeBody[T any](r *http.Request) (T, error) {
	var v T
	b, err := io.ReadAll(r.Body)
	if err != nil || len(b) == 0 {
		return v, err
	}
	return v, decodeObject(&v, b)
}

// readBody returns the whole body of a request, which must not be empty. Calls that merge a JSON
// object into existing settings use it.
func readBody(r *http.Request) ([]byte, error) {
	b, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	if len(b) == 0 {
		return nil, invalid("the body is empty; it must be a JSON object")
	}
	return b, nil
}

// decodeObject decodes the JSON object b into the variable whose address is the parameter to.
// Fields that are missing in b keep their values. Unlike encoding/json, decodeObject distinguishes
// upper and lower case in field names.
func decodeObject(to any, b []byte) error {
	if err := checkFieldNames(b, reflect.TypeOf(to), ""); err != nil {
		return err
	}
	d := json.NewDecoder(bytes.NewReader(b))
	d.DisallowUnknownFields()
	if err := d.Decode(to); err != nil {
		return decodeError(err)
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return invalid("there is text after the JSON object in the body")
	}
	return nil
}

// checkFieldNames returns an error if the JSON value b has a field that the Go type t does not
// have, also in nested objects. It ignores values of a wrong type, because the decoder reports
// them.
func checkFieldNames(b []byte, t reflect.Type, at string) error {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if _, own := reflect.New(t).Interface().(json.Unmarshaler); own {
		return nil
	}
	if _, own := reflect.New(t).Interface().(encoding.TextUnmarshaler); own {
		return nil
	}
	var object map[string]json.RawMessage
	switch t.Kind() {
	case reflect.Struct:
		if json.Unmarshal(b, &object) != nil {
			return nil
		}
		known := jsonFields(t)
		for _, name := range slices.Sorted(maps.Keys(object)) {
			field, ok := known[name]
			if !ok {
				return invalid("the body is not what the call takes: unknown field %q", at+name)
			}
			if err := checkFieldNames(object[name], field, at+name+"."); err != nil {
				return err
			}
		}
	case reflect.Map:
		if json.Unmarshal(b, &object) != nil {
			return nil
		}
		for _, name := range slices.Sorted(maps.Keys(object)) {
			if err := checkFieldNames(object[name], t.Elem(), at+name+"."); err != nil {
				return err
			}
		}
	case reflect.Slice:
		var list []json.RawMessage
		if json.Unmarshal(b, &list) != nil {
			return nil
		}
		for _, v := range list {
			if err := checkFieldNames(v, t.Elem(), at); err != nil {
				return err
			}
		}
	}
	return nil
}

// jsonFields returns the names of the fields that a JSON object for the struct t may have, each with
// the field's Go type. The fields of embedded structs are included.
func jsonFields(t reflect.Type) map[string]reflect.Type {
	known := map[string]reflect.Type{}
	for f := range t.Fields() {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		switch {
		case f.Anonymous && name == "":
			maps.Copy(known, jsonFields(f.Type))
		case name != "" && name != "-":
			known[name] = f.Type
		}
	}
	return known
}

// decodeError turns an error of encoding/json into one that names JSON types instead of Go types.
func decodeError(err error) error {
	var t *json.UnmarshalTypeError
	switch {
	case errors.As(err, &t):
		what := cmp.Or(t.Field, "the body")
		return invalid("the request's body has a value of the wrong type: %s must be %s, not %s", what, jsonType(t.Type), withArticle(t.Value))
	case strings.Contains(err.Error(), ",string struct tag"):
		return invalid(`the body is not what the call takes: ids are decimal strings, like "42"`)
	}
	text := err.Error()
	if rest, ok := strings.CutPrefix(text, "time: "); ok {
		text = rest + `, which is like "1.5s"`
	}
	return invalid("the body is not what the call takes: %s", strings.TrimPrefix(text, "json: "))
}

// jsonType describes the JSON form of a Go type for an error message, for example "a string".
func jsonType(t reflect.Type) string {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t == reflect.TypeFor[jsonDuration]() {
		return `a duration like "1.5s"`
	}
	switch t.Kind() {
	case reflect.Bool:
		return "true or false"
	case reflect.String:
		return "a string"
	case reflect.Slice:
		return "a list"
	case reflect.Struct, reflect.Map:
		return "an object"
	case reflect.Float64:
		return "a number"
	}
	if t.Size() < 8 {
		return fmt.Sprintf("a whole number of at most %d bits", 8*t.Size())
	}
	return "a whole number"
}

// withArticle puts an article before the name that encoding/json gives to a JSON value, for example
// "a string".
func withArticle(value string) string {
	switch value {
	case "array", "object":
		return "an " + value
	case "string":
		return "a string"
	}
	return value // no article, because encoding/json writes for example "number 1.5" or "bool"
}

// countTrue counts the fields that a request has given.
func countTrue(given ...bool) int { return slicesx.Count(given, func(is bool) bool { return is }) }
