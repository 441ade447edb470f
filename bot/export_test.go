package bot

// Buttons returns the first word of each button's callback data with the names of its arguments.
func Buttons() map[string][]string { return buttons }

var (
	ButtonTakes = buttonCanOpen
	ParseData   = parseData
	LoginCode   = loginCode
	TimeAgo     = timeAgo
)

// UseParts moves the options into the field Parts, where a test can add what only the server sets.
func (o *Options) UseParts() { o.copyTo(&o.Parts) }

// RememberedForwards may be called only while the bot is idle.
func (b *Bot) RememberedForwards() int { return len(b.stored) }
