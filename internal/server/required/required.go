// Package required finds the parts that were forgotten when a leader was put together. So the leader fails at its
// start, and not at the first request that needs such a part.
package required

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// Check fails if a function, an interface or a pointer in a struct is nil, also in an embedded struct.
// The fields that are named in optional may be nil.
func Check(parts any, optional ...string) error {
	var missing []string
	v := reflect.ValueOf(parts)
	for _, field := range reflect.VisibleFields(v.Type()) {
		if isNil(v.FieldByIndex(field.Index)) && !slices.Contains(optional, field.Name) {
			missing = append(missing, field.Name)
		}
	}
	if missing != nil {
		return fmt.Errorf("%T lacks %s", parts, strings.Join(missing, ", "))
	}
	return nil
}

// isNil is also true for an interface with a nil pointer: a part that was passed on before it was made.
func isNil(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Interface:
		return v.IsNil() || isNil(v.Elem())
	case reflect.Func, reflect.Pointer:
		return v.IsNil()
	}
	return false
}
