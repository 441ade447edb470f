package main

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/internal/needs"
)

// TestRestoreLosesNothing lets three people act at random, makes a backup and loses the machine at random points, and
// restores. "make soak" runs 500 seeds, and TELEPLAY_SEED runs one.
func TestRestoreLosesNothing(t *testing.T) {
	t.Parallel()
	first, last := uint64(1), uint64(10)
	if needs.LongVariant() {
		last = 500
	}
	if seed, err := strconv.ParseUint(os.Getenv("TELEPLAY_SEED"), 10, 64); err == nil {
		first, last = seed, seed
	}
	for seed := first; seed <= last; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := &randomPeople{simulatedLeader: newSimulatedLeader(t), random: rand.New(rand.NewPCG(seed, 0)), owners: map[int32][]int64{}}
				p.checkRestore(p.actUntilLoss())
			})
		})
	}
}

// randomPeople use a library, and remember what a restore must keep.
type randomPeople struct {
	*simulatedLeader
	random   *rand.Rand
	folders  []teleplay.Folder
	messages []sentMessage
	sizes    int64             // each content has its own size
	owners   map[int32][]int64 // everybody who has owned the file of a post
}

func pick[T any](r *rand.Rand, list []T) (one T, ok bool) {
	if len(list) == 0 {
		return one, false
	}
	return list[r.IntN(len(list))], true
}

func (p *randomPeople) actUntilLoss() (key backup.Key) {
	steps := 20 + p.random.IntN(60)
	backupAt := p.random.IntN(steps)
	for person := range 3 { // with these folders, few actions are refused
		f, err := p.DB.AddFolder(p.t.Context(), p.user(person), "Family", 0)
		p.must(err)
		p.must(p.DB.SetShares(p.t.Context(), f.User, f.ID, []teleplay.Share{{CanAdd: true}}))
		p.folders = append(p.folders, f)
	}
	for step := range steps {
		if step == backupAt {
			key = p.backUp()
		}
		if err := p.act(p.random.IntN(3)); errors.As(err, new(*teleplay.Error)) && !errors.Is(err, teleplay.ErrUnavailable) {
			p.t.Logf("refused: %v", err) // for example, the person may not add to a folder
		} else {
			p.must(err)
		}
		p.wait(time.Duration(p.random.IntN(150)) * time.Millisecond) // the bot needs 40 ms for a file, so the loss may interrupt it
	}
	p.stop()
	return key
}

// noteOwners records who owns each file now, and returns the files.
func (p *randomPeople) noteOwners() []storedFile {
	files := p.files()
	for _, f := range files {
		p.owners[f.Message] = append(p.owners[f.Message], f.owner)
	}
	return files
}

func (p *randomPeople) act(person int) error {
	ctx, user, all := p.t.Context(), p.user(person), p.noteOwners()
	own := func(trashed bool) storedFile {
		f, _ := pick(p.random, slices.DeleteFunc(slices.Clone(all), func(f storedFile) bool { return f.User != user || f.trashed != trashed }))
		return f
	}
	anyFolder, _ := pick(p.random, append(p.folders, teleplay.Folder{}))
	ownFolder, _ := pick(p.random, slices.DeleteFunc(slices.Clone(p.folders), func(f teleplay.Folder) bool { return f.User != user }))
	action, _ := pick(p.random, []string{
		"send", "send", "send", "send again", "send again", "upload", "upload", "add folder", "add folder", "move", "move", "move", "move folder", "trash", "trash", "trash", "trash folder",
		"rescue", "rescue", "rescue folder", "share", "share", "unshare", "delete message", "delete message", "delete for good", "rarely",
	})
	p.t.Logf("person %d: %s", person, action)
	var err error
	switch p.sizes++; action {
	case "send":
		p.messages = append(p.messages, p.send(person, p.sizes, 0))
	case "send again":
		if f, ok := pick(p.random, append(all, own(true))); ok && f.ID != 0 {
			p.messages = append(p.messages, p.send(person, f.Size, f.Document))
		}
	case "upload":
		err = p.upload(person, anyFolder.ID, "upload.zip", p.sizes)
	case "add folder":
		var f teleplay.Folder
		if f, err = p.DB.AddFolder(ctx, user, fmt.Sprint("Folder ", p.sizes), anyFolder.ID); err == nil {
			p.folders = append(p.folders, f)
		}
	case "move":
		_, err = p.DB.MoveFiles(ctx, user, []int32{own(false).ID}, anyFolder.ID, true)
	case "move folder":
		err = p.DB.MoveFolders(ctx, user, []int32{ownFolder.ID}, anyFolder.ID)
	case "trash":
		err = p.DB.TrashFile(ctx, user, own(false).ID)
	case "trash folder":
		err = p.DB.TrashFolder(ctx, user, ownFolder.ID, nil)
	case "rescue":
		_, _, err = p.DB.Restore(ctx, user, []int32{own(true).ID}, nil)
	case "rescue folder":
		_, _, err = p.DB.Restore(ctx, user, nil, []int32{ownFolder.ID})
	case "share":
		err = p.DB.SetShares(ctx, user, ownFolder.ID, []teleplay.Share{{CanAdd: true}})
	case "unshare":
		err = p.DB.SetShares(ctx, user, ownFolder.ID, nil)
	case "delete message":
		if m, ok := pick(p.random, p.messages); ok {
			p.control("DELETE", fmt.Sprint(p.chat(m.person), "/", m.ID), nil, nil)
			p.messages = slices.DeleteFunc(p.messages, func(other sentMessage) bool { return other == m })
		}
	case "delete for good":
		err = p.DB.PurgeFile(ctx, user, own(p.random.IntN(2) == 0).ID)
	case "rarely":
		if p.random.IntN(2) == 0 {
			p.Backups.CopyNow() // people act during this backup, and the loss may interrupt it
		} else {
			p.wait(3 * time.Minute)
		}
	}
	return err
}

