package bot_test

import (
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// askToLeave lets a new login in a child's profile ask for another one, and returns the login's id.
func (h *testBot) askToLeave(child teleplay.Profile, to int32) int32 {
	h.t.Helper()
	ctx, key, expires := h.t.Context(), []byte(id(to)), time.Now().Add(1000*time.Hour)
	h.noError(h.db.AddKey(ctx, key, child.User, expires))
	s, err := h.db.SpendKey(ctx, key, teleplay.Session{Salt: key, Hash: key, DeviceName: "Зал", Profile: child.ID, Child: true, Expires: expires})
	h.noError(err)
	h.noError(h.db.Profiles.AskToLeave(ctx, teleplay.LeaveRequest{Session: s.ID, Number: 1, To: to, Expires: expires}))
	h.waitIdle()
	return s.ID
}

func TestLeavingAChildsProfile(t *testing.T) {
	withBot(t, func(t *testing.T, h *testBot) {
		mia, leo := h.addProfile(ann, "Mia"), h.addProfile(ann, "Leo")
		for _, c := range []struct {
			to     int32
			parts  []string
			button string
			want   teleplay.LeaveState
		}{
			{0, []string{"Зал", "Mia", "Allow", "No"}, "No", teleplay.LeaveDenied},
			{leo.ID, []string{"Зал", "Mia", "Leo", "Allow", "No"}, "Allow", teleplay.LeaveAllowed},
		} {
			session := h.askToLeave(mia, c.to)
			question := h.chat(ann)[len(h.chat(ann))-1]
			h.wantParts(question, c.parts...)
			refused := func(from int64, data string) {
				if toast, _ := h.press(from, data); toast != "This question is no longer open. Choose the profile on the device again." {
					t.Errorf("the button %s of %d gives %q", data, from, toast)
				}
			}
			refused(bob, "leaveyes:"+id(session)+":1")
			refused(ann, "leaveyes:"+id(session)+":2")
			h.tap(ann, question, c.button)
			refused(ann, "leaveyes:"+id(session)+":1")
			if r, err := h.db.Profiles.LeaveRequest(t.Context(), session); err != nil || r.State != c.want || r.To != c.to {
				t.Errorf("after %s, the request is %+v, %v", c.button, r, err)
			}
		}
	})
}
