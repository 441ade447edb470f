// These tests run whole nodes and the fake Telegram in one process, with a simulated network and the clock of synctest.
// The files whose names begin with "life" are the model test.
package simulated_test

import (
	"io"
	"testing"

	"github.com/valyala/fasthttp"
)

func TestMain(m *testing.M) {
	// fasthttp's first response starts a goroutine that never ends, so it must not be written on a simulated clock.
	_, _ = new(fasthttp.Response).WriteTo(io.Discard)
	m.Run()
}
