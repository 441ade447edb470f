package library

import (
	"cmp"
	"context"
	"io"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/apps/paths"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest/readback"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/media/skips"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/items"
	"github.com/teleplay/teleplay/internal/works/lists"
	"github.com/teleplay/teleplay/internal/works/m3u"
	"github.com/teleplay/teleplay/node/media"
)

// setDefaults replaces the missing services by ones that do nothing, find nothing or refuse. So no other code
// checks for nil. A new service needs a default, because programs that use package api cannot set it.
func (s *Services) setDefaults(catalog Catalog) {
	if s.Prepare == nil {
		s.Prepare = func(teleplay.File, int64) {}
	}
	if s.HeadStart == nil {
		s.HeadStart = func(teleplay.File, float64) {}
	}
	if s.PrepareNext == nil {
		s.PrepareNext = func([]int32) {}
	}
	if s.Opened == nil {
		s.Opened = func(context.Context, teleplay.File) {}
	}
	if s.Watched == nil {
		s.Watched = func(string, keep.Viewer, teleplay.ProgressUpdate) {}
	}
	if s.Available == nil {
		s.Available = func(context.Context, teleplay.File) error {
			return nil
		}
	}
	if s.AddImportDetails == nil {
		s.AddImportDetails = func(_ context.Context, f teleplay.File) teleplay.File {
			return f
		}
	}
	if s.SeparateFile == nil {
		s.SeparateFile = func(context.Context, int32, int32) ([]teleplay.File, error) {
			return nil, teleplay.Fail(teleplay.ErrConflict, "not_joined", "This server cannot separate files.")
		}
	}
	if s.StoredContents == nil {
		s.StoredContents = func(context.Context, int32, int32) (media.Contents, bool, error) {
			return media.Contents{}, false, nil
		}
	}
	if s.StoredFacts == nil {
		s.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
			return facts.Facts{}, nil
		}
	}
	if s.CompleteFacts == nil {
		s.CompleteFacts = func(context.Context, int32, teleplay.File, io.ReaderAt) error { return nil }
	}
	if s.FoundSkips == nil {
		s.FoundSkips = func(context.Context, teleplay.File) ([]skips.Skip, error) {
			return nil, nil
		}
	}
	if s.TrackFiles == nil {
		s.TrackFiles = func(context.Context, int32, int32) ([]teleplay.File, error) {
			return nil, nil
		}
	}
	if s.CheckUploads == nil {
		s.CheckUploads = func(context.Context, int32, int32, []sources.File, bool) ([]sources.Result, error) {
			return nil, teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot tell which files it already has.")
		}
	}
	if s.ReadBack == nil {
		s.ReadBack = func(context.Context, teleplay.File) (readback.Progress, error) {
			return readback.Progress{}, teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot read files back.")
		}
	}
	if s.Whereabouts == nil {
		s.Whereabouts = func(context.Context) (whereabouts.Map, error) {
			return whereabouts.Map{}, nil
		}
	}
	if s.LastCopies == nil {
		s.LastCopies = func(context.Context, int32, int32) (athome.LastCopies, error) {
			return athome.LastCopies{}, nil
		}
	}
	if s.StorageLoss == nil {
		s.StorageLoss = func() attach.Loss { return attach.Loss{} }
	}
	if s.LostChannels == nil {
		s.LostChannels = func(context.Context, teleplay.User) ([]attach.Channel, error) { return nil, nil }
	}
	if s.ChannelRefused == nil {
		s.ChannelRefused = func() (time.Time, bool) {
			return time.Time{}, false
		}
	}
	if s.Safety == nil {
		s.Safety = func(context.Context, int32) (move.Safety, error) {
			return move.Safety{}, teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot keep files at home.")
		}
	}
	s.Languages = cmp.Or[LanguageStore](s.Languages, noLanguages{})
	s.PlaybackSettings = cmp.Or[PlaybackSettingsStore](s.PlaybackSettings, noPlaybackSettings{})
	s.AppSettings = cmp.Or[AppSettingsStore](s.AppSettings, noAppSettings{})
	s.TextLanguages = cmp.Or[TextLanguageStore](s.TextLanguages, noTextLanguages{})
	s.WorkLists = cmp.Or[WorkLists](s.WorkLists, noWorks{})
	s.ItemLists = cmp.Or[ItemLists](s.ItemLists, noWorks{})
	s.WorkDetails = cmp.Or[WorkDetails](s.WorkDetails, noWorks{})
	s.Corrections = cmp.Or[Corrections](s.Corrections, noWorks{})
	s.Paths = cmp.Or[Paths](s.Paths, noPaths{})
	s.BotFolders = cmp.Or[BotFolders](s.BotFolders, noBotFolders{})
	s.Lists = cmp.Or[ListStore](s.Lists, noLists{})
	s.FolderPages = cmp.Or[FolderPages](s.FolderPages, wholeLists{catalog})
	s.SeriesPages = cmp.Or[SeriesPages](s.SeriesPages, wholeLists{catalog})
	s.NFOMarks = cmp.Or[NFOMarks](s.NFOMarks, noNFOMarks{})
	s.JoinRequests = cmp.Or[JoinRequests](s.JoinRequests, noJoinRequests{})
	s.Channels = cmp.Or[Channels](s.Channels, noChannels{})
	s.Home = cmp.Or[Home](s.Home, begunFiles{catalog})
	s.Mover = cmp.Or[Mover](s.Mover, noMover{})
}

