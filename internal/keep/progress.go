package keep

import (
	"cmp"
	"slices"
	"time"

	"github.com/bits-and-blooms/bitset"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// Progress says how far a site is with keeping some files.
type Progress struct {
	Size, Stored int64         // Stored counts the kept bytes on present nodes; the last one counts when the spares are made
	Left         time.Duration // until all is stored; 0 = it is, or the time is unknown
	Problem      texts.Message // why the rest does not arrive, as sentences for people; zero = nothing is wrong
}

// shortfall says how many bytes of some files a site lacks, and why.
type shortfall struct {
	absent                 *node // a node that keeps some of it
	noRoom                 int   // number of files
	noRoomBytes            int64
	unplaced, failed, gone bool
	missing                bool  // the library knows that Telegram has lost one of the files
	lost                   bool  // whether the channel of a missing post is lost
	download               int64 // bytes that the site must download until it has the files
}

// Progress returns how far a site is with keeping these files. The site "" is the leader's.
func (p *Planner) Progress(site string, files []teleplay.File) (progress Progress) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.updateSites()
	s := p.sites[cmp.Or(site, p.ownSite)]
	if s == nil {
		s = newSite(site, &p.o)
	}
	var lack shortfall
	var own int64
	var copying bool
	for _, f := range files {
		var stored int64
		gone := lack.gone
		for _, post := range f.Posts() {
			here, missing := s.inspect(post, &lack)
			stored, own = stored+here, own+missing
			copying = copying || s.awaitsSpares(post.Key())
		}
		if !f.Missing.IsZero() && stored < f.Size { // the caller knows whether another machine has it
			lack.gone, lack.missing = gone, true
		}
		if s.keeping.noRoom[firstPost(f)] && stored < f.Size {
			lack.noRoom, lack.noRoomBytes = lack.noRoom+1, lack.noRoomBytes+f.Size
		}
		progress.Size, progress.Stored = progress.Size+f.Size, progress.Stored+stored
	}
	if progress.Stored >= progress.Size {
		if copying {
			progress.Stored--
		}
		return progress
	}
	lack.download = max(lack.download, own)
	if progress.Problem = p.problem(s, lack); progress.Problem.IsZero() && !lack.missing {
		progress.Left = s.throttle.timeFor(lack.download)
		if over := p.day.today(s.name) + lack.download - p.o.PerDay; p.o.PerDay > 0 && over > 0 {
			now := time.Now()
			days := min((over-1)/p.o.PerDay+1, 10000)
			progress.Left = max(progress.Left, time.Until(time.Date(now.Year(), now.Month(), now.Day()+int(days), 0, 0, 0, 0, now.Location())))
		}
	}
	return progress
}

// inspect returns how many bytes of a post present nodes keep, and how many the site will download. It adds the
// reasons to lack.
func (s *site) inspect(post teleplay.Segment, lack *shortfall) (stored, missing int64) {
	have := new(bitset.BitSet)
	for _, n := range s.nodes {
		_, kept := s.chunks(n, post.Key())
		if !n.Present && !have.IsSuperSet(kept) {
			lack.absent = n
		}
		have.InPlaceUnion(kept)
		if n.Present {
			stored = bytesOf(have, post)
		}
	}
	if missing = post.Size - bytesOf(have, post); missing <= 0 || s.keeping.noRoom[post.Key()] {
		return stored, 0
	}
	f, failed := s.throttle.failed[post.Key()]
	lack.failed, lack.gone = lack.failed || (failed && !f.gone), lack.gone || f.gone
	lack.unplaced = lack.unplaced || s.keeping.unplaced[post.Key()]
	lack.lost = lack.lost || s.throttle.isLost(post.Address.Channel)
	lack.download = max(lack.download, max(s.keeping.before[post.Key()]-s.keeping.started, 0)+missing)
	return stored, missing
}

// problem returns a message for people that says why the site does not have all of the kept files yet. If lack holds
// several reasons, the first case below decides. It is zero if nothing hinders the download.
func (p *Planner) problem(s *site, lack shortfall) texts.Message {
	var full, away *node
	for _, n := range s.nodes {
		switch {
		case n.Present && (n.Room.Full || n.noKeeping.active()):
			full = n
		case !n.Present || n.pause.length > 0:
			away = n
		}
	}
	silent := p.o.Silent(s.name)
	switch downloads := lack.download > 0; {
	case silent != "" && (lack.noRoom > 0 || lack.unplaced || len(s.nodes) == 0):
		return texts.New("{node} cannot be reached, so it keeps nothing. An administrator finds the reason under Settings, Server.",
			texts.Values{"node": silent})
	case len(s.nodes) == 0:
		return texts.New("No machine of the house {name} is running.", texts.Values{"name": s.name})
	case full != nil && lack.unplaced && full.noKeeping.active() && full.diskFailure == DiskFailed:
		return texts.New("The disk of {node} cannot be written. Check the log of that node.", texts.Values{"node": full.Name})
	case full != nil && (lack.unplaced || lack.noRoom > 0):
		return texts.New("The disk of {node} is full. Free some space there, or stop keeping other files.", texts.Values{"node": full.Name})
	case lack.unplaced && away != nil:
		return texts.New("Only {node} has room for the rest, and it does not answer. Check that it is running.", texts.Values{"node": away.Name})
	case lack.unplaced:
		return texts.New("The disks are too full for the rest. Free some space, or stop keeping other files.")
	case lack.lost:
		return texts.New("No bot can download from the channel of a file. The download continues when a bot has access again.")
	case lack.failed || (downloads && s.throttle.pause.length > minPause):
		return texts.New("The download from Telegram fails at the moment. It continues by itself.")
	case downloads && s.runningChunks(false) == 0 && !p.dayAllows(s, &s.keeping.downloads, min(lack.download, teleplay.ExtentChunks*teleplay.ChunkSize)):
		return texts.New("The limit of {size} a day is reached. The download continues tomorrow.", texts.Values{"size": texts.Size(p.o.PerDay)})
	case lack.gone:
		return texts.New("A file was deleted from the storage channel, so it cannot be kept.")
	case lack.absent != nil:
		text := texts.New("A part is on {node}, which does not answer.", texts.Values{"node": lack.absent.Name})
		if lack.missing || !slices.ContainsFunc(s.nodes, func(n *node) bool { return n.Present }) {
			return text
		}
		return wording.Sentences(text, downloadsAgainIn(p.o.Wait-lack.absent.Absent))
	case lack.noRoom == 1:
		return texts.New("There is no room for 1 file of {size}. Stop keeping other files, or raise the limit.",
			texts.Values{"size": texts.Size(lack.noRoomBytes)})
	case lack.noRoom > 1:
		return texts.Plural(lack.noRoom,
			"There is no room for {count} file with {size} together. Stop keeping other files, or raise the limit.",
			"There is no room for {count} files with {size} together. Stop keeping other files, or raise the limit.",
			texts.Values{"size": texts.Size(lack.noRoomBytes)})
	}
	return texts.Message{}
}

func downloadsAgainIn(d time.Duration) texts.Message {
	if d > 90*time.Minute {
		return texts.Plural(d.Round(time.Hour)/time.Hour,
			"If it stays away, the other nodes download that part again in {count} hour.",
			"If it stays away, the other nodes download that part again in {count} hours.")
	}
	return texts.Plural(max(d.Round(time.Minute)/time.Minute, 2),
		"If it stays away, the other nodes download that part again in {count} minute.",
		"If it stays away, the other nodes download that part again in {count} minutes.")
}
