package library

import (
	"reflect"
	"testing"
)

// Programs that use package api cannot set a new service, so its routes would panic without a default.
func TestEachServiceHasADefault(t *testing.T) {
	var s Services
	s.setDefaults(nil)
	for field, value := range reflect.ValueOf(s).Fields() {
		// Package api supplies the Receiver, and package facts accepts a nil Prober.
		if value.IsZero() && field.Name != "Receiver" && field.Name != "Prober" {
			t.Errorf("Services.%s has no default: add one in service_defaults.go", field.Name)
		}
	}
}
