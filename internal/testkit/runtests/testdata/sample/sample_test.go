// These are the tests that the tests of runtests run. Each one adds its name to the file SAMPLE_LOG.
package sample

import (
	"fmt"
	"os"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func note(t *testing.T) {
	f, err := os.OpenFile(os.Getenv("SAMPLE_LOG"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	fmt.Fprintln(f, t.Name())
	t.Log("a line of a good test")
}

func TestFilm(t *testing.T)       { needs.Program(t, "ffmpeg"); note(t) }
func TestFilmName(t *testing.T)   { note(t) }
func TestConcurrent(t *testing.T) { needs.RaceDetector(t); note(t) }
func TestLong(t *testing.T)       { needs.Soak(t); note(t) }

func TestOwnClock(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { needs.Program(t, "ffmpeg"); note(t) })
}

func TestMixed(t *testing.T) {
	t.Run("a", note)
	t.Run("a|b (c/d", func(t *testing.T) { needs.Processes(t); note(t) })
}

func TestTimed(t *testing.T) {
	if needs.IdleMachine(t) {
		note(t)
	}
}

// TestFault makes the mistake that SAMPLE_FAULT names.
func TestFault(t *testing.T) {
	switch os.Getenv("SAMPLE_FAULT") {
	case "failure":
		t.Error("the reason")
	case "crash":
		go panic("the reason") // in another goroutine, so that the process ends without a result for this test
		select {}
	case "skip":
		t.Skip() // without a mark, which runtests must refuse
	case "right":
		needs.MissingRight(t, "the reason")
	case "changing name":
		t.Run(fmt.Sprint(os.Getpid()), func(t *testing.T) { needs.Processes(t) })
	}
}
