package apitest

import (
	"cmp"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works/details"
)

// Add adds a file to a user's library. It first ends the user's choice of a folder for the bot's files, so tests that
// call all routes in any order get their new files where they expect them.
func (srv *Server) Add(user teleplay.User, f teleplay.File) teleplay.File {
	srv.T.Helper()
	if chosen := check.Must(srv.DB.BotFolders.Get(srv.T.Context(), user.ID))(srv.T); chosen != (teleplay.BotFolder{}) {
		check.OK(srv.T, srv.DB.BotFolders.Set(srv.T.Context(), user.ID, 0))
	}
	return srv.SendToBot(user, f)
}

// SendToBot adds a file to a user's library, as the bot does.
func (srv *Server) SendToBot(user teleplay.User, f teleplay.File) teleplay.File {
	srv.T.Helper()
	srv.Uploads++
	f.User, f.Message = user.ID, 1000+srv.Uploads
	f.Name = cmp.Or(f.Name, "Film.mp4")
	f.Kind = cmp.Or(f.Kind, teleplay.Video)
	if f.Date.IsZero() {
		f.Date = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)
	}
	out, err := srv.DB.AddFile(srv.T.Context(), teleplay.Upload{
		File: f, Document: int64(srv.Uploads), DC: 2, Chat: user.TelegramID, Source: srv.Uploads, Random: int64(srv.Uploads),
	})
	check.OK(srv.T, err)
	return out
}

func (srv *Server) AddContent(name string, kind teleplay.FileKind, content []byte) teleplay.File {
	f := srv.Add(srv.Ada, teleplay.File{Name: name, Kind: kind, Size: int64(len(content))})
	srv.Posts.Given.Store(f.Message, content)
	return f
}

// ShareWithBob creates a folder of Ada that Bob may view, and returns its ID.
func (srv *Server) ShareWithBob() int32 {
	srv.T.Helper()
	folder := srv.NewObject(srv.Ada, "folder")
	check.OK(srv.T, srv.DB.SetShares(srv.T.Context(), srv.Ada.ID, folder, []teleplay.Share{{Member: srv.Bob.ID}}))
	return folder
}

// GivePoster stores a poster for a work, and returns the work's id.
func (srv *Server) GivePoster(work int32) int32 {
	srv.T.Helper()
	r := details.Result{Details: details.Details{MinAge: new(12)}, Pictures: []details.Picture{{Name: details.Poster, Origin: "test", JPEG: []byte("jpeg")}}}
	check.OK(srv.T, srv.DB.WorkDetails.Store(srv.T.Context(), details.Task{Work: work}, r))
	return work
}

// WorkOf groups the library, and returns the id of a file's work.
func (srv *Server) WorkOf(f teleplay.File) int32 {
	srv.T.Helper()
	check.OK(srv.T, srv.DB.Regroup(srv.T.Context()))
	f, err := srv.DB.File(srv.T.Context(), f.User, f.ID)
	check.OK(srv.T, err)
	if f.Work == nil {
		srv.T.Fatalf("%s belongs to no work", f.Name)
	}
	return f.Work.ID
}
