package ffmpeg

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"unicode"
)

// ErrDamaged means that ffmpeg cannot read the film: it is damaged, or no film at all.
var ErrDamaged = errors.New("ffmpeg cannot read the film")

// damageMessages matches what ffmpeg says about a film that it cannot read. Other failures are faults of the arguments or of
// the machine, so another node or a later try may succeed.
var damageMessages = regexp.MustCompile(`(?i)invalid data found|not on whitelist|moov atom not found|EBML|end of file|` +
	`error reading header|could not find codec parameters|does not contain any stream|matches no streams|partial file|` +
	`error while decoding|decode error rate|cannot determine format of input|dimensions not set|sample rate not set|` +
	`unspecified (size|pixel format)|(^|; )film: `)

// machineMessages ends with two wordings of Windows.
var machineMessages = regexp.MustCompile(`(?i)cannot allocate memory|resource temporarily unavailable|too many open files|` +
	`connection (refused|reset|timed out)|not enough space|error number -\d+ occurred`)

// failure returns the error of a process that has failed by itself.
func failure(state *os.ProcessState, stderr string) error {
	if isFilmsFault(int64(state.ExitCode()), stderr) {
		return fmt.Errorf("%w: %s", ErrDamaged, stderr)
	}
	return fmt.Errorf("ffmpeg has failed (%v): %s", state, stderr)
}

// isFilmsFault is false after a crash, which leaves the exit code -1, or on Windows one like 0xC0000005.
func isFilmsFault(exitCode int64, stderr string) bool {
	crashed := exitCode == -1 || exitCode>>16 == 0xC000
	return !crashed && damageMessages.MatchString(stderr) && !machineMessages.MatchString(stderr)
}

// keptBytes of stderr are about ten lines. A damaged film can make ffmpeg print a line for each frame.
const keptBytes = 1024

// lastLines keeps the end of what is written to it.
type lastLines struct{ b []byte }

func (l *lastLines) Write(b []byte) (int, error) {
	l.b = append(l.b, b[max(0, len(b)-keptBytes):]...)
	l.b = l.b[max(0, len(l.b)-keptBytes):]
	return len(b), nil
}

// queueIsFull is ffmpeg's message when one track has waited too long for the first packet of another. ffmpeg then fails, but version 9 may never exit.
const queueIsFull = "Too many packets buffered"

// watchedLines keeps the end of stderr, and kills a process that has reported queueIsFull.
type watchedLines struct {
	*lastLines
	kill func(error)
}

func (w watchedLines) Write(b []byte) (int, error) {
	if bytes.Contains(append(w.b, b...), []byte(queueIsFull)) {
		w.kill(errors.New("ffmpeg has failed: " + queueIsFull))
	}
	return w.lastLines.Write(b)
}

// text returns the lines as one, with "film" in place of url, and without control characters, because they may quote the film.
func (l *lastLines) text(url string) string {
	text := strings.ReplaceAll(strings.TrimSpace(string(l.b)), "\n", "; ")
	if url != "" {
		text = strings.ReplaceAll(text, url, "film")
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return -1
	}, text)
}
