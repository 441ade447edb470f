package access

import (
	"errors"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func nodeOfLibrary(library int64) *Checker {
	settings := Settings{Secret: []byte("a secret"), Users: []int64{teleplay.Everybody}}
	c := New(Options{Library: library, Settings: settings, Now: func() time.Time { return time.Unix(1e9, 0) }})
	c.ended.loaded = true
	return c
}

func TestTicketsHoldOnlyInTheirLibrary(t *testing.T) {
	f := teleplay.File{ID: 1, Message: 2, Size: 3}
	for library, valid := range map[int64]bool{-1001: true, 0: false, -1002: false} {
		sealed, _, _ := nodeOfLibrary(library).NewTicket(Viewer{}, f, 0)
		if _, err := nodeOfLibrary(-1001).ByTicket(t.Context(), sealed, f.ID); (err == nil) != valid {
			t.Errorf("the ticket %s of library %d: error %v", sealed, library, err)
		}
		grant, _ := nodeOfLibrary(library).Grants.New(Viewer{}, f, "")
		if _, err := nodeOfLibrary(-1001).Grants.Add(t.Context(), RequestHash{}, grant); (err == nil) != valid {
			t.Errorf("a grant of library %d: error %v", library, err)
		}
	}
}

// Players keep their tickets during an upgrade. If this test fails, ticketPrefix needs another digit.
func TestTicketFormat(t *testing.T) {
	const sealed = "tpt6._qc9lCky.Lv-rx3krwvBWDkZeE_y0cMpURrSjGPST5wA_wwz1aewc6A-Cy8st6ZeCP2DSvQnHrJ9jIYZVo9ZXWekm6nEkVQwkwXFZRyI_ZLYnH_Zu2YFUl6T" +
		"B7rB2Aa2YiXAw0o_K0bQAyvfxWSgfUxi6ZeSnWkLCERErXOOf4z-m_bJ_NTfSGGU2layCbUAaSURwf3UmUrGd0gpQ5wKGMum5-SOOmQKoio2xxTe2V0Odkv7y8XSqzA"
	want := ticket{
		User: 1, TelegramID: 2, TokenID: 3, Link: 4, Share: 5, Expires: 6, File: 7, Date: 8, Duration: 9.5, Name: "Film.mp4", MIME: "video/mp4",
		Session: 10, Profile: 11, Child: true, Library: -1001,
		Posts: []teleplay.Segment{{Message: 12, Document: 13, Size: 14}, attachedPost(15, 16, 17, 0), attachedPost(18, 19, 20, 1)},
	}
	got, ok := nodeOfLibrary(-1001).Keys().openTicket(sealed)
	if !ok {
		t.Fatalf("the ticket cannot be opened; this one has the current format: %s", check.Must(nodeOfLibrary(-1001).Keys()[0].sealTicket(want))(t))
	}
	check.Equal(t, got, want)
}

func TestTicketsOfOtherFormatsCountAsExpired(t *testing.T) {
	c, f := nodeOfLibrary(-1001), teleplay.File{ID: 1, Message: 2, Size: 3}
	sealed, _, err := c.NewTicket(Viewer{}, f, 0)
	check.OK(t, err)
	for _, prefix := range []string{"tpt1", "tpt2", "tpt3", "tpt4", "tpt5"} {
		other := prefix + sealed[len(ticketPrefix):]
		if _, err := c.ByTicket(t.Context(), other, f.ID); !IsTicket(other) || !errors.Is(err, ErrTokenExpired) {
			t.Errorf("a ticket with the prefix %s gives the error %v", prefix, err)
		}
	}
}
