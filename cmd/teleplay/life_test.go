package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestLifeOfAHousehold lets two adults and a child use a whole node at random, and checks each of lifePromises after
// each of the lifeActions. At the end the machine is lost. "make soak" runs 1,000 seeds, and TELEPLAY_SEED runs one.
func TestLifeOfAHousehold(t *testing.T) {
	t.Parallel()
	first, last := uint64(1), uint64(20)
	if needs.LongVariant() {
		last = 1000
	}
	if seed, err := strconv.ParseUint(os.Getenv("TELEPLAY_SEED"), 10, 64); err == nil {
		first, last = seed, seed
	}
	for seed := first; seed <= last; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) { newHousehold(t, seed).live() })
		})
	}
}

const (
	childsParent = 0 // the adult who has the child's profile
	childsLimit  = 8 // years
	// settleTime is how long the node has to finish its background work after an action.
	settleTime = 2 * time.Second
)

// household is the people, their node, and the model of their library.
type household struct {
	*simulatedNode
	*lifeModel
	random   *rand.Rand
	adults   [2]*adult
	channels []*lifeChannel // the first is the storage channel
	child    string         // its app password
	serial   int            // makes names and sizes unique
	messages []sentMessage
	key      *backup.Key
	backupAt int               // the step of the last backup that a person has made
	opened   map[string]string // see isDue

	leftChannels map[*lifeChannel]map[int32]sentMessage // the posts of the former storage channels that still exist
}

type adult struct {
	person    int // index of the user in the fake Telegram
	user      int32
	token     string
	machines  [2]string // the app passwords of two machines that upload
	disk      string    // the directory with the originals
	home      string    // the directory for the command's own files
	tops      []string  // the directories on the disk, which have the names of folders of the library
	originals []*original
}

// newHousehold gives each adult a private folder and a shared one. The child has a folder of its own, and the folder that
// the other adult shares.
func newHousehold(t *testing.T, seed uint64) *household {
	h := &household{simulatedNode: newSimulatedNode(t), lifeModel: newLifeModel(), random: rand.New(rand.NewPCG(seed, 0)), opened: map[string]string{}}
	t.Cleanup(h.closeDatabase)
	password := func(a *adult, body map[string]any) string {
		var out struct{ Password string }
		h.call(a.token, "POST", "/api/auth/app-passwords", body, &out)
		return out.Password
	}
	add := func(a *adult, path string, body map[string]any) int32 {
		var out struct{ ID int32 }
		h.call(a.token, "POST", path, body, &out)
		return out.ID
	}
	var family int32
	for i := range h.adults {
		a := &adult{person: i, disk: t.TempDir(), home: t.TempDir(), tops: []string{fmt.Sprint("Private ", i), fmt.Sprint("Family ", i)}}
		a.token, a.user = h.logIn(i)
		for m := range a.machines {
			a.machines[m] = password(a, map[string]any{"name": fmt.Sprint("machine ", m), "scope": "upload"})
		}
		add(a, "/api/folders", map[string]any{"name": a.tops[0]})
		family = add(a, "/api/folders", map[string]any{"name": a.tops[1]})
		h.setShared(a, family, true)
		h.adults[i] = a
	}
	parent, other := h.adults[childsParent], h.adults[1-childsParent]
	parent.tops, other.tops = append(parent.tops, "Kids", "Kids"), append(other.tops, other.tops[1], parent.tops[1])
	h.childsFolders = []int32{add(parent, "/api/folders", map[string]any{"name": "Kids"}), family}
	profile := add(parent, "/api/profiles", map[string]any{"name": "Child", "folder_ids": h.childsFolders, "max_age": childsLimit})
	h.child = password(parent, map[string]any{"name": "television", "scope": "watch", "profile_id": profile})
	h.addChannels()
	h.addLists()
	h.observe()
	return h
}

func (h *household) live() {
	steps := 12 + h.random.IntN(12)
	backupAt := h.random.IntN(steps)
	var weighted []lifeAction
	for _, action := range lifeActions {
		weighted = append(weighted, slices.Repeat([]lifeAction{action}, action.weight)...)
	}
	for h.step = 1; h.step <= steps; h.step++ {
		if h.step == backupAt+1 {
			backUp(h, h.adults[0])
		}
		for done := h.step <= 2 && uploadTitle(h, h.adults[h.step-1]); !done; { // most actions need a film
			action, _ := pick(h.random, weighted)
			done = action.do(h, h.adults[h.random.IntN(2)])
		}
		h.settle()
		h.checkPromises()
	}
	h.endWithLoss()
}

// settle lets the node finish its work, and updates the model.
func (h *household) settle() {
	if time.Since(h.observed) > 0 || h.acted {
		h.wait(settleTime)
		h.observe()
	}
}

// checkPromises ends the test after the first step that breaks a promise, because the model is wrong from then on.
func (h *household) checkPromises() {
	for _, promise := range lifePromises {
		promise(h)
	}
	if h.t.Failed() {
		h.t.FailNow()
	}
}

// say logs what an adult does. A failed test prints this story.
func (h *household) say(a *adult, format string, args ...any) {
	h.acted = true
	fmt.Fprintf(h.t.Output(), "step %d: adult %d %s\n", h.step, a.person, fmt.Sprintf(format, args...))
}

// try makes a request that the node may refuse, for example because the adult may not add to a folder.
func (h *household) try(a *adult, method, path string, body any) bool {
	h.t.Helper()
	status, response := h.request(a.token, method, path, body)
	if status == 403 || status == 404 || status == 409 || status == 400 {
		fmt.Fprintf(h.t.Output(), "  refused: %s\n", response)
	} else if status/100 != 2 {
		h.t.Fatalf("%s %s: status %d, %s", method, path, status, response)
	}
	return status/100 == 2
}

func (h *household) next() int {
	h.serial++
	return h.serial
}

func (h *household) oneIn(n int) bool { return h.random.IntN(n) == 0 }

func pick[T any](r *rand.Rand, list []T) (one T, ok bool) {
	if len(list) == 0 {
		return one, false
	}
	return list[r.IntN(len(list))], true
}

func where[T any](list []T, wanted func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(one T) bool { return !wanted(one) })
}
