package config

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/config/envfile"
)

// SavedFile is the file in DATA_DIR in which the guided set-up and the Server page save settings. It has the form of
// .env, and operators may edit it.
const SavedFile = "settings.env"

// SavedPath returns the path of SavedFile.
func (s *Settings) SavedPath() string { return filepath.Join(RealPath(s.DataDir), SavedFile) }

// IsFixed reports whether a setting has its value from the environment or from .env, so that saving another has no effect.
func (s *Settings) IsFixed(name string) bool {
	saved, _, _ := readEnvFile(s.SavedPath())
	return IsSet(s.operatorVars, name) || (s.Vars[name] != "" && s.Vars[name] != envfile.Value(saved[name]))
}

// addSavedSettings adds the saved settings to vars, except those that vars has. dir is the working
// directory.
func addSavedSettings(vars map[string]string, dir string) (problems []string) {
	path := pathInDataDir(vars, dir, SavedFile)
	if _, err := os.Stat(path); errors.Is(err, fs.ErrPermission) && len(SetRequired(vars)) == 0 && !IsSet(vars, "CLUSTER_SECRET") {
		return []string{"this user may not open DATA_DIR, which may have the settings: run the command as the user who owns that directory"}
	} else if err != nil {
		return nil // LockDataDir explains what is wrong with the directory
	}
	texts, unread, problems := readEnvFile(path)
	if _, set := texts["DATA_DIR"]; set {
		problems = append(problems,
			"DATA_DIR cannot be set in the file "+SavedFile+
				", which is in that directory: set it in the environment or in the file .env")
	}
	own := maps.Clone(vars)
	for name, value := range valuesOf(texts, unread) {
		if !IsSet(own, strings.TrimSuffix(name, "_FILE")) && !IsSet(own, name) {
			vars[name] = value
		}
	}
	return problems
}

// pathInDataDir is for the time before the settings are parsed. dir is the working directory.
func pathInDataDir(vars map[string]string, dir, name string) string {
	dataDir := cmp.Or(vars["DATA_DIR"], "data")
	if !filepath.IsAbs(dataDir) {
		dataDir = filepath.Join(dir, dataDir)
	}
	return filepath.Join(dataDir, name)
}

// IsSet reports whether vars has a setting, or the name of a file with its value.
func IsSet(vars map[string]string, name string) bool {
	_, direct := vars[name]
	_, file := vars[name+"_FILE"]
	return direct || file
}

// CanSave reports whether a value is read back as Save has got it.
func CanSave(value string) bool {
	return utf8.ValidString(value) && !strings.ContainsAny(value, "'\r\n\x00") && !strings.HasSuffix(value, `\`) && envfile.Value(value) == value
}

// Save sets values in the file at path, and keeps its other lines. An empty value removes the
// setting. The values must not contain a single quotation mark or a line break.
func Save(path string, values map[string]string) error {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		b, err = []byte("# The settings from the set-up of TelePlay. The environment and the file .env have priority.\n"+
			"# This file contains secrets. Restart TelePlay after a change.\n\n"), nil
	}
	if err != nil {
		return err
	}
	text, err := envfile.Text(b)
	if err != nil {
		return err
	}
	lines := slices.DeleteFunc(strings.Split(strings.TrimSuffix(text, "\n"), "\n"), func(line string) bool {
		set, _ := envfile.Parse(line)
		return slices.ContainsFunc(slices.Collect(maps.Keys(set)), func(name string) bool { return IsSet(values, strings.TrimSuffix(name, "_FILE")) })
	})
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if values[name] != "" {
			lines = append(lines, name+"='"+values[name]+"'")
		}
	}
	return atomicfile.Write(path, []byte(strings.Join(lines, "\n")+"\n"))
}

// NeedsSetup reports whether all required settings are missing, nothing else is wrong, and there is no
// library. If there is one, the operator has probably forgotten to pass the settings.
func (s *Settings) NeedsSetup(problems []string) bool {
	if len(SetRequired(s.Vars)) > 0 || len(problems) == 0 || slices.ContainsFunc(problems, func(p string) bool { return !IsMissingRequired(p) }) {
		return false
	}
	return !s.HasLibrary()
}

// HasLibrary reports whether this node has ever led.
func (s *Settings) HasLibrary() bool {
	dir := string(s.DataDir)
	database, isFile := strings.CutPrefix(s.CatalogURL(), "sqlite:///")
	return (isFile && exists(database)) || exists(filepath.Join(dir, DefaultDatabase)) || exists(filepath.Join(dir, LeaseFile))
}
