package fake

import (
	"encoding/json"
	"reflect"
	"testing"
)

func TestNullRestoresEachSetting(t *testing.T) {
	var changed settings
	fields := reflect.ValueOf(&changed).Elem()
	for i := range fields.NumField() {
		switch f := fields.Field(i); f.Kind() {
		case reflect.Bool:
			f.SetBool(true)
		case reflect.String:
			f.SetString("other")
		default:
			f.Set(reflect.ValueOf(7).Convert(f.Type()))
		}
	}
	asMap := func(s settings) (m map[string]any) {
		if err := json.Unmarshal(must(json.Marshal(s))(t), &m); err != nil {
			t.Fatal(err)
		}
		return m
	}
	for name := range asMap(changed) {
		got := asMap(must(merge(changed, defaultSettings(), []byte(`{"`+name+`":null}`)))(t))
		for other, want := range asMap(changed) {
			if other == name {
				want = asMap(defaultSettings())[name]
			}
			if got[other] != want {
				t.Errorf("after null for %s, %s is %v, want %v", name, other, got[other], want)
			}
		}
	}
}
