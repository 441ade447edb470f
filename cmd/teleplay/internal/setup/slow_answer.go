package setup

import "context"

// work is the test of a slow answer. It runs in the background, so no request waits for it, and it continues when the
// operator reloads or closes the page.
type work struct {
	snapshot snapshot // what the operator sees meanwhile, because Step.Ask must not be called; Wizard.mu guards it
	stop     context.CancelFunc
	ended    chan struct{}
}

// startWork starts the test of an answer to the question in s. The caller holds mu.
func (w *Wizard) startWork(ctx context.Context, step Step, a Answer, s snapshot) {
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	s.Working = s.Slow
	running := &work{snapshot: s, stop: stop, ended: make(chan struct{})}
	w.work = running
	a.Progress = func(line string) {
		w.mu.Lock()
		defer w.mu.Unlock()
		running.snapshot.Working = line
	}
	go func() {
		defer close(running.ended)
		defer stop()
		result, err := w.attempts.take(ctx, step, a)
		w.mu.Lock()
		defer w.mu.Unlock()
		w.work = nil
		switch {
		case err == nil:
			w.advance(result)
		case ctx.Err() == nil:
			w.problem = errorText(err)
		}
	}()
}
