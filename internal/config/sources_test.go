package config

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// TestMarksAroundValues checks that quotation marks, blanks and line ends around the value of an
// environment variable change nothing. Docker's option --env-file, for example, keeps them.
func TestMarksAroundValues(t *testing.T) {
	m, dir := validSettings(), t.TempDir()
	maps.Copy(m, map[string]string{
		"DATA_DIR": "/srv/films", "DATABASE_URL": "postgres://me:films@db/films",
		"WEB_BASE_URL": "https://films.example", "SERVER_PORT": "9000", "SERVER_HOST": "127.0.0.1",
		"TRASH_DAYS": "7", "TRUSTED_PROXIES": "10.0.0.0/8", "LOG_LEVEL": "warn",
		"NODE_NAME": "Anna's Mac", "CACHE_MEMORY": "2GiB", "CLUSTER_SECRET": testClusterSecret,
		"TELEGRAM_HELPER_BOT_TOKENS": "7000002:BBBBBBBBBBBB,7000003:CCCCCCCCCCCC",
		// TelePlay would otherwise set JWT_SECRET_PREVIOUS and CLUSTER_SECRET_NEXT to the secrets with
		// the quotation marks around them
		"JWT_SECRET_PREVIOUS": strings.Repeat("p", 32), "CLUSTER_SECRET_NEXT": strings.Repeat("n", 32),
	})
	want, warnings, problems := Read(envList(m), dir)
	if len(warnings)+len(problems) > 0 {
		t.Fatalf("the settings have the warnings %q and the problems %q", warnings, problems)
	}
	for _, marks := range [][2]string{{`"`, `"`}, {`'`, `'`}, {"“", "”"}, {"", "\r"}, {" ", " \n"}, {"\ufeff", "\u200b"}, {`"`, "\"\r"}} {
		changed := map[string]string{}
		for name, value := range m {
			changed[name] = marks[0] + value + marks[1]
		}
		s, warnings, problems := Read(envList(changed), dir)
		if len(warnings)+len(problems) > 0 || !reflect.DeepEqual(s, want) {
			t.Errorf("with %q around all values, the settings are %+v with the warnings %q and the problems %q; want %+v", marks, s, warnings, problems, want)
		}
	}
	m = validSettings()
	m["JWT_SECRET"] = `"` + m["JWT_SECRET"] + `"`
	if s, _, _ := Read(envList(m), dir); string(s.JWTPrevious) != m["JWT_SECRET"] {
		t.Error("JWT_SECRET with its quotation marks, as older versions used it, is not the previous secret")
	}
	m["CLUSTER_SECRET"] = `"` + testClusterSecret + `"`
	if s, _, _ := Read(envList(m), dir); string(s.ClusterSecret) != testClusterSecret || string(s.ClusterNext) != m["CLUSTER_SECRET"] {
		t.Error("CLUSTER_SECRET is not valid both without and with its quotation marks")
	}
}

func TestUnusualLines(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, ".env"), []byte("AUTH_USERS=\"1\",\"2\"\nNODE-NAME=x\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m := validSettings()
	delete(m, "AUTH_USERS")
	if s, _, problems := Read(envList(m), dir); len(problems) > 0 || !slices.Equal(s.AuthUsers, allowedIDs{1, 2}) || s.NodeName != "x" {
		t.Errorf("the settings have the users %v, the name %q and the problems %q; want the users 1 and 2 and the name x", s.AuthUsers, s.NodeName, problems)
	}
}

