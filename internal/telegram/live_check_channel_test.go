package telegram

import "testing"

func TestCountMustReachTheTestPost(t *testing.T) {
	for pts, failed := range map[int32]bool{0: true, 6: true, 7: false, 8: false} {
		if r := countResult(pts, 7); r.Failed != failed {
			t.Errorf("with the count %d and the post 7, the result is %+v", pts, r)
		}
	}
}
