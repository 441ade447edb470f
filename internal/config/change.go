package config

import (
	"cmp"
	"maps"
	"reflect"
	"strings"

	"github.com/teleplay/teleplay/internal/config/envfile"
)

// WhyFixed tells an administrator why a running node cannot save another value of a setting. It returns "" if it can.
func (s *Settings) WhyFixed(name string) string {
	switch {
	case s.operatorVars == nil:
		return "This program has no file for its settings."
	case IsSet(s.operatorVars, name):
		return name + " is set in the environment or in the file .env. To change it here, remove it there and restart TelePlay."
	}
	switch saved, _, problems := readEnvFile(s.SavedPath()); {
	case len(problems) > 0:
		return "TelePlay cannot save it, because " + problems[0] + "."
	case saved[name+"_FILE"] != "":
		return "It comes from the file that " + name + "_FILE names. Change it there, and restart TelePlay."
	case envfile.Value(saved[name]) != s.Vars[name]:
		return "Somebody has edited " + name + " in the file " + SavedFile + ". Restart TelePlay to use that value."
	}
	return ""
}

// With returns a copy of s with other values, and the problems that a start with them would have. An empty value removes a setting.
func (s *Settings) With(values map[string]string) (next Settings, problems []string) {
	next = *s
	next.Vars, next.ForFollowers = maps.Clone(s.Vars), maps.Clone(s.ForFollowers)
	for name, value := range values {
		setOrDelete(next.Vars, name, value)
	}
	parsed, _, problems := Parse(maps.Clone(next.Vars), nil, nil)
	for name, value := range values {
		if !CanSave(value) {
			problems = append(problems, name+" contains a character that TelePlay cannot save")
		}
		setOrDelete(next.ForFollowers, name, parsed.ForFollowers[name])
		at := fieldOf(name).Index
		reflect.ValueOf(&next).Elem().FieldByIndex(at).Set(reflect.ValueOf(parsed).FieldByIndex(at))
	}
	return next, problems
}

func setOrDelete(vars map[string]string, name, value string) {
	vars[name] = value
	if value == "" {
		delete(vars, name)
	}
}

// Text returns the value of a setting as it is written, or else its default.
func (s *Settings) Text(name string) string {
	return cmp.Or(s.Vars[name], fieldOf(name).Tag.Get("envDefault"))
}

// IsShared reports whether the leader sends a setting to the other nodes.
func IsShared(name string) bool { return fieldOf(name).Tag.Get("shared") != "" }

// fieldOf returns the field of a setting. The names come from lists in the code, never from users, so an unknown one is a bug.
func fieldOf(name string) reflect.StructField {
	for f := range reflect.TypeFor[Settings]().Fields() {
		if setting, _, _ := strings.Cut(f.Tag.Get("env"), ","); setting == name {
			return f
		}
	}
	panic("there is no setting " + name)
}
