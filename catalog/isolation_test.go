package catalog_test

import (
	"context"
	"errors"
	"reflect"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/works"
)

// testIsolation calls the methods of the catalog that take a user and the id of an object, such as
// a file. It passes ids of another user's objects, unknown ids and ids of deleted objects. All
// three must give the same error, and the library of the other user must not change.
func testIsolation(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	folder := tc.folder(t, tc.a, "Private", 0)
	file := tc.file(t, tc.a, "private.mp4", folder)
	ok(t, tc.SetThumb(ctx, file.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	must(tc.SaveProgress(ctx, tc.a, file.ID, teleplay.ProgressUpdate{Position: 3}))(t)
	code := must(tc.AddCode(ctx, tc.device("TV")))(t)
	must(tc.ClaimCode(ctx, code.Code, tc.a))(t)
	link := must(tc.AddLink(ctx, tc.link("private", tc.a, file.ID, 0)))(t)
	session, password := tc.login(t, tc.a), must(tc.AddAppPassword(ctx, tc.a, "x", []byte("x")))(t)
	upload := must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.a, Name: "x", Size: 1}))(t)
	keep := must(tc.Keeps().Add(ctx, tc.a, athome.Target{File: file.ID}))(t)
	own, ownFolder := tc.file(t, tc.b, "own", 0), tc.folder(t, tc.b, "own", 0)
	deletedFile, deletedFolder := tc.file(t, tc.b, "deleted", 0).ID, tc.folder(t, tc.b, "deleted", 0)
	ok(t, tc.PurgeFile(ctx, tc.b, deletedFile))
	ok(t, tc.PurgeFolder(ctx, tc.b, deletedFolder, nil))
	trashedFile, trashedFolder := tc.file(t, tc.b, "trashed", 0).ID, tc.folder(t, tc.b, "trashed", 0)
	ok(t, tc.TrashFile(ctx, tc.b, trashedFile))
	ok(t, tc.TrashFolder(ctx, tc.b, trashedFolder, nil))

	type call struct {
		kind string // kind of object whose id the call takes, such as a file
		f    func(id int32) error
	}
	calls := map[string][]call{
		"File":           {{"file", func(id int32) error { _, err := tc.File(ctx, tc.b, id); return err }}},
		"TrackFiles":     {{"file", func(id int32) error { _, err := tc.Parts().TrackFiles(ctx, tc.b, id); return err }}},
		"Subtitles":      {{"file", func(id int32) error { _, err := tc.Subtitles(ctx, tc.b, id); return err }}},
		"Upload":         {{"upload", func(id int32) error { _, err := tc.Upload(ctx, tc.b, id); return err }}},
		"DropUpload":     {{"upload", func(id int32) error { return tc.DropUpload(ctx, tc.b, id) }}},
		"Next":           {{"file", func(id int32) error { _, err := tc.Next(ctx, tc.b, id); return err }}},
		"Thumb":          {{"thumb", func(id int32) error { _, err := tc.Thumb(ctx, tc.b, id); return err }}},
		"TaskResult":     {{"file", func(id int32) error { _, err := tc.TaskResult(ctx, "tags", tc.b, id); return err }}},
		"TrashFile":      {{"file", func(id int32) error { return tc.TrashFile(ctx, tc.b, id) }}},
		"PurgeFile":      {{"purge file", func(id int32) error { return tc.PurgeFile(ctx, tc.b, id) }}},
		"Progress":       {{"file", func(id int32) error { _, err := tc.Progress(ctx, tc.b, id); return err }}},
		"Complete":       {{"file", func(id int32) error { _, err := tc.Complete(ctx, tc.b, id, teleplay.Media{}, time.Now()); return err }}},
		"Dismiss":        {{"file", func(id int32) error { return tc.Parts().Dismiss(ctx, tc.b, id) }}},
		"ChosenVersion":  {{"file", func(id int32) error { _, err := tc.Parts().ChosenVersion(ctx, tc.b, id); return err }}},
		"ForgetProgress": {{"file", func(id int32) error { return tc.ForgetProgress(ctx, tc.b, id) }}},
		"ReplaceTaskResult": {{"file", func(id int32) error {
			return tc.Parts().ReplaceTaskResult(ctx, "tags", tc.b, id, "", "new")
		}}},
		"SaveProgress": {{"file", func(id int32) error {
			_, err := tc.SaveProgress(ctx, tc.b, id, teleplay.ProgressUpdate{Position: 99})
			return err
		}}},
		"ChangeFile": {
			{"file", func(id int32) error {
				_, err := tc.ChangeFile(ctx, tc.b, id, teleplay.FileChange{Name: ptr("stolen")})
				return err
			}},
			{"folder", func(id int32) error {
				_, err := tc.ChangeFile(ctx, tc.b, own.ID, teleplay.FileChange{Folder: &id})
				return err
			}},
		},
		"AddThumb": {{"file", func(id int32) error {
			_, err := tc.AddThumb(ctx, tc.b, id, teleplay.Thumb{Bytes: []byte("x")})
			return err
		}}},
		"Series":     {{"folder", func(id int32) error { _, err := tc.Series(ctx, tc.b, &id); return err }}},
		"Shares":     {{"folder", func(id int32) error { _, err := tc.Shares(ctx, tc.b, id); return err }}},
		"SetShares":  {{"folder", func(id int32) error { return tc.SetShares(ctx, tc.b, id, []teleplay.Share{{}}) }}},
		"Files":      {{"folder", func(id int32) error { _, err := tc.Files(ctx, tc.b, teleplay.FileQuery{Folder: &id}); return err }}},
		"Folders":    {{"folder", func(id int32) error { _, err := tc.Folders(ctx, tc.b, &id); return err }}},
		"Folder":     {{"folder", func(id int32) error { _, err := tc.Folder(ctx, tc.b, id); return err }}},
		"FolderView": {{"folder", func(id int32) error { _, err := tc.FolderView(ctx, tc.b, id, teleplay.FolderQuery{}); return err }}},
		"Playlist": {
			{"folder", func(id int32) error { _, _, err := tc.Playlist(ctx, tc.b, id, false, 9); return err }},
			{"folder", func(id int32) error { _, _, err := tc.Playlist(ctx, tc.b, id, true, 9); return err }},
		},
		"AddFolder": {{"folder", func(id int32) error { _, err := tc.AddFolder(ctx, tc.b, "x", id); return err }}},
		"ChangeFolder": {
			{"folder", func(id int32) error {
				_, err := tc.ChangeFolder(ctx, tc.b, id, teleplay.FolderChange{Name: ptr("stolen")})
				return err
			}},
			{"folder", func(id int32) error {
				_, err := tc.ChangeFolder(ctx, tc.b, ownFolder, teleplay.FolderChange{Parent: &id})
				return err
			}},
		},
		"TrashFolder": {
			{"folder", func(id int32) error { return tc.TrashFolder(ctx, tc.b, id, nil) }},
			{"folder", func(id int32) error { return tc.TrashFolder(ctx, tc.b, ownFolder, &id) }},
		},
		"PurgeFolder": {
			{"purge folder", func(id int32) error { return tc.PurgeFolder(ctx, tc.b, id, nil) }},
			{"folder", func(id int32) error { return tc.PurgeFolder(ctx, tc.b, ownFolder, &id) }},
		},
		"ChangeLink": {{"link", func(id int32) error {
			_, err := tc.ChangeLink(ctx, tc.b, id, teleplay.LinkChange{Password: ptr("")})
			return err
		}}},
		"DropLink": {{"link", func(id int32) error { return tc.DropLink(ctx, tc.b, id) }}},
		"FileIn": {
			{"file", func(id int32) error { _, err := tc.FileIn(ctx, tc.b, ownFolder, id); return err }},
			{"folder", func(id int32) error { _, err := tc.FileIn(ctx, tc.b, id, own.ID); return err }},
		},
		"AddLink": {
			{"file", func(id int32) error { _, err := tc.AddLink(ctx, tc.link("x", tc.b, id, 0)); return err }},
			{"folder", func(id int32) error { _, err := tc.AddLink(ctx, tc.link("x", tc.b, 0, id)); return err }},
		},
		"ShareFile": {{"file", func(id int32) error { _, err := tc.ShareFile(ctx, tc.link("x", tc.b, id, 0), true); return err }}},
		"Keeps": {
			{"file", func(id int32) error { _, err := tc.Keeps().Find(ctx, tc.b, athome.Target{File: id}); return err }},
			{"file", func(id int32) error { _, err := tc.Keeps().Add(ctx, tc.b, athome.Target{File: id}); return err }},
			{"folder", func(id int32) error { _, err := tc.Keeps().Find(ctx, tc.b, athome.Target{Folder: id}); return err }},
			{"folder", func(id int32) error { _, err := tc.Keeps().Add(ctx, tc.b, athome.Target{Folder: id}); return err }},
			{"keep", func(id int32) error { return tc.Keeps().Remove(ctx, tc.b, id, false) }},
		},
		"BotFolders":        {{"folder", func(id int32) error { return tc.BotFolders().Set(ctx, tc.b, id) }}},
		"WatchLogins":       {{"code", func(id int32) error { _, err := tc.WatchLogins().AnswerCode(ctx, id, tc.b, 47); return err }}},
		"Apps":              {{"code", func(id int32) error { _, err := tc.Apps().Approve(ctx, id, tc.b, 0); return err }}},
		"EndSession":        {{"session", func(id int32) error { return tc.EndSession(ctx, tc.b, id) }}},
		"DropAppPassword":   {{"password", func(id int32) error { return tc.DropAppPassword(ctx, tc.b, id) }}},
		"AnswerCode":        {{"code", func(id int32) error { _, err := tc.AnswerCode(ctx, id, tc.b, 47); return err }}},
		"AnswerCodeToWatch": {{"code", func(id int32) error { _, err := tc.Parts().AnswerCodeToWatch(ctx, id, tc.b, 47); return err }}},
		"Correct": {{"file", func(id int32) error {
			_, err := tc.Parts().Correct(ctx, tc.b, works.Correction{Files: []int32{id}})
			return err
		}}},
		"ClaimCode": {{"", func(int32) error { _, err := tc.ClaimCode(ctx, code.Code, tc.b); return err }}},
		// The following methods take no id except that of the user.
		"Events": nil, "Rev": nil, "User": nil, "AddKey": nil, "FindFolders": nil, "Usage": nil, "EndSessions": nil, "Links": nil, "AddBotCode": nil, "Sessions": nil, "AppPasswords": nil, "AddAppPassword": nil, "AddScopedAppPassword": nil,
		"Duplicates": nil, "NextUp": nil, "Started": nil, "Revision": nil, "Once": nil, "Albums": nil, "AlbumSongs": nil, "UnfinishedUploads": nil,
		"Trash": nil, "EmptyTrash": nil, "OtherUsers": nil, "SeriesFiles": nil, "CacheOf": nil, "ReadWithIndex": nil, "PreloadSearch": nil, "Purge": nil,
		"TrashedSubtitles": nil, // testSubtitles checks that it returns nothing for the video of another user
		// MoveFiles, TrashFiles, MoveFolders and TrashFolders take lists of ids. testBatch calls
		// them with ids of another user.
		"MoveFiles": nil, "TrashFiles": nil, "MoveFolders": nil, "TrashFolders": nil,
		"MarkFiles": nil,                         // testMarks checks that MarkFiles ignores ids of other users
		"Restore":   nil,                         // testTrash checks that Restore ignores ids of other users
		"Duplicate": nil, "DuplicateUpload": nil, // Duplicate and DuplicateUpload take no ids of files or folders; testDuplicateUpload checks them
		// SetThumb, SetTags, TagsDue, Session, RotateSession, EndStolen and SpendCode get no ids from users: their
		// callers take the id from a job of the bot, or from a token or login code that they have
		// checked.
		"SetThumb": nil, "SetTags": nil, "TagsDue": nil, "Session": nil, "RotateSession": nil, "EndStolen": nil, "SpendCode": nil,
		"ComparePosts": nil, "SetRebuiltTo": nil, // these take ids of posts, from the commands restore and rebuild
		"ReadAgain": nil, "SetOtherList": nil, // these take the id of a message or a post, from a restore or the backups
		"SetReadsAs": nil,                    // it takes the id of a file that the bot has just added
		"StartTask":  nil, "FinishTask": nil, // these take the id from NextTask
		"DocumentIn": nil, // takes the id of a post, from a node
	}
	for m := range reflect.TypeOf(tc.Parts()).Methods() {
		for i := range m.Type.NumIn() {
			if _, listed := calls[m.Name]; !listed && m.Type.In(i) == reflect.TypeFor[int32]() && m.Name != "Received" && m.Name != "ReplySent" {
				t.Errorf("%s takes an id, but testIsolation does not check it", m.Name)
			}
		}
	}

	before := tc.visibleTo(t, tc.a, folder, file.ID)
	for name, list := range calls {
		for _, c := range list {
			ids := []int32{77}
			switch c.kind {
			case "file", "thumb":
				ids = append(ids, file.ID, deletedFile, trashedFile)
			case "purge file":
				ids = append(ids, file.ID, deletedFile)
			case "folder":
				ids = append(ids, folder, deletedFolder, trashedFolder)
			case "purge folder":
				ids = append(ids, folder, deletedFolder)
			case "link":
				ids = append(ids, link.ID)
			case "keep":
				ids = append(ids, keep.ID)
			case "upload":
				ids = append(ids, upload.ID)
			case "session":
				ids = append(ids, session.ID)
			case "password":
				ids = append(ids, password.ID)
			case "code":
				ids = append(ids, code.ID)
			}
			for _, id := range ids {
				err := c.f(id)
				if !errors.Is(err, teleplay.ErrNotFound) {
					t.Errorf("%s with an id that the user must not find (%d, kind %q) returned error %v, want ErrNotFound", name, id, c.kind, err)
				} else if unknown := c.f(77); err.Error() != unknown.Error() {
					t.Errorf("%s returns different errors for an object of another user (%q) and an unknown one (%q)", name, err, unknown)
				}
			}
		}
	}
	equal(t, tc.visibleTo(t, tc.a, folder, file.ID), before)

	equal(t, fileNames(must(tc.Files(ctx, tc.b, teleplay.FileQuery{}))(t).Files), []string{"own"})
	equal(t, must(tc.Files(ctx, tc.b, teleplay.FileQuery{IDsOnly: true}))(t).IDs, []int32{own.ID})
	equal(t, must(tc.Files(ctx, tc.b, teleplay.FileQuery{Search: "private"}))(t).Total, 0)
	equal(t, folderNames(must(tc.Folders(ctx, tc.b, nil))(t)), []string{"own"})
	v := must(tc.FolderView(ctx, tc.b, 0, teleplay.FolderQuery{}))(t)
	equal(t, []int{v.Folder.Files, v.Folder.Total, len(v.Files), len(v.Subfolders)}, []int{1, 1, 1, 1})
}

// visibleTo returns what a user sees of the library: the first page of files, all folders, one
// folder with its content, one file with its thumbnail, and the number of the newest event.
func (tc *testCatalog) visibleTo(t *testing.T, user, folder, file int32) []any {
	ctx := context.Background()
	return []any{
		must(tc.Files(ctx, user, teleplay.FileQuery{}))(t), must(tc.Folders(ctx, user, nil))(t), must(tc.FolderView(ctx, user, folder, teleplay.FolderQuery{}))(t),
		must(tc.File(ctx, user, file))(t), must(tc.Thumb(ctx, user, file))(t), tc.rev(t, user),
	}
}
