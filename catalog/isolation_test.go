package catalog_test

import (
	"context"
	"errors"
	"reflect"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
)

// TestIsolation calls the methods of the catalog that take a user and the id of an object, such as
// a file. It passes ids of another user's objects, unknown ids and ids of deleted objects. All
// three must give the same error, and the library of the other user must not change.
func TestIsolation(t *testing.T) { catalogtest.Run(t, testIsolation) }

func testIsolation(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	folder := tc.NewFolder(t, tc.A, "Private", 0)
	file := tc.NewFile(t, tc.A, "private.mp4", folder)
	work := tc.WorkID(t, tc.NewFile(t, tc.A, "Private (2001).mkv", folder))
	check.OK(t, tc.SetThumb(ctx, file.ID, teleplay.Thumb{Bytes: []byte("jpeg")}))
	check.Must(tc.SaveProgress(ctx, tc.A, file.ID, teleplay.ProgressUpdate{Position: 3}))(t)
	code := check.Must(tc.AddCode(ctx, tc.DeviceCode("TV")))(t)
	check.Must(tc.ClaimCode(ctx, code.Code, tc.A))(t)
	link := check.Must(tc.AddLink(ctx, tc.SampleLink("private", tc.A, file.ID, 0)))(t)
	session := tc.LogIn(t, tc.A)
	password := check.Must(tc.Apps.AddPassword(ctx, teleplay.AppPassword{User: tc.A, Name: "x", Scope: teleplay.ScopePlaylists}, []byte("x")))(t)
	upload := check.Must(tc.AddUpload(ctx, teleplay.ResumableUpload{User: tc.A, Name: "x", Size: 1}))(t)
	keep := check.Must(tc.Keeps.Add(ctx, tc.A, athome.Target{File: file.ID}))(t)
	own, ownFolder := tc.NewFile(t, tc.B, "own", 0), tc.NewFolder(t, tc.B, "own", 0)
	deletedFile, deletedFolder := tc.NewFile(t, tc.B, "deleted", 0).ID, tc.NewFolder(t, tc.B, "deleted", 0)
	check.OK(t, tc.PurgeFile(ctx, tc.B, deletedFile))
	check.OK(t, tc.PurgeFolder(ctx, tc.B, deletedFolder, nil))
	trashedFile, trashedFolder := tc.NewFile(t, tc.B, "trashed", 0).ID, tc.NewFolder(t, tc.B, "trashed", 0)
	check.OK(t, tc.TrashFile(ctx, tc.B, trashedFile))
	check.OK(t, tc.TrashFolder(ctx, tc.B, trashedFolder, nil))

	type call struct {
		kind string // kind of object whose id the call takes, such as a file
		f    func(id int32) error
	}
	calls := map[string][]call{
		"File":            {{"file", func(id int32) error { _, err := tc.File(ctx, tc.B, id); return err }}},
		"TrackFiles":      {{"file", func(id int32) error { _, err := tc.TrackFiles(ctx, tc.B, id); return err }}},
		"Subtitles":       {{"file", func(id int32) error { _, err := tc.Subtitles(ctx, tc.B, id); return err }}},
		"Upload":          {{"upload", func(id int32) error { _, err := tc.Upload(ctx, tc.B, id); return err }}},
		"DropUpload":      {{"upload", func(id int32) error { return tc.DropUpload(ctx, tc.B, id) }}},
		"Next":            {{"file", func(id int32) error { _, err := tc.Next(ctx, tc.B, id); return err }}},
		"Thumb":           {{"thumb", func(id int32) error { _, err := tc.Thumb(ctx, tc.B, id); return err }}},
		"TaskResult":      {{"file", func(id int32) error { _, err := tc.TaskResult(ctx, "tags", tc.B, id); return err }}},
		"TrashFile":       {{"file", func(id int32) error { return tc.TrashFile(ctx, tc.B, id) }}},
		"PurgeFile":       {{"purge file", func(id int32) error { return tc.PurgeFile(ctx, tc.B, id) }}},
		"Progress":        {{"file", func(id int32) error { _, err := tc.Progress(ctx, tc.B, id); return err }}},
		"Complete":        {{"file", func(id int32) error { _, err := tc.Complete(ctx, tc.B, id, teleplay.Media{}, time.Now()); return err }}},
		"Dismiss":         {{"file", func(id int32) error { return tc.Dismiss(ctx, tc.B, id) }}},
		"ChosenVersion":   {{"file", func(id int32) error { _, err := tc.ChosenVersion(ctx, tc.B, id); return err }}},
		"Versions":        {{"file", func(id int32) error { _, err := tc.Versions(ctx, tc.B, id); return err }}},
		"Offers":          {{"work", func(id int32) error { _, err := tc.Offers(ctx, tc.B, id, nil); return err }}},
		"KindOfWork":      {{"work", func(id int32) error { _, err := tc.KindOfWork(ctx, tc.B, id); return err }}},
		"RememberVersion": {{"file", func(id int32) error { return tc.RememberVersion(ctx, tc.B, id) }}},
		"ForgetProgress":  {{"file", func(id int32) error { return tc.ForgetProgress(ctx, tc.B, id) }}},
		"ReplaceTaskResult": {{"file", func(id int32) error {
			return tc.ReplaceTaskResult(ctx, "tags", tc.B, id, "", "new")
		}}},
		"SaveProgress": {{"file", func(id int32) error {
			_, err := tc.SaveProgress(ctx, tc.B, id, teleplay.ProgressUpdate{Position: 99})
			return err
		}}},
		"ChangeFile": {
			{"file", func(id int32) error {
				_, err := tc.ChangeFile(ctx, tc.B, id, teleplay.FileChange{Name: new("stolen")})
				return err
			}},
			{"folder", func(id int32) error {
				_, err := tc.ChangeFile(ctx, tc.B, own.ID, teleplay.FileChange{Folder: &id})
				return err
			}},
		},
		"AddThumb": {{"file", func(id int32) error {
			_, err := tc.AddThumb(ctx, tc.B, id, teleplay.Thumb{Bytes: []byte("x")})
			return err
		}}},
		"Series":     {{"folder", func(id int32) error { _, err := tc.Series(ctx, tc.B, &id); return err }}},
		"Shares":     {{"folder", func(id int32) error { _, err := tc.Shares(ctx, tc.B, id); return err }}},
		"SetShares":  {{"folder", func(id int32) error { return tc.SetShares(ctx, tc.B, id, []teleplay.Share{{}}) }}},
		"Files":      {{"folder", func(id int32) error { _, err := tc.Files(ctx, tc.B, teleplay.FileQuery{Folder: &id}); return err }}},
		"Folders":    {{"folder", func(id int32) error { _, err := tc.Folders(ctx, tc.B, &id); return err }}},
		"Folder":     {{"folder", func(id int32) error { _, err := tc.Folder(ctx, tc.B, id); return err }}},
		"FolderView": {{"folder", func(id int32) error { _, err := tc.FolderView(ctx, tc.B, id, teleplay.FolderQuery{}); return err }}},
		"Playlist": {
			{"folder", func(id int32) error { _, _, err := tc.Playlist(ctx, tc.B, id, false, 9); return err }},
			{"folder", func(id int32) error { _, _, err := tc.Playlist(ctx, tc.B, id, true, 9); return err }},
		},
		"AddFolder": {{"folder", func(id int32) error { _, err := tc.AddFolder(ctx, tc.B, "x", id); return err }}},
		"ChangeFolder": {
			{"folder", func(id int32) error {
				_, err := tc.ChangeFolder(ctx, tc.B, id, teleplay.FolderChange{Name: new("stolen")})
				return err
			}},
			{"folder", func(id int32) error {
				_, err := tc.ChangeFolder(ctx, tc.B, ownFolder, teleplay.FolderChange{Parent: &id})
				return err
			}},
		},
		"TrashFolder": {
			{"folder", func(id int32) error { return tc.TrashFolder(ctx, tc.B, id, nil) }},
			{"folder", func(id int32) error { return tc.TrashFolder(ctx, tc.B, ownFolder, &id) }},
		},
		"PurgeTrashedFiles":  {{"purge file", func(id int32) error { return tc.PurgeTrashedFiles(ctx, tc.B, id) }}},
		"PurgeTrashedFolder": {{"purge folder", func(id int32) error { return tc.PurgeTrashedFolder(ctx, tc.B, id) }}},
		"PurgeFolder": {
			{"purge folder", func(id int32) error { return tc.PurgeFolder(ctx, tc.B, id, nil) }},
			{"folder", func(id int32) error { return tc.PurgeFolder(ctx, tc.B, ownFolder, &id) }},
		},
		"ChangeLink": {{"link", func(id int32) error {
			_, err := tc.ChangeLink(ctx, tc.B, id, teleplay.LinkChange{Password: new("")})
			return err
		}}},
		"DropLink": {{"link", func(id int32) error { return tc.DropLink(ctx, tc.B, id) }}},
		"FileIn": {
			{"file", func(id int32) error { _, err := tc.FileIn(ctx, tc.B, ownFolder, id); return err }},
			{"folder", func(id int32) error { _, err := tc.FileIn(ctx, tc.B, id, own.ID); return err }},
		},
		"AddLink": {
			{"file", func(id int32) error { _, err := tc.AddLink(ctx, tc.SampleLink("x", tc.B, id, 0)); return err }},
			{"folder", func(id int32) error { _, err := tc.AddLink(ctx, tc.SampleLink("x", tc.B, 0, id)); return err }},
		},
		"ShareFile": {{"file", func(id int32) error { _, err := tc.ShareFile(ctx, tc.SampleLink("x", tc.B, id, 0), true); return err }}},
		"Keeps": {
			{"file", func(id int32) error { _, err := tc.Keeps.Find(ctx, tc.B, athome.Target{File: id}); return err }},
			{"file", func(id int32) error { _, err := tc.Keeps.Add(ctx, tc.B, athome.Target{File: id}); return err }},
			{"folder", func(id int32) error { _, err := tc.Keeps.Find(ctx, tc.B, athome.Target{Folder: id}); return err }},
			{"folder", func(id int32) error { _, err := tc.Keeps.Add(ctx, tc.B, athome.Target{Folder: id}); return err }},
			{"keep", func(id int32) error { return tc.Keeps.Remove(ctx, tc.B, id, false) }},
		},
		"CheckAdding":       {{"folder", func(id int32) error { return tc.CheckAdding(ctx, tc.B, id) }}},
		"NameForSubtitle":   {{"file", func(id int32) error { _, err := tc.NameForSubtitle(ctx, tc.B, id, "de", ".srt"); return err }}},
		"BotFolders":        {{"folder", func(id int32) error { return tc.BotFolders.Set(ctx, tc.B, id) }}},
		"WatchLogins":       {{"code", func(id int32) error { _, err := tc.AnswerCodeToWatch(ctx, id, tc.B, 47); return err }}},
		"Apps":              {{"code", func(id int32) error { _, err := tc.Apps.Approve(ctx, id, tc.B, 0); return err }}},
		"EndSession":        {{"session", func(id int32) error { return tc.EndSession(ctx, tc.B, id) }}},
		"DropAppPassword":   {{"password", func(id int32) error { return tc.DropAppPassword(ctx, tc.B, id) }}},
		"AnswerCode":        {{"code", func(id int32) error { _, err := tc.AnswerCode(ctx, id, tc.B, 47); return err }}},
		"AnswerCodeToWatch": {{"code", func(id int32) error { _, err := tc.AnswerCodeToWatch(ctx, id, tc.B, 47); return err }}},
		"Correct": {{"file", func(id int32) error {
			_, err := tc.DB.Correct(ctx, tc.B, works.Correction{Files: []int32{id}})
			return err
		}}},
		"ClaimCode": {{"", func(int32) error { _, err := tc.ClaimCode(ctx, code.Code, tc.B); return err }}},
		// The following methods take no id except that of the user.
		"Events": nil, "Rev": nil, "User": nil, "AddKey": nil, "FindFolders": nil, "Usage": nil, "EndSessions": nil, "Links": nil,
		"AddBotCode": nil, "Sessions": nil, "AppPasswords": nil,
		"Duplicates": nil, "NextUp": nil, "Started": nil, "Revision": nil, "Once": nil, "Albums": nil, "AlbumSongs": nil, "UnfinishedUploads": nil,
		"AppSetting": nil, "SetAppSetting": nil, "PlaybackSettings": nil, "ChangePlaybackSettings": nil, "TextLanguage": nil, "SetTextLanguage": nil,
		"SetLoginSite": nil, "NotifyUser": nil,
		"Trash": nil, "EmptyTrash": nil, "OtherUsers": nil, "SeriesFiles": nil, "CacheOf": nil, "ReadWithIndex": nil, "PreloadSearch": nil, "Purge": nil,
		"Preload":     nil,                       // only tests have it
		"TrashPoster": nil, "RestoreResent": nil, // TestOneDeletionIsOneEntry calls them as another user
		"TrackFilesByVideo": nil, // TestEqualCutsShareSubtitles calls it as another user
		"TrashedSubtitles":  nil, // testSubtitles checks that it returns nothing for the video of another user
		// MoveFiles, TrashFiles, MoveFolders and TrashFolders take lists of ids. testBatch calls
		// them with ids of another user.
		"MoveFiles": nil, "TrashFiles": nil, "MoveFolders": nil, "TrashFolders": nil,
		"MarkFiles": nil,                         // testMarks checks that MarkFiles ignores ids of other users
		"Restore":   nil,                         // testTrash checks that Restore ignores ids of other users
		"Duplicate": nil, "DuplicateUpload": nil, // Duplicate and DuplicateUpload take no ids of files or folders; testDuplicateUpload checks them
		// SetThumb, SetTags, Session, RotateSession, EndStolen and SpendCode get no ids from users: their
		// callers take the id from a job of the bot, or from a token or login code that they have
		// checked.
		"SetThumb": nil, "SetTags": nil, "Session": nil, "RotateSession": nil, "EndStolen": nil, "SpendCode": nil,
		"ComparePosts": nil, "SetRebuiltTo": nil, // these take ids of posts, from the commands restore and rebuild
		"ReadAgain": nil, "SetOtherList": nil, // these take the id of a message or a post, from a restore or the backups
		"EndedReads": nil, "ReplacedFile": nil, // these take ids of files that the user was allowed to open
		"SetReadsAs": nil,                    // it takes the id of a file that the bot has just added
		"StartTask":  nil, "FinishTask": nil, // these take the id from NextTask
		"WorksByIMDb": nil, // TestWorksByIMDb checks that it finds no work of another user
		"DocumentIn":  nil, // takes the id of a post, from a node
	}
	for m := range reflect.TypeOf(tc.DB).Methods() {
		for i := range m.Type.NumIn() {
			if _, listed := calls[m.Name]; !listed && m.Type.In(i) == reflect.TypeFor[int32]() && m.Name != "Received" && m.Name != "ReplySent" {
				t.Errorf("%s takes an id, but TestIsolation does not check it", m.Name)
			}
		}
	}

	before := visibleTo(t, tc, tc.A, folder, file.ID)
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
			case "work":
				ids = append(ids, work)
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
	check.Equal(t, visibleTo(t, tc, tc.A, folder, file.ID), before)

	check.Equal(t, catalogtest.FileNames(check.Must(tc.Files(ctx, tc.B, teleplay.FileQuery{}))(t).Files), []string{"own"})
	check.Equal(t, check.Must(tc.Files(ctx, tc.B, teleplay.FileQuery{IDsOnly: true}))(t).IDs, []int32{own.ID})
	check.Equal(t, check.Must(tc.Files(ctx, tc.B, teleplay.FileQuery{Search: "private"}))(t).Total, 0)
	check.Equal(t, catalogtest.FolderNames(check.Must(tc.Folders(ctx, tc.B, nil))(t)), []string{"own"})
	v := check.Must(tc.FolderView(ctx, tc.B, 0, teleplay.FolderQuery{}))(t)
	check.Equal(t, []int{v.Folder.Files, v.Folder.Total, len(v.Files), len(v.Subfolders)}, []int{1, 1, 1, 1})
}

// visibleTo returns what a user sees of the library: the first page of files, all folders, one
// folder with its content, one file with its thumbnail, and the number of the newest event.
func visibleTo(t *testing.T, tc *catalogtest.Catalog, user, folder, file int32) []any {
	ctx := context.Background()
	return []any{
		check.Must(tc.Files(ctx, user, teleplay.FileQuery{}))(t), check.Must(tc.Folders(ctx, user, nil))(t),
		check.Must(tc.FolderView(ctx, user, folder, teleplay.FolderQuery{}))(t),
		check.Must(tc.File(ctx, user, file))(t), check.Must(tc.Thumb(ctx, user, file))(t), tc.RevOf(t, user),
	}
}
