package main

import (
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const modulePath = "github.com/teleplay/teleplay"

// addedNames has the public names that the newest release lacks, each with its reason. The entry of a type covers its
// fields and methods. A public name must stay for good, so first try to put it into an internal package.
var addedNames = map[string]string{
	"catalog.DB.Parts":      "the server's one way to the catalog's parts, whose methods are not public",
	"node/api.Leader.Parts": "the last field, which grows instead of Leader",
	"bot.Options.Parts":     "the last field, which grows instead of Options",

	"teleplay.Error.Message": "a detail with values must reach the viewer as a key and its values",

	"teleplay.Tags.Genre":           "tells a book from music",
	"teleplay.FileWork.LastEpisode": "the label of a file with several episodes names them all",

	"ring.Converts.Songs": "older nodes have ffmpeg, but convert no songs",
	"ring.Converts.MP3":   "not each ffmpeg has this encoder",

	"node/api.Call.LogUnsupported": "a protocol reaches the log only through its calls",

	"teleplay.FileWork.Book":  "players and the rules of progress treat a book differently",
	"teleplay.FileWork.Cover": "a song shows the cover of its album",

	"node/api.API.FilesBeside": "a ticket has only the film, so followers ask the leader for its sound files",

	"teleplay.Outgoing.Photo":     "released interfaces pass a message only as this type",
	"teleplay.Outgoing.PosterOf":  "a stored reply names its picture, and does not contain it",
	"teleplay.Outgoing.Following": "one commit stores all results of a search",

	"telegram.MainBot.SetCommandsIn": "the released SetCommands takes no language",
	"teleplay.Person.Language":       "released interfaces pass the sender of a message only as this type",

	"ring.Ring.KnowsAddresses": "older nodes must get no work for posts in other channels",
	"node/peer.Options.Posts":  "a request for chunks says where their post is, so that the download needs no leader",

	"node/peer.Options.Library":   "the key of a chunk does not name its library",
	"node/api.Peers.CheckLibrary": "a node of another library than its leader serves no client",
	"ring.Ring.SetWrongLibrary":   "such a node must own no extents",
	"ring.Member.WrongLibrary":    "the other nodes give it no work",

	"catalog.Checkup.LaterChannels": "doctor must check the bots in the channel that is in use",
	"telegram.MainBot.CheckIn":      "the leader checks a new storage channel on the connection that it has",

	"backup.Scheduler.AnnounceMove": "the list in a former channel must say that its backups are outdated",
	"backup.MovedText":              "the leader says so later if it could not before the move",
	"telegram.MainBot.EditPinnedIn": "the same",
	"backup.MovedTo":                "a restore reads that",
	"telegram.Uploads.Reposts":      "the one way to post a library's files again, whose methods are not public",
	"node.Engine.CachedAnywhere":    "the last copy of a file may be at another site",

	"backup.Scheduler.NoteRefusal": "the nodes need a backup at once when the channel may be lost",
	"backup.Copy.Address":          "comes from the embedded File",
	"teleplay.Recovered.ReadsAs":   "comes from the embedded Upload",

	"cache.DiskOptions.Hold": "the chunks of a lost channel are last copies",
	"telegram.Pool.Admitted": "an outage must not count as a refusal",
	"node.Engine.KeepCopy":   "a spare copy must never cost a download",

	"ring.Programs":         "says which ffmpeg and vips a node has, so that failed thumbnails are tried with a new one",
	"ring.Member.Programs":  "gossip carries only the fields of Member",
	"ring.Ring.SetPrograms": "a node finds its programs after it has joined",

	"telegram.Options.Library":  "a bot must not take the post of another library for its own",
	"telegram.Options.Restored": "a restored library still owns its older posts",
	"telegram.Options.Watched":  "filling uses whole chunks only while nobody watches",

	"telegram.Options.Locate":           "a chunk's id does not say in which channel its post is",
	"telegram.Options.Relocate":         "a post can move while its film plays",
	"telegram.Pool.SetStorage":          "the library moves to another channel without a restart",
	"telegram.MainBot.Channels":         "the one way to attached channels, whose methods are not public",
	"telegram.Pool.BotsWithoutAccess":   "people must learn which bots to add to a channel",
	"telegram.BotState.OnlyStorageLost": "such a bot still downloads from attached channels",

	"teleplay.Original":                  "describes the client's file, by which the catalog decides about replacing",
	"teleplay.ResumableUpload.Original":  "released interfaces pass an upload only as this type",
	"teleplay.ResumableUpload.Parts":     "the sums of the parts take the same way to the catalog",
	"teleplay.ResumableUpload.Doubt":     "says on the way back why both files stay",
	"teleplay.ResumableUpload.Confirmed": "a person's decision overrules a doubt",
	"teleplay.PostNote.Hash":             "a line of the caption, whose format this type defines",
	"teleplay.PostNote.Library":          "a line of the caption, too",
	"teleplay.PostNote.Key":              "a line of the caption, by which a restore finds the file of a moved post",
	"teleplay.Recovered.Hash":            "a file that is recovered from its post keeps its hash",
	"teleplay.Trashed.Replaced":          "the trash says which files were replaced",

	"cmd/teleplay/setup.Question.OtherFirst": "a question reaches the page only as this type",
	"cmd/teleplay/setup.Question.Changing":   "a question reaches the page only as this type",

	"teleplay.ChunkID.Tag":     "all caches and checksums take a chunk's identity from this type",
	"teleplay.ChunkID.Key":     "gives the number and the tag as one value",
	"teleplay.Segment.Key":     "gives the number and the tag as one value",
	"teleplay.Segment.Address": "a post may be in another channel than the storage channel",
	"teleplay.File.Address":    "a file with one post has no Segments",
	"teleplay.Upload.ReadsAs":  "released interfaces pass a new file only as this type",
}

// TestExportedAPIStillCompiles checks that programs which import packages of a release also compile with this version,
// and that no public name is added by accident.
func TestExportedAPIStillCompiles(t *testing.T) {
	needs.Processes(t)
	t.Parallel()
	current, newest := importablePackages(t, "../.."), importablePackages(t, thirdRelease.source(t))
	for _, released := range []*apidiff.Module{importablePackages(t, secondRelease.source(t)), newest} {
		for _, change := range apidiff.ModuleChanges(released, current).Changes {
			if !change.Compatible && !isOnlyMoved(change.Message) {
				t.Errorf("%s: keep the released name as a forwarder, and put new methods into a new interface", change.Message)
			}
		}
	}

	before, now := publicNames(newest), publicNames(current)
	for _, name := range slices.Sorted(maps.Keys(now)) {
		owner := name[:strings.LastIndex(name, ".")]
		if !before[name] && addedNames[name] == "" && addedNames[owner] == "" {
			t.Errorf("%s is a new public name: move it into an internal package, or give its reason in addedNames", name)
		}
	}
	for name := range addedNames {
		if before[name] || !now[name] {
			t.Errorf("%s is no new public name: remove it from addedNames", name)
		}
	}
}

var (
	changedType     = regexp.MustCompile(`: changed from (.+) to (.+)$`)
	internalFolders = regexp.MustCompile(regexp.QuoteMeta(modulePath) + `/internal/(\w+/)*`)
)

// isOnlyMoved reports whether apidiff's message is only about internal packages that have moved to other folders.
// No outside program can name their paths.
func isOnlyMoved(message string) bool {
	m := changedType.FindStringSubmatch(message)
	return m != nil && m[1] != m[2] &&
		internalFolders.ReplaceAllString(m[1], "internal/") == internalFolders.ReplaceAllString(m[2], "internal/")
}

func TestOnlyMovesOfInternalPackagesAreExcused(t *testing.T) {
	for change, want := range map[string]bool{
		"changed from func(@/internal/facts.Film) to func(@/internal/media/facts.Film)":      true,
		"changed from func(@/internal/facts.Film) to func(@/internal/media/facts.Film, int)": false,
		"changed from @/internal/facts.Film to @/internal/media/facts.Track":                 false,
		"changed from @/cache.Options to @/internal/cache.Options":                           false,
		"changed from Options to Options":                                                    false,
		"removed":                                                                            false,
	} {
		if got := isOnlyMoved("./node.Name: " + strings.ReplaceAll(change, "@", modulePath)); got != want {
			t.Errorf("%s: excused = %v, want %v", change, got, want)
		}
	}
}

// publicNames returns the exported names of a module, with the fields and methods of its types, such as "node/api.Leader.Checks".
func publicNames(m *apidiff.Module) map[string]bool {
	names := map[string]bool{}
	for _, p := range m.Packages {
		folder := strings.TrimPrefix(p.Path(), modulePath+"/")
		if folder == modulePath {
			folder = p.Name()
		}
		for _, name := range p.Scope().Names() {
			object := p.Scope().Lookup(name)
			if !object.Exported() {
				continue
			}
			names[folder+"."+name] = true
			if _, isType := object.(*types.TypeName); !isType {
				continue
			}
			for _, member := range membersOf(object.Type()) {
				if member.Exported() {
					names[folder+"."+name+"."+member.Name()] = true
				}
			}
		}
	}
	return names
}

// membersOf returns the methods and fields of a type, also those of the types that it embeds.
func membersOf(t types.Type) (members []types.Object) {
	if pointer, ok := t.(*types.Pointer); ok {
		t = pointer.Elem()
	}
	for _, method := range typeutil.IntuitiveMethodSet(t, nil) {
		members = append(members, method.Obj())
	}
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			members = append(members, field)
			if field.Embedded() {
				members = append(members, membersOf(field.Type())...)
			}
		}
	}
	return members
}

// importablePackages returns the types of the module in a directory, without programs and internal packages.
func importablePackages(t *testing.T, dir string) *apidiff.Module {
	t.Helper()
	m := &apidiff.Module{Path: modulePath}
	all, err := packages.Load(&packages.Config{Context: t.Context(), Dir: dir, Mode: packages.NeedName}, "./...")
	var paths []string
	for _, p := range all {
		if p.Name != "main" && !strings.Contains(p.PkgPath+"/", "/internal/") {
			paths = append(paths, p.PkgPath)
		}
	}
	if err == nil {
		all, err = packages.Load(&packages.Config{Context: t.Context(), Dir: dir, Mode: packages.NeedName | packages.NeedTypes}, paths...)
	}
	if err != nil || packages.PrintErrors(all) > 0 || len(all) < 25 {
		t.Fatalf("%s has %d importable packages, want at least 25 without errors: %v", dir, len(all), err)
	}
	for _, p := range all {
		m.Packages = append(m.Packages, p.Types)
	}
	return m
}
