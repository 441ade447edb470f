package apitest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// JapaneseFilms gives each video the same tracks.
func JapaneseFilms(o *Options) {
	o.StoredFacts = func(context.Context, int32, teleplay.File) (facts.Facts, error) {
		return facts.Facts{
			Container: "mkv", Duration: 600, Indexed: true, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360}},
			Audio: []facts.Track{{Codec: "aac", Language: "jpn", Channels: 2}}, Subtitles: []facts.Track{{Codec: "srt"}},
		}, nil
	}
}

func PlanPath(film int32) string {
	return fmt.Sprintf("/api/files/%d/playback-plan?can=mkv,hls,h264,aac,ac3,tracks,vobsub", film)
}

// GiveTrack lets a file begin like a Matroska film that has only a SubRip track.
func (srv *Server) GiveTrack(f teleplay.File) {
	data := make([]byte, f.Size)
	copy(data, "\x1a\x45\xdf\xa3\x80\x18\x53\x80\x67\x9a\x16\x54\xae\x6b\x95\xae\x93\xd7\x81\x01\x83\x81\x11\x86\x8bS_TEXT/UTF8")
	srv.Posts.Given.Store(f.Message, data)
}

// SubtitledFilm returns a film of 20 s with English sound, and these subtitles: English, English forced, French PGS, VobSub.
func SubtitledFilm(t *testing.T, forcedCodec string) []byte {
	needs.Program(t, "ffmpeg")
	path := filepath.Join(t.TempDir(), "film.mkv")
	command := exec.Command("ffmpeg", append(strings.Fields("-v error -copyts -f lavfi -i color=black:160x90:1:d=20 -f lavfi -i anullsrc=r=8000:d=20 "+
		"-f srt -i - -fix_sub_duration "+
		"-i "+InRepository("internal/testkit/clips/pgs/testdata/boxes.sup")+
		" -map 0 -map 1 -map 2 -map 2 -map 3 -map 3 -c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 2 -c:a flac -c:s copy -c:s:3 dvdsub "+
		"-metadata:s:a language=eng -metadata:s:s language=eng -metadata:s:s:2 language=fre -disposition:s:1 forced -c:s:1 "+forcedCodec), path)...)
	command.Stdin = strings.NewReader("1\n00:00:01,000 --> 00:00:12,000\nLong <b>&</b>\n\n2\n00:00:15,000 --> 00:00:16,000\nLate\n")
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("ffmpeg: %v: %s", err, out)
	}
	film, err := os.ReadFile(path)
	check.OK(t, err)
	return film
}
