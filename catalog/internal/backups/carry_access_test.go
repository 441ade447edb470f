package backups_test

import (
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func keepEnded(t *testing.T, restored, other *catalog.DB) []string {
	t.Helper()
	return slices.Sorted(slices.Values(check.Must(restored.KeepAccessEnded(t.Context(), other.DB))(t)))
}

func TestARestoreReopensNoAccess(t *testing.T) {
	catalogtest.Run(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, folders, links, passwords := t.Context(), map[string]int32{}, map[string]int32{}, map[string]int32{}
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		for _, name := range []string{"ended", "narrowed", "stays", "widened"} {
			folders[name] = tc.NewFolder(t, tc.A, name, 0)
			tc.Share(t, tc.A, folders[name], teleplay.Share{Member: tc.B, CanAdd: true})
			links[name] = check.Must(tc.AddLink(ctx, tc.SampleLink(name, tc.A, tc.NewFile(t, tc.A, name, 0).ID, 0)))(t).ID
			password := teleplay.AppPassword{User: tc.A, Name: name, Scope: teleplay.ScopeUpload}
			passwords[name] = check.Must(tc.Apps.AddPassword(ctx, password, []byte(name)))(t).ID
		}
		child, guest := tc.NewProfile(t, tc.A, new(12), folders["ended"], folders["stays"]), tc.AskToJoin(t, 3003)
		decide := func(from, to teleplay.JoinState) {
			_, _, err := tc.DecideJoinRequest(ctx, teleplay.JoinDecision{Request: guest.ID, From: from, To: to})
			check.OK(t, err)
		}
		decide(teleplay.JoinWaiting, teleplay.JoinAllowed)
		restored := tc.RestoredCopy(t)

		tc.Share(t, tc.A, folders["ended"])
		tc.Share(t, tc.A, folders["narrowed"], teleplay.Share{Member: tc.B})
		tc.Share(t, tc.A, folders["widened"], teleplay.Share{CanAdd: true})
		check.OK(t, tc.DropLink(ctx, tc.A, links["ended"]))
		check.Must(tc.ChangeLink(ctx, tc.A, links["narrowed"], teleplay.LinkChange{Password: new("hash")}))(t)
		check.OK(t, tc.DropAppPassword(ctx, tc.A, passwords["ended"]))
		tc.ChangeProfile(t, tc.A, child, teleplay.ProfileChange{Folders: &[]int32{folders["stays"]}, MaxAge: new(new(6))})
		decide(teleplay.JoinAllowed, teleplay.JoinRefused)
		check.OK(t, tc.Nodes.Admit(ctx, []string{"nas"}, []string{"secret"}))
		check.OK(t, tc.Nodes.AddRemoved(ctx, machines.Removed{Node: "pi"}))

		check.Equal(t, keepEnded(t, restored, tc.RestoredCopy(t)), []string{
			"adding files to the share of 'narrowed' with A", "the access of 3003", "the access of the machine pi", "the app password 'ended'",
			"the earlier age limit of Mia", "the earlier settings of the public link to 'narrowed'", "the folder 'ended' for Mia",
			"the public link to 'ended'", "the share of 'ended' with A",
		})
		for name, want := range map[string][]teleplay.Share{
			"ended": nil, "narrowed": {{Member: tc.B}}, "stays": {{Member: tc.B, CanAdd: true}}, "widened": {{Member: tc.B, CanAdd: true}},
		} {
			link, linkErr := restored.Link(ctx, []byte(name))
			_, passwordErr := restored.AppPassword(ctx, []byte(name))
			check.Equal(t, []any{name, check.Must(restored.Shares(ctx, tc.A, folders[name]))(t), linkErr == nil, passwordErr == nil, link.Password != ""},
				[]any{name, want, name != "ended", name != "ended", name == "narrowed"})
		}
		profile := check.Must(restored.Profiles.Get(ctx, tc.A, child))(t)
		check.Equal(t, []any{profile.Folders, *profile.MaxAge}, []any{[]int32{folders["stays"]}, 6})
		check.Equal(t, check.Must(restored.JoinRequests(ctx))(t)[0].State, teleplay.JoinRefused)
		check.Equal(t, check.Must(restored.Nodes.Admitted(ctx, []string{"secret"}))(t), []string{"nas"})
	})
}

