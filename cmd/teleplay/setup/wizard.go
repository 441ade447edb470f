// Package setup asks an operator one question after the other, on a web page or in a terminal, and
// has each answer tested at once. The caller provides the questions and the tests.
package setup

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/teleplay/teleplay"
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
}

// view is the present state of a Wizard.
type view struct {
	Question
	Step    int      `json:"step"` // the first one is 1
	Steps   int      `json:"steps"`
	Results []string `json:"results"` // one line for each finished step
	Saved   bool     `json:"saved"`   // true after the last step
}

// Wizard leads through a list of steps. Its methods may be called from any goroutine.
type Wizard struct {
	steps []Step
	done  chan struct{}

	mu      sync.Mutex
	results []string
	closed  bool
}

// New returns a Wizard that begins with the first step. The last step must save all values; the Wizard
// accepts nothing after it.
func New(steps ...Step) *Wizard { return &Wizard{steps: steps, done: make(chan struct{})} }

// Done is closed when the last step has succeeded.
func (w *Wizard) Done() <-chan struct{} { return w.done }

// Close waits for the step that is running, and lets no other one begin.
func (w *Wizard) Close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.closed = true
}

func (w *Wizard) view(origin string) view {
	w.mu.Lock()
	defer w.mu.Unlock()
	v := view{Step: len(w.results) + 1, Steps: len(w.steps), Results: append([]string{}, w.results...), Saved: len(w.results) == len(w.steps)}
	if !v.Saved {
		v.Question = w.steps[v.Step-1].Ask(origin)
	}
	return v
}

var errOtherStep = teleplay.Fail(teleplay.ErrConflict, "other_step", "This step is over. Answer the present question.")

// answer tests an answer to the present question. If it is right, the next step begins.
func (w *Wizard) answer(ctx context.Context, a Answer) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if a.Step != len(w.results)+1 || a.Step > len(w.steps) || w.closed {
		return errOtherStep
	}
	step := w.steps[a.Step-1]
	if q := step.Ask(a.Origin); q.Waiting != "" && !slices.ContainsFunc(q.Choices, func(c Choice) bool { return c.Value == a.Choice }) {
		return teleplay.Fail(teleplay.ErrInvalid, "no_such_choice", "This is not in the list. Choose one of its entries.")
	}
	result, err := step.Take(ctx, a)
	if err != nil {
		return err
	}
	if w.results = append(w.results, result); len(w.results) == len(w.steps) {
		close(w.done)
	}
	return nil
}

// back returns from the step with this number to the one before it.
func (w *Wizard) back(step int) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if step != len(w.results)+1 || step > len(w.steps) {
		return errOtherStep
	}
	w.results = w.results[:max(0, step-2)]
	return nil
}
