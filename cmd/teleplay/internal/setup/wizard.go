// Package setup asks an operator one question after the other, on a web page or in a terminal, and
// has each answer tested at once. The caller provides the questions and the tests.
package setup

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Step is one question with the test of its answer. A Wizard never calls two functions of its steps at
// the same time.
type Step struct {
	// Ask returns the question. It is called repeatedly, so that new choices appear. origin is the
	// origin of the operator's page; "" in a terminal.
	Ask func(origin string) Question
	// Take tests an answer and keeps its values. result is one line about what was chosen. The text of
	// an error says what is wrong and what to do.
	Take func(ctx context.Context, a Answer) (result string, err error)
}

// Refusal is an error of a step, in whole sentences for the operator.
type Refusal string

func (r Refusal) Error() string { return string(r) }

// Refusef returns a Refusal with a formatted text.
func Refusef(format string, args ...any) error { return Refusal(fmt.Sprintf(format, args...)) }

// Question is what the operator sees in one step. It has fields or choices, or neither.
type Question struct {
	Title   string   `json:"title"`
	Text    []string `json:"text"` // the instructions, in order
	Link    *Link    `json:"link,omitempty"`
	Fields  []Field  `json:"fields,omitempty"`
	Choices []Choice `json:"choices,omitempty"`
	Waiting string   `json:"waiting,omitempty"` // what has to happen so that a choice appears; "" = the question has no choices
	Button  string   `json:"button,omitempty"`  // the text of the button that sends the fields
	Warning string   `json:"warning,omitempty"` // what the operator must know before answering
	Report  []string `json:"report,omitempty"`  // lines about what was done; those that begin with a space are details
	// Other is an answer in place of the fields or choices. In a terminal, the operator types its Value.
	Other      *Choice `json:"other,omitempty"`
	OtherFirst bool    `json:"other_first,omitempty"` // a page recommends Other
	Changing   bool    `json:"changing,omitempty"`    // the question may still change, so a page asks for it again
	// Slow makes Step.Take run in the background, unless the answer is Other. It is the first line about the progress.
	Slow   string `json:"-"`
	NoBack bool   `json:"no_back,omitempty"` // the step before this one cannot be undone
}

// Link leads to the place where the operator follows the instructions.
type Link struct {
	Label string `json:"label"`
	URL   string `json:"url"`
}

// Field is one line that the operator types.
type Field struct {
	Name   string `json:"name"`
	Label  string `json:"label"`
	Value  string `json:"value"` // the present or suggested value
	Secret bool   `json:"-"`     // a terminal does not print Value
}

// Choice is one possible answer. Its label may come from strangers.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// Answer is the operator's answer to a Question.
type Answer struct {
	Step   int               `json:"step"`   // the number of the question that is answered
	Values map[string]string `json:"values"` // the texts of the fields, by their names
	Choice string            `json:"choice"` // the Value of a Choice
	Origin string            `json:"-"`      // as in Step.Ask
	// Progress shows a line in place of the former one, until Step.Take returns. It is nil unless the answer is slow.
	Progress func(line string) `json:"-"`
}

// snapshot is the state of a Wizard at one moment, as the page and the terminal show it.
type snapshot struct {
	Question
	Step    int      `json:"step"` // the first one is 1
	Steps   int      `json:"steps"`
	Results []string `json:"results"`           // one line for each finished step
	Saved   bool     `json:"saved"`             // true after the last step
	Working string   `json:"working,omitempty"` // the progress of a slow answer; "" = none is being tested
	Problem string   `json:"problem,omitempty"` // why the last slow answer has failed
}

// Wizard leads through a list of steps. Its methods may be called from any goroutine.
type Wizard struct {
	plan     func() []Step
	done     chan struct{}
	attempts attempts

	mu      sync.Mutex
	results []string
	saved   bool
	closed  bool
	work    *work  // nil unless a slow answer is being tested
	problem string // why the last slow answer has failed
}

// New returns a Wizard that begins with the first step. plan returns all steps. An answer may change only the steps
// after its own. The last step must save all values; the Wizard accepts nothing after it.
func New(plan func() []Step) *Wizard { return &Wizard{plan: plan, done: make(chan struct{})} }

// Done is closed when the last step has succeeded.
func (w *Wizard) Done() <-chan struct{} { return w.done }

// Close stops a slow step, waits for the step that is running, and lets no other one begin.
func (w *Wizard) Close() {
	w.mu.Lock()
	w.closed = true
	running := w.work
	w.mu.Unlock()
	if running != nil {
		running.stop()
		<-running.ended
	}
}

func (w *Wizard) snapshot(origin string) snapshot {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.snapshotLocked(origin)
}

func (w *Wizard) snapshotLocked(origin string) snapshot {
	if w.work != nil {
		return w.work.snapshot
	}
	steps := w.plan()
	s := snapshot{Step: len(w.results) + 1, Steps: len(steps), Results: append([]string{}, w.results...), Saved: w.saved, Problem: w.problem}
	if !s.Saved {
		s.Question = steps[s.Step-1].Ask(origin)
	}
	return s
}

var errOtherStep = teleplay.Fail(teleplay.ErrConflict, "other_step", "This step is over. Answer the present question.")

// answer tests an answer to the present question. If it is right, the next step begins. For a slow answer it
// only starts the test.
func (w *Wizard) answer(ctx context.Context, a Answer) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if a.Step != len(w.results)+1 || w.saved || w.closed {
		return errOtherStep
	}
	if w.work != nil { // the operator has answered twice
		return nil
	}
	w.problem = ""
	s, step := w.snapshotLocked(a.Origin), w.plan()[a.Step-1]
	switch {
	case s.Other != nil && a.Choice == s.Other.Value:
	case s.Waiting != "" && !slices.ContainsFunc(s.Choices, func(c Choice) bool { return c.Value == a.Choice }):
		return teleplay.Fail(teleplay.ErrInvalid, "no_such_choice", "This is not in the list. Choose one of its entries.")
	case s.Slow != "":
		w.startWork(ctx, step, a, s)
		return nil
	}
	result, err := w.attempts.take(ctx, step, a)
	if err == nil {
		w.advance(result)
	}
	return err
}

// advance finishes the present step. The caller holds mu.
func (w *Wizard) advance(result string) {
	w.results = append(w.results, result)
	if w.saved = len(w.results) == len(w.plan()); w.saved {
		close(w.done)
	}
}

// back returns from the step with this number to the one before it. During a slow answer it only stops the test.
func (w *Wizard) back(step int) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case step != len(w.results)+1 || w.saved:
		return errOtherStep
	case w.work != nil:
		w.work.stop()
	case w.snapshotLocked("").NoBack:
		return Refusal("The step before this one cannot be undone.")
	default:
		w.results, w.problem = w.results[:max(0, step-2)], ""
	}
	return nil
}
