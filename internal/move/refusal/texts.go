package refusal

import "github.com/teleplay/teleplay/internal/attach"

// These texts are for administrators.

const howToMove = "a new channel and move the library there, in the bot, on the Server page or with the command teleplay move."

// Problem says what has happened to a channel that counts as lost, or whose loss has a cause.
func (r Record) Problem() string {
	switch {
	case r.Loss.Cause == attach.Emptied:
		return "Most files have vanished from the storage channel."
	case r.Loss.Reason != "":
		return "Telegram has blocked the storage channel, and says: “" + r.Loss.Reason + "”"
	case r.Loss.Cause == attach.Blocked:
		return "Telegram has blocked the storage channel."
	}
	return "Telegram has refused all bots in the storage channel for ten minutes or more."
}

// Remedies says what to do.
func (r Record) Remedies() string {
	switch r.Loss.Cause {
	case attach.Emptied:
		return "If somebody has deleted their posts, send the files again from home or upload them again, and delete the rest. " +
			"Otherwise create " + howToMove
	case attach.Blocked:
		return "Create " + howToMove
	}
	return "Either the bot was removed from the channel, or the channel was deleted: Telegram gives the same error for both. " +
		"If the channel still exists, add the bot to it again as an administrator. If it is gone, create " + howToMove
}

// Alarm is the whole text about the loss.
func (r Record) Alarm() string {
	return r.Problem() + " " + r.Remedies() + " Files that are wholly at home still play, and stay on the disks."
}