// TestPathsNobodyMeant checks that a node refuses paths that would create an odd directory.
func TestPathsNobodyMeant(t *testing.T) {
	t.Chdir(t.TempDir())
	const home = "/home/anna"
	for line, want := range map[string]string{
		`DATA_DIR=/srv/films`: "/srv/films", `DATA_DIR="/srv/my films"`: "/srv/my films",
		`DATA_DIR='/srv/Anna's films/' # hers`: "/srv/Anna's films/", `DATA_DIR=“/srv/films”`: "/srv/films",
		`DATA_DIR=$BASE/films`: "/srv/films", `DATA_DIR=${BASE}/films`: "/srv/films",
		`DATA_DIR="$BASE/films "`: "/srv/films", `DATA_DIR=`: "./data", `DATA_DIR=  # later`: "./data",
		`DATA_DIR=$HOME/films`: "", `DATA_DIR=${HOME}/films`: "", `DATA_DIR=$(pwd)/films`: "",
		`DATA_DIR='$BASE/films'`: "", `DATA_DIR=~/films`: "", `DATA_DIR=%h/films`: "",
		`DATA_DIR=C:\films`: "", `DATA_DIR=/srv/my\ films`: "", `DATA_DIR=file:///srv/films`: "", `DATA_DIR=/srv/films;`: "",
		`DATA_DIR=/srv/films TRASH_DAYS=7`: "", `DATA_DIR="/srv/films`: "", `DATA_DIR='"/srv/films # x"'`: "",
		`DATA_DIR=“/srv/films`: "", `DATA_DIR==/srv/films`: "", `DATA_DIR:=/srv/films`: "",
		`DATA_DIR=/srv/films ; my disk`: "", `DATA_DIR=/srv/films // my disk`: "",
		`DATABASE_URL=sqlite:///$HOME/films.db`: "",
	} {
		if err := os.WriteFile(".env", []byte("BASE=/srv\n"+line+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		s, _, problems := Read(append(envList(validSettings()), "HOME="+home), ".")
		if refused := len(problems) == 1; refused != (want == "") || len(problems) > 1 || (!refused && string(s.DataDir) != want) {
			t.Errorf("the line %q was read as the directory %q with the problems %q, want %q", line, s.DataDir, problems, want)
		}
	}
	// A node accepts the path $HOME/films if a directory with this name exists.
	if err := os.WriteFile(".env", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for dir, accepted := range map[string]bool{"$HOME/films": true, `"films"`: false, "films\r": false} {
		env := append(envList(validSettings()), "DATA_DIR="+dir)
		if err := os.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		if _, _, problems := Read(env, "."); (len(problems) == 0) != accepted {
			t.Errorf("the directory %q exists; DATA_DIR with this text has the problems %q", dir, problems)
		}
	}
}

// TestValuesOfFirstRelease checks that what the first release has stored stays in use, although this
// version reads some values differently.
func TestValuesOfFirstRelease(t *testing.T) {
	t.Chdir(t.TempDir())
	read := func(text string, environ ...string) (s Settings, warnings, problems []string) {
		if err := os.WriteFile(".env", []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		m := validSettings()
		if strings.HasPrefix(text, "JWT_SECRET=") {
			delete(m, "JWT_SECRET")
		}
		return Read(append(envList(m), environ...), ".")
	}
	long := strings.Repeat("s", 32)
	for text, want := range map[string]string{long + "$K9x": long + "x", `"` + long + `\q"`: long + "q", long[4:] + "$ABCDEF": "", long: ""} {
		if s, _, problems := read("JWT_SECRET=" + text); len(problems) > 0 || string(s.JWTPrevious) != want {
			t.Errorf("JWT_SECRET=%s has the previous secret %q and the problems %q, want %q", text, string(s.JWTPrevious), problems, want)
		}
	}
	if s, warnings, problems := read("data_dir=/srv/films\nGREETING=Gr\xfc\xdfe\n"); len(problems) > 0 || s.DataDir != "./data" ||
		!slices.ContainsFunc(warnings, func(w string) bool { return strings.HasPrefix(w, "data_dir is ignored") }) {
		t.Errorf("lines that the first release ignored give the directory %q, the warnings %q and the problems %q", s.DataDir, warnings, problems)
	}
	if err := os.WriteFile("films.db ", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, _, problems := read("", "DATABASE_URL=sqlite:///films.db "); len(problems) != 1 {
		t.Errorf("the library is in a file whose name ends with a blank, but the settings have the problems %q", problems)
	}
	for _, c := range []struct{ file, variable, dir string }{
		{"DATA_DIR=  # later", "", "# later"}, {"DATA_DIR=$STORE\nSTORE=/srv", "", "data"},
		{"DATA_DIR=Disk #2 # USB", "", "Disk #2"}, {"", `DATA_DIR=""`, `""`},
	} {
		_, _, without := read(c.file, c.variable)
		if err := os.Mkdir(c.dir, 0o700); err != nil {
			t.Fatal(err)
		}
		if _, _, problems := read(c.file, c.variable); len(without) > 0 || len(problems) != 1 || !strings.Contains(problems[0], "first release") {
			t.Errorf("%+v: the settings have the problems %q without this directory of the first release, and %q with it", c, without, problems)
		}
	}
}

// TestUnreadLines checks that a node names each line of the file .env that it cannot read, and does
// not report the setting in this line as missing.
func TestUnreadLines(t *testing.T) {
	dir := t.TempDir()
	for _, c := range []struct {
		text string
		want []string
	}{
		{"TELEGRAM_API_ID 1\nJWT_SECRET=\"x\nmy server\nTELEGRAM_BOT_TOKEN=7000001:AAAAAAAAAAAAAAAA\nTELEGRAM_API_HASH=hash",
			[]string{"TELEGRAM_STORAGE_CHANNEL_ID is missing", "line 1 ", "line 2 ", "line 3 "}},
		{"CLUSTER_SECRET='x\nCLUSTER_SEEDS=10.0.0.1", []string{"line 1 "}},
		{"CLUSTER_SECRET=" + testClusterSecret + "\nNODE_NAME=K\xfcche", []string{"line 2 "}},
		{"CLUSTER_SECRET=" + testClusterSecret + "\nTLS_KEY_FILE=key.pem\nTLS_CERT_FILE 'cert.pem'\nCLUSTER_SECRET_NEXT_FILE 5",
			[]string{"line 3 ", "line 4 "}},
		{"CLUSTER_SECRET=" + testClusterSecret + "\nNODE_URL=http://$HOSTNAME:8000", []string{"NODE_URL contains a dollar sign"}},
		{`{\rtf1 TELEGRAM_API_ID=1`, []string{"the file .env is a document"}},
	} {
		if err := os.WriteFile(filepath.Join(dir, ".env"), []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, _, problems := Read(nil, dir)
		if !slices.EqualFunc(problems, c.want, strings.HasPrefix) {
			t.Errorf("the file %q has the problems %q, want %q", c.text, problems, c.want)
		}
	}
	if err := os.Rename(filepath.Join(dir, ".env"), filepath.Join(dir, ".env.txt")); err != nil {
		t.Fatal(err)
	}
	if _, _, problems := Read(nil, dir); len(problems) != 1 {
		t.Errorf("a file with the name .env.txt was not read: the settings have the problems %q", problems)
	}
	if err := os.Mkdir(filepath.Join(dir, ".env"), 0o700); err != nil { // Docker creates a directory if a file to mount is missing
		t.Fatal(err)
	}
	if _, _, problems := Read(nil, dir); len(problems) != 1 || problems[0] != "the file .env cannot be read: is a directory" {
		t.Errorf("a directory with the name .env has the problems %q", problems)
	}
}

// TestRemarksOnValues checks that the problem with a wrong value names a quotation mark or a comment
// in it, and that there is a warning if a value contains the name of a variable.
func TestRemarksOnValues(t *testing.T) {
	for value, want := range map[string]string{`80"00`: "quotation mark", "8000 # web": "comment"} {
		m := validSettings()
		m["SERVER_PORT"] = value
		if _, _, problems := Read(envList(m), t.TempDir()); len(problems) != 1 || !strings.Contains(problems[0], want) {
			t.Errorf("SERVER_PORT=%s has the problems %q, want one that contains %q", value, problems, want)
		}
	}
	for url, want := range map[string]int{"postgres://me:$DB_PASSWORD@db/films": 1, "postgres://me:Geld$4EVER$ABC@db/films": 0} {
		m := validSettings()
		m["DATABASE_URL"] = url
		if s, warnings, problems := Read(envList(m), t.TempDir()); len(problems) > 0 || len(warnings) != want || string(s.DatabaseURL) != url {
			t.Errorf("DATABASE_URL=%s has the problems %q and the warnings %q", url, problems, warnings)
		}
	}
}

func TestSecretsFromFiles(t *testing.T) {
	file := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(file, []byte(strings.Repeat("s", 40)+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m := validSettings()
	delete(m, "JWT_SECRET")
	m["JWT_SECRET_FILE"] = file
	s, warnings, problems := Read(envList(m), t.TempDir())
	if len(problems)+len(warnings) != 0 || string(s.JWTSecret) != strings.Repeat("s", 40) {
		t.Errorf("JWT_SECRET_FILE was read as a secret of %d bytes, want 40; warnings %q, problems %q", len(s.JWTSecret), warnings, problems)
	}
	m["JWT_SECRET"] = strings.Repeat("k", 32)
	if _, _, problems := Read(envList(m), t.TempDir()); len(problems) != 1 || !strings.Contains(problems[0], "remove one") {
		t.Errorf("JWT_SECRET and JWT_SECRET_FILE are both set, but the problems are %q", problems)
	}
	delete(m, "JWT_SECRET")
	m["JWT_SECRET_FILE"] = file + ".missing"
	if _, _, problems := Read(envList(m), t.TempDir()); len(problems) != 1 || !strings.Contains(problems[0], "cannot be read") {
		t.Errorf("the file of JWT_SECRET_FILE is missing, but the problems are %q", problems)
	}
}

// TestSavedSecrets checks files of secrets as editors and people save them.
func TestSavedSecrets(t *testing.T) {
	const token, random = "7000001:AAAAAAAAAAAAAAAA", "\x00\xff0123456789012345678901234567890 "
	file := filepath.Join(t.TempDir(), "secret")
	for _, c := range []struct{ name, text, want string }{
		{"TELEGRAM_BOT_TOKEN", token + "\r\n", token}, {"TELEGRAM_BOT_TOKEN", "\n" + token + " \n\n", token}, {"TELEGRAM_BOT_TOKEN", "\ufeff" + token, token},
		{"TELEGRAM_BOT_TOKEN", "\xff\xfe" + strings.Join(strings.Split(token, ""), "\x00") + "\x00\r\x00\n\x00", token},
		{"TELEGRAM_BOT_TOKEN", `"` + token + `"`, token}, {"TELEGRAM_BOT_TOKEN", "TELEGRAM_BOT_TOKEN=" + token, token},
		{"TELEGRAM_BOT_TOKEN", "# my bot\nexport TELEGRAM_BOT_TOKEN='" + token + "'\n", token},
		{"JWT_SECRET", random + "\n", random}, {"JWT_SECRET", " \n", ""}, {"JWT_SECRET", `{\rtf1 0123456789012345678901234567890}`, ""},
	} {
		if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		m := validSettings()
		delete(m, c.name)
		m[c.name+"_FILE"] = file
		s, _, problems := Read(envList(m), t.TempDir())
		if s.Vars[c.name] != c.want || (len(problems) == 0) != (c.want != "") {
			t.Errorf("the file %q was read as %q with the problems %q, want %q", c.text, s.Vars[c.name], problems, c.want)
		}
	}
}

func TestVariableWithoutName(t *testing.T) {
	if _, _, problems := Read(append(envList(validSettings()), "=x"), t.TempDir()); len(problems) > 0 {
		t.Errorf("a variable without a name causes the problems %q", problems)
	}
}
