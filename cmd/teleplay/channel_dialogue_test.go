package main

import "testing"

func TestChannelIsAttachedInTheChat(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	c := newScannedChannel(f, "Tinvale")
	c.post(true, c.film(1), c.film(2))
	f.pressButton("You have added me to the channel Tinvale.", "Attach")
	f.waitForBot("I have read the channel Tinvale and added 2 files.")
	f.sayToBot("/channels")
	f.waitForBot("Tinvale\n2 files.")
}
