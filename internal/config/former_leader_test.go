package config

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestAFormerLeaderIgnoresWhatItHadAsALeader(t *testing.T) {
	t.Chdir(t.TempDir())
	writeTestFile(t, "token", "7:"+strings.Repeat("a", 35))
	writeTestFile(t, "data/"+SavedFile, "AUTH_USERS=1,2\nADMIN_USERS=2\nCLUSTER_SEEDS=127.0.0.1\nCLUSTER_SECRET="+testClusterSecret)
	env := strings.Fields("TELEGRAM_API_ID=1 TELEGRAM_API_HASH=h TELEGRAM_STORAGE_CHANNEL_ID=-1001700000001 TELEGRAM_BOT_TOKEN_FILE=token " +
		"DATABASE_URL=postgres://db/films CACHE_DISK_SIZE=1GiB JWT_SECRET=" + strings.Repeat("new", 12) + " JWT_SECRET_PREVIOUS=" + strings.Repeat("old", 12))
	read := func() (Settings, []any) {
		s, _, problems := Read(env, ".")
		return s, []any{len(problems), s.JoinsCluster(), s.UsesSQLite(), len(s.AuthUsers), s.JWTPrevious != "", s.JWTSecret != "", s.Vars["CACHE_DISK_SIZE"]}
	}
	s, asLeader := read()
	check.Equal(t, asLeader, []any{0, false, false, 2, true, true, "1GiB"})
	check.OK(t, s.SaveStorage(posts.Storage{First: s.OwnLibrary()}))

	check.OK(t, s.SetLibraryAside())
	s, asFollower := read()
	check.Equal(t, asFollower, []any{0, true, true, 0, false, true, "1GiB"})
	check.Equal(t, s.OwnLibrary(), int64(-1001700000001))

	check.OK(t, s.TakeLibraryBack())
	_, again := read()
	check.Equal(t, again, asLeader)
}
