package catalogtest

import (
	"slices"
	"testing"

	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/lists"
)

func (tc *Catalog) Keep(t *testing.T, user int32, target athome.Target) athome.Keep {
	t.Helper()
	return check.Must(tc.Keeps.Add(t.Context(), user, target))(t)
}

// WantKept checks the names of all files that the nodes must keep, in their order.
func (tc *Catalog) WantKept(t *testing.T, want ...string) {
	t.Helper()
	if got := FileNames(check.Must(tc.Keeps.Files(t.Context()))(t)); !slices.Equal(got, want) {
		t.Fatalf("the kept files are %q, want %q", got, want)
	}
}

// WantList checks the titles and the count of a list.
func (tc *Catalog) WantList(t *testing.T, user, id int32, want ...string) {
	t.Helper()
	l := check.Must(tc.Lists.Page(t.Context(), user, id, lists.Query{Limit: 100}))(t)
	var got []string
	for _, e := range l.Entries {
		got = append(got, e.Title())
	}
	if !slices.Equal(got, want) || l.Count != len(want) {
		t.Errorf("the list has %q and the count %d, want %q", got, l.Count, want)
	}
}

// ListOfWorks makes a playlist with the works of these files.
func (tc *Catalog) ListOfWorks(t *testing.T, user int32, files ...teleplay.File) int32 {
	t.Helper()
	return check.Must(tc.Lists.Create(t.Context(), user, "Evening", tc.WorkRefs(t, files...)...))(t).ID
}

func (tc *Catalog) WorkRefs(t *testing.T, files ...teleplay.File) (refs []lists.Ref) {
	t.Helper()
	for _, f := range files {
		refs = append(refs, lists.Ref{Work: tc.WorkID(t, f)})
	}
	return refs
}