func (s *Services) storesLanguages() bool { return s.Languages != noLanguages{} }

// noLanguages gives nobody any preferred languages.
type noLanguages struct{}

func (noLanguages) Of(context.Context, int32) (playback.Languages, error) {
	return playback.Languages{}, nil
}

func (noLanguages) Set(context.Context, int32, playback.Languages) error {
	return teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot store languages.")
}

func (noLanguages) OfSeries(context.Context, int32, int32) (playback.SeriesChoice, error) {
	return playback.SeriesChoice{}, nil
}

func (noLanguages) ChangeSeries(context.Context, int32, int32, func(*playback.SeriesChoice)) error {
	return nil
}

// noTextLanguages leaves everybody with the language of their device.
type noTextLanguages struct{}

func (noTextLanguages) Of(context.Context, int32) (string, error) { return "", nil }

func (noTextLanguages) Set(context.Context, int32, string) error {
	return teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot store languages.")
}

// noWorks finds no film, series or album.
type noWorks struct{}

func (noWorks) List(context.Context, int32, works.Query) (works.Page, error) {
	return works.Page{}, teleplay.ErrNotFound
}

func (noWorks) Filters(context.Context, int32, teleplay.WorkKind) (works.Filters, error) {
	return works.Filters{}, teleplay.ErrNotFound
}

func (noWorks) View(context.Context, int32, int32) (works.View, error) {
	return works.View{}, teleplay.ErrNotFound
}

func (noWorks) FilmsIn(context.Context, int32, []teleplay.Folder) (map[int32]works.Work, error) {
	return nil, nil
}

func (noWorks) All(context.Context, int32, teleplay.WorkKind, string) ([]works.Listed, error) {
	return nil, teleplay.ErrNotFound
}

func (noWorks) Outlines(context.Context, int32, []int32) (map[int32]works.Outline, error) {
	return nil, teleplay.ErrNotFound
}

func (noWorks) Files(context.Context, int32, []int32) (map[int32]works.ViewFile, error) {
	return nil, teleplay.ErrNotFound
}

func (noWorks) Items(context.Context, int32, items.Source, items.Query) (items.Page, error) {
	return items.Page{}, teleplay.ErrNotFound
}

func (noWorks) Details(context.Context, int32, []int32, []int32, items.Fields) (items.Details, error) {
	return items.Details{}, teleplay.ErrNotFound
}

func (noWorks) People(context.Context, int32, []items.PersonID) (map[items.PersonID]items.Credited, error) {
	return nil, nil
}

func (noWorks) Collections(context.Context, int32) (map[int32]*items.Collected, error) {
	return nil, nil
}

func (noWorks) FoldersByID(context.Context, int32, []int32) ([]teleplay.Folder, error) {
	return nil, teleplay.ErrNotFound
}

func (noWorks) Picture(context.Context, int32, int32, string) (teleplay.Thumb, error) {
	return teleplay.Thumb{}, teleplay.ErrNotFound
}

func (noWorks) SetAge(context.Context, int32, int32, *int) error {
	return teleplay.ErrNotFound
}

func (noWorks) Correct(context.Context, int32, works.Correction) (int32, error) {
	return 0, teleplay.Fail(teleplay.ErrNotFound, "", "This server does not group films and series.")
}

// noLists finds no list, and makes none.
type noLists struct{}

var errNoLists = teleplay.Fail(teleplay.ErrNotFound, "", "This server has no lists.")

