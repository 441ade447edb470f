// Package catalogparts connects the catalog to the API and to the bot, for the server and for all tests.
// It is apart from package server, so that those tests need no Telegram client.
package catalogparts

import (
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/server/botparts"
)

// ForAPI returns p with all the parts that the catalog provides.
func ForAPI(db *catalog.DB, p apiparts.Parts) apiparts.Parts {
	p.Catalog = db
	p.Queries = db
	p.JoinRequests = db
	p.Apps = db.Apps
	p.Available = db.Channels.Available
	p.BotFolders = db.BotFolders
	p.Corrections = db.Corrections
	p.FolderPages = db.FolderPages
	p.ItemLists = db.WorkLists
	p.Languages = db.Languages
	p.LastCopies = db.Keeps.LastCopies
	p.Lists = db.Lists
	p.NFOMarks = db.NFOMarks
	p.Paths = db.Paths
	p.Profiles = db.Profiles
	p.SeparateFile = db.SegmentSets.Separate
	p.SeriesPages = db.SeriesPages
	p.Whereabouts = db.Whereabouts
	p.WorkChoices = db.WorkDetails
	p.WorkDetails = db.WorkDetails
	p.WorkLists = db.WorkLists
	return p
}

// ForBot is like ForAPI. It leaves out p.Library, to which the server adds the preparing of new files.
func ForBot(db *catalog.DB, p botparts.Parts) botparts.Parts {
	p.AddNotice = db.AddNotice
	p.AnswerCodeToWatch = db.AnswerCodeToWatch
	p.AppLogins = db.Apps
	p.Leaves = db.Profiles
	p.BotFolders = db.BotFolders
	p.ChatLanguage = db.ChatLanguage
	p.EmptyTrash = db.EmptyTrash
	p.News = db.News
	p.Postponed = db
	p.SegmentSets = db.SegmentSets
	p.SetReadsAs = db.SetReadsAs
	p.Summaries = db.Summaries
	p.Thumbnail = db.Thumb
	p.WorkPicture = db.WorkDetails.Picture
	p.Works = db.WorkLists
	return p
}
