package bot

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
)

// viewerCommands are the commands on the first page of /help.
var viewerCommands = []string{"myfiles", "folders", "login", "web"}

// help returns what a viewer needs. Its buttons lead to the rest.
func (b *Bot) help() teleplay.Outgoing {
	few := slices.DeleteFunc(slices.Clone(menu), func(c teleplay.Command) bool { return !slices.Contains(viewerCommands, c.Name) })
	return teleplay.Outgoing{
		Text:    "Send me a title, an artist or an album to search for it, or any file to add it to your library." + b.channelHint() + "\n" + commandLines(few),
		Buttons: [][]teleplay.Button{{{Text: "All commands", Data: "help_commands"}, {Text: "Install the app", Data: "help_app"}}},
	}
}

// helpPage returns a further page of /help, with a button that leads back.
func helpPage(text string) teleplay.Outgoing {
	return teleplay.Outgoing{Text: text, Buttons: [][]teleplay.Button{{{Text: "◀ Back", Data: "help"}}}}
}

func allCommands() string {
	return "All commands:\n" + commandLines(menu) + "\n\nIf you send a file whose name says nothing about it, your caption becomes its name."
}

func commandLines(commands []teleplay.Command) string {
	var s strings.Builder
	for _, c := range commands {
		s.WriteString("\n/" + c.Name + " – " + c.Description)
	}
	return s.String()
}
