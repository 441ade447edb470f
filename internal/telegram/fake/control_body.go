package fake

import (
	"bytes"
	"encoding"
	"encoding/json"
	"errors"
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
		return invalid("the body is not what the call takes: %v", err)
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

// countTrue counts the fields that a request has given.
func countTrue(given ...bool) int { return slicesx.Count(given, func(is bool) bool { return is }) }
