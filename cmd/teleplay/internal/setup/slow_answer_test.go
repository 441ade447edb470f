package setup

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// newSlowWizard returns a wizard whose first step takes its results from a channel. The answer "skip" leaves out
// the second of its three steps.
func newSlowWizard(results <-chan error) *Wizard {
	skipped := false
	slow := Step{
		func(string) Question {
			return Question{Fields: []Field{{Name: "v"}}, Slow: "beginning", Other: &Choice{"skip", "Skip it"}}
		},
		func(ctx context.Context, a Answer) (string, error) {
			if skipped = a.Choice == "skip"; skipped {
				return "skipped", nil
			}
			a.Progress("halfway")
			select {
			case err := <-results:
				return "finished", err
			case <-ctx.Done():
				return "", ctx.Err()
			}
		},
	}
	plain := Step{func(string) Question { return Question{NoBack: true} }, func(context.Context, Answer) (string, error) { return "done", nil }}
	return New(func() []Step {
		if skipped {
			return []Step{slow, plain}
		}
		return []Step{slow, plain, plain}
	})
}

func TestSlowAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		results, p := make(chan error), newTestPage()
		p.Wizard = newSlowWizard(results)
		b := newBrowser(t, p)
		b.want("/api/setup/open", `{"key":"key"}`, 200, "")
		shows := func(text string) {
			t.Helper()
			synctest.Wait()
			b.want("/api/setup/step", "", 200, text)
		}
		b.want("/api/setup/answer", `{"step":1}`, 200, `"working":`)
		b.want("/api/setup/answer", `{"step":1}`, 200, `"working":`) // it starts no second test, which would outlive this one
		shows(`"working":"halfway"`)
		results <- errors.New("not right")
		shows(`"step":1,"steps":3,"results":[],"saved":false,"problem":"not right"}`)

		b.want("/api/setup/answer", `{"step":1}`, 200, `"working":`)
		b.want("/api/setup/back", `{"step":1}`, 200, "")
		shows(`"results":[],"saved":false}`)

		b.want("/api/setup/answer", `{"step":1}`, 200, `"working":`)
		results <- nil
		shows(`"step":2,"steps":3,"results":["finished"],"saved":false}`)
		b.want("/api/setup/back", `{"step":2}`, 422, "cannot be undone")

		p.Wizard = newSlowWizard(results)
		b.want("/api/setup/answer", `{"step":1}`, 200, `"working":`)
		p.Wizard.Close()
		b.want("/api/setup/answer", `{"step":1}`, 409, "other_step")

		p.Wizard = newSlowWizard(results)
		b.want("/api/setup/answer", `{"step":1,"choice":"skip"}`, 200, `"step":2,"steps":2,"results":["skipped"]`)
	})
}

func TestSlowAnswerInTerminal(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		results, ended := make(chan error), make(chan error)
		go func() {
			ended <- NewTerminal(t.Context(), strings.NewReader("value\nSkip\nback\n\n"), &out).Run(t.Context(), newSlowWizard(results))
		}()
		synctest.Wait()
		results <- errors.New("not right")
		if err := <-ended; err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{`Or type "skip" for: Skip it`, " …\nnot right\n", "skipped\n", "Step 2 of 2", "cannot be undone", "done\n"} {
			if !strings.Contains(out.String(), want) {
				t.Errorf("the output lacks %q:\n%s", want, &out)
			}
		}
	})
}