func (noLists) All(context.Context, int32, lists.Ref) ([]lists.List, error) {
	return nil, errNoLists
}

func (noLists) Page(context.Context, int32, int32, lists.Query) (lists.List, error) {
	return lists.List{}, errNoLists
}

func (noLists) Refs(context.Context, int32, int32) ([]lists.Ref, error) {
	return nil, errNoLists
}

func (noLists) PlaylistIDs(context.Context, int32) ([]int32, error) {
	return nil, nil
}

func (noLists) Flat(context.Context, int32, []int32) ([]lists.Flat, error) {
	return nil, nil
}

func (noLists) Arrange(context.Context, int32, int32, func([]int32) []int32) error {
	return errNoLists
}

func (noLists) IsKept(context.Context, int32, int32) (bool, error) {
	return false, nil
}

func (noLists) Queue(context.Context, int32, int32, lists.Order) ([]teleplay.File, error) {
	return nil, errNoLists
}

func (noLists) Find(context.Context, int32, int32, []m3u.Entry) ([]*teleplay.File, error) {
	return nil, errNoLists
}

func (noLists) Create(context.Context, int32, string, ...lists.Ref) (lists.List, error) {
	return lists.List{}, errNoLists
}

func (noLists) Rename(context.Context, int32, int32, string) (lists.List, error) {
	return lists.List{}, errNoLists
}

func (noLists) Delete(context.Context, int32, int32) error {
	return errNoLists
}

func (noLists) Add(context.Context, int32, int32, ...lists.Ref) error {
	return errNoLists
}

func (noLists) Remove(context.Context, int32, int32, lists.Ref) error {
	return errNoLists
}

func (noLists) Move(context.Context, int32, int32, lists.Ref, int) error {
	return errNoLists
}

// noPaths finds nothing at any path.
type noPaths struct{}

func (noPaths) Find(context.Context, int32, []string) (paths.Entry, error) {
	return paths.Entry{}, paths.ErrNotFound
}

func (noPaths) List(context.Context, int32, []string) ([]paths.Entry, error) {
	return nil, paths.ErrNotFound
}

// noBotFolders lets nobody choose a folder.
type noBotFolders struct{}

func (noBotFolders) Get(context.Context, int32) (teleplay.BotFolder, error) {
	return teleplay.BotFolder{}, nil
}

func (noBotFolders) Set(context.Context, int32, int32) error {
	return teleplay.Fail(teleplay.ErrNotFound, "", "This server puts all files from the bot at the top of the library.")
}

// noJoinRequests finds no request.
type noJoinRequests struct{}

func (noJoinRequests) JoinRequests(context.Context) ([]teleplay.JoinRequest, error) {
	return nil, teleplay.ErrNotFound
}

func (noJoinRequests) DecideJoinRequest(context.Context, teleplay.JoinDecision) (teleplay.JoinRequest, bool, error) {
	return teleplay.JoinRequest{}, false, teleplay.ErrNotFound
}

// noChannels lets nobody attach a channel.
type noChannels struct{}

func (noChannels) List(context.Context, teleplay.User) ([]attach.Channel, []attach.Candidate, error) {
	return nil, nil, nil
}

func (noChannels) Attach(context.Context, teleplay.User, attach.Request) (attach.Channel, error) {
	return attach.Channel{}, teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot attach channels.")
}

func (noChannels) Channel(context.Context, teleplay.User, int32) (attach.Channel, error) {
	return attach.Channel{}, teleplay.ErrNotFound
}

func (noChannels) Scan(context.Context, teleplay.User, int32) error {
	return teleplay.ErrNotFound
}

func (noChannels) Detach(context.Context, teleplay.User, int32) error {
	return teleplay.ErrNotFound
}

// noMover leaves each file in its post.
type noMover struct{}

var errNoMover = teleplay.Fail(teleplay.ErrNotFound, "", "This server cannot post files again.")

func (noMover) Status(context.Context) (move.Status, error) {
	return move.Status{State: move.Idle}, nil
}

func (noMover) Preview(context.Context, int64) (move.Preview, error) {
	return move.Preview{}, errNoMover
}

func (noMover) Start(context.Context, int64) error {
	return errNoMover
}

func (noMover) SendAll(context.Context, []teleplay.File) error {
	return errNoMover
}

func (noMover) SendAgain(context.Context, teleplay.File) error {
	return errNoMover
}

func (noMover) Lost(context.Context, int32, int, int) ([]move.LostFile, int, error) {
	return nil, 0, nil
}