func (p *randomPeople) checkRestore(key backup.Key) {
	ctx, atLoss := p.t.Context(), p.noteOwners()
	// A document may have one file for each of its posts, and one for each message that the bot has not answered.
	allowed := map[int64]int{}
	var channel struct{ Messages []sentMessage }
	p.control("GET", channelPosts+"?limit=1000", nil, &channel)
	for _, post := range channel.Messages {
		allowed[post.Media.Document]++
	}
	handled := (&backupFixture{fixture: &fixture{t: p.t, data: p.data}}).rows(`SELECT source_message FROM bot_inbox WHERE owed IS NULL`)
	for _, m := range p.messages {
		if !slices.Contains(handled, fmt.Sprint(m.ID)) {
			allowed[m.Media.Document]++
		}
	}

	p.t.Log(p.restoreOnNewMachine(key))
	p.wait(simulatedTrashLife + 2*time.Minute)
	restored, kept := p.files(), map[int32]bool{}
	for _, lost := range slices.DeleteFunc(atLoss, func(f storedFile) bool { return f.trashed }) {
		found := slices.DeleteFunc(slices.Clone(restored), func(f storedFile) bool { return f.Message != lost.Message })
		if len(found) != 1 || !slices.Contains(p.owners[lost.Message], found[0].owner) {
			p.t.Fatalf("post %d had the owners %v, and now has the files %+v", lost.Message, slices.Compact(p.owners[lost.Message]), found)
		}
		f := found[0]
		p.checkBytes(f.File)
		_, _, err := p.DB.Restore(ctx, f.User, []int32{f.ID}, nil) // the owner decides
		p.must(err)
		kept[f.Message] = true
	}
	for _, f := range restored {
		exists := f.Message > channel.Messages[len(channel.Messages)-1].ID || slices.ContainsFunc(channel.Messages, func(post sentMessage) bool { return post.ID == f.Message })
		if exists {
			if allowed[f.Document]--; allowed[f.Document] < 0 {
				p.t.Errorf("the restore has added a second file with the content of post %d", f.Message)
			}
		}
	}

	trashed := slices.DeleteFunc(p.files(), func(f storedFile) bool { return !f.trashed })
	for person := range 3 {
		p.must(p.DB.EmptyTrash(ctx, p.user(person)))
	}
	p.wait(10 * time.Second)
	p.control("GET", channelPosts+"?limit=1000", nil, &channel)
	for _, post := range channel.Messages {
		if delete(kept, post.ID); slices.ContainsFunc(trashed, func(f storedFile) bool { return f.Message == post.ID }) {
			p.t.Errorf("the owner has emptied the trash, but the channel still has post %d", post.ID)
		}
	}
	if len(kept) > 0 || slices.ContainsFunc(p.files(), func(f storedFile) bool { return f.trashed }) {
		p.t.Errorf("emptying the trash has deleted the posts %v, or has left files in it", kept)
	}
}
