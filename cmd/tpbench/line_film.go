package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// These describe the film of the benchmark line. Times are in seconds.
const (
	lineFilmLength  = 45 * 60
	recordingLength = 800
	lineFilmRate    = 3e6 / 8 // bytes a second
	keyframeEvery   = 5
	playsAfter      = 0.5 // a player needs so much of the film after a seek's target
)

// makeLineFilm writes a film into dir, unless it is there: one minute of small pictures, padded to a constant rate, and repeated.
// film.mp4 has its index last, and recording.mp4 is a fragmented MP4 of 300 MB.
func makeLineFilm(ctx context.Context, dir, name string) (string, error) {
	length := fmt.Sprint("-t ", lineFilmLength)
	if name == "recording.mp4" {
		length = fmt.Sprint("-movflags frag_keyframe+empty_moov+delay_moov -t ", recordingLength)
	}
	for _, args := range []string{
		fmt.Sprintf("-f lavfi -i testsrc2=s=160x90:r=24:d=60 -c:v libx264 -preset ultrafast -g %d -b:v 2960k -maxrate 2960k -bufsize 250k "+
			"-x264-params nal-hrd=cbr:scenecut=0 minute.mp4", 24*keyframeEvery),
		"-f lavfi -i sine=r=48000:d=64 -b:a 32k minute.m4a",
		fmt.Sprintf("-stream_loop -1 -i minute.mp4 -stream_loop -1 -i minute.m4a -map 0:v -map 1 -c copy %s %s", length, name),
	} {
		if _, err := os.Stat(filepath.Join(dir, args[strings.LastIndexByte(args, ' ')+1:])); err == nil {
			continue
		}
		cmd := exec.CommandContext(ctx, "ffmpeg", strings.Fields("-v error "+args)...)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err != nil {
			return "", fmt.Errorf("make the film with ffmpeg: %w: %s", err, out)
		}
	}
	// Otherwise the disk would write the film during the first cases, and the nodes' commits would wait for that.
	return filepath.Join(dir, name), dropFileCache(dir)
}

// farPlace returns the target of seek number i of n, halfway between two keyframes. The seeks go backwards through the film,
// so a node that downloads the rest of the film never has the next target.
func farPlace(i, n int) float64 {
	const groups = lineFilmLength / keyframeEvery
	return (float64(groups*(n-i)/(n+1)) + 0.5) * keyframeEvery
}

// seekLimit returns the shortest possible time of a seek to a second of the film: one round trip, and the transfer of the film from
// the keyframe until playsAfter. Other viewers take the film's rate from the line. The player has the film's index already.
func seekLimit(l line, target float64, otherViewers int) float64 {
	needed := (math.Mod(target, keyframeEvery) + playsAfter) * lineFilmRate
	return l.rtt.Seconds() + needed/max(0, l.rate()*payloadPart-float64(otherViewers)*lineFilmRate)
}
