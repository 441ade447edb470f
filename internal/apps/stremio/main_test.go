package stremio_test

import (
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/apitest"
)

func TestMain(m *testing.M) { apitest.Main(m) }
