package apitest

import (
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// NewObject creates an object of this kind for a user, for example a file, and returns the object's
// ID.
func (srv *Server) NewObject(user teleplay.User, kind string) int32 {
	srv.T.Helper()
	srv.Objects++
	name := fmt.Sprintf("%s's %s %d", user.FirstName, kind, srv.Objects)
	switch kind {
	case "":
		return 0
	case "file":
		f := srv.Add(user, teleplay.File{Name: name, Size: 1000, Duration: 600})
		if srv.NeedsTrack {
			srv.GiveTrack(f)
		}
		check.OK(srv.T, srv.DB.SetThumb(srv.T.Context(), f.ID, teleplay.Thumb{ETag: "a", Bytes: []byte("x")}))
		return f.ID
	case "work":
		return srv.GivePoster(srv.WorkOf(srv.Add(user, teleplay.File{Name: fmt.Sprintf("Tide%d (2001).mkv", srv.Objects), Duration: 6000})))
	case "list":
		l, err := srv.DB.Lists.Create(srv.T.Context(), user.ID, name)
		check.OK(srv.T, err)
		return l.ID
	case "playlist file":
		return srv.Add(user, teleplay.File{Name: name + ".m3u", Kind: teleplay.Document, Size: 10}).ID
	case "joined file":
		return srv.AddJoined(user, name+".mkv").ID
	case "missing file":
		return srv.AddMissing(user, teleplay.File{Name: name}).ID
	case "folder":
		f, err := srv.DB.AddFolder(srv.T.Context(), user.ID, name, 0)
		check.OK(srv.T, err)
		return f.ID
	case "app password":
		p, err := srv.DB.Apps.AddPassword(srv.T.Context(), teleplay.AppPassword{User: user.ID, Name: name, Scope: teleplay.ScopePlaylists}, []byte(name))
		check.OK(srv.T, err)
		return p.ID
	case "upload":
		u, err := srv.DB.AddUpload(srv.T.Context(), teleplay.ResumableUpload{User: user.ID, Name: name, Size: 4})
		check.OK(srv.T, err)
		return u.ID
	case "profile":
		all, err := srv.DB.Profiles.List(srv.T.Context(), user.ID)
		check.OK(srv.T, err)
		if len(all) > 12 { // the number of profiles is limited; the first one may be in use
			check.OK(srv.T, srv.DB.Profiles.Delete(srv.T.Context(), user.ID, all[1].ID))
		}
		p, err := srv.DB.Profiles.Add(srv.T.Context(), teleplay.Profile{User: user.ID, Name: name})
		check.OK(srv.T, err)
		return p.ID
	case "session":
		return srv.Login(user).SessionID
	case "user":
		u, err := srv.DB.SaveUser(srv.T.Context(), teleplay.Person{ID: 800000000 + int64(srv.Objects), FirstName: "U"})
		check.OK(srv.T, err)
		return u.ID
	case "invitation":
		return check.Must(srv.DB.Nodes.AddInvitation(srv.T.Context(), name, "default", 0))(srv.T).ID
	case "join request":
		return srv.AskToJoin("U")
	case "channel":
		c, err := srv.Channels.Attach(srv.T.Context(), user, attach.Request{Name: name})
		check.OK(srv.T, err)
		return c.ID
	case "keep":
		k, err := srv.DB.Keeps.Add(srv.T.Context(), user.ID, athome.Target{File: srv.NewObject(user, "file")})
		check.OK(srv.T, err)
		return k.ID
	case "link":
		l, err := srv.DB.AddLink(srv.T.Context(), teleplay.Link{
			User: user.ID, File: srv.NewObject(user, "file"), Salt: []byte(name), Hash: []byte(name), Expires: srv.Clock.Now().Add(time.Hour),
		})
		check.OK(srv.T, err)
		return l.ID
	}
	srv.T.Fatalf("newObject cannot create a %s", kind)
	return 0
}

// AskToJoin stores the request of a stranger, and returns its ID.
func (srv *Server) AskToJoin(name string) int32 {
	srv.T.Helper()
	srv.Objects++
	p := teleplay.Person{ID: 900000000 + int64(srv.Objects), FirstName: name}
	check.OK(srv.T, srv.DB.AddJoinRequest(srv.T.Context(), teleplay.Update{From: p, Message: 1 << 30}, nil))
	all, err := srv.DB.JoinRequests(srv.T.Context())
	check.OK(srv.T, err)
	return all[slices.IndexFunc(all, func(r teleplay.JoinRequest) bool { return r.Person == p })].ID
}

// AddJoined adds two pieces, and returns the file that the catalog has joined from them.
func (srv *Server) AddJoined(user teleplay.User, name string) teleplay.File {
	srv.T.Helper()
	srv.Add(user, teleplay.File{Name: name + ".001", Size: 600})
	return srv.Add(user, teleplay.File{Name: name + ".002", Size: 400})
}

// AddMissing adds a file whose post was deleted.
func (srv *Server) AddMissing(user teleplay.User, f teleplay.File) teleplay.File {
	srv.T.Helper()
	f = srv.Add(user, f)
	check.OK(srv.T, srv.DB.MarkMissing(srv.T.Context(), []int32{f.Message}, nil))
	return f
}