func TestARestoreShowsAChildNoMore(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx := t.Context()
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		first, second := tc.NewFolder(t, tc.A, "First", 0), tc.NewFolder(t, tc.A, "Second", 0)
		profiles := []int32{tc.NewProfile(t, tc.A, nil, first), tc.NewProfile(t, tc.A, nil)}
		tc.NewProfile(t, tc.A, new(12))
		film := tc.NewFile(t, tc.A, "Film.mkv", 0)
		restored := tc.RestoredCopy(t)

		for _, id := range profiles {
			tc.ChangeProfile(t, tc.A, id, teleplay.ProfileChange{Folders: &[]int32{second}})
		}
		catalogtest.Exec(t, tc.OpenRaw(t), `UPDATE files SET min_age = 16`)
		check.Equal(t, keepEnded(t, restored, tc.RestoredCopy(t)), []string{"the folder 'First' for Mia", "the lower age of 'Film.mkv'"})
		for _, id := range profiles {
			check.Equal(t, check.Must(restored.Profiles.Get(ctx, tc.A, id))(t).Folders, []int32{second})
		}
		var age int
		check.OK(t, restored.Reader.QueryRowContext(ctx, `SELECT min_age FROM files WHERE id = $1`, film.ID).Scan(&age))
		check.Equal(t, age, 16)
	})
}

func TestOnlyALaterStateOfTheLibraryEndsAccess(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx := t.Context()
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		change := func(c *catalogtest.Catalog) { c.NewProfile(t, c.A, nil) } // an urgent one
		folder := tc.NewFolder(t, tc.A, "Films", 0)
		january, stale := tc.RestoredCopy(t), tc.RestoredCopy(t)
		tc.Share(t, tc.A, folder, teleplay.Share{})
		change(tc)
		march := tc.RestoredCopy(t)
		check.Equal(t, keepEnded(t, march, stale), []string(nil))

		unrelated := catalogtest.New(t, catalogtest.SQLite(t, true))
		catalogtest.Exec(t, unrelated.OpenRaw(t), `UPDATE users SET created_at = created_at + $1`, time.Hour.Milliseconds())
		check.OK(t, unrelated.Bind(ctx, 7000001, -1001700000001, nil))
		for range 9 {
			change(unrelated)
		}
		check.Equal(t, keepEnded(t, march, unrelated.RestoredCopy(t)), []string(nil))

		// The share is lost with the backup of January, but nobody has ended it. So it returns when that mistake is undone.
		check.Equal(t, keepEnded(t, january, march), []string(nil))
		check.OK(t, tc.Overwrite(ctx, january))
		tc.DropCaches()
		change(tc)
		check.Equal(t, keepEnded(t, march, tc.RestoredCopy(t)), []string(nil))
		check.Equal(t, len(check.Must(march.Shares(ctx, tc.A, folder))(t)), 1)
	})
}

func TestAFormerLeaderLosesOnlyTheAccessThatWasEndedElsewhere(t *testing.T) {
	catalogtest.RunOnSQLite(t, func(t *testing.T, tc *catalogtest.Catalog) {
		ctx, passwords := t.Context(), map[string]int32{}
		check.OK(t, tc.Bind(ctx, 7000001, -1001700000001, nil))
		add := func(name string) {
			password := teleplay.AppPassword{User: tc.A, Name: name, Scope: teleplay.ScopeUpload}
			passwords[name] = check.Must(tc.Apps.AddPassword(ctx, password, []byte(name)))(t).ID
		}
		add("ended there")
		add("ended here")
		add("stays")
		child := tc.NewProfile(t, tc.A, new(12))
		later := tc.RestoredCopy(t)
		check.OK(t, later.NoteRestoredAccess(ctx))
		renewed := check.Must(later.AppPassword(ctx, []byte("ended there")))(t)
		check.OK(t, later.DropAppPassword(ctx, tc.A, renewed.ID))

		add("new here")
		check.OK(t, tc.DropAppPassword(ctx, tc.A, passwords["ended here"]))
		tc.ChangeProfile(t, tc.A, child, teleplay.ProfileChange{MaxAge: new(new(6))})
		own := tc.RestoredCopy(t)
		check.Equal(t, check.Must(own.KeepEndedSinceRestore(ctx, later.DB))(t), []string{"the app password 'ended there'"})
		for name := range passwords {
			_, err := own.AppPassword(ctx, []byte(name))
			check.Equal(t, []any{name, err == nil}, []any{name, name == "stays" || name == "new here"})
		}
		check.Equal(t, *check.Must(own.Profiles.Get(ctx, tc.A, child))(t).MaxAge, 6)
	})
}
